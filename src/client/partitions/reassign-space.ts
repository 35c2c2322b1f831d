/** Compares the copies of a reassignment with the free space of the brokers. */
import type { Shortage } from '../../planner/broker-space.ts';
import type { Admin } from '../admin.ts';
import { ClusterSpace, type DisksOf } from '../moves/cluster-space.ts';
import { type Difference, nameOf } from './described-partitions.ts';
import type { Notices } from './notices.ts';

export interface SpaceSources {
  readonly admin: Pick<Admin, 'execute'>;
  readonly disksOf: DisksOf;
  readonly notices: Notices;
}

type Copies = readonly Pick<Difference, 'topic' | 'partition' | 'copiedTo'>[];

/** Throws if the copies do not fit. Warns if that is not known. */
export async function checkSpace({ admin, disksOf, notices }: SpaceSources, copies: Copies): Promise<void> {
  if (copies.every(({ copiedTo }) => copiedTo.length === 0)) return;
  const names = copies.map(nameOf);
  const space = await ClusterSpace.read(admin, disksOf, names, new Set(names));
  space.rejectIfShort(shortagesOf(space, copies));
  warnIfUnchecked(notices, space, copies);
}

export function warnIfUnchecked(notices: Notices, space: ClusterSpace, copies: Copies): void {
  for (const note of space.uncheckedNotes(copies.flatMap(({ copiedTo }) => copiedTo))) notices.warn(note);
}

/** Leaves no bookings behind. */
export function shortagesOf(space: ClusterSpace, copies: Copies): readonly Shortage[] {
  const receivers = [...new Set(copies.flatMap(({ copiedTo }) => copiedTo))].sort((a, b) => a - b);
  return receivers.flatMap((brokerId) => {
    const broker = space.of(brokerId);
    if (broker === undefined) return [];
    const names = copies.filter(({ copiedTo }) => copiedTo.includes(brokerId)).map(nameOf);
    const bookings = names.map((name) => broker.book(space.sizeOf(name) ?? 0, name));
    const shortages = broker.shortagesOf(bookings);
    for (const booking of bookings) broker.release(booking);
    return shortages;
  });
}
