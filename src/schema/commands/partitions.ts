import type { Failure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { LeaderRecoveryState } from '../../metadata/records.ts';
import { failed, outcome } from '../failures.ts';
import {
  absentAs,
  bool,
  enumOf,
  int32,
  nodeId,
  optional,
  repeated,
  repeatedMessage,
  string,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import { recovery } from '../partition-description.ts';
import { type Change, change, ofBroker, query } from './declared.ts';
import { onCluster, onTopics, onTopicsOf } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/** The ISR that a leader requests for one partition. */
export interface RequestedIsr {
  readonly partition: number;
  /** The change is rejected unless this is the current leader epoch. */
  readonly leaderEpoch: number;
  /** The change is rejected unless this is the current partition epoch. */
  readonly partitionEpoch: number;
  /** The whole ISR with the sender, in any order. */
  readonly newIsr: readonly {
    readonly brokerId: number;
    /** The member's epoch as the leader knows it, so that a newer incarnation stays out; −1: it is not checked. */
    readonly brokerEpoch: number;
  }[];
  /** Whether the leader still recovers from an unclean election. */
  readonly leaderRecoveryState: LeaderRecoveryState;
}

const isrChange = message<RequestedIsr>({
  partition: [1, int32],
  leaderEpoch: [2, int32],
  partitionEpoch: [3, int32],
  newIsr: [4, repeatedMessage({ brokerId: [1, nodeId], brokerEpoch: [2, absentAs(-1, uint64)] })],
  leaderRecoveryState: [5, recovery],
});

/** A partition after a change of its ISR. */
export interface AlteredPartition {
  /** −1: the partition is offline. It has no leader, or its leader is fenced. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** The broker ids of the in-sync replicas. */
  readonly isr: readonly number[];
  readonly leaderRecoveryState: LeaderRecoveryState;
  /** The next change must name this epoch. */
  readonly partitionEpoch: number;
}

const alteredPartition = message<AlteredPartition>({
  leader: [1, absentAs(-1, int32)],
  leaderEpoch: [2, int32],
  isr: [3, repeated(int32)],
  leaderRecoveryState: [4, recovery],
  partitionEpoch: [5, int32],
});

/** The result of one {@link RequestedIsr}. */
export interface AlteredIsr {
  readonly partition: number;
  readonly result: AlteredPartition | Failure;
}

const isrOutcome = message<AlteredIsr>({ partition: [1, int32], result: outcome([2, alteredPartition], 3) });

/** Changes the ISRs of partitions that the broker leads. */
export interface AlterPartitionCommand {
  readonly kind: 'AlterPartition';
  /** The sender, which must be the leader of each partition. */
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** A topic may occur more than once, but a partition may not. */
  readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly RequestedIsr[] }[];
}

/** The reply to {@link AlterPartitionCommand}. */
export interface AlterPartitionReply {
  readonly kind: 'AlterPartition';
  /** In the order of the request, but the partitions of each in ascending order. Each fails or succeeds by itself. */
  readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly AlteredIsr[] }[];
}

export const alterPartition = ofBroker<AlterPartitionCommand, AlterPartitionReply>('AlterPartition', {
  field: 4,
  request: {
    brokerId: [1, nodeId],
    brokerEpoch: [2, uint64],
    topics: [3, repeatedMessage({ topicId: [1, uuid], partitions: [2, repeated(isrChange)] })],
  },
  reply: { topics: [1, repeatedMessage({ topicId: [1, uuid], partitions: [2, repeated(isrOutcome)] })] },
  // A repetition would be refused, because the first request has increased the epoch.
  isRepeatable: false,
});

/** The result of a change of one partition. */
export interface PartitionResult {
  readonly partition: number;
  /** null: the change was made. */
  readonly failure: Failure | null;
}

const partitionOutcome = message<PartitionResult>({ partition: [1, int32], failure: [2, optional(failed)] });
const assignedTopic = message({ topicId: [1, uuid], partitions: [2, repeated(int32)] });
const assignedOutcome = message({ topicId: [1, uuid], partitions: [2, repeated(partitionOutcome)] });

/**
 * Says in which directories a broker's replicas are. Only a broker with several directories needs it. When a directory
 * fails, the replicas in it leave their ISRs, and no others.
 */
export interface AssignReplicasToDirsCommand {
  readonly kind: 'AssignReplicasToDirs';
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly directories: readonly {
    /** One of the registered log directories, or one that the broker's heartbeats report as offline. */
    readonly directoryId: Uuid;
    readonly topics: readonly {
      readonly topicId: Uuid;
      /** A partition may occur only once in the whole request. */
      readonly partitions: readonly number[];
    }[];
  }[];
}

/** The reply to {@link AssignReplicasToDirsCommand}. */
export interface AssignReplicasToDirsReply {
  readonly kind: 'AssignReplicasToDirs';
  /** In the order of the request. */
  readonly directories: readonly {
    readonly directoryId: Uuid;
    readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionResult[] }[];
  }[];
}

export const assignReplicasToDirs = ofBroker<AssignReplicasToDirsCommand, AssignReplicasToDirsReply>(
  'AssignReplicasToDirs',
  {
    field: 6,
    request: {
      brokerId: [1, nodeId],
      brokerEpoch: [2, uint64],
      directories: [3, repeatedMessage({ directoryId: [1, uuid], topics: [2, repeated(assignedTopic)] })],
    },
    reply: {
      directories: [1, repeatedMessage({ directoryId: [1, uuid], topics: [2, repeated(assignedOutcome)] })],
    },
    // The request reports the broker's present state, and its epoch identifies the incarnation.
    isRepeatable: true,
  },
);

/**
 * - PREFERRED: the first replica becomes the leader, if it is in sync.
 * - UNCLEAN: an offline partition gets a leader, even if that replica lacks committed records.
 * - DESIGNATED: like UNCLEAN, but only the replica that is named for each partition may become the leader.
 */
export type ElectionType = 'PREFERRED' | 'UNCLEAN' | 'DESIGNATED';

/** A partition for which to elect a leader. */
export interface ElectedPartition {
  readonly topic: string;
  readonly partition: number;
  /** For DESIGNATED: the broker id of the new leader. */
  readonly leader?: number;
}

const electedPartition = message<ElectedPartition>({
  topic: [1, string],
  partition: [2, int32],
  leader: [3, absentAs(undefined, int32)],
});

/** Elects leaders of partitions. */
export interface ElectLeadersCommand {
  readonly kind: 'ElectLeaders';
  readonly electionType: ElectionType;
  /** null: every partition, which is not possible with DESIGNATED. */
  readonly partitions: readonly ElectedPartition[] | null;
}

/** The reply to {@link ElectLeadersCommand}. */
export interface ElectLeadersReply {
  readonly kind: 'ElectLeaders';
  /** If every partition was requested, those that needed no election are left out. */
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly failure: Failure | null;
  }[];
}

export const electLeaders = change<ElectLeadersCommand, ElectLeadersReply>('ElectLeaders', {
  field: 5,
  request: {
    electionType: [1, enumOf<ElectionType>({ PREFERRED: 1, UNCLEAN: 2, DESIGNATED: 3 })],
    partitions: [2, optional(wrappedList(electedPartition))],
  },
  reply: {
    partitions: [1, repeatedMessage({ topic: [1, string], partition: [2, int32], failure: [3, optional(failed)] })],
  },
  needs: ({ partitions }) => [onCluster('ALTER'), ...onTopicsOf('ALTER', partitions ?? [])],
  changes: ({ partitions }, { electionType }) => ({
    items: partitions.values().map((result) => changeOf(result.topic, result)),
    more: { election: electionType },
  }),
});

function changeOf(topic: string, { partition, failure }: PartitionResult): Change {
  return { name: `${topic}-${partition}`, failure };
}

/** The new replicas of one partition. */
export interface RequestedReassignment {
  readonly partition: number;
  /** Broker ids, the preferred leader first; null: cancels the running reassignment. */
  readonly replicas: readonly number[] | null;
}

const reassignment = message<RequestedReassignment>({
  partition: [1, int32],
  replicas: [2, optional(wrappedList(int32))],
});

/** Starts or cancels moves of replicas to other brokers. */
export interface AlterPartitionReassignmentsCommand {
  readonly kind: 'AlterPartitionReassignments';
  readonly topics: readonly { readonly name: string; readonly partitions: readonly RequestedReassignment[] }[];
  /** Whether the number of replicas may change. */
  readonly allowReplicationFactorChange: boolean;
}

/** The reply to {@link AlterPartitionReassignmentsCommand}. */
export interface AlterPartitionReassignmentsReply {
  readonly kind: 'AlterPartitionReassignments';
  /**
   * In the order of the request. A reassignment without a failure has begun or was cancelled. It may be complete
   * already.
   */
  readonly topics: readonly { readonly name: string; readonly partitions: readonly PartitionResult[] }[];
}

export const alterPartitionReassignments = change<AlterPartitionReassignmentsCommand, AlterPartitionReassignmentsReply>(
  'AlterPartitionReassignments',
  {
    field: 14,
    request: {
      topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(reassignment)] })],
      allowReplicationFactorChange: [2, bool],
    },
    reply: {
      topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(partitionOutcome)] })],
    },
    needs: ({ topics }, known) => [onCluster('ALTER'), ...onTopics('ALTER', topics, known)],
    changes: ({ topics }) => ({
      items: topics
        .values()
        .flatMap(({ name, partitions }) => partitions.values().map((partition) => changeOf(name, partition))),
    }),
  },
);

/** A partition whose replicas are being moved. */
export interface RunningReassignment {
  readonly partition: number;
  /** All present replicas, including those that are being added or removed. */
  readonly replicas: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}

const runningReassignment = message<RunningReassignment>({
  partition: [1, int32],
  replicas: [2, repeated(int32)],
  addingReplicas: [3, repeated(int32)],
  removingReplicas: [4, repeated(int32)],
});

/** Lists the running reassignments. */
export interface ListPartitionReassignmentsCommand extends Query {
  readonly kind: 'ListPartitionReassignments';
  /** null: all topics. Unknown topics and partitions are ignored. */
  readonly topics: readonly { readonly name: string; readonly partitions: readonly number[] }[] | null;
}

/** The reply to {@link ListPartitionReassignmentsCommand}. */
export interface ListPartitionReassignmentsReply extends QueryReply {
  readonly kind: 'ListPartitionReassignments';
  /** Only those whose replicas are being changed, in ascending order of name. */
  readonly topics: readonly { readonly name: string; readonly partitions: readonly RunningReassignment[] }[];
}

export const listPartitionReassignments = query<ListPartitionReassignmentsCommand, ListPartitionReassignmentsReply>(
  'ListPartitionReassignments',
  {
    field: 16,
    servedBy: 'any controller',
    request: {
      topics: [1, optional(wrappedList(message({ name: [1, string], partitions: [2, repeated(int32)] })))],
      consistency: [2, consistency],
    },
    reply: {
      topics: [1, repeatedMessage({ name: [1, string], partitions: [2, repeated(runningReassignment)] })],
      readFrom: [2, readFrom],
    },
    needs: () => [onCluster('DESCRIBE')],
  },
);
