/**
 * Finds the topics that refuse writes during a job, or after it. A broker caps min.insync.replicas at the number of
 * replicas. A move adds a replica that is not in sync yet, and so can raise the cap above what the partition has in
 * sync.
 */
import { isFailure, QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';

const MIN_INSYNC_REPLICAS = 'min.insync.replicas';
const MAX_NAMES = 10;

/** The highest min.insync.replicas that a broker uses for this topic, which has no value of its own. */
export type DefaultMinIsr = (topic: string) => Promise<number>;

export function rejectIfBelowMinIsr(topic: string, factor: number, minIsr: number): void {
  if (factor >= minIsr) return;
  const message = `topic ${topic} has ${MIN_INSYNC_REPLICAS}=${minIsr}, more than ${counted(factor, 'replica')}: lower that setting first`;
  throw new QuorateError('INVALID_REPLICATION_FACTOR', message);
}

export async function refusedWritesNotes(
  admin: Pick<AdminClient, 'execute'>,
  defaultMinIsr: DefaultMinIsr,
  moves: readonly PartitionMove[],
): Promise<readonly string[]> {
  const fewestReplicas = new Map<string, number>();
  for (const { topic, from, to } of moves) {
    if (to.some((id) => !from.includes(id)))
      fewestReplicas.set(topic, Math.min(from.length, fewestReplicas.get(topic) ?? from.length));
  }
  if (fewestReplicas.size === 0) return [];
  const { resources } = await admin.execute({
    kind: 'DescribeConfigs',
    resources: [...fewestReplicas.keys()].map((resourceName) => ({
      resourceType: 'TOPIC',
      resourceName,
      names: [MIN_INSYNC_REPLICAS],
    })),
  });
  const names: string[] = [];
  let byDefault: number | undefined;
  for (const { resourceName: name, result } of resources) {
    // The user may lack the right to see a topic's settings, and may move it all the same.
    if (isFailure(result)) continue;
    const own = result.configs.find(({ source }) => source === 'DYNAMIC_TOPIC_CONFIG');
    if (own === undefined) byDefault ??= await defaultMinIsr(name);
    if ((fewestReplicas.get(name) ?? 0) < Number(own?.value ?? byDefault)) names.push(name);
  }
  if (names.length === 0) return [];
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return [
    `topic ${names.slice(0, MAX_NAMES).join(', ')}${more} has fewer replicas than ${MIN_INSYNC_REPLICAS}, so a partition refuses writes with acks=all while it is copied`,
  ];
}
