/**
 * Decides what happens to the copies (`…-future`) that moves between a broker's directories have left. Pure.
 *
 * At its start, Kafka puts a copy in the place of the current log if the metadata names the copy's directory, and
 * otherwise goes on copying. It checks nothing else, so it fails or loses messages in the cases of {@link CopyReason}.
 *
 * Invariants:
 * 1. A folder is set aside only if the partition keeps a current log, or another copy that ends no earlier.
 * 2. A copy that Kafka can finish stays.
 * 3. While a directory is offline, no copy becomes the current log. That log may be in the offline directory.
 * 4. Each step is one rename, and the plan after any of them is the rest of the steps.
 */

/** A folder of a partition, in a directory that works. */
export interface LogFolder {
  readonly dir: string;
  readonly folder: string;
  /** null: it has none. Kafka sets such a folder aside itself. */
  readonly topicId: string | null;
}

/** The folders of a partition that has a copy, or several current logs. */
export interface CopiedPartition {
  /** Such as `orders-0`. */
  readonly name: string;
  readonly logs: readonly LogFolder[];
  readonly copies: readonly LogFolder[];
}

export type CopyReason =
  /** Kafka would rename the copy to a name that is taken, and fail. */
  | 'its replica is in the same directory'
  /** Kafka would fail. */
  | 'its replica has another copy'
  /** Kafka would fail. It was stopped at the end of a move, or a disk has returned whose replicas it has replaced. */
  | 'the metadata names another log of its replica'
  /** Kafka would delete the longer log. */
  | 'it would replace a log that has more messages'
  /** Kafka would create an empty log, and then truncate the copy to it, or leave the copy beside it. */
  | 'its replica is gone';

export interface CopyStep {
  readonly action: 'set aside' | 'keep as the replica';
  readonly copy: LogFolder;
  readonly reason: CopyReason;
}

export interface CopyFacts {
  /** All of log.dirs can be used. */
  readonly areAllOnline: boolean;
  /** The directory that the metadata names for the replica; null: that is not known. */
  readonly assignedDir: string | null;
  /** The offset after the last message. It reads files, so it is called only where it decides. */
  endOf(folder: LogFolder): number;
}

/** Whether the plan depends on `assignedDir`. */
export function needsAssignment({ logs, copies }: CopiedPartition): boolean {
  return logs.length > 1 || logs.some((log) => copies.some(({ dir }) => dir !== log.dir));
}

export function planCopies({ logs, copies }: CopiedPartition, facts: CopyFacts): readonly CopyStep[] {
  const assigned = logs.find(({ dir, topicId }) => dir === facts.assignedDir && topicId !== null);
  const former = logs.filter((log) => log !== assigned && log.topicId === assigned?.topicId);
  const current = logs.filter((log) => !former.includes(log));
  const known = copies.filter(({ topicId }) => topicId !== null);
  return [
    ...former.map((log) => setAside(log, 'the metadata names another log of its replica')),
    ...copySteps(current, known, facts),
  ];
}

function setAside(copy: LogFolder, reason: CopyReason): CopyStep {
  return { action: 'set aside', copy, reason };
}

function copySteps(logs: readonly LogFolder[], copies: readonly LogFolder[], facts: CopyFacts): readonly CopyStep[] {
  // Folders of two topics with one name are no duplicates, and only the metadata says which is the stray one.
  return [...Map.groupBy(copies, ({ topicId }) => topicId)].flatMap(([topicId, all]): readonly CopyStep[] => {
    const log = logs.find((one) => one.topicId === topicId);
    const byLength = all.length === 1 ? all : all.toSorted((one, other) => facts.endOf(other) - facts.endOf(one));
    const beside = byLength.filter(({ dir }) => dir === log?.dir);
    const [best, ...others] = byLength.filter((copy) => !beside.includes(copy));
    const steps = [
      ...beside.map((copy) => setAside(copy, 'its replica is in the same directory')),
      ...others.map((copy) => setAside(copy, 'its replica has another copy')),
    ];
    if (best === undefined) return steps;
    if (logs.length === 0 && facts.areAllOnline && all.length === copies.length)
      return [...steps, { action: 'keep as the replica', copy: best, reason: 'its replica is gone' }];
    if (log !== undefined && best.dir === facts.assignedDir && facts.endOf(best) < facts.endOf(log))
      return [...steps, setAside(best, 'it would replace a log that has more messages')];
    return steps;
  });
}
