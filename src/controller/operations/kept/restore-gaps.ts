/** Says how a restored topic will differ from the deleted one: in codes for programs, and in the user's words. */
import { timeSpanText } from '../../../base/text/amount-text.ts';
import { counted, firstNames } from '../../../base/text/sentences.ts';
import { OFFSETS_TOPIC } from '../../../metadata/partitions/transaction-log.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { CoordinatorFacts, DeletedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import type { Decision } from '../context.ts';
import { unreadOffsetPartitions } from './coordinator-readers.ts';
import type { PartitionPlan, Shortfall } from './restore-plan.ts';
import { newReaders, readersOf } from './topic-readers.ts';

const MAX_NAMED = 10;

export interface Gap {
  /** The user must accept each of them. */
  readonly codes: readonly string[];
  /** A clause. */
  readonly text: string;
}

/** Each text continues "partition 1 …". */
const TEXTS: Readonly<Record<Shortfall, string>> = {
  'no-log': 'will be empty, because no running node has the files',
  damaged: 'may lack acknowledged messages, because only damaged files are at hand',
  'out-of-sync': 'may lack acknowledged messages, because only replicas that were out of sync are at hand',
  'no-leader-log': "may lack the last messages that were sent with acks=1, because the leader's files are not at hand",
  'no-early-segments':
    'will lack the older messages, which were in remote storage or were removed before they were kept',
  'unknown-start': 'may get back records that a client had deleted, because no broker has stated where the log started',
  'unknown-transaction': 'had an open transaction whose end is not known. It will be aborted',
};
const CAUSED_BY_NODES: readonly Shortfall[] = ['no-log', 'damaged', 'out-of-sync', 'no-leader-log'];

/** Programs that were written for release 0.6.0 send the texts. */
export function areAccepted(gaps: readonly Gap[], acceptedGaps: readonly string[]): boolean {
  const accepted = new Set(acceptedGaps);
  return gaps.every(({ codes, text }) => accepted.has(text) || codes.every((code) => accepted.has(code)));
}

/** `whyAbsent`: why a broker's logs cannot be used, as a clause that continues "broker 1 …"; null: they can. */
export function partitionGaps(
  topic: DeletedTopic,
  plans: readonly PartitionPlan[],
  whyAbsent: (brokerId: number) => string | null,
): readonly Gap[] {
  return (Object.keys(TEXTS) as Shortfall[]).flatMap((shortfall) => {
    const affected = plans.filter(({ shortfalls }) => shortfalls.includes(shortfall));
    const numbers = affected.map(({ partition }) => partition);
    const brokerIds = new Set(numbers.flatMap((partition) => topic.partitions[partition]?.replicas ?? []));
    const causes = CAUSED_BY_NODES.includes(shortfall) ? absences(brokerIds, whyAbsent) : '';
    const starts = shortfall === 'unknown-start' ? latestStartsText(affected) : '';
    return gapOfPartitions(shortfall, numbers, `${TEXTS[shortfall]}${causes}${starts}`);
  });
}

function latestStartsText(plans: readonly PartitionPlan[]): string {
  const offsets = plans.map(({ latestStartOffset }) => String(latestStartOffset));
  return ` (at the latest at offset ${firstNames(offsets, MAX_NAMED)}). kafka-delete-records can remove them again`;
}

/** `partitions` have messages that are older than `retentionMs`. */
export function retentionGaps(partitions: readonly number[], retentionMs: number | null): readonly Gap[] {
  const age = `are older than the retention of ${timeSpanText(retentionMs ?? 0)}, or will be within a minute`;
  const wayOut = 'To keep them, restore the topic with a longer --retention-ms, or with -1';
  return gapOfPartitions('expired', partitions, `will lose the messages that ${age}. ${wayOut}`);
}

/** The kept files are hard links, so a replica can come back only on the disk where it was. */
export function cordonGaps({ brokers }: ReadonlyState, plans: readonly PartitionPlan[]): readonly Gap[] {
  return brokers.all().flatMap(({ brokerId, cordonedLogDirs }) => {
    const numbers = plans.flatMap(({ partition, logs }) => {
      const log = logs.get(brokerId);
      return log !== undefined && cordonedLogDirs.includes(log.directoryId) ? partition : [];
    });
    const where = `will return to a cordoned log directory of broker ${brokerId}, because the kept files are there`;
    const wayOut = 'Before you remove that disk, run quorate brokers empty-disk again';
    return gapOfPartitions(`cordoned:${brokerId}`, numbers, `${where}. ${wayOut}`);
  });
}

function gapOfPartitions(kind: string, numbers: readonly number[], text: string): readonly Gap[] {
  if (numbers.length === 0) return [];
  const named = `${numbers.length === 1 ? 'partition' : 'partitions'} ${firstNames(numbers.map(String), MAX_NAMED)}`;
  return [{ codes: numbers.map((partition) => `${kind}:${partition}`), text: `${named} ${text}` }];
}

/** `facts`: by the brokers whose nodes have read their replicas of the groups' offsets. */
export function offsetGaps(state: ReadonlyState, facts: ReadonlyMap<number, CoordinatorFacts>): readonly Gap[] {
  const unread = unreadOffsetPartitions(state, new Set(facts.keys()));
  const gaps: Gap[] = [];
  if (unread > 0) {
    const why = `no running node has read ${counted(unread, 'partition')} of ${OFFSETS_TOPIC} after the deletion`;
    gaps.push({ codes: ['unread-offsets'], text: `the offsets of some groups may be missing, because ${why}` });
  }
  if ([...facts.values()].some(({ areOffsetsInDoubt }) => areOffsetsInDoubt)) {
    const why = `they were part of an open transaction, or ${OFFSETS_TOPIC} is not clear about them`;
    gaps.push({ codes: ['unclear-offsets'], text: `the last offsets of some groups may be missing, because ${why}` });
  }
  return gaps;
}

export function readerGaps({ state, author }: Decision, { readers }: DeletedTopic, newName: string): readonly Gap[] {
  const after = readersOf(state, newName);
  if (readers === undefined || after === undefined) {
    const text = `it is not known whether the ACLs of ${newName} let more users read the messages than before`;
    return state.acls.size === 0 ? [] : [{ codes: ['unknown-readers'], text }];
  }
  // A Java authorizer may let everybody use a topic without ACLs too.
  const isOpen = author === null || author.rules.kind !== 'acls' || author.rules.allowsIfNoAcl;
  const added = newReaders(readers, after, isOpen);
  if (added.length === 0) return [];
  const what = `the ACLs of ${newName} let further users read the messages: ${firstNames(added, MAX_NAMED)}`;
  const text = `${what}. To prevent that, correct the ACLs first, or choose another name`;
  return [{ codes: added.map((reader) => `new-reader:${reader}`), text }];
}

export function absences(brokerIds: Iterable<number>, whyAbsent: (brokerId: number) => string | null): string {
  const clauses = [...brokerIds]
    .sort((a, b) => a - b)
    .flatMap((brokerId) => (whyAbsent(brokerId) === null ? [] : `broker ${brokerId} ${whyAbsent(brokerId)}`));
  return clauses.length === 0 ? '' : ` (${clauses.slice(0, MAX_NAMED).join('; ')})`;
}
