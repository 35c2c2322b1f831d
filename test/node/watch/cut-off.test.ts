import { expect, test } from 'vitest';
import { RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type { BrokerSighting, ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';
import { sighting, unreachable } from '../../controller/operations/sickness/evidence.ts';

const REPLY: ReportNodeReply = {
  ...{ kind: 'ReportNode', isEnabled: true, intervalMs: 1_000, end: null, cutOffAfterMs: 3_000 },
  watched: [1, 2, 3, 4, 5].map((brokerId) => ({ brokerId, brokerEpoch: 0, listeners: [] })),
};
const MISSING = [2, 3, 4].map((id) => unreachable(id, 3_000));

/** Node 1, which has just had a reply. `lockedOutAt` says whether its clients are locked out at that time. */
function nodeWith(brokers: readonly BrokerSighting[], first: ReportNodeReply = REPLY, isOverloaded = false) {
  const now = { ms: 0, isLockedOut: false, offset: 0 };
  const orders = new RemovalOrders({
    ...{ canLockOut: true, runningEpoch: () => 7, nowMs: () => now.ms, isLockedOut: () => now.isLockedOut },
    ...{ reportNow() {}, readEnds() {}, saveTails() {}, disconnectFrom() {}, noteCutOff() {} },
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
  const { lockedOutAt } = nodeWith(MISSING);
  expect([2_900, 3_000, 12_900, 13_000, 20_000].map(lockedOutAt)).toEqual([false, true, true, false, false]);
});

test('it waits five times as long while it is overloaded', () => {
  const longMissing = MISSING.map((one) => ({ ...one, waitingMs: 15_000 }));
  expect([14_900, 15_000].map(nodeWith(longMissing, REPLY, true).lockedOutAt)).toEqual([false, true]);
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
  ['only the controllers are down', [2, 3, 4, 5].map((id) => sighting(id))],
  ['it still reaches half of the others', [unreachable(1, 3_000), ...MISSING.slice(1)]],
  ['the others have been missing for less than three seconds', [2, 3, 4, 5].map((id) => unreachable(id, 2_999))],
  ['the others accept connections', [2, 3, 4, 5].map((id) => sighting(id, { waitingMs: 9_000 }))],
  ['the others have not started yet', MISSING.map((one) => ({ ...one, hasResponded: false }))],
  ['a firewall has always hidden the others', []],
  ['the controller has not permitted it', MISSING, { ...REPLY, cutOffAfterMs: undefined }],
])('it keeps its clients if %s', (_, brokers, reply = REPLY) => {
  expect(nodeWith(brokers, reply).lockedOutAt(5_000)).toBe(false);
});
