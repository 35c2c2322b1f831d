import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { NodeWatch } from '../../../src/node/reports/node-watch.ts';
import { LimitWatch } from '../../../src/node/watch/limits/limit-watch.ts';
import { unreadyStall } from '../../../src/node/watch/own-stall.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';
import { listening } from '../../brokers/mock-broker.ts';
import { until } from '../../e2e/until.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { PingedBroker } from '../watch/pinged-broker.ts';
import { FakeControllers, leaderAt } from './fake-controllers.ts';

const dir = scratchForEachTest();
const END = { brokerEpoch: 7, reason: 'it hangs' };

/** Node 1, whose broker has responded. The test moves its clock. */
async function watching() {
  const broker = new PingedBroker();
  const address = await listening(createServer(broker.accept));
  const watched = [
    { brokerId: 1, brokerEpoch: 7, listeners: [{ name: 'A', securityProtocol: 'PLAINTEXT', ...address } as const] },
  ];
  const controllers = new FakeControllers();
  controllers.ownLeader = leaderAt('a', 1);
  const node = {
    epoch: 7 as number | null,
    pid: 90,
    mayReport: true,
    ended: [] as string[],
    isLockedOut: false,
    stalls: [] as (string | null)[],
  };
  const events: string[] = [];
  // `until` keeps the real setTimeout.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const watch = new NodeWatch({
    ...{ nodeId: 1, listenerName: 'A', controllers, secureContext: () => null, mayReport: () => node.mayReport },
    clusterId: () => 'the-cluster',
    log: (_level, event) => events.push(event),
    limits: new LimitWatch(async (pid) => [{ name: 'broker-files', used: pid ?? 0, limit: 100 }]),
    broker: {
      dirs: [dir],
      runningPid: () => node.pid,
      runningEpoch: () => node.epoch,
      endHung: (reason) => node.ended.push(reason),
      directoryIds: [ONE_UUID],
      metadataOnlyDir: null,
      listenerNames: [],
      canLockOut: true,
      get isLockedOut() {
        return node.isLockedOut;
      },
      lockOut: async () => {
        node.isLockedOut = true;
        return true;
      },
      letIn: () => {
        node.isLockedOut = false;
      },
      metadataOffset: async () => 1,
      disconnectFrom: () => {},
      noteStall: (stall) => node.stalls.push(stall),
    },
  });
  onTestFinished(async () => {
    const closed = watch.close();
    vi.useRealTimers();
    await closed;
  });
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  const reply = async (changes: Partial<ReportNodeReply> = {}): Promise<void> => {
    if (controllers.isWaiting('a')) controllers.reply('a', { watched, intervalMs: 0, ...changes });
    await turn();
  };
  /** Each tick begins with the reply to the last report. */
  const tick = async (count = 1, changes: Partial<ReportNodeReply> = {}): Promise<void> => {
    for (let done = 0; done < count; done++) {
      await reply(changes);
      vi.advanceTimersByTime(TICK_MS);
      await turn();
    }
  };
  const untilPrompt = (): Promise<void> =>
    until(async () => {
      await tick();
      const [own] = controllers.reports.at(-1)?.brokers ?? [];
      return own?.hasResponded === true && own.waitingMs === 0 && own.slowForMs === 0;
    }, 'a prompt response');
  await untilPrompt();
  return { broker, controllers, node, events, reply, tick, untilPrompt };
}

test('names its cluster and its directories in each report', async () => {
  const { controllers } = await watching();
  expect(new Set(controllers.reports.map(({ clusterId }) => clusterId))).toEqual(new Set(['the-cluster']));
  expect(new Set(controllers.reports.flatMap(({ directoryIds }) => directoryIds))).toEqual(new Set([ONE_UUID]));
});

test('asks the standby controllers when the active one is silent, and locks clients out if its broker is replaced', async () => {
  const { controllers, node, events, reply, tick } = await watching();
  await tick();
  await reply({ cutOffAfterMs: 1_000, unfencedAtOffset: 40 });
  for (let waitedMs = 0; waitedMs < 3_000; waitedMs += TICK_MS) {
    vi.advanceTimersByTime(TICK_MS);
    await new Promise(setImmediate);
  }
  expect(controllers.reports.at(-1)?.unfencedAtOffset).toBe(40);
  expect(node.isLockedOut).toBe(false);
  controllers.reply('b', { fencing: 'REPLACED' });
  expect(node.isLockedOut).toBe(true);
  expect(events).toContain('node-cut-off');
});

test('ends its broker when it is ordered to, and still sees the stall', async () => {
  const { broker, node, reply, tick } = await watching();
  await reply({ end: END });
  expect(node.ended).toEqual([]);
  broker.isSilent = true;
  await tick(8);
  await reply({ end: END });
  expect(node.ended).toEqual(['it hangs']);
});

test.runIf(process.platform === 'linux')('spares a broker until its heap dump makes no more progress', async () => {
  const { broker, node, events, reply, tick } = await watching();
  const writer = spawn('dd', ['if=/dev/zero', 'bs=1048576'], { stdio: ['ignore', 'pipe', 'ignore'] });
  onTestFinished(() => void writer.kill('SIGKILL'));
  writer.stdout.resume();
  node.pid = writer.pid ?? 0;
  broker.isSilent = true;
  await until(async () => {
    await tick();
    return events.includes('kafka-broker-dumping');
  }, 'the dump to be noticed');
  await tick(8, { end: END });
  expect(node.ended).toEqual([]);
  writer.kill('SIGSTOP');
  await until(async () => {
    await tick(10);
    await reply({ end: END });
    return node.ended.length > 0;
  }, 'the kill');
});

test.each([
  ['another registration', 8, 8],
  ['a process that is starting', null, null],
  ['a process that has finished its start after the report', null, 7],
  ['a process that was replaced after the report', 7, 8],
])('an order does not hit %s', async (_, before, after) => {
  const { broker, controllers, node, reply, tick } = await watching();
  broker.isSilent = true;
  node.epoch = before;
  await tick(8);
  node.epoch = after;
  expect(controllers.isWaiting('a')).toBe(true);
  await reply({ end: END });
  expect(node.ended).toEqual([]);
});

test('reports a lock-out, and ends it when the controller turns the probes off', async () => {
  const { controllers, node, tick } = await watching();
  await tick(3, { lockOutEpoch: 7 });
  expect([node.isLockedOut, controllers.reports.at(-1)?.lockOutId]).toEqual([true, 1]);
  await tick(1, { isEnabled: false });
  expect(node.isLockedOut).toBe(false);
});

test('stays ready while its broker is only busy', async () => {
  const { broker, node, tick } = await watching();
  broker.isSilent = true;
  await tick(100, { showsLife: true });
  expect(node.stalls).toEqual([]);
});

test.each([{ operation: 'FLUSH' }, { operation: 'APPEND', isBusy: true }] as const)(
  'stays ready for half a minute while a probe with %j waits',
  (kind) => {
    const stall = (waitingMs: number): string | null => {
      const disks = [{ path: '/data', waitingMs, slowForMs: 0, ...kind }];
      return unreadyStall(
        { kind: 'ReportNode', nodeId: 1, hasBroker: true, isOverloaded: false, disks, brokers: [] },
        false,
      );
    };
    expect([stall(29_000), stall(30_000)]).toEqual([null, 'writes to /data hang']);
  },
);

test('does not report the silence of a process that has ended', async () => {
  const { broker, controllers, node, tick } = await watching();
  broker.isSilent = true;
  await tick(8);
  expect(controllers.reports.at(-1)?.brokers).toMatchObject([{ brokerId: 1, brokerEpoch: 7 }]);
  node.epoch = null;
  await tick(8);
  expect(controllers.reports.at(-1)?.brokers).toEqual([]);
});

test('logs a stall once, is not ready while it lasts, and logs its end', async () => {
  const { broker, node, events, tick, untilPrompt } = await watching();
  broker.isSilent = true;
  await until(async () => {
    await tick();
    return node.stalls.length > 0;
  }, 'the stall');
  expect([events, node.stalls]).toEqual([['probe-delayed'], [expect.stringMatching(/^the broker does not respond/)]]);
  broker.isSilent = false;
  broker.closeConnections();
  await untilPrompt();
  await tick();
  expect([events, node.stalls.at(-1)]).toEqual([['probe-delayed', 'probe-delay-ended'], null]);
});

test('stops probing when the controller turns that off', async () => {
  const { broker, controllers, tick } = await watching();
  await tick(3, { isEnabled: false });
  await until(() => broker.openConnections === 0, 'the end of the connection');
  expect(controllers.reports.at(-1)).toMatchObject({ brokers: [], disks: [] });
});

test("neither probes nor reports while Kafka's controllers run the cluster", async () => {
  const { broker, controllers, node, tick } = await watching();
  node.mayReport = false;
  await tick();
  controllers.takeSent();
  await tick(10);
  await until(() => broker.openConnections === 0, 'the end of the connection');
  expect(controllers.takeSent()).toBe('');
});

test('an overloaded node stays ready for longer while its disk stalls', () => {
  const stall = (waitingMs: number, isOverloaded: boolean): string | null => {
    const disks = [{ path: '/data', operation: 'APPEND', waitingMs, slowForMs: 0 } as const];
    const report: ReportNodeCommand = {
      kind: 'ReportNode',
      nodeId: 1,
      hasBroker: true,
      isOverloaded,
      disks,
      brokers: [],
    };
    return unreadyStall(report, false);
  };
  const hangs = 'writes to /data hang';
  expect([stall(2_999, false), stall(3_000, false)]).toEqual([null, hangs]);
  expect([stall(3_000, true), stall(15_000, true)]).toEqual([null, hangs]);
});

test('reports a limit that the process of its broker is near', async () => {
  const { controllers, tick } = await watching();
  await tick(2);
  expect(controllers.reports.at(-1)?.nearLimits).toEqual([{ name: 'broker-files', used: 90, limit: 100 }]);
  expect(controllers.reports.at(-1)?.brokerFiles).toEqual({ name: 'broker-files', used: 90, limit: 100 });
});
