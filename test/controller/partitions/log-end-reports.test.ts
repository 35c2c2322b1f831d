import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { LogEndReports, type LogEndRequest } from '../../../src/controller/partitions/log-end-reports.ts';
import { createTopic } from '../../cli/world-admin.ts';
import { worldOf } from '../requests.ts';

const world = worldOf('kafka');
createTopic(world, 't', [[1]]);
const TOPIC = must(world.state.topics.byName('t'), 'the topic was created');
const PARTITION = partitionAt(world.state, TOPIC, TOPIC.rowOf(0));
const BROKER = must(world.state.brokers.get(1), 'the broker has registered');
const RESTARTED = { ...BROKER, brokerEpoch: BROKER.brokerEpoch + 1 };
const LONG = { offset: 500, epoch: 0 };
const SHORT = { offset: 100, epoch: 0 };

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
