/**
 * Decides from the kept logs how each partition comes back, and how the restored topic will differ.
 *
 * Invariants:
 * 1. The ISR has only replicas whose logs start with the partition, and end like the best one, with the same open
 *    transactions. The others follow, and catch up.
 * 2. The best log is one that was in sync at the deletion. Whenever it may lack acknowledged messages, a gap says so.
 * 3. A partition starts at the highest start that a broker has stated, among the logs that were in sync or could lead
 *    it. Whenever deleted messages may come back, a gap says so.
 * 4. An open transaction is committed only if its coordinator has committed it, and the log was in sync.
 * 5. The markers of those transactions get a leader epoch above all old ones, and the new leader one above that.
 * 6. A damaged log is used only if there is no other, and then only one.
 * 7. A partition that was being moved gets as many replicas as it had before the move.
 * 8. Of a broker's logs of one partition, only the one that ends last counts. The others are copies between its
 *    directories, which were never in sync.
 */
import type {
  DeletedPartition,
  DeletedTopic,
  KeptLog,
  StagedLog,
} from '../../../schema/commands/reports/kept-reports.ts';
import { type EndOf, NO_ENDS } from './open-transactions.ts';

export interface HeldLog extends KeptLog {
  readonly brokerId: number;
}

/** The reasons why a partition may differ from the deleted one. */
export type Shortfall =
  | 'no-log'
  | 'damaged'
  | 'out-of-sync'
  | 'no-leader-log'
  | 'no-early-segments'
  | 'unknown-start'
  | 'unknown-transaction';

export interface PartitionPlan {
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly leaderEpoch: number;
  /** By broker id. Empty: the partition comes back without messages. */
  readonly logs: ReadonlyMap<number, StagedLog>;
  readonly endOffset: number;
  /** The deleted partition may have started as late as this. */
  readonly latestStartOffset: number;
  readonly shortfalls: readonly Shortfall[];
}

export function planPartitions(topic: DeletedTopic, held: readonly HeldLog[], endOf: EndOf): readonly PartitionPlan[] {
  const byPartition = topic.partitions.map((): HeldLog[] => []);
  for (const log of held.map(withStatedStart))
    if (topic.partitions[log.partition]?.replicas.includes(log.brokerId)) byPartition[log.partition]?.push(log);
  return topic.partitions.map((old, partition) => planPartition(partition, old, byPartition[partition] ?? [], endOf));
}

/** A node of release 0.6.0 takes the start from a cache, which may begin later than the log. */
function withStatedStart(log: HeldLog): HeldLog {
  if (log.latestStartOffset !== undefined) return log;
  return { ...log, startOffset: Math.min(log.startOffset, log.firstOffset), latestStartOffset: log.startOffset };
}

function planPartition(
  partition: number,
  old: DeletedPartition,
  held: readonly HeldLog[],
  endOf: EndOf,
): PartitionPlan {
  const markerEpoch = Math.max(old.leaderEpoch, ...held.map(({ endEpoch }) => endEpoch)) + 1; // invariant 5
  const leaderEpoch = markerEpoch + 1;
  const newestFirst = usableLogs(old, lastOfEachBroker(held));
  const inSync = newestFirst.filter(({ brokerId, isDamaged }) => old.inSync.includes(brokerId) && !isDamaged);
  const preferences = [inSync.filter(isWhole), inSync, newestFirst.filter(isWhole), newestFirst];
  const candidates = preferences.find((logs) => logs.length > 0) ?? []; // invariant 2
  const [best] = candidates;
  if (best === undefined) {
    const empty = { logs: new Map(), endOffset: 0, latestStartOffset: 0 };
    return { partition, replicas: replicasOf(old, []), leaderEpoch, ...empty, shortfalls: ['no-log'] };
  }

  const witnesses = [...candidates, ...inSync];
  // Where the first segment of another replica begins says nothing: each broker removes segments by itself.
  const stated = witnesses.filter((log) => log.startOffset !== log.firstOffset);
  const highestStart = Math.max(startOf(best), ...stated.map(({ startOffset }) => startOffset));
  const start = Math.min(highestStart, best.endOffset); // invariant 3
  const latestStartOffset = Math.min(latestStartOf(old, witnesses), best.endOffset);
  // A log that was out of sync may end within a transaction that is older than all those reported (invariant 4).
  const ends = best.openTransactions.map((open) => ({ ...open, end: (inSync.length > 0 ? endOf : NO_ENDS)(open) }));
  const committedProducerIds = ends.filter(({ end }) => end === 'COMMIT').map(({ producerId }) => producerId);
  const logs = new Map<number, StagedLog>();
  const firstIsr = firstIsrOf(best, newestFirst, start);
  const replicas = replicasOf(old, firstIsr);
  for (const log of [...firstIsr, ...newestFirst].filter(({ brokerId }) => replicas.includes(brokerId))) {
    const { brokerId, directoryId, endOffset } = log;
    const isInSync = firstIsr.includes(log);
    if (logs.has(brokerId) || (!isInSync && (startOf(log) > start || endOffset <= start))) continue;
    const startOffset = isInSync ? start : log.firstOffset;
    logs.set(brokerId, { partition, directoryId, startOffset, endOffset, isInSync, markerEpoch, committedProducerIds });
  }

  const shortfalls: Shortfall[] = [];
  if (inSync.length === 0) shortfalls.push(best.isDamaged ? 'damaged' : 'out-of-sync');
  else if (old.leader >= 0 && !candidates.some(({ brokerId }) => brokerId === old.leader))
    shortfalls.push('no-leader-log');
  if (!isWhole(best)) shortfalls.push('no-early-segments');
  if (latestStartOffset > start) shortfalls.push('unknown-start');
  if (ends.some(({ end }) => end === 'OPEN')) shortfalls.push('unknown-transaction');
  return { partition, replicas, leaderEpoch, logs, endOffset: best.endOffset, latestStartOffset, shortfalls };
}

/** Invariant 8. Of two logs with the same end, a sound one is better, and then the one with more segments. */
function lastOfEachBroker(held: readonly HeldLog[]): readonly HeldLog[] {
  const isEmpty = ({ firstOffset, endOffset }: HeldLog): boolean => firstOffset === endOffset;
  const isDamaged = (log: HeldLog): number => Number(log.isDamaged === true);
  const compare = (a: HeldLog, b: HeldLog): number =>
    // The epoch of a log without messages is not known.
    (isEmpty(a) || isEmpty(b) ? 0 : b.endEpoch - a.endEpoch) ||
    b.endOffset - a.endOffset ||
    isDamaged(a) - isDamaged(b) ||
    a.firstOffset - b.firstOffset;
  const byBroker = Map.groupBy(held, ({ brokerId }) => brokerId);
  return [...byBroker.values()].flatMap((logs) => logs.toSorted(compare).slice(0, 1));
}

/** Invariant 6. The newest log comes first. */
function usableLogs(old: DeletedPartition, held: readonly HeldLog[]): readonly HeldLog[] {
  const hasLed = ({ brokerId }: HeldLog): number => Number(brokerId === old.leader);
  const all = held.toSorted((a, b) => b.endEpoch - a.endEpoch || b.endOffset - a.endOffset || hasLed(b) - hasLed(a));
  const sound = all.filter(({ isDamaged }) => !isDamaged);
  return sound.length > 0 ? sound : all.slice(0, 1);
}

/**
 * The leader's files alone are not enough: a broker that has made its cache again has forgotten the start. A follower
 * counts only if it doubts its own start, because it may have removed more segments than the leader.
 */
function latestStartOf({ leader }: DeletedPartition, logs: readonly HeldLog[]): number {
  const hasLeader = logs.some(({ brokerId }) => brokerId === leader);
  const counts = ({ brokerId, startOffset, latestStartOffset = 0 }: HeldLog): boolean =>
    !hasLeader || brokerId === leader || latestStartOffset > startOffset;
  return Math.max(...logs.filter(counts).map(({ latestStartOffset = 0 }) => latestStartOffset));
}

/** Invariant 7. A replica that was being added takes the place of an old one only if no old one can lead. */
function replicasOf({ replicas, adding = [] }: DeletedPartition, firstIsr: readonly HeldLog[]): readonly number[] {
  const before = replicas.filter((brokerId) => !adding.includes(brokerId));
  const [first] = firstIsr;
  if (first === undefined || firstIsr.some(({ brokerId }) => before.includes(brokerId))) return before;
  return [first.brokerId, ...before.slice(0, -1)];
}

/**
 * Invariant 1. A broker takes the beginning of the first segment for the start of a log, so a log that starts within a
 * segment needs a copy of the rest. At most one replica makes that copy: a follower learns the start from its leader.
 */
function firstIsrOf(best: HeldLog, logs: readonly HeldLog[], start: number): readonly HeldLog[] {
  const ready = logs.filter((log) => endsLike(log, best) && log.firstOffset === start && log.startOffset <= start);
  return ready.length > 0 ? ready : [best];
}

/** Each replica in the ISR writes its own markers. One that has removed more segments may know fewer transactions. */
function endsLike(log: KeptLog, best: KeptLog): boolean {
  const producersOf = ({ openTransactions }: KeptLog): string =>
    openTransactions
      .map(({ producerId, producerEpoch }) => `${producerId} ${producerEpoch}`)
      .sort()
      .join();
  return log.endOffset === best.endOffset && log.endEpoch === best.endEpoch && producersOf(log) === producersOf(best);
}

/** Its segments reach back to the first message that consumers could read. */
function isWhole({ firstOffset, startOffset }: KeptLog): boolean {
  return firstOffset <= startOffset;
}

function startOf({ firstOffset, startOffset }: KeptLog): number {
  return Math.max(firstOffset, startOffset);
}
