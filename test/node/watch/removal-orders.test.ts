import { expect, test, vi } from 'vitest';
import { type RemovalMeans, RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';
import { MAX_READ_TOPICS } from '../../../src/schema/commands/reports/log-reading.ts';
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
    readLogs: () => {},
    disconnectFrom: () => {},
    noteCutOff: () => {},
    ...means,
  });
}

test('reads the logs once for a repeated order, and reports them only while the controller asks', () => {
  const read = vi.fn<RemovalMeans['readLogs']>((_, done) => done({ plainTopics: [], isComplete: true }));
  const orders = ordersWith({ readLogs: read });
  const asking = { ...REPLY, readLogs: { orderId: 5 } };
  const reported = [asking, asking, REPLY].map((reply) => {
    orders.follow(reply, REPORT);
    return orders.complete(REPORT).logsRead?.orderId;
  });
  expect([reported, read.mock.calls.length]).toEqual([[5, 5, undefined], 1]);
});

test('calls a reading incomplete if its topics do not fit into a report', () => {
  const plainTopics = new Array<string>(MAX_READ_TOPICS + 1).fill('t');
  const orders = ordersWith({ readLogs: (_, done) => done({ plainTopics, isComplete: true }) });
  orders.follow({ ...REPLY, readLogs: { orderId: 5 } }, REPORT);
  expect(orders.complete(REPORT).logsRead).toEqual({
    orderId: 5,
    plainTopics: plainTopics.slice(1),
    isComplete: false,
  });
});

test('does not call a hung disk busy while it reads logs from it', () => {
  const orders = ordersWith();
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBe(true);
  orders.follow({ ...REPLY, lockOutEpoch: 7 }, REPORT);
  expect(orders.complete(REPORT).disks[0]?.isBusy).toBeUndefined();
});

test("keeps its broker's connections to a broker that responds again, because new ones may fail", () => {
  const disconnectFrom = vi.fn();
  const orders = ordersWith({ disconnectFrom });
  const watched = [{ brokerId: 2, brokerEpoch: 0, listeners: [] }];
  orders.follow({ ...REPLY, watched, cutOffAfterMs: 3_000 }, REPORT);
  for (const seen of [unreachable(2, 2_000), sighting(2), sighting(2)]) orders.step({ ...REPORT, brokers: [seen] });
  expect(disconnectFrom).not.toHaveBeenCalled();
});
