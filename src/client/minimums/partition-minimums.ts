/** Finds the min.insync.replicas of the partitions of described topics. */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { firstNames } from '../../base/text/sentences.ts';
import { defaultMinimums, MIN_INSYNC_REPLICAS, minIsrOf } from '../../metadata/min-isr.ts';
import type { TopicDescription } from '../../schema/commands/commands.ts';
import type { FindDefaults, FoundDefaults } from './find-minimums.ts';

type Topic = Pick<TopicDescription, 'name' | 'configs' | 'areConfigsHidden'>;

/** The minimum for a partition of the topic that this broker leads. */
export type MinIsr = (topic: Topic, leader: number) => number;

const MAX_NAMED = 10;
const NOT_NEEDED: FoundDefaults = { defaults: defaultMinimums([], 1), warnings: [] };

/** Asks nobody if each topic has a value of its own. */
export async function findMinIsr(
  findDefaults: FindDefaults,
  topics: readonly Topic[],
): Promise<{ readonly minIsr: MinIsr; readonly warnings: readonly string[] }> {
  const plain = topics.find((topic) => ownMinIsr(topic) === null);
  const { defaults, warnings } = plain === undefined ? NOT_NEEDED : await findDefaults(plain.name);
  const hidden = topics.filter(({ areConfigsHidden }) => areConfigsHidden).map(({ name }) => name);
  return {
    minIsr: (topic, leader) => minIsrOf(ownMinIsr(topic), defaults, leader),
    warnings: hidden.length === 0 ? warnings : [...warnings, hiddenMinimumsText(hidden)],
  };
}

export function hiddenMinimumsText(topics: readonly string[]): string {
  return `you lack the permission DescribeConfigs on ${firstNames(topics, MAX_NAMED)}, so the default ${MIN_INSYNC_REPLICAS} is assumed`;
}

export function ownMinIsr({ configs }: Topic): number | null {
  const own = configs.find(({ name }) => name === MIN_INSYNC_REPLICAS);
  return own === undefined ? null : wholeNumberOf(own.value);
}
