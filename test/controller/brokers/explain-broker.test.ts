import { expect, test } from 'vitest';
import { lacksOf } from '../../../src/controller/brokers/broker-lacks.ts';
import { describeBrokers } from '../../../src/controller/brokers/describe-brokers.ts';
import { describeSpace } from '../../../src/controller/brokers/describe-space.ts';
import {
  explainBroker,
  fencingOf,
  isRunningWhileFenced,
  REMEDIES,
} from '../../../src/controller/brokers/explain-broker.ts';
import type { Sickness } from '../../../src/schema/commands/sickness.ts';
import { BareTerm, SESSION_MS } from './bare-term.ts';

const SICK: Sickness = {
  symptom: 'DISK_HUNG',
  stage: 'SIDELINED',
  sinceTimestampMs: 0,
  seen: ['Node 1 saw it.'],
  done: 'It was sidelined.',
  remedy: 'Replace the disk.',
};

function crash(term: BareTerm): void {
  term.endProcess(1);
  term.context.crashes.takeCrash(term.nowMs);
}

const EVENTS = {
  takeover: (term) => term.context.sessions.inherit([1], term.nowMs),
  registration: (term) => term.context.sessions.begin(1, term.now),
  heartbeat: (term) => term.beat(1, { metadataEndOffset: term.broker(1).brokerEpoch + 1 }),
  'early heartbeat': (term) => term.beat(1, { metadataEndOffset: term.broker(1).brokerEpoch - 1 }),
  'request to stay fenced': (term) => term.beat(1, { wantFence: true }),
  'start of a shutdown': (term) => term.change(1, { inControlledShutdown: true }),
  stop: (term) => term.beat(1, { wantShutDown: true }),
  fencing: (term) => term.fence(1),
  fetch: (term) => term.context.sessions.noteFetch(1, term.nowMs),
  silence: (term) => {
    term.nowMs += SESSION_MS;
  },
  crash,
} satisfies Record<string, (term: BareTerm) => unknown>;

test.each<[(keyof typeof EVENTS)[], string]>([
  [['fencing'], 'no heartbeat since this controller became active'],
  [['takeover', 'fencing'], 'no heartbeat since this controller became active'],
  [['fencing', 'early heartbeat'], ', 2 record(s) short of its registration'],
  [['heartbeat', 'fencing'], 'has caught up and waits for its next heartbeat'],
  [['heartbeat', 'start of a shutdown', 'fencing'], 'is shutting down'],
  [['stop', 'crash'], 'was shut down'],
  [['request to stay fenced', 'crash'], 'its process ended'],
  [['fencing', 'crash', 'silence', 'fetch', 'silence'], 'its process ended'],
  [['heartbeat', 'fencing', 'silence', 'fetch'], 'fetches the metadata, but sends no heartbeats'],
  [['fencing', 'registration', 'early heartbeat'], 'has 2 metadata records left to apply'],
  [['fencing', 'registration', 'silence', 'fetch'], 'is loading or recovering its logs'],
])('after %j, the reason for the fencing of a Kafka broker contains "%s"', (events, why) => {
  const term = new BareTerm();
  for (const event of events) EVENTS[event](term);
  expect(fencingOf(term.view(), term.broker(1))?.why).toContain(why);
});

test('takes no inherited session for a sign that a fenced broker runs, and a standby controller does not know', () => {
  const term = new BareTerm();
  EVENTS.takeover(term);
  term.fence(1);
  expect([true, false].map((isActive) => isRunningWhileFenced({ ...term.view(), isActive }, term.broker(1)))).toEqual([
    false,
    null,
  ]);
});

test("refers to Kafka's controller while it follows that one", () => {
  const term = new BareTerm([1], { followsKafka: true });
  term.fence(1);
  expect(fencingOf(term.view(), term.broker(1))?.remedy).toBe(REMEDIES.askKafka);
  expect(isRunningWhileFenced(term.view(), term.broker(1))).toBeNull();
});

test.each([
  ['SIDELINED', true, 'its disk hangs'],
  ['RECOVERING', true, 'must stay well first'],
  ['REPORTED', false, 'no heartbeat'],
] as const)('at the stage %s, if it is %s that the sickness keeps a broker fenced, says "%s"', (stage, isHeld, why) => {
  const term = new BareTerm();
  term.fence(1);
  expect(
    fencingOf(term.view({ of: () => ({ ...SICK, stage }), isHeldFenced: () => isHeld }), term.broker(1))?.why,
  ).toContain(why);
});

test('explains a sick broker by its sickness first, and then by its state', () => {
  const term = new BareTerm();
  expect(explainBroker(term.view({ of: () => SICK }), term.broker(1), 0)).toMatchObject({
    summary: expect.stringMatching(/^Broker 1 has been sick since .*: its disk hangs\. It leads /),
    reason: 'Node 1 saw it. It was sidelined.',
    remedy: SICK.remedy,
  });
  term.fence(1);
  const recovering = term.view({ of: () => ({ ...SICK, stage: 'RECOVERING' }) });
  expect(explainBroker(recovering, term.broker(1), 0).summary).toMatch(/^Broker 1 was sick .* Broker 1 is fenced/);
});

test.each([
  [1, '1 partition that it still leads is offline'],
  [2, '2 partitions that it still leads are offline'],
])('counts the %i leaderships of a fenced broker apart from the partitions that wait for it', (leads, text) => {
  const term = new BareTerm();
  term.create('t', [{ leader: -1, isr: [1] }, ...new Array(leads).fill({ isr: [1] })]);
  term.fence(1);
  expect(explainBroker(term.view(), term.broker(1), 0).summary).toContain(
    `${text}. It is the last ISR member of 1 partition,`,
  );
});

test('explains a failed directory, unless the broker is shutting down', () => {
  const term = new BareTerm();
  expect(explainBroker(term.view(), term.broker(1), 2).reason).toBe(
    'A log directory has failed, with 2 replicas in it.',
  );
  term.change(1, { inControlledShutdown: true });
  expect(explainBroker(term.view(), term.broker(1), 2).state).toBe('stopping');
});

test.each([
  [true, false],
  [false, true],
])('misses no listener if fast fencing is %s, and it is %s that the controller is active', (fastFencing, isActive) => {
  const term = new BareTerm([], { fastFencing });
  term.registerNative(1, [{ name: 'quorate.version', minVersion: 0, maxVersion: 0 }]);
  expect(lacksOf({ ...term.view(), isActive }, term.broker(1))).toMatchObject([
    { problem: expect.stringContaining('blocks demotions, decommissions and other move jobs') },
  ]);
});

test('describes an unknown broker by a failure, and fails as a whole if the response would be too large', () => {
  const command = { kind: 'DescribeBrokers', brokerIds: [1, 9] } as const;
  expect(describeBrokers(new BareTerm().view(), command)).toMatchObject({
    brokers: [
      { brokerId: 1, fenced: false },
      { brokerId: 9, code: 'BROKER_ID_NOT_REGISTERED' },
    ],
  });
  expect(describeBrokers(new BareTerm([1], { maxResponseBytes: 1 }).view(), command)).toHaveProperty('code');
});

test('only the active controller describes the machine of a broker, and the check of its configs', () => {
  const term = new BareTerm([1]);
  term.configure('min.insync.replicas', '2');
  const configCheck = { state: 'DIFFERS', names: ['num.io.threads'], problem: null } as const;
  const nearLimits = [{ name: 'broker-files', used: 99, limit: 100 }] as const;
  const view = {
    ...term.view({ of: () => SICK }),
    configChecks: { of: () => configCheck },
    machines: { of: () => ({ nearLimits }), filesOf: () => null, controllerRacks: [] },
  };
  const command = { kind: 'DescribeBrokers', brokerIds: null } as const;
  expect(describeBrokers(view, command)).toMatchObject({
    brokers: [{ configCheck, nearLimits, sickness: SICK, minInsyncReplicas: { value: 2 } }],
  });
  for (const field of ['configCheck', 'nearLimits'])
    expect(describeBrokers({ ...view, isActive: false }, command)).not.toHaveProperty(`brokers.0.${field}`);
});

test("describes the space only of Kafka's brokers, and only where it is requested", () => {
  const native = new BareTerm([], { requestsDisks: true });
  native.registerNative(1);
  for (const term of [native, new BareTerm()]) expect(describeSpace(term.view(), term.broker(1))).toBeNull();
  const standby = new BareTerm([1], { requestsDisks: true });
  expect(describeSpace({ ...standby.view(), isActive: false }, standby.broker(1))?.problem).toContain(
    'only the active controller',
  );
});

test('does not take a late fetch of a broker that was shut down for a sign that it will serve', () => {
  const term = new BareTerm();
  for (const event of [EVENTS.stop, EVENTS.silence, EVENTS.fetch]) event(term);
  expect(fencingOf(term.view(), term.broker(1))).toEqual({ why: 'it was shut down', remedy: REMEDIES.start });
});
