/** Finds the features of Kafka that all brokers support at a higher level than the cluster has. It raises none. */
import { levelsOfRelease, METADATA_VERSION, NEWEST_METADATA_VERSION } from '../../metadata/features.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { UnusedFeatures } from '../../schema/commands/features.ts';
import { supportedRange } from './broker-features.ts';

/** Fenced brokers count too, because they prevent an upgrade. null: there are none. */
export function unusedFeatures({ brokers, features }: ReadonlyState): UnusedFeatures | null {
  if (brokers.clusterKind() !== 'kafka') return null;
  const highestOf = (name: string, limit: number): number =>
    brokers.all().reduce((lowest, broker) => Math.min(lowest, supportedRange(broker, name)?.maxVersion ?? 0), limit);
  const metadataVersion = highestOf(METADATA_VERSION, NEWEST_METADATA_VERSION);
  const names = [...levelsOfRelease(metadataVersion)]
    .filter(([name, level]) => highestOf(name, level) > features.levelOf(name))
    .map(([name]) => name);
  return names.length === 0 ? null : { metadataVersion, names };
}
