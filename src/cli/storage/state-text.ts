/** Summarizes metadata for people. */
import { metadataVersionName } from '../../config/metadata-versions.ts';
import type { ReplayedDirectory } from '../../engine/storage/replayed-directory.ts';
import { summaryOf } from '../../metadata/state-summary.ts';

export function contentText(state: Parameters<typeof summaryOf>[0]): string {
  const { topics, partitions, brokers, metadataVersion } = summaryOf(state);
  const release = metadataVersion === 0 ? 'not set yet' : metadataVersionName(metadataVersion);
  return `${topics} topics with ${partitions} partitions, ${brokers} brokers, metadata.version ${release}`;
}

/** Says what a node has when it is adopted or handed back. */
export function nodeLines(
  id: number,
  clusterId: string,
  { state, end }: Pick<ReplayedDirectory, 'state' | 'end'>,
): string[] {
  return [
    `Node ${id} of cluster ${clusterId} has ${contentText(state)}.`,
    `Its log ends at offset ${end.offset}, epoch ${end.epoch}.`,
  ];
}
