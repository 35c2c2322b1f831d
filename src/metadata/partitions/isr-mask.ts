/**
 * ISR and ELR as masks over a replica list: bit i stands for `replicas[i]`. Pure arithmetic. Masks are unsigned 32-bit
 * numbers, and have a meaning only together with their list, so they never leave the process.
 */
import { assert } from '../../base/assert.ts';

/** The most replicas that a partition may have, including those being added. */
export const MAX_REPLICAS = 32;

/** The mask of a full list of `count` replicas. */
export function fullMask(count: number): number {
  assert(count >= 0 && count <= MAX_REPLICAS, 'a partition may have at most 32 replicas');
  return count === MAX_REPLICAS ? 0xffff_ffff : ((1 << count) - 1) >>> 0;
}

/** The mask of `members`, or −1 if one of them is not in `replicas` or occurs twice. */
export function maskOf(replicas: ArrayLike<number>, members: ArrayLike<number>): number {
  let mask = 0;
  for (let m = 0; m < members.length; m++) {
    const bit = bitOf(replicas, members[m] as number);
    if (bit === 0 || (mask & bit) !== 0) return -1;
    mask |= bit;
  }
  return mask >>> 0;
}

/** The members in `mask`, in replica order. */
export function membersOf(replicas: ArrayLike<number>, mask: number): number[] {
  const members: number[] = [];
  for (let i = 0; i < replicas.length; i++) if (((mask >>> i) & 1) === 1) members.push(replicas[i] as number);
  return members;
}

/** The bit of one broker, or 0 if it is not a replica. */
export function bitOf(replicas: ArrayLike<number>, broker: number): number {
  for (let i = 0; i < replicas.length; i++) if (replicas[i] === broker) return (1 << i) >>> 0;
  return 0;
}

/** The same members as a mask over another replica list, without those that are not in it. */
export function remapMask(mask: number, from: ArrayLike<number>, to: ArrayLike<number>): number {
  let remapped = 0;
  for (let i = 0; i < from.length; i++) {
    if (((mask >>> i) & 1) === 1) remapped |= bitOf(to, from[i] as number);
  }
  return remapped >>> 0;
}

/** A replica list with its masks. */
export interface ReplicaSets {
  readonly replicas: readonly number[];
  readonly isr: number;
  readonly elr: number;
}

/** Changes the replica list and converts both masks. Members that are no longer replicas are dropped. */
export function withReplicas(sets: ReplicaSets, replicas: readonly number[]): ReplicaSets {
  return {
    replicas,
    isr: remapMask(sets.isr, sets.replicas, replicas),
    elr: remapMask(sets.elr, sets.replicas, replicas),
  };
}

/** The number of members in a mask. */
export function maskSize(mask: number): number {
  let x = mask - ((mask >>> 1) & 0x5555_5555);
  x = (x & 0x3333_3333) + ((x >>> 2) & 0x3333_3333);
  return Math.imul((x + (x >>> 4)) & 0x0f0f_0f0f, 0x0101_0101) >>> 24;
}
