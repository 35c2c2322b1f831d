/** Commands for feature levels. */
import { bool, enumOf, int32, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, change, done, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

/** Kafka's values 1, 2 and 3. A safe downgrade is refused if it might lose metadata; an unsafe one removes that metadata. */
export type FeatureUpgradeType = 'UPGRADE' | 'SAFE_DOWNGRADE' | 'UNSAFE_DOWNGRADE';

const featureUpdate = message({
  feature: [1, string],
  /** 0: the feature is no longer finalized. */
  maxVersionLevel: [2, int32],
  upgradeType: [3, enumOf<FeatureUpgradeType>({ UPGRADE: 1, SAFE_DOWNGRADE: 2, UNSAFE_DOWNGRADE: 3 })],
});
export interface FeatureUpdate extends ValueOf<typeof featureUpdate> {}

/** Changes the finalized levels of features: all of them, or none. */
export const updateFeatures = change('UpdateFeatures', {
  field: 17,
  request: { updates: [1, repeated(featureUpdate)], validateOnly: [2, bool] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { updates }) => ({
    items: updates.map(({ feature, maxVersionLevel }) => done(`${feature}=${maxVersionLevel}`)),
  }),
});
export type UpdateFeaturesCommand = CommandOf<typeof updateFeatures>;
export type UpdateFeaturesReply = ReplyOf<typeof updateFeatures>;

const featureDescription = message({
  name: [1, string],
  /** The range that the controllers support. */
  minVersion: [2, uint32],
  maxVersion: [3, uint32],
  /** 0: the feature is off. */
  level: [4, uint32],
});
export interface FeatureDescription extends ValueOf<typeof featureDescription> {}

/** Lists all features and their levels. */
export const describeFeatures = query('DescribeFeatures', {
  field: 22,
  request: { consistency: [1, consistency] },
  reply: {
    /** In ascending order of name. */
    features: [1, repeated(featureDescription)],
    /** The end offset of the records that the answer is based on. */
    endOffset: [2, uint64],
    readFrom: [3, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeFeaturesCommand = CommandOf<typeof describeFeatures>;
export type DescribeFeaturesReply = ReplyOf<typeof describeFeatures>;
