/** The types of all metadata records. Names and meaning are Kafka's. They are part of the public API. */

import type { Uuid } from '../base/uuid.ts';
import type { BrokerDemotionRecord } from './demotions.ts';
import type {
  BrokerDecommissionRecord,
  MoveJobRecord,
  PlannedMoveRecord,
  RemovePlannedMoveRecord,
} from './moves/move-records.ts';
import type { RestartJobRecord } from './restart-job.ts';
import type {
  Acl,
  DelegationToken,
  QuotaEntity,
  ScramCredential,
  ScramMechanism,
} from './security/security-records.ts';

/** A record of the metadata log. Use `kind` to distinguish them. */
export type MetadataRecord = SingleRecord | PartitionsRecord | PartitionChangesRecord;

/** A record that takes one offset. The other records are bulk forms, which stand for many of these. */
export type SingleRecord =
  | RegisterBrokerRecord
  | UnregisterBrokerRecord
  | BrokerRegistrationChangeRecord
  | TopicRecord
  | RemoveTopicRecord
  | PartitionRecord
  | PartitionChangeRecord
  | ClearElrRecord
  | ConfigRecord
  | FeatureLevelRecord
  | ProducerIdsRecord
  | AccessControlEntryRecord
  | RemoveAccessControlEntryRecord
  | ClientQuotaRecord
  | UserScramCredentialRecord
  | RemoveUserScramCredentialRecord
  | DelegationTokenRecord
  | RemoveDelegationTokenRecord
  | MoveJobRecord
  | PlannedMoveRecord
  | RemovePlannedMoveRecord
  | BrokerDecommissionRecord
  | BrokerDemotionRecord
  | RestartJobRecord
  | BeginTransactionRecord
  | EndTransactionRecord
  | AbortTransactionRecord
  | NoOpRecord;

export type SingleKind = SingleRecord['kind'];

/** The record of this kind. */
export type RecordOf<Kind extends SingleKind> = { [Each in SingleRecord as Each['kind']]: Each }[Kind];

// --- brokers ---------------------------------------------------------------------------------------------------------

/** Whether a listener uses TLS (`SSL`), and whether its clients authenticate with SASL. */
export type SecurityProtocol = 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL';

/** An address at which a broker accepts clients. */
export interface BrokerListener {
  /** For example `PLAINTEXT` or `INTERNAL`. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly securityProtocol: SecurityProtocol;
}

/** The levels of a feature that a broker supports. Both ends are included. */
export interface FeatureRange {
  /** For example `metadata.version`. */
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
}

/** What the cluster stores about a broker. */
export interface RegisteredBroker {
  readonly brokerId: number;
  /** New with every start of the broker's process. */
  readonly incarnationId: Uuid;
  /** Identifies this registration. It is the first offset of the records of the registration command. */
  readonly brokerEpoch: number;
  readonly listeners: readonly BrokerListener[];
  /** The features that the broker supports. */
  readonly features: readonly FeatureRange[];
  /** null: the broker has no rack. */
  readonly rack: string | null;
  /** A fenced broker is out of service: it cannot lead a partition or join an ISR. */
  readonly fenced: boolean;
  /** The broker is handing over its partitions before it stops. */
  readonly inControlledShutdown: boolean;
  /** The ids of its online log directories; empty if the broker does not report them. */
  readonly logDirs: readonly Uuid[];
  /** The directories in `logDirs` that take no new replicas. */
  readonly cordonedLogDirs: readonly Uuid[];
}

/** Registers a broker. A later record with the same broker id replaces the registration. */
export interface RegisterBrokerRecord extends RegisteredBroker {
  readonly kind: 'RegisterBroker';
}

/** Removes a broker's registration. */
export interface UnregisterBrokerRecord {
  readonly kind: 'UnregisterBroker';
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** Changes a broker's registration. A field that is null does not change. */
export interface BrokerRegistrationChangeRecord {
  readonly kind: 'BrokerRegistrationChange';
  readonly brokerId: number;
  /** Must be the broker's current epoch. */
  readonly brokerEpoch: number;
  readonly fenced: boolean | null;
  /** A controlled shutdown ends only by fencing or a new registration. */
  readonly inControlledShutdown: true | null;
  /** The new complete list of online directories. */
  readonly logDirs: readonly Uuid[] | null;
  /** The new complete list of directories that take no new replicas. */
  readonly cordonedLogDirs: readonly Uuid[] | null;
}

// --- topics and partitions -------------------------------------------------------------------------------------------

/** Creates a topic. Its partitions follow in records of their own. */
export interface TopicRecord {
  readonly kind: 'Topic';
  readonly name: string;
  readonly topicId: Uuid;
}

/** Removes a topic, its partitions and its configs. */
export interface RemoveTopicRecord {
  readonly kind: 'RemoveTopic';
  readonly topicId: Uuid;
}

/** RECOVERING: the leader was elected uncleanly, and has not reported its recovery yet. */
export type LeaderRecoveryState = 'RECOVERED' | 'RECOVERING';

/** The replicas of a partition, and its epochs. Replicas are named by the ids of their brokers. */
export interface PartitionReplicas {
  /** Increases with every election of a leader. */
  readonly leaderEpoch: number;
  /** Increases with every change of the partition. */
  readonly partitionEpoch: number;
  /** Whether the leader still recovers from an unclean election. */
  readonly leaderRecoveryState: LeaderRecoveryState;
  /** The in-sync replicas. */
  readonly isr: readonly number[];
  /** In order of preference: the first is the preferred leader. */
  readonly replicas: readonly number[];
}

/** The leader and the replicas of a partition. */
export interface PartitionState extends PartitionReplicas {
  /** The broker id of the leader; −1: the partition has no leader. */
  readonly leader: number;
}

/** Everything that the cluster stores about a partition. */
export interface PartitionDescription extends PartitionState {
  /** The number of the partition in its topic, from 0. */
  readonly partition: number;
  /** The id of each replica's log directory, in the order of `replicas`. */
  readonly directories: readonly Uuid[];
  /** The replicas that a running reassignment adds. */
  readonly addingReplicas: readonly number[];
  /** The replicas that a running reassignment removes. */
  readonly removingReplicas: readonly number[];
  /** The eligible leader replicas: they are not in the ISR, but have every committed record. */
  readonly elr: readonly number[];
  /** The last known leader, while the partition has none. */
  readonly lastKnownElr: readonly number[];
}

/** A complete partition. */
export interface PartitionRecord extends PartitionDescription {
  readonly kind: 'Partition';
  readonly topicId: Uuid;
}

/**
 * Changes one partition. The fields are those of {@link PartitionDescription}, and a field that is null does not
 * change. Every change increases the partition epoch by one. The leader epoch increases by one if and only if `leader`
 * is given, even if it is the same leader.
 */
export interface PartitionChangeRecord {
  readonly kind: 'PartitionChange';
  readonly topicId: Uuid;
  readonly partition: number;
  readonly isr: readonly number[] | null;
  /** −1: no leader from now on. */
  readonly leader: number | null;
  readonly replicas: readonly number[] | null;
  readonly removingReplicas: readonly number[] | null;
  readonly addingReplicas: readonly number[] | null;
  readonly leaderRecoveryState: LeaderRecoveryState | null;
  readonly directories: readonly Uuid[] | null;
  readonly elr: readonly number[] | null;
  readonly lastKnownElr: readonly number[] | null;
}

/**
 * Clears the eligible leader replicas of a topic. Each partition that has some changes as by a PartitionChange. Only
 * Kafka's controllers write this record, so it occurs only in a log that was adopted from them.
 */
export interface ClearElrRecord {
  readonly kind: 'ClearElr';
  /** '': all topics. */
  readonly topicName: string;
}

/**
 * Bulk form: `count` complete partitions of one topic with consecutive ids and the same number of replicas, without
 * reassignments or ELRs. Equivalent to `count` PartitionRecords. Columns are in partition order.
 */
export interface PartitionsRecord {
  readonly kind: 'Partitions';
  readonly topicId: Uuid;
  readonly firstPartition: number;
  readonly count: number;
  readonly replicationFactor: number;
  /** count × replicationFactor broker ids. */
  readonly replicas: Int32Array;
  /** count × replicationFactor indexes into `directoryIds`. */
  readonly directories: Uint16Array;
  readonly directoryIds: readonly Uuid[];
  /** The ISRs, one after the other, each in replica order; null: every ISR is the whole replica list. */
  readonly isr: { readonly counts: Uint8Array; readonly brokers: Int32Array } | null;
  /** null: every leader is the first member of its ISR. */
  readonly leaders: Int32Array | null;
  /** null: all 0, as at creation. */
  readonly leaderEpochs: Int32Array | null;
  /** null: all 0, as at creation. */
  readonly partitionEpochs: Int32Array | null;
  /** 1 = RECOVERING; null: all RECOVERED. */
  readonly recovering: Uint8Array | null;
}

/**
 * Bulk form: changes of leader and ISR for many partitions, equivalent to a PartitionChangeRecord for each. Changes are
 * grouped by topic: the first `topicCounts[0]` belong to `topicIds[0]`, and so on. A partition occurs at most once.
 */
export interface PartitionChangesRecord {
  readonly kind: 'PartitionChanges';
  readonly topicIds: readonly Uuid[];
  readonly topicCounts: Uint32Array;
  /** Partition numbers, ascending within a topic. */
  readonly partitions: Int32Array;
  /** New leaders; −1: no leader from now on, −2: no change. null: no change anywhere. */
  readonly leaders: Int32Array | null;
  /** New ISRs, one after the other; a count of 0 means no change. null: no change anywhere. */
  readonly isr: { readonly counts: Uint8Array; readonly brokers: Int32Array } | null;
  /** 1 = becomes RECOVERING, 0 = becomes RECOVERED, 255 = no change. null: no change anywhere. */
  readonly recovery: Uint8Array | null;
}

// --- the cluster -----------------------------------------------------------------------------------------------------

/** The types of resources that have configs. */
export type ConfigResourceType = 'TOPIC' | 'BROKER' | 'CLIENT_METRICS' | 'GROUP';

/** Sets or deletes one config of a resource. */
export interface ConfigRecord {
  readonly kind: 'Config';
  readonly resourceType: ConfigResourceType;
  /** For BROKER, '' is the default of all brokers. */
  readonly resourceName: string;
  /** For example `retention.ms`. */
  readonly name: string;
  /** null deletes the config. */
  readonly value: string | null;
}

/** Finalizes a feature at a level. */
export interface FeatureLevelRecord {
  readonly kind: 'FeatureLevel';
  readonly name: string;
  /** 0 removes the feature, which is not possible for `metadata.version`. */
  readonly level: number;
}

/** Allocates a block of producer ids. */
export interface ProducerIdsRecord {
  readonly kind: 'ProducerIds';
  /** The broker that gets the block; −1: unknown, as in a snapshot. */
  readonly brokerId: number;
  /** −1: unknown. */
  readonly brokerEpoch: number;
  /** The first id of the next block. */
  readonly nextProducerId: number;
}

// --- security --------------------------------------------------------------------------------------------------------

/** Creates an ACL. */
export interface AccessControlEntryRecord extends Acl {
  readonly kind: 'AccessControlEntry';
  readonly id: Uuid;
}

/** Removes the ACL with this id. */
export interface RemoveAccessControlEntryRecord {
  readonly kind: 'RemoveAccessControlEntry';
  readonly id: Uuid;
}

/** Sets or removes one quota of clients. */
export interface ClientQuotaRecord {
  readonly kind: 'ClientQuota';
  /** Has each type at most once, in the order user, client-id, ip. */
  readonly entity: QuotaEntity;
  /** For example `producer_byte_rate`. */
  readonly key: string;
  /** null removes the quota. */
  readonly value: number | null;
}

/** Sets a user's password for a mechanism, and replaces an earlier one. */
export interface UserScramCredentialRecord extends ScramCredential {
  readonly kind: 'UserScramCredential';
}

/** Removes a user's password for a mechanism. */
export interface RemoveUserScramCredentialRecord {
  readonly kind: 'RemoveUserScramCredential';
  readonly name: string;
  readonly mechanism: ScramMechanism;
}

/** Creates a delegation token, or gives an existing one a new expiry time. */
export interface DelegationTokenRecord extends DelegationToken {
  readonly kind: 'DelegationToken';
}

/** Removes a delegation token. */
export interface RemoveDelegationTokenRecord {
  readonly kind: 'RemoveDelegationToken';
  readonly tokenId: string;
}

// --- the log itself --------------------------------------------------------------------------------------------------

/** Begins a transaction. Its records take effect together, when it ends. */
export interface BeginTransactionRecord {
  readonly kind: 'BeginTransaction';
  /** Describes the transaction for readers of the log. */
  readonly name: string | null;
}

/** Ends the open transaction, so that its records take effect. */
export interface EndTransactionRecord {
  readonly kind: 'EndTransaction';
}

/** Ends the open transaction, and discards its records. */
export interface AbortTransactionRecord {
  readonly kind: 'AbortTransaction';
  readonly reason: string | null;
}

/** Changes nothing, but advances the log. */
export interface NoOpRecord {
  readonly kind: 'NoOp';
}
