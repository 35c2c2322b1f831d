/** Commands for feature levels. */

import { bool, enumOf, int32, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';
import { change, done, query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/**
 * Kafka's values 1, 2 and 3. A safe downgrade is refused if it might lose metadata; an unsafe one removes that
 * metadata.
 */
export type FeatureUpgradeType = 'UPGRADE' | 'SAFE_DOWNGRADE' | 'UNSAFE_DOWNGRADE';

/** A new level for one feature. */
export interface FeatureUpdate {
  /** For example `metadata.version`. */
  readonly feature: string;
  /** The new level; 0: the feature is no longer finalized. */
  readonly maxVersionLevel: number;
  readonly upgradeType: FeatureUpgradeType;
}

const featureUpdate = message<FeatureUpdate>({
  feature: [1, string],
  maxVersionLevel: [2, int32],
  upgradeType: [3, enumOf<FeatureUpgradeType>({ UPGRADE: 1, SAFE_DOWNGRADE: 2, UNSAFE_DOWNGRADE: 3 })],
});

/** Changes the finalized levels of features: all of them, or none. */
export interface UpdateFeaturesCommand {
  readonly kind: 'UpdateFeatures';
  /** All of them are carried out, or none. */
  readonly updates: readonly FeatureUpdate[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link UpdateFeaturesCommand}. */
export interface UpdateFeaturesReply {
  readonly kind: 'UpdateFeatures';
}

export const updateFeatures = change<UpdateFeaturesCommand, UpdateFeaturesReply>('UpdateFeatures', {
  field: 17,
  request: { updates: [1, repeated(featureUpdate)], validateOnly: [2, bool] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { updates }) => ({
    items: updates.map(({ feature, maxVersionLevel }) => done(`${feature}=${maxVersionLevel}`)),
  }),
});

/** A feature and its finalized level. */
export interface FeatureDescription {
  readonly name: string;
  /** The lowest level that the controllers support. */
  readonly minVersion: number;
  /** The highest level that the controllers support. */
  readonly maxVersion: number;
  /** 0: the feature is off. */
  readonly level: number;
}

const featureDescription = message<FeatureDescription>({
  name: [1, string],
  minVersion: [2, uint32],
  maxVersion: [3, uint32],
  level: [4, uint32],
});

/** The features of Kafka that all registered brokers support at a higher level than the cluster has. */
export interface UnusedFeatures {
  /** The highest metadata.version that all of them support. */
  readonly metadataVersion: number;
  readonly names: readonly string[];
}

export const unusedFeatures = message<UnusedFeatures>({
  metadataVersion: [1, uint32],
  names: [2, repeated(string)],
});

/** Lists all features and their levels. */
export interface DescribeFeaturesCommand extends Query {
  readonly kind: 'DescribeFeatures';
}

/** The reply to {@link DescribeFeaturesCommand}. */
export interface DescribeFeaturesReply extends QueryReply {
  readonly kind: 'DescribeFeatures';
  /** In ascending order of name. */
  readonly features: readonly FeatureDescription[];
  /** The end offset of the records that the reply is based on. */
  readonly endOffset: number;
}

export const describeFeatures = query<DescribeFeaturesCommand, DescribeFeaturesReply>('DescribeFeatures', {
  field: 22,
  servedBy: 'any controller',
  request: { consistency: [1, consistency] },
  reply: {
    features: [1, repeated(featureDescription)],
    endOffset: [2, uint64],
    readFrom: [3, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
