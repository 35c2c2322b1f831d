/** The requests that a Kafka voter sends to the others. */
import type { RequestFields } from '../../../../src/net/kafka/wire/apis.ts';
import type { Position, Voters } from './batches.ts';
import { CLUSTER_ID, type KafkaNode, LOG_TOPIC } from './node.ts';

function about<P>(partition: P): {
  readonly clusterId: string;
  readonly topics: readonly {
    readonly topicName: string;
    readonly partitions: readonly (P & { partitionIndex: 0 })[];
  }[];
} {
  return {
    clusterId: CLUSTER_ID,
    topics: [{ topicName: LOG_TOPIC, partitions: [{ ...partition, partitionIndex: 0 }] }],
  };
}

export function voteRequest(
  { id, directoryId }: KafkaNode,
  { voterId, voterDirectoryId }: Voters[number],
  replicaEpoch: number,
  end: Position,
  role: 'prospective' | 'candidate',
): RequestFields<'Vote'> {
  const sender = { replicaEpoch, replicaId: id, replicaDirectoryId: directoryId };
  const log = { lastOffset: end.endOffset, lastOffsetEpoch: end.epoch };
  return { voterId, ...about({ ...sender, ...log, voterDirectoryId, preVote: role === 'prospective' }) };
}

export function beginEpochRequest(
  { id }: KafkaNode,
  voters: Voters,
  { voterId, voterDirectoryId }: Voters[number],
  leaderEpoch: number,
): RequestFields<'BeginQuorumEpoch'> {
  const leaderEndpoints = voters.find((voter) => voter.voterId === id)?.endpoints ?? [];
  return { voterId, leaderEndpoints, ...about({ voterDirectoryId, leaderId: id, leaderEpoch }) };
}

export function endEpochRequest(
  { id }: KafkaNode,
  successors: Voters,
  leaderEpoch: number,
): RequestFields<'EndQuorumEpoch'> {
  const preferredCandidates = successors.map(({ voterId, voterDirectoryId }) => ({
    candidateId: voterId,
    candidateDirectoryId: voterDirectoryId,
  }));
  return about({ leaderId: id, leaderEpoch, preferredCandidates });
}
