/**
 * Decides which of the coordinators' records belong to one deleted topic, and adds them to what was found before.
 * Compaction may have removed that since.
 *
 * Invariants:
 * 1. An offset counts only if it has the topic's id, or if no other deleted topic with that name can have had it.
 *    If that is not known, the facts say so.
 */
import type { GroupOffset } from '../../../schema/commands/kept-topics.ts';
import {
  type CoordinatorFacts,
  compareDeletions,
  type ProducerHistory,
  type TransactionRun,
} from '../../../schema/commands/reports/kept-reports.ts';
import type { Manifest } from './kept-files.ts';
import type { DeletedOffset, Found, TransactionRecord } from './read-coordinators.ts';

type Known = Pick<Manifest, 'topic' | 'coordinators' | 'hasFinalFacts'>;
type Offsets = Pick<CoordinatorFacts, 'offsets' | 'areOffsetsInDoubt'>;

/** `rivals`: the other deleted topics with this name, whose records may come after the marks too. */
export function factsAfter(known: Known, rivals: readonly Known[], found: Found): CoordinatorFacts {
  const producers = new Map(known.coordinators?.producers.map((each) => [each.producerId, each]));
  const add = known.hasFinalFacts ? withEnd : withRecords;
  for (const [producerId, records] of found.transactions)
    producers.set(producerId, add(producers.get(producerId), historyOf(producerId, records)));
  const offsets = known.hasFinalFacts ? known.coordinators : offsetsAfter(known, rivals, found);
  return { offsets: [], ...offsets, producers: [...producers.values()], transactions: [] };
}

function offsetsAfter({ topic, coordinators }: Known, rivals: readonly Known[], found: Found): Offsets {
  const keyOf = ({ partition, groupId }: GroupOffset): string => `${partition} ${groupId}`;
  const placeOf = (offset: GroupOffset): string => `${offset.logOffset} ${keyOf(offset)}`;
  const earlier = rivals.filter((rival) => compareDeletions(rival.topic, topic) < 0);
  const ofEarlier = new Set(earlier.flatMap((rival) => rival.coordinators?.offsets.map(placeOf) ?? []));
  const isContested =
    earlier.length < rivals.length ||
    earlier.some((rival) => rival.coordinators?.areOffsetsInDoubt ?? !rival.coordinators);
  const before = new Map(coordinators?.offsets.map((offset) => [keyOf(offset), offset]));
  const offsets = new Map(before);
  let isInDoubt = found.hasUnclearOffsets;
  const isOwn = (candidate: DeletedOffset): boolean => {
    if (candidate.topicId !== null) return candidate.topicId === topic.topicId;
    const old = before.get(keyOf(candidate));
    if (old !== undefined) return old.logOffset === candidate.logOffset;
    if (ofEarlier.has(placeOf(candidate))) return false;
    isInDoubt ||= isContested;
    return !isContested;
  };
  for (const { topicId: _, ...offset } of found.offsets.filter(isOwn).reverse()) offsets.set(keyOf(offset), offset);
  return { offsets: [...offsets.values()], ...(isInDoubt && { areOffsetsInDoubt: true }) };
}

/** `records`: the newest first. */
function historyOf(producerId: number, records: readonly TransactionRecord[]): ProducerHistory {
  const runs: TransactionRun[] = [];
  for (const { producerEpoch, end } of records.toReversed()) {
    // The end of a transaction may raise its epoch by one, and the beginning of the first one may lie before the marks.
    const open = runs.at(-1)?.end === 'OPEN' ? runs.pop() : undefined;
    const firstEpoch = open?.firstEpoch ?? (end === 'OPEN' ? producerEpoch : Math.max(0, producerEpoch - 1));
    const alike = runs.at(-1)?.end === end ? runs.pop() : undefined;
    runs.push({ firstEpoch: alike?.firstEpoch ?? firstEpoch, lastEpoch: open?.lastEpoch ?? producerEpoch, end });
  }
  const { logOffset = 0, startedMs = 0 } = records[0] ?? {};
  return { producerId, runs, logOffset, startedMs };
}

/** Both have been read from the same marks. */
function withRecords(old: ProducerHistory | undefined, read: ProducerHistory): ProducerHistory {
  return old !== undefined && old.logOffset >= read.logOffset ? old : read;
}

/** `ended` has the first end that came after all that is in `old`. */
function withEnd(old: ProducerHistory | undefined, ended: ProducerHistory): ProducerHistory {
  if (old === undefined) return ended;
  const [open, { end = 'OPEN' } = {}] = [old.runs.at(-1), ended.runs[0]];
  if (open?.end !== 'OPEN' || old.startedMs !== ended.startedMs) return old;
  return { ...ended, runs: [...old.runs.slice(0, -1), { ...open, end }] };
}
