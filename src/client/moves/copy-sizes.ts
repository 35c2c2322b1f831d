/** Asks the brokers how much the moves in progress have copied, and how much their leaders have by now. */

import { gainedBy, isDiskMove } from '../../metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { describedPartitions, nameOf, type TopicPartition } from '../partitions/described-partitions.ts';
import type { SizesOf } from './cluster-layout.ts';

/** A new replica, or the copy of one in another directory of its broker. There, `leader` is the size of the old log. */
export interface Copy extends TopicPartition {
  readonly brokerId: number;
  /** The size of the partition when the plan was made. */
  readonly plannedBytes: number;
  /** null: one of the two brokers does not report its size. */
  readonly sizes: { readonly copied: number; readonly leader: number } | null;
}

export async function measureCopies(
  admin: Pick<Admin, 'execute'>,
  job: MoveJobDescription,
  sizesOf: SizesOf,
): Promise<readonly Copy[]> {
  return [...(await measureDiskCopies(job, sizesOf)), ...(await measureNewReplicas(admin, job, sizesOf))];
}

async function measureDiskCopies(job: MoveJobDescription, sizesOf: SizesOf): Promise<readonly Copy[]> {
  const copies = job.movesInProgress
    .filter(isDiskMove)
    .map(({ topic, partition, toDirectory: { brokerId }, bytes }) => ({
      topic,
      partition,
      brokerId,
      plannedBytes: bytes,
    }));
  if (copies.length === 0) return [];
  const sizes = await sizesOf(copies.flatMap((copy) => [{ ...copy, isFuture: true } as const, copy]));
  return copies.map((copy, at) => {
    const [copied = null, leader = null] = typeof sizes === 'string' ? [] : sizes.slice(2 * at, 2 * at + 2);
    // A broker copies one replica after the other. One that waits for its turn has not stalled.
    const hasBegun = copied !== null && copied > 0 && leader !== null;
    return { ...copy, sizes: hasBegun ? { copied: Math.min(copied, leader), leader } : null };
  });
}

async function measureNewReplicas(
  admin: Pick<Admin, 'execute'>,
  job: MoveJobDescription,
  sizesOf: SizesOf,
): Promise<readonly Copy[]> {
  const copies = job.movesInProgress.flatMap((move) => {
    const { topic, partition, bytes } = move;
    const added = gainedBy(move);
    return added.map((brokerId) => ({ topic, partition, brokerId, plannedBytes: bytes / added.length }));
  });
  if (copies.length === 0) return [];
  const partitions = await describedPartitions(admin, copies, true);
  const places = copies.flatMap(({ topic, partition, brokerId }) => [
    { topic, partition, brokerId },
    { topic, partition, brokerId: partitions.get(nameOf({ topic, partition }))?.leader ?? -1 },
  ]);
  const sizes = await sizesOf(places);
  return copies.map((copy, at) => {
    const [copied = null, leader = null] = typeof sizes === 'string' ? [] : sizes.slice(2 * at, 2 * at + 2);
    if (copied === null || leader === null) return { ...copy, sizes: null };
    // A replica that is in sync lacks nothing, though it may be smaller than its leader.
    const isInSync = partitions.get(nameOf(copy))?.isr.includes(copy.brokerId) === true;
    return { ...copy, sizes: { copied: isInSync ? leader : Math.min(copied, leader), leader } };
  });
}
