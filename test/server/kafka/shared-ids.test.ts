/**
 * A node's broker and controller share their id. A Kafka process stops when another one leads or votes under its own
 * id.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { idForBroker } from '../../../src/net/kafka/log/control-records.ts';
import { readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ask, unfence } from './following-broker.ts';

const LOG = 'AAAAAAAAAAAAAAAAAAAAAQ' as Uuid;

test('shows the leader under another id only to a broker that has the same id', () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  const leader = cluster.leader ?? 0;
  const { epoch } = cluster.driver(leader).status();
  const fetched = (replicaId: number) => {
    const partition = {
      partition: 0,
      currentLeaderEpoch: epoch,
      fetchOffset: 0,
      lastFetchedEpoch: 0,
      partitionMaxBytes: 1 << 20,
    };
    const { responses, nodeEndpoints } = ask(cluster, 'Fetch', 17, {
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes: 1 << 20,
      replicaState: { replicaId, replicaEpoch: -1 },
      topics: [{ topicId: LOG, partitions: [partition] }],
    });
    const [response] = responses[0]?.partitions ?? [];
    const records = readBatches(response?.records ?? new Uint8Array()).flatMap((batch) =>
      batch.control ? batch.records : [],
    );
    const leaders = records.flatMap((record) =>
      record.name === 'LeaderChangeMessage' ? [record.fields.leaderId] : [],
    );
    return { named: response?.currentLeader.leaderId, reachedAs: nodeEndpoints.map(({ nodeId }) => nodeId), leaders };
  };
  const other = 2_147_483_647 - leader;
  expect(fetched(leader)).toEqual({ named: other, reachedAs: [other], leaders: [other] });
  expect(fetched(101)).toEqual({ named: leader, reachedAs: [leader], leaders: [leader] });
});

test("a follower gives its own node's broker an empty fetch, so that the broker returns to the leader", () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  unfence(cluster, 101);
  const leader = cluster.leader ?? 0;
  const follower = (leader % 3) + 1;
  const { epoch } = cluster.driver(leader).status();
  const fetched = (replicaId: number, currentLeaderEpoch: number) => {
    const partition = { partition: 0, currentLeaderEpoch, fetchOffset: 0, lastFetchedEpoch: 0, partitionMaxBytes: 0 };
    const topics = [{ topicId: LOG, partitions: [partition] }];
    const request = { maxWaitMs: 0, minBytes: 0, maxBytes: 1 << 20, replicaState: { replicaId, replicaEpoch: -1 } };
    return ask(cluster, 'Fetch', 17, { ...request, topics }, follower).responses[0]?.partitions[0];
  };
  const own = fetched(follower, epoch);
  const currentLeader = { leaderId: leader, leaderEpoch: epoch };
  expect(own).toMatchObject({ errorCode: ERROR_NUMBERS.NONE, highWatermark: -1, currentLeader });
  expect(own?.records).toHaveLength(0);
  expect(fetched(follower, epoch - 1)).toMatchObject({ errorCode: ERROR_NUMBERS.FENCED_LEADER_EPOCH, currentLeader });
  expect(fetched(101, epoch)).toMatchObject({ errorCode: ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER, currentLeader });
});

test('lists the leader only once in Metadata, as a broker, if its node has one', () => {
  const cluster = new SmallCluster([1], []);
  const listed = (): unknown => {
    const { brokers, controllerId } = ask(cluster, 'Metadata', 12, { topics: null });
    return { ids: brokers.map(({ nodeId }) => nodeId).sort(), controllerId };
  };
  unfence(cluster, 2);
  expect(listed()).toEqual({ ids: [1, 2], controllerId: 1 });
  unfence(cluster, 1);
  expect(listed()).toEqual({ ids: [1, 2], controllerId: 1 });
});

test('the manual explains the other id, which operators see in the configs of a broker', () => {
  expect(readFileSync('docs/kafka.md', 'utf8')).toContain(`controller.quorum.voters=${idForBroker(1, 1)}@`);
});
