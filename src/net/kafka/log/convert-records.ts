/**
 * Converts metadata records to Kafka's and back. Kafka has a record for each `KafkaKind`, such as `TopicRecord` for
 * Topic. Kinds whose fields have the same names and types there need no entry in the table; the compiler demands one
 * for all others.
 */

import { ZERO_UUID } from '../../../base/uuid.ts';
import type { KafkaKind } from '../../../metadata/record-levels.ts';
import {
  CONFIG_RESOURCE_TYPES,
  type RecordOf,
  SECURITY_PROTOCOLS,
  type SingleRecord,
} from '../../../metadata/records.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  QUOTA_ENTITY_TYPES,
  type QuotaEntity,
  SCRAM_MECHANISMS,
} from '../../../metadata/security/security-records.ts';
import type { KafkaRecord, RecordFields } from '../wire/records.ts';
import { nameOfNumber } from '../wire/schema.ts';
import { WireError } from '../wire/wire-error.ts';

type ToWrite<Kind extends KafkaKind> = RecordFields<`${Kind}Record`>;
type Read<Kind extends KafkaKind> = Extract<KafkaRecord, { readonly name: `${Kind}Record` }>['fields'];
type Own<Kind extends KafkaKind> = Omit<RecordOf<Kind>, 'kind'>;

interface Conversion<Kind extends KafkaKind> {
  readonly to: (record: RecordOf<Kind>) => ToWrite<Kind>;
  /** Throws a WireError for unknown numbers. */
  readonly from: (fields: Read<Kind>) => Own<Kind>;
}

/** The kinds that cannot be written and read as they are. */
type Different = {
  [Kind in KafkaKind]: [RecordOf<Kind>, Read<Kind>] extends [ToWrite<Kind>, Own<Kind>] ? never : Kind;
}[KafkaKind];

const RECOVERY_STATES = { RECOVERED: 0, RECOVERING: 1 } as const;
const NO_LEADER_CHANGE = -2;
const NO_RECOVERY_CHANGE = -1;

const CONVERSIONS: { readonly [Kind in Different]: Conversion<Kind> } = {
  // There can be hundreds of thousands of partitions, and spreading with `...` would make reading each one ten times
  // slower.
  Partition: {
    to: (record) => ({
      partitionId: record.partition,
      topicId: record.topicId,
      replicas: record.replicas,
      isr: record.isr,
      removingReplicas: record.removingReplicas,
      addingReplicas: record.addingReplicas,
      leader: record.leader,
      leaderRecoveryState: RECOVERY_STATES[record.leaderRecoveryState],
      leaderEpoch: record.leaderEpoch,
      partitionEpoch: record.partitionEpoch,
      directories: record.directories,
      eligibleLeaderReplicas: unlessEmpty(record.elr),
      lastKnownElr: unlessEmpty(record.lastKnownElr),
    }),
    from: (fields) => ({
      topicId: fields.topicId,
      partition: fields.partitionId,
      replicas: fields.replicas,
      isr: fields.isr,
      removingReplicas: fields.removingReplicas,
      addingReplicas: fields.addingReplicas,
      leader: fields.leader,
      leaderRecoveryState: nameOf(RECOVERY_STATES, fields.leaderRecoveryState, 'recovery state'),
      leaderEpoch: fields.leaderEpoch,
      partitionEpoch: fields.partitionEpoch,
      directories: fields.directories.length > 0 ? fields.directories : fields.replicas.map(() => ZERO_UUID),
      elr: fields.eligibleLeaderReplicas ?? [],
      lastKnownElr: fields.lastKnownElr ?? [],
    }),
  },
  PartitionChange: {
    to: (record) => ({
      partitionId: record.partition,
      topicId: record.topicId,
      isr: record.isr,
      leader: record.leader ?? NO_LEADER_CHANGE,
      replicas: record.replicas,
      removingReplicas: record.removingReplicas,
      addingReplicas: record.addingReplicas,
      leaderRecoveryState:
        record.leaderRecoveryState === null ? NO_RECOVERY_CHANGE : RECOVERY_STATES[record.leaderRecoveryState],
      directories: record.directories,
      eligibleLeaderReplicas: record.elr,
      lastKnownElr: record.lastKnownElr,
    }),
    from: (fields) => ({
      topicId: fields.topicId,
      partition: fields.partitionId,
      isr: fields.isr,
      leader: fields.leader === NO_LEADER_CHANGE ? null : fields.leader,
      replicas: fields.replicas,
      removingReplicas: fields.removingReplicas,
      addingReplicas: fields.addingReplicas,
      leaderRecoveryState:
        fields.leaderRecoveryState < 0 ? null : nameOf(RECOVERY_STATES, fields.leaderRecoveryState, 'recovery state'),
      directories: fields.directories,
      elr: fields.eligibleLeaderReplicas,
      lastKnownElr: fields.lastKnownElr,
    }),
  },
  RegisterBroker: {
    to: ({ listeners, features, cordonedLogDirs, ...same }) => ({
      ...same,
      endPoints: listeners.map(({ securityProtocol, ...endpoint }) => {
        return { ...endpoint, securityProtocol: SECURITY_PROTOCOLS[securityProtocol] };
      }),
      features: features.map(({ name, minVersion, maxVersion }) => {
        return { name, minSupportedVersion: minVersion, maxSupportedVersion: maxVersion };
      }),
      cordonedLogDirs: unlessEmpty(cordonedLogDirs),
    }),
    from: ({ endPoints, features, isMigratingZkBroker: _, cordonedLogDirs, ...same }) => ({
      ...same,
      listeners: endPoints.map(({ securityProtocol, ...endpoint }) => {
        return { ...endpoint, securityProtocol: nameOf(SECURITY_PROTOCOLS, securityProtocol, 'security protocol') };
      }),
      features: features.map(({ name, minSupportedVersion, maxSupportedVersion }) => {
        return { name, minVersion: minSupportedVersion, maxVersion: maxSupportedVersion };
      }),
      cordonedLogDirs: cordonedLogDirs ?? [],
    }),
  },
  BrokerRegistrationChange: {
    to: ({ fenced, inControlledShutdown, logDirs, ...same }) => ({
      ...same,
      fenced: fenced === null ? 0 : fenced ? 1 : -1,
      inControlledShutdown: inControlledShutdown === null ? 0 : 1,
      logDirs: logDirs ?? [],
    }),
    from: ({ fenced, inControlledShutdown, logDirs, ...same }) => ({
      ...same,
      fenced: fenced === 0 ? null : fenced > 0,
      inControlledShutdown: inControlledShutdown > 0 ? true : null,
      logDirs: unlessEmpty(logDirs),
    }),
  },
  Config: {
    to: (record) => ({ ...record, resourceType: CONFIG_RESOURCE_TYPES[record.resourceType] }),
    from: (fields) => ({
      ...fields,
      resourceType: nameOf(CONFIG_RESOURCE_TYPES, fields.resourceType, 'type of resource'),
    }),
  },
  FeatureLevel: {
    to: ({ name, level }) => ({ name, featureLevel: level }),
    from: ({ name, featureLevel }) => ({ name, level: featureLevel }),
  },
  AccessControlEntry: {
    to: (record) => ({
      ...record,
      resourceType: ACL_RESOURCE_TYPES[record.resourceType],
      patternType: ACL_PATTERN_TYPES[record.patternType],
      operation: ACL_OPERATIONS[record.operation],
      permissionType: ACL_PERMISSION_TYPES[record.permissionType],
    }),
    from: (fields) => ({
      ...fields,
      resourceType: nameOf(ACL_RESOURCE_TYPES, fields.resourceType, 'type of resource'),
      patternType: nameOf(ACL_PATTERN_TYPES, fields.patternType, 'type of pattern'),
      operation: nameOf(ACL_OPERATIONS, fields.operation, 'operation'),
      permissionType: nameOf(ACL_PERMISSION_TYPES, fields.permissionType, 'type of permission'),
    }),
  },
  ClientQuota: {
    to: ({ entity, key, value }) => ({
      entity: entity.map(({ type, name }) => ({ entityType: type, entityName: name })),
      key,
      value: value ?? 0,
      remove: value === null,
    }),
    from: ({ entity, key, value, remove }) => ({ entity: quotaEntity(entity), key, value: remove ? null : value }),
  },
  UserScramCredential: {
    to: (record) => ({ ...record, mechanism: SCRAM_MECHANISMS[record.mechanism] }),
    from: ({ salt, storedKey, serverKey, ...fields }) => ({
      ...fields,
      mechanism: nameOf(SCRAM_MECHANISMS, fields.mechanism, 'SCRAM mechanism'),
      // Copied, because the fields are views of the whole batch.
      salt: salt.slice(),
      storedKey: storedKey.slice(),
      serverKey: serverKey.slice(),
    }),
  },
  RemoveUserScramCredential: {
    to: ({ name, mechanism }) => ({ name, mechanism: SCRAM_MECHANISMS[mechanism] }),
    from: ({ name, mechanism }) => ({ name, mechanism: nameOf(SCRAM_MECHANISMS, mechanism, 'SCRAM mechanism') }),
  },
  DelegationToken: {
    to: ({ issueTimestampMs, expiryTimestampMs, maxTimestampMs, ...same }) => ({
      ...same,
      issueTimestamp: issueTimestampMs,
      expirationTimestamp: expiryTimestampMs,
      maxTimestamp: maxTimestampMs,
    }),
    from: ({ issueTimestamp, expirationTimestamp, maxTimestamp, ...same }) => ({
      ...same,
      issueTimestampMs: issueTimestamp,
      expiryTimestampMs: expirationTimestamp,
      maxTimestampMs: maxTimestamp,
    }),
  },
};

interface AnyConversion {
  readonly to: (record: never) => object;
  readonly from: (fields: never) => object;
}
const BY_KIND: { readonly [kind: string]: AnyConversion | undefined } = CONVERSIONS;

/** Returns the function that makes the fields of Kafka's record from such a record. */
export function toKafka(kind: KafkaKind): (record: SingleRecord) => object {
  const { to } = BY_KIND[kind] ?? { to: (record: SingleRecord) => record };
  return to as (record: SingleRecord) => object;
}

/**
 * The equivalent of Kafka's record in any version that its controllers have written. Throws a WireError for unknown
 * numbers.
 */
export function metadataRecordOf(record: KafkaRecord): SingleRecord {
  const { name, fields } = record;
  switch (name) {
    case 'FenceBrokerRecord':
    case 'UnfenceBrokerRecord': {
      const broker = { brokerId: fields.id, brokerEpoch: fields.epoch, fenced: name === 'FenceBrokerRecord' };
      const unchanged = { inControlledShutdown: null, logDirs: null, cordonedLogDirs: null };
      return { kind: 'BrokerRegistrationChange', ...broker, ...unchanged };
    }
    // Controllers register again, and ZooKeeper is not supported any more.
    case 'RegisterControllerRecord':
    case 'UnregisterControllerRecord':
    case 'ZkMigrationStateRecord':
      return { kind: 'NoOp' };
    default: {
      const kind = name.slice(0, -'Record'.length);
      return { kind, ...(BY_KIND[kind]?.from(fields as never) ?? fields) } as SingleRecord;
    }
  }
}

function unlessEmpty<T>(items: readonly T[]): readonly T[] | null {
  return items.length === 0 ? null : items;
}

function quotaEntity(
  parts: readonly { readonly entityType: string; readonly entityName: string | null }[],
): QuotaEntity {
  for (const { entityType } of parts)
    if (!QUOTA_ENTITY_TYPES.some((type) => type === entityType))
      throw new WireError('MALFORMED_MESSAGE', `the quota entity type ${entityType} is not supported`);
  return QUOTA_ENTITY_TYPES.flatMap((type) => {
    const part = parts.find(({ entityType }) => entityType === type);
    return part === undefined ? [] : [{ type, name: part.entityName }];
  });
}

function nameOf<N extends string>(numbers: Readonly<Record<N, number>>, number: number, what: string): N {
  const name = nameOfNumber(numbers, number);
  if (name !== undefined) return name;
  throw new WireError('MALFORMED_MESSAGE', `${number} is not a known ${what}`);
}
