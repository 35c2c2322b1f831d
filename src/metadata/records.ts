/**
 * Metadata records, as the domain sees the log. Names and meaning are Kafka's. Two kinds have a bulk form: it contains
 * n records of one kind in columns, spans n offsets, and can be expanded without other data.
 */
import { assertNever } from '../base/assert.ts';
import type { Offset } from '../base/ids.ts';
import type { MoveJob, PlannedMove } from './moves/move-records.ts';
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

/** The most replicas in one bulk record, so that its dictionary has space for a directory per replica. */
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
 * The length of the variable data in a record. It limits the size of batches in the log and in snapshots. It is 0 for
 * records that are always small, and for those that `kafkaBytes` and the snapshot's `costOf` measure themselves.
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
    case 'PlannedMove':
      return lengthOfMove(record);
    case 'MoveJob':
      return lengthOfJob(record);
    case 'RemovePlannedMove':
      return record.toDirectory?.path.length ?? 0;
    case 'BrokerDecommission':
    case 'BrokerDemotion':
    case 'RestartJob':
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

/** For the numbers and ids of one entry in the lists of a move job. */
const ENTRY_LENGTH = 32;

function lengthOfMove({ topic, from, to, toDirectory }: PlannedMove): number {
  return ENTRY_LENGTH + topic.length + 4 * (from.length + to.length) + (toDirectory?.path.length ?? 0);
}

function lengthOfJob({ reason, brokerIds, problems, activeMoves, earlierRates }: MoveJob): number {
  let length = reason.length + 4 * brokerIds.length + ENTRY_LENGTH * earlierRates.length;
  for (const { value } of earlierRates) length += value?.length ?? 0;
  for (const problem of problems) length += ENTRY_LENGTH + problem.topic.length + problem.reason.length;
  for (const move of activeMoves) length += lengthOfMove(move) + (move.stopReason?.length ?? 0);
  return length;
}
