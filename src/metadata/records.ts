/**
 * Metadata records, as the domain sees the log. Names and meaning are Kafka's. Two kinds have a bulk form: it contains n
 * records of one kind in columns, spans n offsets, and can be expanded without other data.
 */
import type { Offset } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';
import type { Content } from './record-notation.ts';

/** Kafka's SecurityProtocol ids. */
export const SECURITY_PROTOCOLS = { PLAINTEXT: 0, SSL: 1, SASL_PLAINTEXT: 2, SASL_SSL: 3 } as const;
export type SecurityProtocol = keyof typeof SECURITY_PROTOCOLS;

/** Kafka's ConfigResource types that the log may contain. */
export const CONFIG_RESOURCE_TYPES = { TOPIC: 2, BROKER: 4, CLIENT_METRICS: 16, GROUP: 32 } as const;
export type ConfigResourceType = keyof typeof CONFIG_RESOURCE_TYPES;

export type LeaderRecoveryState = 'RECOVERED' | 'RECOVERING';

/**
 * All kinds of records but the bulk forms, in the notation of `record-notation.ts`. Their numbers are those of Kafka's
 * records plus 1. No number may ever change, because it is in the log.
 */
export const RECORDS = {
  /** A broker's registration. A later one with the same id replaces it. */
  RegisterBroker: [
    1,
    {
      brokerId: [1, 'int31'],
      incarnationId: [2, 'uuid'],
      /** The first offset of the records of the registration command. */
      brokerEpoch: [3, 'safe'],
      listeners: [
        4,
        [{ name: [1, 'text'], host: [2, 'text'], port: [3, 'port'], securityProtocol: [4, 'securityProtocol'] }],
      ],
      features: [5, [{ name: [1, 'text'], minVersion: [2, 'featureLevel'], maxVersion: [3, 'featureLevel'] }]],
      rack: [6, 'text?'],
      fenced: [7, 'flag'],
      inControlledShutdown: [8, 'flag'],
      /** Online directories; empty if the broker does not report them. */
      logDirs: [9, '[]uuid'],
      /** The directories in `logDirs` that take no new replicas. */
      cordonedLogDirs: [10, '[]uuid'],
    },
  ],
  UnregisterBroker: [2, { brokerId: [1, 'int31'], brokerEpoch: [2, 'safe'] }],
  Topic: [3, { name: [1, 'text'], topicId: [2, 'uuid'] }],
  /** A complete partition. */
  Partition: [
    4,
    {
      topicId: [1, 'uuid'],
      partition: [2, 'int31'],
      /** In order of preference: the first is the preferred leader. */
      replicas: [3, '[]int31'],
      isr: [4, '[]int31'],
      removingReplicas: [5, '[]int31'],
      addingReplicas: [6, '[]int31'],
      /** −1: there is none. */
      leader: [7, 'signed'],
      /** RECOVERING: the leader was elected uncleanly, and has not reported its recovery yet. */
      leaderRecoveryState: [8, 'recoveryState'],
      leaderEpoch: [9, 'int31'],
      partitionEpoch: [10, 'int31'],
      /** One per replica. */
      directories: [11, '[]uuid'],
      elr: [12, '[]int31'],
      lastKnownElr: [13, '[]int31'],
    },
  ],
  Config: [
    5,
    {
      resourceType: [1, 'configResourceType'],
      /** For BROKER, '' is the default of all brokers. */
      resourceName: [2, 'text'],
      name: [3, 'text'],
      /** null deletes the key. */
      value: [4, 'text?'],
    },
  ],
  /**
   * A change to one partition; null: no change. Every change increases the partition epoch by one. The leader epoch increases
   * by one if and only if `leader` is given, even if it is the same leader.
   */
  PartitionChange: [
    6,
    {
      topicId: [1, 'uuid'],
      partition: [2, 'int31'],
      isr: [3, '[]int31?'],
      /** −1: no leader from now on. */
      leader: [4, 'signed?'],
      replicas: [5, '[]int31?'],
      removingReplicas: [6, '[]int31?'],
      addingReplicas: [7, '[]int31?'],
      leaderRecoveryState: [8, 'recoveryState?'],
      directories: [9, '[]uuid?'],
      elr: [10, '[]int31?'],
      lastKnownElr: [11, '[]int31?'],
    },
  ],
  /** Removes the topic, its partitions and its configs. */
  RemoveTopic: [10, { topicId: [1, 'uuid'] }],
  /** A new token, or a new expiry time for an existing one. */
  DelegationToken: [
    11,
    {
      tokenId: [1, 'text'],
      /** For example `User:alice`, as in the next two. */
      owner: [2, 'text'],
      /** The user that requested the token. */
      requester: [3, 'text'],
      /** The users that may renew it, besides its owner. */
      renewers: [4, '[]text'],
      /** In milliseconds of the wall clock. */
      issueTimestampMs: [5, 'safe'],
      /** When the token expires, unless it is renewed. */
      expiryTimestampMs: [6, 'safe'],
      /** When the token expires, even if it is renewed. */
      maxTimestampMs: [7, 'safe'],
    },
  ],
  /** Sets the user's password for a mechanism, replacing an earlier one. */
  UserScramCredential: [
    12,
    {
      name: [1, 'text'],
      mechanism: [2, 'scramMechanism'],
      salt: [3, 'data'],
      storedKey: [4, 'data'],
      serverKey: [5, 'data'],
      iterations: [6, 'int31'],
    },
  ],
  /** Finalises a feature at a level. 0 removes the feature (not possible for metadata.version). */
  FeatureLevel: [13, { name: [1, 'text'], level: [2, 'featureLevel'] }],
  /** Limits what clients may do. */
  ClientQuota: [
    15,
    {
      /** Each type at most once, in the order of `QUOTA_ENTITY_TYPES`. A name of null: all clients without a quota of their own. */
      entity: [1, [{ type: [1, 'quotaEntityType'], name: [2, 'text?'] }]],
      /** For example `producer_byte_rate`. */
      key: [2, 'text'],
      /** null removes the limit. */
      value: [3, 'double?'],
    },
  ],
  ProducerIds: [
    16,
    {
      brokerId: [1, 'int31 or -1'],
      brokerEpoch: [2, 'safe or -1'],
      /** The first id of the next block. */
      nextProducerId: [3, 'safe'],
    },
  ],
  /** Changes a registration; null: no change. */
  BrokerRegistrationChange: [
    18,
    {
      brokerId: [1, 'int31'],
      /** Must be the broker's current epoch. */
      brokerEpoch: [2, 'safe'],
      fenced: [3, 'flag?'],
      /** A controlled shutdown ends only by fencing or a new registration. */
      inControlledShutdown: [4, 'true or null'],
      /** The new complete list of online directories. */
      logDirs: [5, '[]uuid?'],
      /** The new complete list. */
      cordonedLogDirs: [6, '[]uuid?'],
    },
  ],
  /** Allows or denies an operation on resources, for a principal and a host. */
  AccessControlEntry: [
    19,
    {
      id: [1, 'uuid'],
      resourceType: [2, 'aclResourceType'],
      /** With LITERAL, `*` means every resource of the type. */
      resourceName: [3, 'text'],
      patternType: [4, 'aclPatternType'],
      /** For example `User:alice`; `User:*` means all users. */
      principal: [5, 'text'],
      /** An address or a range of addresses, or `*`. */
      host: [6, 'text'],
      operation: [7, 'aclOperation'],
      permissionType: [8, 'aclPermissionType'],
    },
  ],
  RemoveAccessControlEntry: [20, { id: [1, 'uuid'] }],
  NoOp: [21, {}],
  RemoveUserScramCredential: [23, { name: [1, 'text'], mechanism: [2, 'scramMechanism'] }],
  BeginTransaction: [24, { name: [1, 'text?'] }],
  EndTransaction: [25, {}],
  AbortTransaction: [26, { reason: [1, 'text?'] }],
  RemoveDelegationToken: [27, { tokenId: [1, 'text'] }],
  /**
   * Clears the eligible leader replicas of a topic; '': of all topics. Each partition that has some changes as by a
   * PartitionChange. Only Kafka's controllers write this record, so it occurs only in a log that was adopted from them.
   */
  ClearElr: [29, { topicName: [1, 'text'] }],
} as const;

type Declared = typeof RECORDS;
export type SingleKind = keyof Declared;
/** A record of this kind. */
export type RecordOf<Kind extends SingleKind> = { readonly kind: Kind } & Content<Declared[Kind][1]>;

export type MetadataRecord =
  | { readonly [Kind in SingleKind]: RecordOf<Kind> }[SingleKind]
  | PartitionsRecord
  | PartitionChangesRecord;

export type RegisterBrokerRecord = RecordOf<'RegisterBroker'>;
export type BrokerListener = RegisterBrokerRecord['listeners'][number];
export type FeatureRange = RegisterBrokerRecord['features'][number];
export type BrokerRegistrationChangeRecord = RecordOf<'BrokerRegistrationChange'>;
export type PartitionRecord = RecordOf<'Partition'>;
export type PartitionChangeRecord = RecordOf<'PartitionChange'>;
export type ConfigRecord = RecordOf<'Config'>;

/** The most replicas in one bulk record, so that its dictionary has room for a directory per replica. */
export const MAX_BULK_REPLICAS = 65_536;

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

/** No change of leader, in the columns of {@link PartitionChangesRecord} (as in Kafka's protocol). */
export const NO_LEADER_CHANGE = -2;
/** No leader. */
export const NO_LEADER = -1;

/** A batch of metadata records to apply. */
export interface RecordBatch {
  readonly baseOffset: Offset;
  /** Exclusive. */
  readonly endOffset: Offset;
  readonly epoch: number;
  readonly appendTimeMs: number;
  readonly metadataVersion: number;
  readonly records: readonly MetadataRecord[];
}

/** The number of offsets that a record takes. */
export function offsetSpan(record: MetadataRecord): number {
  switch (record.kind) {
    case 'Partitions':
      return record.count;
    case 'PartitionChanges':
      return record.partitions.length;
    default:
      return 1;
  }
}

/** The number of offsets that the records take together. */
export function totalOffsetSpan(records: readonly MetadataRecord[]): number {
  let span = 0;
  for (const record of records) span += offsetSpan(record);
  return span;
}

/** The length of the variable data in the record of an ACL, a quota, a credential or a token. */
export function lengthOf(record: MetadataRecord): number {
  switch (record.kind) {
    case 'AccessControlEntry':
      return record.resourceName.length + record.principal.length + record.host.length;
    case 'ClientQuota':
      return record.entity.reduce((sum, { name }) => sum + (name?.length ?? 0), record.key.length);
    case 'UserScramCredential':
      return record.name.length + record.salt.length + record.storedKey.length + record.serverKey.length;
    case 'DelegationToken':
      return record.renewers.reduce(
        (sum, each) => sum + each.length + 1,
        record.owner.length + record.requester.length,
      );
    default:
      return 0;
  }
}
