import { expect, test, vi } from 'vitest';
import { type RemovalMeans, RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';

const REPLY: ReportNodeReply = { kind: 'ReportNode', isEnabled: true, intervalMs: 0, watched: [], end: null };
const REPORT: ReportNodeCommand = {
  kind: 'ReportNode',
  nodeId: 1,
  hasBroker: true,
  isOverloaded: false,
  disks: [{ path: '/data', operation: 'APPEND', waitingMs: 2_000, slowForMs: 0, isBusy: true }],
  brokers: [],
};

function ordersWith(readEnds: RemovalMeans['readEnds'] = () => {}): RemovalOrders {
  return new RemovalOrders({
    canLockOut: true,
    runningEpoch: () => 7,
    isLockedOut: () => true,
    lockOut: (done) => done(),
    letIn: () => {},
    queryOffset: () => {},
    reportNow: () => {},
    nowMs: () => 0,
    readEnds,
    saveTails: () => {},
    disconnectFrom: () => {},
  });
}

test('reads the logs once for a repeated order, and reports them only while the controller asks', () => {
  const read = vi.fn<RemovalMeans['readEnds']>((_, done) => done([]));
  const orders = ordersWith(read);
  const asking = { ...REPLY, readEnds: { orderId: 5, logs: [] } };
  const reported = [asking, asking, REPLY].map((reply) => {
    orders.follow(reply, REPORT);
    return orders.complete(REPORT).logEnds?.orderId;
  });
  expect([reported, read.mock.calls.length]).toEqual([[5, 5, undefined], 1]);
});

test('does not call a hung disk busy while it reads logs from it', () => {
  const orders = ordersWith();
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBe(true);
  orders.follow({ ...REPLY, lockOutEpoch: 7 }, REPORT);
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBeUndefined();
});
