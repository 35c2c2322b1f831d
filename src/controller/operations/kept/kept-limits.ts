/** How long deleted topics are kept, and how many. The number limits the memory and the files of every node. */
import { KEEP_DELETED_TOPICS, keepMsOf, MAX_KEPT_TOPICS, maxKeptTopicsOf } from '../../../base/settings/kept-topics.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';

type WithConfigs = Pick<ReadonlyState, 'configs'>;

/** A larger topic than `ofOneTopic` would make a node's report too large. */
export const MAX_PARTITIONS = { ofAllTopics: 200_000, ofOneTopic: 20_000 } as const;

export function keepMs({ configs }: WithConfigs): number {
  return keepMsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, KEEP_DELETED_TOPICS));
}

export function maxKeptTopics({ configs }: WithConfigs): number {
  return maxKeptTopicsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, MAX_KEPT_TOPICS));
}

export function areTooMany(state: WithConfigs, topics: number, partitions: number): boolean {
  return topics > maxKeptTopics(state) || partitions > MAX_PARTITIONS.ofAllTopics;
}

/** Whether topics of these sizes fit within the limits, once older ones have made room. */
export function canAllBeKept(state: WithConfigs, partitionCounts: readonly number[]): boolean {
  const partitions = partitionCounts.reduce((sum, count) => sum + count, 0);
  if (areTooMany(state, partitionCounts.length, partitions)) return false;
  return partitionCounts.every((count) => count <= MAX_PARTITIONS.ofOneTopic);
}
