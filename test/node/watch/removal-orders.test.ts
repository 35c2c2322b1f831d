import { expect, test, vi } from 'vitest';
import { type RemovalMeans, RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import type { BrokerSighting, ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/node-reports.ts';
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
    isPrompt: () => true,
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

test.each<[string, number, Partial<BrokerSighting>, Partial<ReportNodeReply>, number[][]]>([
  ['after a long cut', 1_500, {}, {}, [[2]]],
  ['not after a short one', 1_499, {}, {}, []],
  ['not after its restart', 1_500, { brokerEpoch: 1 }, {}, []],
  ['not if the controller only reports', 1_500, {}, { cutOffAfterMs: undefined }, []],
])("ends its broker's old connections to a broker that it reaches again: %s", (_, cutMs, later, reply, expected) => {
  const ended: number[][] = [];
  const orders = ordersWith({ disconnectFrom: (brokers) => ended.push(brokers.map(({ brokerId }) => brokerId)) });
  const watched = [2, 3].map((brokerId) => ({ brokerId, brokerEpoch: 0, listeners: [] }));
  orders.follow({ ...REPLY, watched, cutOffAfterMs: 3_000, ...reply }, REPORT);
  for (const seen of [unreachable(2, cutMs), sighting(2, later), sighting(2, later)])
    orders.step({ ...REPORT, brokers: [seen, sighting(3)] });
  expect(ended).toEqual(expected);
});

test.each([
  ['ends them when the next probe is prompt', 0, 1],
  ['keeps them if the link turns out to be slow', 800, 0],
])('after a long silence and a late response, it %s', (_, slowForMs, expected) => {
  const [disconnectFrom, isPrompt] = [vi.fn(), vi.fn(() => false)];
  const orders = ordersWith({ disconnectFrom, isPrompt });
  orders.follow({ ...REPLY, cutOffAfterMs: 3_000 }, REPORT);
  for (const seen of [unreachable(2, 2_000), sighting(2), sighting(2, { slowForMs })])
    orders.step({ ...REPORT, brokers: [seen] });
  expect(disconnectFrom).not.toHaveBeenCalled();
  isPrompt.mockReturnValue(true);
  for (let count = 0; count < 2; count++) orders.step({ ...REPORT, brokers: [sighting(2)] });
  expect(disconnectFrom).toHaveBeenCalledTimes(expected);
});
