/**
 * The feature level that each new kind of record requires. A reader stops at a kind that it does not know. So the
 * active controller writes a new kind only at a level that no earlier release supports, and UpdateFeatures raises a
 * level only when all controllers and brokers support it.
 */
import { type Failure, failure } from '../base/error.ts';
import {
  DEMOTIONS,
  type FeaturesView,
  type METADATA_VERSION,
  MOVE_JOBS,
  QUORATE_VERSION,
  RESTARTS,
} from './features.ts';
import type { MetadataRecord, SingleKind } from './records.ts';

/** The kinds that need no level. This list is closed: releases that are in use would stop at any other kind. */
type BaseKind =
  | 'AbortTransaction'
  | 'AccessControlEntry'
  | 'BeginTransaction'
  | 'BrokerRegistrationChange'
  | 'ClearElr'
  | 'ClientQuota'
  | 'Config'
  | 'DelegationToken'
  | 'EndTransaction'
  | 'FeatureLevel'
  | 'NoOp'
  | 'Partition'
  | 'PartitionChange'
  | 'ProducerIds'
  | 'RegisterBroker'
  | 'RemoveAccessControlEntry'
  | 'RemoveDelegationToken'
  | 'RemoveTopic'
  | 'RemoveUserScramCredential'
  | 'Topic'
  | 'UnregisterBroker'
  | 'UserScramCredential';

export interface RequiredLevel {
  /** metadata.version for a record that Kafka has, quorate.version for one that Kafka does not have. */
  readonly feature: typeof METADATA_VERSION | typeof QUORATE_VERSION;
  readonly level: number;
}

/** The compiler demands an entry for every other kind. */
const DECLARED = {
  MoveJob: { feature: QUORATE_VERSION, level: MOVE_JOBS },
  PlannedMove: { feature: QUORATE_VERSION, level: MOVE_JOBS },
  RemovePlannedMove: { feature: QUORATE_VERSION, level: MOVE_JOBS },
  BrokerDecommission: { feature: QUORATE_VERSION, level: MOVE_JOBS },
  BrokerDemotion: { feature: QUORATE_VERSION, level: DEMOTIONS },
  RestartJob: { feature: QUORATE_VERSION, level: RESTARTS },
} as const satisfies Record<Exclude<SingleKind, BaseKind>, RequiredLevel>;

export const REQUIRED_LEVELS: ReadonlyMap<string, RequiredLevel> = new Map(Object.entries<RequiredLevel>(DECLARED));

/** The kinds of records that Kafka has too. */
export type KafkaKind = {
  [Kind in SingleKind]: typeof DECLARED extends Record<Kind, { feature: typeof QUORATE_VERSION }> ? never : Kind;
}[SingleKind];

export function isKafkaKind(kind: SingleKind): kind is KafkaKind {
  return REQUIRED_LEVELS.get(kind)?.feature !== QUORATE_VERSION;
}

/** Why one of these records must not be written at the cluster's feature levels; null: all may be written. */
export function requiredLevelProblem(
  features: FeaturesView,
  records: readonly Pick<MetadataRecord, 'kind'>[],
  levels: ReadonlyMap<string, RequiredLevel> = REQUIRED_LEVELS,
): Failure | null {
  for (const { kind } of records) {
    const required = levels.get(kind);
    if (required === undefined) continue;
    const { feature, level } = required;
    if (features.levelOf(feature) >= level) continue;
    return failure(
      'UNSUPPORTED_VERSION',
      `a ${kind} record needs ${feature} ${level}, but the cluster is at level ${features.levelOf(feature)}; ` +
        `upgrade all controllers and brokers, then run: quorate features upgrade --feature ${feature}=${level}`,
    );
  }
  return null;
}
