/**
 * Finds the topics that refuse writes during a job, or after it. A broker caps min.insync.replicas at the number of
 * replicas. A move adds a replica that is not in sync yet, and so can raise the cap above what the partition has in
 * sync.
 */

import { isFailure, QuorateError } from '../../base/error.ts';
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { counted } from '../../base/text/sentences.ts';
import { MIN_INSYNC_REPLICAS, minIsrOf } from '../../metadata/min-isr.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';
import type { FindDefaults, FoundDefaults } from '../minimums/find-minimums.ts';

const MAX_NAMES = 10;

export interface TopicMinimums {
  /** Any broker may lead later, so these are the highest values. Topics that the user may not see are left out. */
  readonly byTopic: ReadonlyMap<string, number>;
  readonly warnings: FoundDefaults['warnings'];
}

/** The minimums of the topics that get other replicas. */
export async function findTopicMinimums(
  admin: Pick<AdminClient, 'execute'>,
  findDefaults: FindDefaults,
  moves: readonly PartitionMove[],
): Promise<TopicMinimums> {
  const changing = moves.filter((move) => move.to.length !== move.from.length || addsReplica(move));
  const byTopic = new Map<string, number>();
  if (changing.length === 0) return { byTopic, warnings: [] };
  const { resources } = await admin.execute({
    kind: 'DescribeConfigs',
    resources: [...new Set(changing.map(({ topic }) => topic))].map((resourceName) => ({
      resourceType: 'TOPIC',
      resourceName,
      names: [MIN_INSYNC_REPLICAS],
    })),
  });
  let found: FoundDefaults | undefined;
  for (const { resourceName: name, result } of resources) {
    // The user may lack the right to see a topic's settings, and may move it all the same.
    if (isFailure(result)) continue;
    const own = result.configs.find(({ source }) => source === 'DYNAMIC_TOPIC_CONFIG');
    if (own !== undefined) {
      byTopic.set(name, wholeNumberOf(own.value));
      continue;
    }
    found ??= await findDefaults(name);
    byTopic.set(name, minIsrOf(null, found.defaults));
  }
  return { byTopic, warnings: found?.warnings ?? [] };
}

export function rejectIfBelowMinIsr(factor: number, { byTopic }: TopicMinimums): void {
  for (const [topic, minIsr] of byTopic) {
    if (factor >= minIsr) continue;
    const message = `topic ${topic} has ${MIN_INSYNC_REPLICAS}=${minIsr}, more than ${counted(factor, 'replica')}: lower that setting first`;
    throw new QuorateError('INVALID_REPLICATION_FACTOR', message);
  }
}

export function refusedWritesNotes(
  moves: readonly PartitionMove[],
  { byTopic, warnings }: TopicMinimums,
): readonly string[] {
  const refusing = moves.filter((move) => addsReplica(move) && move.from.length < (byTopic.get(move.topic) ?? 0));
  const names = [...new Set(refusing.map(({ topic }) => topic))];
  if (names.length === 0) return warnings;
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return [
    ...warnings,
    `topic ${names.slice(0, MAX_NAMES).join(', ')}${more} has fewer replicas than ${MIN_INSYNC_REPLICAS}, so a partition refuses writes with acks=all while it is copied`,
  ];
}

function addsReplica({ from, to }: PartitionMove): boolean {
  return to.some((id) => !from.includes(id));
}
