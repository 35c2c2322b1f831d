import { expect, test, vi } from 'vitest';
import { type RemovalMeans, RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';
import { sighting, unreachable } from '../../controller/operations/sickness/evidence.ts';

const REPLY: ReportNodeReply = { kind: 'ReportNode', isEnabled: true, intervalMs: 0, watched: [], end: null };
const REPORT: ReportNodeCommand = {
  kind: 'ReportNode',
  nodeId: 1,
  hasBroker: true,
  isOverloaded: false,
  disks: [{ path: '/data', operation: 'APPEND', waitingMs: 2_000, slowForMs: 0, isBusy: true }],
  brokers: [],
};

function ordersWith(means: Partial<RemovalMeans> = {}): RemovalOrders {
  return new RemovalOrders({
    canLockOut: true,
    runningEpoch: () => 7,
    isLockedOut: () => true,
    lockOut: (done) => done(),
    letIn: () => {},
    queryOffset: () => {},
    reportNow: () => {},
    nowMs: () => 0,
    readEnds: () => {},
    saveTails: () => {},
    disconnectFrom: () => {},
    noteCutOff: () => {},
    ...means,
  });
}

test('reads the logs once for a repeated order, and reports them only while the controller asks', () => {
  const read = vi.fn<RemovalMeans['readEnds']>((_, done) => done([]));
  const orders = ordersWith({ readEnds: read });
  const asking = { ...REPLY, readEnds: { orderId: 5, logs: [] } };
  const reported = [asking, asking, REPLY].map((reply) => {
    orders.follow(reply, REPORT);
    return orders.complete(REPORT).logEnds?.orderId;
  });
  expect([reported, read.mock.calls.length]).toEqual([[5, 5, undefined], 1]);
});

test('confirms the saving of tails only if it has them all', () => {
  const confirmed = [true, false].map((areAllSaved) => {
    const orders = ordersWith({ saveTails: (_, done) => done(areAllSaved) });
    orders.follow({ ...REPLY, saveTails: { orderId: 5, tails: [] } }, REPORT);
    return orders.complete(REPORT).savedOrderId;
  });
  expect(confirmed).toEqual([5, undefined]);
});

test('does not call a hung disk busy while it reads logs from it', () => {
  const orders = ordersWith();
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBe(true);
  orders.follow({ ...REPLY, lockOutEpoch: 7 }, REPORT);
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBeUndefined();
});

test('reads no log for an order that relies on a wait for the metadata', () => {
  const read = vi.fn<RemovalMeans['readEnds']>();
  const orders = ordersWith({ readEnds: read });
  orders.follow({ ...REPLY, readEnds: { orderId: 5, logs: [{ topic: 't', partition: 0 }], afterOffset: 10 } }, REPORT);
  expect(orders.complete(REPORT).logEnds).toEqual({ orderId: 5, ends: [] });
  expect(read).not.toHaveBeenCalled();
});

test("keeps its broker's connections to a broker that responds again, because new ones may fail", () => {
  const disconnectFrom = vi.fn();
  const orders = ordersWith({ disconnectFrom });
  const watched = [{ brokerId: 2, brokerEpoch: 0, listeners: [] }];
  orders.follow({ ...REPLY, watched, cutOffAfterMs: 3_000 }, REPORT);
  for (const seen of [unreachable(2, 2_000), sighting(2), sighting(2)]) orders.step({ ...REPORT, brokers: [seen] });
  expect(disconnectFrom).not.toHaveBeenCalled();
});
