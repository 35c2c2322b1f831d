import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { LogEndReports, type LogEndRequest } from '../../../src/controller/partitions/log-end-reports.ts';
import { createTopic } from '../../cli/world-admin.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { worldOf } from '../requests.ts';
import { NO_LOGIN, TIMED_OUT } from './scene.ts';

const world = worldOf('kafka');
createTopic(world, 't', [[1]]);
const TOPIC = must(world.state.topics.byName('t'), 'the topic was created');
const PARTITION = partitionAt(world.state, TOPIC, TOPIC.rowOf(0));
const BROKER = must(world.state.brokers.get(1), 'the broker has registered');
const RESTARTED = { ...BROKER, brokerEpoch: BROKER.brokerEpoch + 1 };
const LONG = logTo(500);
const SHORT = logTo(100);

function onlyRequest(reports: LogEndReports): LogEndRequest {
  const requests = reports.takeRequests();
  expect(requests).toHaveLength(1);
  return must(requests[0], 'there is one');
}

test.each([
  ['its broker has restarted', PARTITION, RESTARTED],
  ['the partition has had another leader', { ...PARTITION, leaderEpoch: PARTITION.leaderEpoch + 2 }, BROKER],
])('forgets a log end and requests it again when %s', (_name, partition, broker) => {
  const reports = new LogEndReports();
  reports.request('t', PARTITION, BROKER, 0);
  reports.complete(onlyRequest(reports), [LONG], 0);
  expect(reports.get(PARTITION, BROKER)?.logEnd).toEqual(LONG);
  expect(reports.get(partition, broker)).toBeNull();
  expect(reports.request('t', partition, broker, 0).logEnd).toBeNull();
  reports.complete(onlyRequest(reports), [SHORT], 0);
  expect(reports.get(partition, broker)?.logEnd).toEqual(SHORT);
});

test('sends a queued request to the present process of a broker, not to the one before', () => {
  const reports = new LogEndReports();
  reports.request('t', PARTITION, BROKER, 0);
  reports.request('t', PARTITION, RESTARTED, 0);
  expect(onlyRequest(reports)).toMatchObject({ broker: RESTARTED, partitions: [{ partition: 0 }] });
});

test('does not take the late response to an earlier request for that to the present one', () => {
  const [ofLastTerm, reports] = [new LogEndReports(), new LogEndReports()];
  ofLastTerm.request('t', PARTITION, BROKER, 0);
  const earlier = onlyRequest(ofLastTerm);
  reports.request('t', PARTITION, RESTARTED, 0);
  const present = onlyRequest(reports);
  reports.complete(earlier, [LONG], 0);
  expect(reports.get(PARTITION, RESTARTED)?.logEnd).toBeNull();
  reports.complete(present, [SHORT], 0);
  expect(reports.get(PARTITION, RESTARTED)?.logEnd).toEqual(SHORT);
});

test('sends a broker its next request only after the response to the last one', () => {
  const reports = new LogEndReports();
  reports.request('t', PARTITION, BROKER, 0);
  const first = onlyRequest(reports);
  reports.request('t', { ...PARTITION, partition: 1 }, BROKER, 0);
  expect(reports.takeRequests()).toEqual([]);
  reports.complete(first, [LONG], 0);
  expect(onlyRequest(reports).partitions).toMatchObject([{ partition: 1 }]);
});

test('requests a known log end again after a second, but only while the partition has a leader', () => {
  for (const [leader, counts] of [
    [0, [0, 1, 0]],
    [-1, [0, 0, 0]],
  ] as const) {
    const [reports, partition] = [new LogEndReports(), { ...PARTITION, leader }];
    const requestsAt = (nowMs: number): number => {
      reports.request('t', partition, BROKER, nowMs);
      const requests = reports.takeRequests();
      for (const request of requests) reports.complete(request, [LONG], nowMs);
      return requests.length;
    };
    expect([0, 999, 1_000, 1_001].map(requestsAt)).toEqual([1, ...counts]);
  }
});

test('backs off after failures, longest after a permanent one, and clears the failure at the first success', () => {
  const reports = new LogEndReports();
  const seen = [[TIMED_OUT], [], [NO_LOGIN], [LONG]].map((results, attempt) => {
    const nowMs = attempt * 10_000;
    const report = reports.request('t', PARTITION, BROKER, nowMs);
    reports.complete(onlyRequest(reports), results, nowMs);
    return [report.retryAtMs - nowMs, report.failure?.reason ?? report.failure];
  });
  expect(seen).toEqual([
    [100, TIMED_OUT.reason],
    [200, 'the broker left it out of its response'],
    [5_000, NO_LOGIN.reason],
    [1_000, null],
  ]);
});

test('asks eight brokers at a time, each for 1,000 partitions', () => {
  const reports = new LogEndReports();
  for (let partition = 0; partition <= 1_000; partition++) reports.request('t', { ...PARTITION, partition }, BROKER, 0);
  const first = onlyRequest(reports);
  expect(first.partitions).toHaveLength(1_000);
  reports.complete(first, [], 0);
  expect(onlyRequest(reports).partitions).toHaveLength(1);
  for (let brokerId = 2; brokerId < 12; brokerId++) reports.request('t', PARTITION, { ...BROKER, brokerId }, 0);
  expect(reports.takeRequests()).toHaveLength(7);
});

test('asks again for a log end that it forgets, but not twice for one that is on its way', () => {
  const reports = new LogEndReports();
  for (let round = 0; round < 2; round++) {
    for (let repeat = 0; repeat < 2; repeat++) {
      reports.forget(PARTITION, BROKER, 0);
      expect(reports.request('t', PARTITION, BROKER, 0).logEnd).toBeNull();
    }
    const request = onlyRequest(reports);
    expect(request.partitions).toHaveLength(1);
    reports.complete(request, [LONG], 0);
  }
});

test('drops the reports of a partition that was neither requested nor kept since the last pruning', () => {
  const reports = new LogEndReports();
  const [request, keep] = [() => reports.request('t', PARTITION, BROKER, 0), () => reports.keep(PARTITION)];
  const isEmptyAfter = (use: () => void): boolean => {
    use();
    reports.prune();
    return reports.isEmpty;
  };
  expect([keep, request, request, keep, () => {}].map(isEmptyAfter)).toEqual([true, false, false, false, true]);
});
