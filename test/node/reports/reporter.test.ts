import { expect, test, vi } from 'vitest';
import { hasNews, type Pace, paceOf } from '../../../src/node/reports/report-pace.ts';
import { Reporter } from '../../../src/node/reports/reporter.ts';
import type { BrokerSighting, ReportNodeCommand } from '../../../src/schema/commands/node-reports.ts';
import { FakeControllers, leaderAt } from './fake-controllers.ts';

const REPORT: ReportNodeCommand = {
  ...{ kind: 'ReportNode', nodeId: 1, hasBroker: true, isOverloaded: false },
  ...{ disks: [], brokers: [] },
};

/** A reporter that has found `a` to be the active controller. `step` returns the hosts that got a report. */
function reporting() {
  const controllers = new FakeControllers();
  const events: string[] = [];
  const left: string[] = [];
  const noteFencing = vi.fn();
  const onReply = vi.fn();
  let nowMs = 0;
  const reporter = new Reporter({
    controllers,
    log: (_level, event) => events.push(event),
    nowMs: () => nowMs,
    leave: (silent) => left.push(silent.map((address) => address.charAt(0)).join('')),
    noteFencing,
    compose: () => ({ report: REPORT, onReply }),
  });
  const step = (afterMs: number, pace: Pace = 'calm', isNews = false): string => {
    nowMs += afterMs;
    reporter.step(pace, isNews);
    return controllers.takeSent();
  };
  expect(step(0)).toBe('abc');
  controllers.fail('bc', 'NOT_CONTROLLER');
  controllers.reply('a');
  onReply.mockClear();
  return { controllers, events, left, noteFencing, onReply, step };
}

test('reports only to the active controller: at its interval, and at each step while there is a delay', () => {
  const { controllers, step } = reporting();
  expect([step(800), step(200)]).toEqual(['', 'a']);
  controllers.reply('a');
  expect([step(200, 'urgent'), step(200, 'urgent')]).toEqual(['a', '']);
});

test('reports news at once, or right after the reply that it waits for', () => {
  const { controllers, step } = reporting();
  expect([step(200, 'calm', true), step(200, 'calm', true)]).toEqual(['a', '']);
  controllers.reply('a');
  expect(controllers.takeSent()).toBe('a');
  controllers.reply('a');
  expect(controllers.takeSent()).toBe('');
});

test('finds the next active controller while the old one is silent and its own names the old one', () => {
  const { controllers, step } = reporting();
  expect([step(200, 'urgent'), step(200, 'urgent'), step(200, 'urgent')]).toEqual(['a', '', 'bc']);
  controllers.fail('bc', 'NOT_CONTROLLER');
  expect(step(200, 'urgent')).toBe('bc');
  controllers.fail('b', 'NOT_CONTROLLER');
  controllers.reply('c');
  expect(step(100, 'urgent')).toBe('c');
});

test("ends the broker's connections to a silent controller only while it knows that another one is active", () => {
  const { controllers, left, step } = reporting();
  for (let tick = 0; tick < 3; tick++) step(200, 'urgent');
  expect(left).toEqual([]);
  controllers.fail('b', 'NOT_CONTROLLER');
  controllers.reply('c');
  for (let tick = 0; tick < 30; tick++) if (step(200) === 'c') controllers.reply('c');
  // The report to it is given up after four seconds.
  expect(left).toEqual(new Array(17).fill('a'));
});

test("passes on a standby controller's reply, follows none of its fields, and goes on searching", () => {
  const { controllers, left, noteFencing, onReply, step } = reporting();
  for (let tick = 0; tick < 3; tick++) step(200, 'urgent');
  controllers.reply('b', { fencing: 'REPLACED' });
  controllers.fail('c', 'NOT_CONTROLLER');
  expect(noteFencing).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ fencing: 'REPLACED' }), REPORT);
  expect(onReply).not.toHaveBeenCalled();
  expect(step(200, 'urgent')).toBe('bc');
  expect(left).toEqual([]);
});

test('searches when the controller that it took for the active one replies as a standby', () => {
  const { controllers, step } = reporting();
  expect(step(1_000)).toBe('a');
  controllers.reply('a', { fencing: 'REPLACED' });
  expect(step(200)).toBe('abc');
});

test('without a delay it gives a busy controller time, and later replaces the connection', () => {
  const { controllers, step } = reporting();
  expect([step(1_000), step(1_800), step(200)]).toEqual(['a', '', 'bc']);
  expect([step(2_000), controllers.closed]).toEqual(['a', ['a']]);
});

test('reports at once to a leader of a newer epoch, whichever controller names it', () => {
  const { controllers, step } = reporting();
  controllers.ownLeader = leaderAt('b', 2);
  expect(step(200)).toBe('b');
  controllers.fail('b', 'NOT_CONTROLLER', leaderAt('c', 3));
  expect(controllers.takeSent()).toBe('c');
  controllers.reply('c');
  expect(step(200)).toBe('');
});

test('closes its connections to the other controllers after a while', () => {
  const { controllers, step } = reporting();
  expect([step(10_000), controllers.closed]).toEqual(['a', ['b', 'c']]);
});

test.each([
  ['INVALID_REQUEST', []],
  ['CLUSTER_AUTHORIZATION_FAILED', ['node-report-failed']],
  ['INCONSISTENT_CLUSTER_ID', ['node-report-failed']],
] as const)('backs off from controllers that respond %s, until one is elected', (code, logged) => {
  const { controllers, events, step } = reporting();
  let count = 0;
  for (let ms = 0; ms < 600_000; ms += 200) {
    const hosts = step(200, 'urgent');
    count += hosts.length;
    controllers.fail(hosts, code);
  }
  expect(count).toBeLessThan(3 * 20);
  expect(events).toEqual(logged);
  controllers.ownLeader = leaderAt('b', 2);
  expect(step(0)).toBe('b');
});

function seeing(changes: Partial<BrokerSighting>): ReportNodeCommand {
  const broker = { brokerId: 2, brokerEpoch: 7, address: 'b:2', hasResponded: true, waitingMs: 0, slowForMs: 0 };
  return { ...REPORT, brokers: [{ ...broker, ...changes }] };
}

test('a wait is urgent from a second until it has lasted for a minute, and slowness never is', () => {
  const paces = [399, 400, 999, 1_000, 60_000].map((waitingMs) => paceOf(seeing({ waitingMs })));
  expect(paces).toEqual(['calm', 'moderate', 'moderate', 'urgent', 'moderate']);
  expect(paceOf(seeing({ slowForMs: 5_000 }))).toBe('moderate');
});

test.each<[string, boolean, ReportNodeCommand, ReportNodeCommand]>([
  ['a probe that has just begun', false, seeing({}), seeing({ waitingMs: 200 })],
  ['a delay that goes on', false, seeing({ waitingMs: 400 }), seeing({ waitingMs: 600 })],
  ['the start of a delay', true, seeing({}), seeing({ waitingMs: 400 })],
  ['the end of a short wait that was reported', true, seeing({ waitingMs: 200 }), seeing({})],
  ['a broker that responds for the first time', true, REPORT, seeing({})],
  ['a new registration that responds', true, seeing({ hasResponded: false }), seeing({})],
  ['an overload', true, REPORT, { ...REPORT, isOverloaded: true }],
])('%s is news: %s', (_, isNews, sent, current) => {
  expect(hasNews(sent, current)).toBe(isNews);
});
