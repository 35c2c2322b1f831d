/**
 * Remembers the brokers that apply neither retention nor compaction to a replica until they restart, because a copy
 * between their disks was not finished. A job notes each of them among its earlier rates, with its incarnation id.
 *
 * Invariants:
 * 1. A note counts only while its broker has that incarnation id, so nothing has to remove it.
 * 2. Notes that count outlast their job, and also the job's place in the table.
 */
import type { BrokerRegistration } from '../brokers.ts';
import type { StateView } from '../state-view.ts';
import type { EarlierRate, MoveJob } from './move-records.ts';

const NAME = 'paused:retention';

type Brokers = StateView['brokers'];

export function withPausedRetention(
  notes: readonly EarlierRate[],
  { brokerId, incarnationId }: BrokerRegistration,
): readonly EarlierRate[] {
  const others = notes.filter((note) => note.name !== NAME || note.brokerId !== brokerId);
  return [...others, { brokerId, name: NAME, value: incarnationId }];
}

/** Those of these jobs that count (invariant 1), once for each broker. */
export function pausedRetentionNotes(brokers: Brokers, jobs: Iterable<MoveJob>): readonly EarlierRate[] {
  const notes = [...jobs]
    .flatMap(({ earlierRates }) => earlierRates)
    .filter(({ brokerId, name, value }) => name === NAME && brokers.get(brokerId)?.incarnationId === value);
  return [...new Map(notes.map((note) => [note.brokerId, note])).values()];
}

/** In ascending order. */
export function pausedRetentionBrokerIds(brokers: Brokers, jobs: Iterable<MoveJob>): readonly number[] {
  return pausedRetentionNotes(brokers, jobs)
    .map(({ brokerId }) => brokerId)
    .sort((a, b) => a - b);
}
