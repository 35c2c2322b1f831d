/** What a producer with acks=all gets from a partition, according to the truth. */
import { CLIENTS } from './broker-connections.ts';
import type { PartitionView } from './committed.ts';
import type { Fault } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

export type Service = 'prompt' | 'slow' | 'none';

export function isOpenToClients({ truth, balancers, connections }: SicknessWorld, brokerId: number): boolean {
  if (!connections.exists(CLIENTS, brokerId)) return false;
  return !truth.has(brokerId, 'blockedClientPort') && balancers.forwards(brokerId, 'clients');
}

export function serviceOf(world: SicknessWorld, { name, leader: leaderId }: PartitionView): Service {
  const { brokers, truth } = world;
  const leader = brokers.get(leaderId);
  // The leader acts on its own copy of the metadata.
  const known = leader?.view.partitions.get(name);
  if (leader?.canAppend !== true || truth.isOffNetwork(leaderId) || known?.leader !== leaderId) return 'none';
  if (leader.isLockedOut || !isOpenToClients(world, leaderId) || known.isr.length < known.minIsr) return 'none';
  if (known.isr.some((id) => id !== leaderId && !leader.isCopiedBy(id, known))) return 'none';
  return known.isr.some((id) => truth.has(id, 'slowDisk', 'slowLink')) ? 'slow' : 'prompt';
}

/** Whether the controllers must give the partition prompt service during this fault, if it is the only one. */
export function mustWork({ replicas, minIsr, producers }: PartitionView, { kind, node, peer }: Fault): boolean {
  if (!replicas.includes(node) && !(kind === 'cutLink' && replicas.includes(peer))) return true;
  const keepsSickLeader = producers === 'lossless' && replicas[0] === node;
  switch (kind) {
    case 'blockedPort':
      return !keepsSickLeader;
    case 'cutLink':
      return replicas.length > minIsr;
    case 'slowDisk':
    case 'slowLink':
      return false;
    default:
      return replicas.length > minIsr && !keepsSickLeader;
  }
}
