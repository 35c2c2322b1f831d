import { describe, expect, test } from 'vitest';
import type { CutOffCause } from '../../../src/node/watch/cut-off.ts';
import { RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type {
  BrokerSighting,
  Fencing,
  ReportNodeCommand,
  ReportNodeReply,
} from '../../../src/schema/commands/node-reports.ts';
import type { LogReading } from '../../../src/schema/commands/reports/log-reading.ts';
import { sighting, unreachable } from '../../controller/operations/sickness/evidence.ts';

function watching(...brokerIds: readonly number[]): ReportNodeReply {
  return {
    kind: 'ReportNode',
    isEnabled: true,
    intervalMs: 1_000,
    end: null,
    cutOffAfterMs: 9_000,
    earlyCutOff: { afterMs: 3_000, topics: [] },
    unfencedAtOffset: 40,
    watched: brokerIds.map((brokerId) => ({ brokerId, brokerEpoch: 0, listeners: [] })),
  };
}

const REPLY = watching(1, 2, 3, 4, 5);
const IDEMPOTENT: LogReading = { plainTopics: [], isComplete: true };
const REACHED = [2, 3, 4, 5].map((id) => sighting(id));
const MISSING = [2, 3, 4].map((id) => unreachable(id, 3_000));

/** Node 1, which has just had a reply. `lockedOutAt` says whether its clients are locked out at that time. */
function nodeWith(
  brokers: readonly BrokerSighting[],
  first: ReportNodeReply = REPLY,
  isOverloaded = false,
  reading: LogReading | null = IDEMPOTENT,
) {
  const now = { ms: 0, isLockedOut: false, offset: 0 };
  const causes: CutOffCause[] = [];
  const orders = new RemovalOrders({
    canLockOut: true,
    runningEpoch: () => 7,
    nowMs: () => now.ms,
    isLockedOut: () => now.isLockedOut,
    reportNow() {},
    readLogs(_, done) {
      // null: the reading does not end.
      if (reading !== null) done(reading);
    },
    disconnectFrom() {},
    noteCutOff: (cause) => causes.push(cause),
    lockOut(done) {
      now.isLockedOut = true;
      done();
    },
    letIn() {
      now.isLockedOut = false;
    },
    queryOffset: (done) => done(now.offset++),
  });
  const seen = { kind: 'ReportNode', nodeId: 1, hasBroker: true, isOverloaded, disks: [], brokers } as const;
  const report = (): ReportNodeCommand => orders.complete(seen);
  orders.follow(first, report());
  return {
    causes,
    report,
    standbyReply(fencing: Fencing, asked = report()): void {
      orders.cutOff.noteFencing(
        { kind: 'ReportNode', fencing, isEnabled: true, intervalMs: 0, watched: [], end: null },
        asked,
      );
    },
    reply: (fields: Partial<ReportNodeReply>): void => orders.follow({ ...REPLY, ...fields }, report()),
    lockedOutAt(ms: number): boolean {
      while (now.ms < ms) {
        now.ms += 100;
        orders.step(report());
      }
      return now.isLockedOut;
    },
  };
}

test('a node that is cut off sends its clients away once, for ten seconds', () => {
  const { causes, lockedOutAt } = nodeWith(MISSING);
  expect([2_900, 3_000, 12_900, 13_000, 20_000].map(lockedOutAt)).toEqual([false, true, true, false, false]);
  expect(causes).toEqual(['isolated']);
});

test('it waits five times as long while it is overloaded, but no longer than a session', () => {
  const longMissing = MISSING.map((one) => ({ ...one, waitingMs: 15_000 }));
  const { lockedOutAt } = nodeWith(longMissing, { ...REPLY, cutOffAfterMs: 18_000 }, true);
  expect([14_900, 15_000].map(lockedOutAt)).toEqual([false, true]);
  expect([8_900, 9_000].map(nodeWith(longMissing, REPLY, true).lockedOutAt)).toEqual([false, true]);
});

test.each<[string, readonly string[] | null, LogReading | null, boolean]>([
  ['a producer is not idempotent', ['other'], { plainTopics: ['t'], isComplete: true }, false],
  ['a log cannot be read', ['t'], { plainTopics: [], isComplete: false }, false],
  ['the reading does not end', [], null, false],
  ['the controller has found the gate closed', null, IDEMPOTENT, false],
  ['the topic of that producer is named', ['t*'], { plainTopics: ['t1'], isComplete: true }, true],
  ['all topics are named', ['*'], null, true],
])('acts before the session ends only through the gate, as when %s', (_, topics, reading, isEarly) => {
  const longMissing = MISSING.map((one) => ({ ...one, waitingMs: 9_000 }));
  const reply = { ...REPLY, earlyCutOff: topics === null ? undefined : { afterMs: 3_000, topics } };
  const { lockedOutAt } = nodeWith(longMissing, reply, false, reading);
  expect([3_000, 8_900, 9_000].map(lockedOutAt)).toEqual([isEarly, isEarly, true]);
});

test('it does so again only after a reply', () => {
  const { lockedOutAt, reply } = nodeWith(MISSING);
  lockedOutAt(20_000);
  reply({});
  expect([22_900, 23_000].map(lockedOutAt)).toEqual([false, true]);
});

test.each([
  { offset: 5, expected: [false, false] },
  { offset: 1_000, expected: [true, false] },
])(
  'after a reply, clients return when the broker has offset $offset, or after the ten seconds',
  ({ offset, expected }) => {
    const { lockedOutAt, reply } = nodeWith(MISSING);
    lockedOutAt(8_000);
    reply({ letIn: { offset, timeoutMs: 9_000 }, cutOffAfterMs: undefined });
    expect([12_900, 13_000].map(lockedOutAt)).toEqual(expected);
  },
);

test.each<[string, readonly BrokerSighting[], ReportNodeReply?]>([
  ['only the controllers are down', REACHED],
  ['it still reaches half of the others', [unreachable(1, 3_000), ...MISSING.slice(1)]],
  ['the others have been missing for less than three seconds', [2, 3, 4, 5].map((id) => unreachable(id, 2_999))],
  ['the others accept connections', [2, 3, 4, 5].map((id) => sighting(id, { waitingMs: 9_000 }))],
  ['the others refuse connections', MISSING.map((one) => ({ ...one, isRefused: true }))],
  ['the only other broker is missing', [unreachable(2, 3_000)], watching(1, 2)],
  [
    'its side has half of the brokers',
    [sighting(2), unreachable(3, 3_000), unreachable(4, 3_000)],
    watching(1, 2, 3, 4),
  ],
  ['the missing brokers are no longer watched', MISSING, watching(1, 5, 6)],
  ['the others have not started yet', MISSING.map((one) => ({ ...one, hasResponded: false }))],
  ['a firewall has always hidden the others', []],
  ['the controller has not permitted it', MISSING, { ...REPLY, cutOffAfterMs: undefined }],
])('it keeps its clients if %s', (_, brokers, reply = REPLY) => {
  expect(nodeWith(brokers, reply).lockedOutAt(5_000)).toBe(false);
});

test('it sends its clients away if both other brokers are missing', () => {
  const brokers = [unreachable(2, 3_000), unreachable(3, 3_000)];
  expect(nodeWith(brokers, watching(1, 2, 3)).lockedOutAt(3_000)).toBe(true);
});

describe('the standby controllers', () => {
  test('are asked only after three seconds without a reply', () => {
    const { lockedOutAt, report } = nodeWith(REACHED);
    lockedOutAt(2_900);
    expect(report().unfencedAtOffset).toBeUndefined();
    lockedOutAt(3_000);
    expect(report().unfencedAtOffset).toBe(40);
  });

  test('are neither asked nor believed if the active controller has not permitted a lock-out', () => {
    const { lockedOutAt, report, standbyReply } = nodeWith(REACHED, { ...REPLY, cutOffAfterMs: undefined });
    lockedOutAt(9_000);
    expect(report().unfencedAtOffset).toBeUndefined();
    standbyReply('REPLACED');
    expect(lockedOutAt(9_100)).toBe(false);
  });

  test('make a node send its clients away for ten seconds if its broker is replaced, although it reaches all', () => {
    const { causes, lockedOutAt, standbyReply } = nodeWith(REACHED);
    expect(lockedOutAt(9_000)).toBe(false);
    standbyReply('REPLACED');
    expect(lockedOutAt(9_000)).toBe(true);
    expect(lockedOutAt(18_900)).toBe(true);
    expect(lockedOutAt(19_000)).toBe(false);
    expect(causes).toEqual(['fenced']);
  });

  test('neither prolong nor repeat a lock-out', () => {
    const { lockedOutAt, report, standbyReply } = nodeWith(MISSING);
    expect(lockedOutAt(9_000)).toBe(true);
    const asked = report();
    standbyReply('REPLACED', asked);
    expect(lockedOutAt(13_000)).toBe(false);
    standbyReply('REPLACED', asked);
    expect(lockedOutAt(13_100)).toBe(false);
    expect(report().unfencedAtOffset).toBeUndefined();
  });

  test('are not believed if an active controller has replied since the question', () => {
    const { lockedOutAt, reply, report, standbyReply } = nodeWith(REACHED);
    lockedOutAt(9_000);
    const asked = report();
    reply({ unfencedAtOffset: 50 });
    standbyReply('REPLACED', asked);
    expect(lockedOutAt(12_000)).toBe(false);
    standbyReply('REPLACED', asked);
    expect(lockedOutAt(12_100)).toBe(false);
  });

  test('start no lock-out if all brokers are fenced', () => {
    const { lockedOutAt, standbyReply } = nodeWith(REACHED);
    lockedOutAt(9_000);
    standbyReply('ALL_FENCED');
    expect(lockedOutAt(9_100)).toBe(false);
  });

  test("end an isolated node's lock-out if all brokers are fenced, because its clients have nowhere to go", () => {
    const { lockedOutAt, standbyReply } = nodeWith(MISSING);
    expect(lockedOutAt(9_000)).toBe(true);
    standbyReply('ALL_FENCED');
    expect(lockedOutAt(9_100)).toBe(false);
  });
});
