/** Compares the copies of a reassignment with the free space of the brokers. */
import type { Shortage } from '../../planner/broker-space.ts';
import type { Admin } from '../admin.ts';
import { ClusterSpace, type DisksOf } from '../moves/cluster-space.ts';
import { type Difference, nameOf, type TopicPartition } from './described-partitions.ts';
import type { Notices } from './notices.ts';
import type { Misplaced } from './reassign-directories.ts';

export interface SpaceSources {
  readonly admin: Pick<Admin, 'execute'>;
  readonly disksOf: DisksOf;
  readonly notices: Notices;
}

type Copies = readonly Pick<Difference, 'topic' | 'partition' | 'copiedTo'>[];

/** Throws if the copies do not fit. Warns if that is not known. */
export async function checkSpace(
  { admin, disksOf, notices }: SpaceSources,
  copies: Copies,
  misplaced: readonly Misplaced[] = [],
): Promise<void> {
  if (misplaced.length === 0 && copies.every(({ copiedTo }) => copiedTo.length === 0)) return;
  const names = copies.map(nameOf);
  const space = await ClusterSpace.read(admin, disksOf, names, new Set(names));
  space.rejectIfShort(bookPlacements(space, misplaced));
  const placed = new Set(misplaced.map((move) => `${nameOf(move)} ${move.toDirectory.brokerId}`));
  const others =
    placed.size === 0
      ? copies
      : copies.map((copy) => ({
          ...copy,
          copiedTo: copy.copiedTo.filter((id) => !placed.has(`${nameOf(copy)} ${id}`)),
        }));
  space.rejectIfShort(shortagesOf(space, others));
  warnIfUnchecked(notices, space, copies);
}

/** Returns what is missing for these copies. */
function bookPlacements(space: ClusterSpace, misplaced: readonly Misplaced[]): readonly Shortage[] {
  return space.reports.flatMap(({ brokerId, directories }) => {
    const broker = space.of(brokerId);
    // A directory may have failed since the placements were checked. The job then skips these moves.
    const own = misplaced.filter(
      ({ toDirectory: to }) => to.brokerId === brokerId && directories.some(({ path }) => path === to.path),
    );
    return (
      broker?.shortagesOf(
        own.map(({ toDirectory, bytes, fromPath }) => broker.bookIn(toDirectory.path, bytes, fromPath)),
      ) ?? []
    );
  });
}

export function warnIfUnchecked(notices: Notices, space: ClusterSpace, copies: Copies): void {
  for (const note of space.uncheckedNotes(copies.flatMap(({ copiedTo }) => copiedTo))) notices.warn(note);
}

/** Leaves no bookings behind. */
export function shortagesOf(space: ClusterSpace, copies: Copies): readonly Shortage[] {
  const received = new Map<number, TopicPartition[]>();
  for (const copy of copies) for (const id of copy.copiedTo) received.getOrInsertComputed(id, () => []).push(copy);
  return [...received]
    .sort(([a], [b]) => a - b)
    .flatMap(([brokerId, own]) => {
      const broker = space.of(brokerId);
      if (broker === undefined) return [];
      const names = own.map(nameOf);
      const bookings = names.map((name) => broker.book(space.sizeOf(name) ?? 0, name));
      const shortages = broker.shortagesOf(bookings);
      for (const booking of bookings) broker.release(booking);
      return shortages;
    });
}
