/**
 * Copies the columns of a bulk record into those of a chunk, one after the other. Each loop does one thing, which
 * compilers optimise well. The record was checked before.
 */

import { NO_LEADER, type PartitionsRecord } from '../records.ts';
import { fullMask } from './isr-mask.ts';
import { INLINE_REPLICAS, type PartitionChunk } from './partition-chunk.ts';

/** Copies replica lists and their directories, which the record's dictionary maps to the table's numbers. */
export function fillReplicas(
  chunk: PartitionChunk,
  index: number,
  from: number,
  count: number,
  record: PartitionsRecord,
  directoryIndexes: Uint32Array,
): void {
  const width = record.replicationFactor;
  const inline = Math.min(width, INLINE_REPLICAS);
  const { replicas, directories } = record;
  const { replicas: toReplicas, directories: toDirectories } = chunk;
  const firstTarget = index * INLINE_REPLICAS;
  const end = firstTarget + count * INLINE_REPLICAS;
  for (let k = 0; k < inline; k++) {
    let source = from * width + k;
    for (let target = firstTarget + k; target < end; target += INLINE_REPLICAS, source += width) {
      toReplicas[target] = replicas[source] as number;
      toDirectories[target] = directoryIndexes[directories[source] as number] as number;
    }
  }
  for (let k = inline; k < INLINE_REPLICAS; k++) {
    for (let target = firstTarget + k; target < end; target += INLINE_REPLICAS) toReplicas[target] = -1;
  }
  if (width > INLINE_REPLICAS) fillLongLists(chunk, index, from, count, record, directoryIndexes);
}

function fillLongLists(
  chunk: PartitionChunk,
  index: number,
  from: number,
  count: number,
  record: PartitionsRecord,
  directoryIndexes: Uint32Array,
): void {
  const width = record.replicationFactor;
  for (let n = 0; n < count; n++) {
    const source = (from + n) * width;
    const own = record.directories.subarray(source, source + width);
    chunk.longLists.set(index + n, {
      replicas: Array.from(record.replicas.subarray(source, source + width)),
      directories: Array.from(own, (at) => directoryIndexes[at] as number),
    });
  }
}

/**
 * Writes ISR masks. `firstMember` is the position where the ISR of item `from` begins. Returns the position after the
 * last one.
 */
export function fillIsr(
  chunk: PartitionChunk,
  index: number,
  from: number,
  count: number,
  record: PartitionsRecord,
  firstMember: number,
): number {
  if (record.isr === null) {
    chunk.isr.fill(fullMask(record.replicationFactor), index, index + count);
    return 0;
  }
  const { counts, brokers } = record.isr;
  let member = firstMember;
  for (let n = from; n < from + count; n++) {
    const first = n * record.replicationFactor;
    let mask = 0;
    for (const end = member + (counts[n] as number); member < end; member++) {
      for (let k = 0; k < record.replicationFactor; k++) {
        if (record.replicas[first + k] === brokers[member]) mask |= 1 << k;
      }
    }
    chunk.isr[index + n - from] = mask;
  }
  return member;
}

/**
 * The default in a bulk record: each leader is the first member of its ISR. If the ISR is empty, there is no leader.
 */
export function fillFirstLeaders(chunk: PartitionChunk, index: number, count: number): void {
  for (let i = index; i < index + count; i++) {
    const isr = chunk.isr[i] as number;
    const position = 31 - Math.clz32(isr & -isr);
    if (isr === 0) chunk.leaders[i] = NO_LEADER;
    else if (position < INLINE_REPLICAS) chunk.leaders[i] = chunk.replicas[i * INLINE_REPLICAS + position] as number;
    else chunk.leaders[i] = chunk.longLists.get(i)?.replicas[position] as number;
  }
}

/** Copies a column, or writes zeros if the record omits it. */
export function fillColumn(
  target: Int32Array,
  index: number,
  from: number,
  count: number,
  source: Int32Array | null,
): void {
  if (source === null) target.fill(0, index, index + count);
  else for (let n = 0; n < count; n++) target[index + n] = source[from + n] as number;
}
