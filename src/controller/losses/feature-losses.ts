/** Which changes of feature levels cannot be undone. */

import { changesMetadata, type FeaturesView, METADATA_VERSION, QUORATE_VERSION } from '../../metadata/features.ts';
import { levelText } from '../../metadata/metadata-versions.ts';
import type { FeatureUpdate } from '../../schema/commands/features.ts';
import type { Loss } from '../../schema/commands/previews.ts';
import { lossOf, unsafeDowngrade } from '../../schema/loss-text.ts';

/** `features`: the levels before the update. */
export function featureLosses(features: FeaturesView, update: FeatureUpdate): readonly Loss[] {
  const { feature, maxVersionLevel: after, upgradeType } = update;
  const before = features.levelOf(feature);
  if (after < before) return upgradeType === 'UNSAFE_DOWNGRADE' ? [unsafeDowngrade(update)] : [];
  const raised = `${feature}: ${levelText(feature, before)} to ${levelText(feature, after)}`;
  if (feature === QUORATE_VERSION && after > before)
    return [lossOf(`${raised}. It cannot be lowered again, so releases that lack this level can no longer run here`)];
  if (feature === METADATA_VERSION && changesMetadata(before, after))
    return [lossOf(`${raised}. Only an unsafe downgrade, which deletes metadata, can lower it again`)];
  return [];
}
