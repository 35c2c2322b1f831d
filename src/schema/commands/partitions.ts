import {
  absentAs,
  bool,
  enumOf,
  failed,
  int32,
  nodeId,
  optional,
  outcome,
  repeated,
  repeatedMessage,
  string,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type Change, type CommandOf, change, ofBroker, query, type ReplyOf } from './declared.ts';
import { onCluster, onTopics, onTopicsOf } from './needs.ts';
import { consistency, readFrom } from './query.ts';
import { recovery } from './topics.ts';

const isrChange = message({
  partition: [1, int32],
  leaderEpoch: [2, int32],
  partitionEpoch: [3, int32],
  /** The requested ISR, each member with the broker epoch that the leader knows; −1: not checked. */
  newIsr: [4, repeatedMessage({ brokerId: [1, nodeId], brokerEpoch: [2, absentAs(-1, uint64)] })],
  leaderRecoveryState: [5, recovery],
});

const alteredPartition = message({
  leader: [1, absentAs(-1, int32)],
  leaderEpoch: [2, int32],
  isr: [3, repeated(int32)],
  leaderRecoveryState: [4, recovery],
  partitionEpoch: [5, int32],
});
export interface AlteredPartition extends ValueOf<typeof alteredPartition> {}

const isrOutcome = message({ partition: [1, int32], result: outcome([2, alteredPartition], 3) });

export const alterPartition = ofBroker('AlterPartition', {
  field: 4,
  request: {
    /** The sender, which must be the leader of each partition. */
    brokerId: [1, nodeId],
    brokerEpoch: [2, uint64],
    topics: [3, repeatedMessage({ topicId: [1, uuid], partitions: [2, repeated(isrChange)] })],
  },
  reply: { topics: [1, repeatedMessage({ topicId: [1, uuid], partitions: [2, repeated(isrOutcome)] })] },
  // A repetition would be refused, because the first request has increased the epoch.
  isRepeatable: false,
});
export type AlterPartitionCommand = CommandOf<typeof alterPartition>;
export type AlterPartitionReply = ReplyOf<typeof alterPartition>;

const partitionOutcome = message({ partition: [1, int32], failure: [2, optional(failed)] });
const assignedTopic = message({ topicId: [1, uuid], partitions: [2, repeated(int32)] });
const assignedOutcome = message({ topicId: [1, uuid], partitions: [2, repeated(partitionOutcome)] });

/** A broker reports in which of its log directories its replicas are. */
export const assignReplicasToDirs = ofBroker('AssignReplicasToDirs', {
  field: 6,
  request: {
    brokerId: [1, nodeId],
    brokerEpoch: [2, uint64],
    directories: [3, repeatedMessage({ directoryId: [1, uuid], topics: [2, repeated(assignedTopic)] })],
  },
  reply: {
    /** In the order of the request. */
    directories: [1, repeatedMessage({ directoryId: [1, uuid], topics: [2, repeated(assignedOutcome)] })],
  },
  // The request reports the broker's present state, and its epoch identifies the incarnation.
  isRepeatable: true,
});
export type AssignReplicasToDirsCommand = CommandOf<typeof assignReplicasToDirs>;
export type AssignReplicasToDirsReply = ReplyOf<typeof assignReplicasToDirs>;

/** DESIGNATED: like UNCLEAN, but only the replica that is named for each partition may become the leader. */
export type ElectionType = 'PREFERRED' | 'UNCLEAN' | 'DESIGNATED';

const electedPartition = message({
  topic: [1, string],
  partition: [2, int32],
  /** For DESIGNATED: the new leader. */
  leader: [3, absentAs(undefined, int32)],
});
export interface ElectedPartition extends ValueOf<typeof electedPartition> {}

export const electLeaders = change('ElectLeaders', {
  field: 5,
  request: {
    electionType: [1, enumOf<ElectionType>({ PREFERRED: 1, UNCLEAN: 2, DESIGNATED: 3 })],
    /** null: every partition, which is not possible with DESIGNATED. */
    partitions: [2, optional(wrappedList(electedPartition))],
  },
  reply: {
    /** If every partition was requested, those that needed no election are left out. */
    partitions: [1, repeatedMessage({ topic: [1, string], partition: [2, int32], failure: [3, optional(failed)] })],
  },
  needs: ({ partitions }) => [onCluster('ALTER'), ...onTopicsOf('ALTER', partitions ?? [])],
  changes: ({ partitions }, { electionType }) => ({
    items: partitions.map(({ topic, ...its }) => changeOf(topic, its)),
    more: { election: electionType },
  }),
});
export type ElectLeadersCommand = CommandOf<typeof electLeaders>;
export type ElectLeadersReply = ReplyOf<typeof electLeaders>;

function changeOf(topic: string, { partition, failure }: ValueOf<typeof partitionOutcome>): Change {
  return { name: `${topic}-${partition}`, failure };
}

const reassignment = message({
  partition: [1, int32],
  /** The new replicas, the preferred leader first; null: cancels the running reassignment. */
  replicas: [2, optional(wrappedList(int32))],
});

export const alterPartitionReassignments = change('AlterPartitionReassignments', {
  field: 14,
  request: {
    topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(reassignment)] })],
    /** Whether the number of replicas may change. */
    allowReplicationFactorChange: [2, bool],
  },
  reply: {
    /** In the order of the request; null: the reassignment has begun, and may be complete already, or was cancelled. */
    topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(partitionOutcome)] })],
  },
  needs: ({ topics }, known) => [onCluster('ALTER'), ...onTopics('ALTER', topics, known)],
  changes: ({ topics }) => ({
    items: topics.flatMap(({ name, partitions }) => partitions.map((partition) => changeOf(name, partition))),
  }),
});
export type AlterPartitionReassignmentsCommand = CommandOf<typeof alterPartitionReassignments>;
export type AlterPartitionReassignmentsReply = ReplyOf<typeof alterPartitionReassignments>;

const runningReassignment = message({
  partition: [1, int32],
  /** All present replicas. */
  replicas: [2, repeated(int32)],
  addingReplicas: [3, repeated(int32)],
  removingReplicas: [4, repeated(int32)],
});

export const listPartitionReassignments = query('ListPartitionReassignments', {
  field: 16,
  request: {
    /** null: all. Unknown names and numbers are ignored. */
    topics: [1, optional(wrappedList(message({ name: [1, string], partitions: [2, repeated(int32)] })))],
    consistency: [2, consistency],
  },
  reply: {
    /** Only partitions with a running reassignment; topics in ascending order of name. */
    topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(runningReassignment)] })],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type ListPartitionReassignmentsCommand = CommandOf<typeof listPartitionReassignments>;
export type ListPartitionReassignmentsReply = ReplyOf<typeof listPartitionReassignments>;
