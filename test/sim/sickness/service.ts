/** What a producer with acks=all gets from a partition, according to the truth. */
import { CLIENTS } from './broker-connections.ts';
import type { PartitionView } from './committed.ts';
import type { SicknessWorld } from './sickness-world.ts';

export type Service = 'prompt' | 'slow' | 'none';

function isOpenToClients({ truth, balancers, connections }: SicknessWorld, brokerId: number): boolean {
  if (!connections.exists(CLIENTS, brokerId)) return false;
  return !truth.has(brokerId, 'blockedClientPort') && balancers.forwards(brokerId, 'clients');
}

export function serviceOf(world: SicknessWorld, { name, leader: leaderId }: PartitionView): Service {
  const { brokers, truth } = world;
  const leader = brokers.get(leaderId);
  // The leader acts on its own copy of the metadata.
  const known = leader?.view.partitions.get(name);
  if (leader?.canAppend !== true || truth.isOffNetwork(leaderId) || known?.leader !== leaderId) return 'none';
  if (leader.isLockedOut || !isOpenToClients(world, leaderId) || known.isr.length < known.topic.minIsr) return 'none';
  if (known.isr.some((id) => id !== leaderId && !leader.isCopiedBy(id, known))) return 'none';
  return known.isr.some((id) => truth.has(id, 'slowDisk', 'slowLink')) ? 'slow' : 'prompt';
}
