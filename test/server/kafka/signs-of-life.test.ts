/** What a new active controller takes as signs of life of a Kafka broker that has sent it no heartbeat. */
import { expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { named, registration } from '../../controller/requests.ts';
import { CLUSTER_ID, SmallCluster } from '../../engine/driver/small-cluster.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { TestConnection } from './following-broker.ts';

const LOG = 'AAAAAAAAAAAAAAAAAAAAAQ' as Uuid;
const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
];

/** Starts these brokers, and kills the active controller. */
function failOver(brokerIds: readonly number[]) {
  const cluster = new SmallCluster([1, 2, 3], []);
  for (const id of brokerIds) {
    const fields = { clusterId: CLUSTER_ID, logDirs: [named(`directory ${id}`)], features: FEATURES };
    const { brokerEpoch } = cluster.run(registration(id, { brokerKind: 'kafka', ...fields }));
    cluster.run(heartbeatCommand({ brokerId: id, brokerEpoch, metadataEndOffset: brokerEpoch + 1 }));
  }
  const lost = cluster.leader ?? 0;
  cluster.kill(lost);
  cluster.until('another leader', () => cluster.leader !== null);
  const logged = (name: string) =>
    cluster.events(cluster.leader ?? 0).flatMap(({ event, detail }) => (event === name ? [detail] : []));
  return { cluster, lost, logged, fenced: () => logged('broker-fenced').map(({ brokerId }) => brokerId) };
}

test('waits for the brokers of nodes whose controllers are running, and not for that of the lost node', () => {
  const { cluster, lost, fenced } = failOver([1, 2, 3]);
  cluster.advance(9_100);
  expect(fenced()).toEqual([lost]);
  cluster.advance(9_000);
  expect(fenced().toSorted()).toEqual([1, 2, 3]);
});

test('waits for a broker that has fetched, even in the epoch of the lost leader, and logs why', () => {
  const { cluster, logged, fenced } = failOver([101]);
  cluster.advance(5_000);
  const partition = { partition: 0, currentLeaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: 0, partitionMaxBytes: 1 };
  const request = encodeRequest('Fetch', 17, 1, 'test', {
    maxWaitMs: 0,
    minBytes: 0,
    maxBytes: 1,
    replicaState: { replicaId: 101, replicaEpoch: -1 },
    topics: [{ topicId: LOG, partitions: [partition] }],
  });
  new TestConnection(cluster, cluster.leader ?? 0).send(request, () => {});
  cluster.advance(8_000);
  expect(fenced()).toEqual([]);
  expect(logged('broker-awaited')).toEqual([{ brokerId: 101, reason: 'it fetches the metadata' }]);
  cluster.advance(1_100);
  expect(fenced()).toEqual([101]);
});
