/** What a producer with acks=all gets from a partition, according to the truth. */
import type { PartitionView } from './committed.ts';
import type { Fault } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

export type Service = 'prompt' | 'slow' | 'none';

export function serviceOf({ brokers, truth }: SicknessWorld, { name, leader: leaderId }: PartitionView): Service {
  const leader = brokers.get(leaderId);
  // The leader acts on its own copy of the metadata.
  const known = leader?.view.partitions.get(name);
  if (leader?.canAppend !== true || truth.isOffNetwork(leaderId) || known?.leader !== leaderId) return 'none';
  if (known.isr.length < known.minIsr) return 'none';
  if (known.isr.some((id) => id !== leaderId && !leader.isCopiedBy(id, known))) return 'none';
  return known.isr.some((id) => truth.has(id, 'slowDisk', 'slowLink')) ? 'slow' : 'prompt';
}

/** Whether some leader and ISR give prompt service during this fault, if it is the only one. */
export function canWork({ replicas, minIsr, producers }: PartitionView, { kind, node, peer }: Fault): boolean {
  // The messages of other producers come first. Only the usual shape has a cure that is lossless or forced.
  if (producers !== 'idempotent') {
    const isCured = kind === 'cutLink' || (kind === 'blockedPort' && producers === 'acks1') || replicas[0] !== node;
    if (!isCured || replicas.length !== 3 || minIsr !== 2) return false;
  }
  if (kind === 'cutLink') {
    const hasBoth = replicas.includes(node) && replicas.includes(peer);
    return !hasBoth || replicas.length > 2 || minIsr === 1;
  }
  // A broker with a blocked port still follows, and still leads where it needs no follower.
  if (kind === 'blockedPort') return true;
  return replicas.filter((id) => id !== node).length >= minIsr;
}
