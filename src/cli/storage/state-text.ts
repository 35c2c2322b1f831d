/** Summarizes metadata for people. */
import { counted } from '../../base/text/sentences.ts';
import type { ReplayedDirectory } from '../../engine/storage/replayed-directory.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import { summaryOf } from '../../metadata/state-summary.ts';

export function contentText(state: Parameters<typeof summaryOf>[0]): string {
  const { topics, partitions, brokers, metadataVersion } = summaryOf(state);
  const release = metadataVersion === 0 ? 'not set yet' : metadataVersionName(metadataVersion);
  return `${countsText({ topics, partitions, brokers })}, metadata.version ${release}`;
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

/** For example "1 topic with 3 partitions, 3 brokers". */
export function countsText({
  topics,
  partitions,
  brokers,
}: Record<'topics' | 'partitions' | 'brokers', number>): string {
  return `${counted(topics, 'topic')} with ${counted(partitions, 'partition')}, ${counted(brokers, 'broker')}`;
}
