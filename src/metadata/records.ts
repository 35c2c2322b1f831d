/**
 * Metadata records, as the domain sees the log. Names and meaning are Kafka's. Two kinds have a bulk form: it contains n
 * records of one kind in columns, spans n offsets, and can be expanded without other data.
 */
import { assertNever } from '../base/assert.ts';
import type { Offset } from '../base/ids.ts';
import type { ConfigResourceType, MetadataRecord, SecurityProtocol } from './record-types.ts';

export type * from './record-types.ts';

/** Kafka's SecurityProtocol ids. */
export const SECURITY_PROTOCOLS = { PLAINTEXT: 0, SSL: 1, SASL_PLAINTEXT: 2, SASL_SSL: 3 } as const satisfies Record<
  SecurityProtocol,
  number
>;

/** Kafka's ConfigResource types that the log may contain. */
export const CONFIG_RESOURCE_TYPES = { TOPIC: 2, BROKER: 4, CLIENT_METRICS: 16, GROUP: 32 } as const satisfies Record<
  ConfigResourceType,
  number
>;

/**
 * All kinds of records but the bulk forms, in the notation of `record-notation.ts`. Their numbers are those of Kafka's
 * records plus 1. No number may ever change, because it is in the log.
 */
export const RECORDS = {
  RegisterBroker: [
    1,
    {
      brokerId: [1, 'int31'],
      incarnationId: [2, 'uuid'],
      brokerEpoch: [3, 'safe'],
      listeners: [
        4,
        [{ name: [1, 'text'], host: [2, 'text'], port: [3, 'port'], securityProtocol: [4, 'securityProtocol'] }],
      ],
      features: [5, [{ name: [1, 'text'], minVersion: [2, 'featureLevel'], maxVersion: [3, 'featureLevel'] }]],
      rack: [6, 'text?'],
      fenced: [7, 'flag'],
      inControlledShutdown: [8, 'flag'],
      logDirs: [9, '[]uuid'],
      cordonedLogDirs: [10, '[]uuid'],
    },
  ],
  UnregisterBroker: [2, { brokerId: [1, 'int31'], brokerEpoch: [2, 'safe'] }],
  Topic: [3, { name: [1, 'text'], topicId: [2, 'uuid'] }],
  Partition: [
    4,
    {
      topicId: [1, 'uuid'],
      partition: [2, 'int31'],
      replicas: [3, '[]int31'],
      isr: [4, '[]int31'],
      removingReplicas: [5, '[]int31'],
      addingReplicas: [6, '[]int31'],
      leader: [7, 'signed'],
      leaderRecoveryState: [8, 'recoveryState'],
      leaderEpoch: [9, 'int31'],
      partitionEpoch: [10, 'int31'],
      directories: [11, '[]uuid'],
      elr: [12, '[]int31'],
      lastKnownElr: [13, '[]int31'],
    },
  ],
  Config: [
    5,
    {
      resourceType: [1, 'configResourceType'],
      resourceName: [2, 'text'],
      name: [3, 'text'],
      value: [4, 'text?'],
    },
  ],
  PartitionChange: [
    6,
    {
      topicId: [1, 'uuid'],
      partition: [2, 'int31'],
      isr: [3, '[]int31?'],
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
  RemoveTopic: [10, { topicId: [1, 'uuid'] }],
  DelegationToken: [
    11,
    {
      tokenId: [1, 'text'],
      owner: [2, 'text'],
      requester: [3, 'text'],
      renewers: [4, '[]text'],
      issueTimestampMs: [5, 'safe'],
      expiryTimestampMs: [6, 'safe'],
      maxTimestampMs: [7, 'safe'],
    },
  ],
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
  FeatureLevel: [13, { name: [1, 'text'], level: [2, 'featureLevel'] }],
  ClientQuota: [
    15,
    {
      entity: [1, [{ type: [1, 'quotaEntityType'], name: [2, 'text?'] }]],
      key: [2, 'text'],
      value: [3, 'double?'],
    },
  ],
  ProducerIds: [
    16,
    {
      brokerId: [1, 'int31 or -1'],
      brokerEpoch: [2, 'safe or -1'],
      nextProducerId: [3, 'safe'],
    },
  ],
  BrokerRegistrationChange: [
    18,
    {
      brokerId: [1, 'int31'],
      brokerEpoch: [2, 'safe'],
      fenced: [3, 'flag?'],
      inControlledShutdown: [4, 'true or null'],
      logDirs: [5, '[]uuid?'],
      cordonedLogDirs: [6, '[]uuid?'],
    },
  ],
  AccessControlEntry: [
    19,
    {
      id: [1, 'uuid'],
      resourceType: [2, 'aclResourceType'],
      resourceName: [3, 'text'],
      patternType: [4, 'aclPatternType'],
      principal: [5, 'text'],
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
  ClearElr: [29, { topicName: [1, 'text'] }],
} as const;

/** The most replicas in one bulk record, so that its dictionary has room for a directory per replica. */
export const MAX_BULK_REPLICAS = 65_536;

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

/**
 * The length of the variable data in a record. It limits the size of batches in the log and in snapshots. It is 0 for records
 * that are always small, and for those that `kafkaBytes` and the snapshot's `costOf` measure themselves.
 */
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
    case 'RegisterBroker':
    case 'UnregisterBroker':
    case 'BrokerRegistrationChange':
    case 'Topic':
    case 'RemoveTopic':
    case 'Partition':
    case 'Partitions':
    case 'PartitionChange':
    case 'PartitionChanges':
    case 'ClearElr':
    case 'Config':
    case 'FeatureLevel':
    case 'ProducerIds':
    case 'RemoveAccessControlEntry':
    case 'RemoveUserScramCredential':
    case 'RemoveDelegationToken':
    case 'NoOp':
    case 'BeginTransaction':
    case 'EndTransaction':
    case 'AbortTransaction':
      return 0;
    default:
      return assertNever(record);
  }
}
