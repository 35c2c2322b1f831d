/**
 * Compares the logs of a partition's replicas, to improve on the leader that Kafka's controller would elect.
 *
 * Invariants:
 * 1. Another replica leads only if its log is known to continue that of Kafka's choice. If a report is missing, or the
 *    logs may have diverged, Kafka's choice stands. After an unclean election, either of them may be the right one.
 * 2. That replica adds no offset that a reported log has deleted.
 * 3. After a restore, the metadata does not say who led last. So the latest epoch leads, unless a log without an epoch
 *    may be later. Then invariants 1 and 2 hold, with the saved leader as Kafka's choice.
 */
import type { Uuid } from '../../base/uuid.ts';

/** Where the log of a replica ends. */
export interface LogEnd {
  /** The offset that the next message would get. */
  readonly offset: number;
  /** The last leader epoch of the log; −1: it has none, because it has no messages. */
  readonly epoch: number;
}

/** What a broker has reported about the log of a replica. */
export interface ReportedLog extends LogEnd {
  /** Retention or DeleteRecords has deleted the messages before it. */
  readonly startOffset: number;
  /** Where the last epochs with messages end, the latest first. Earlier ones may be left out. */
  readonly epochEnds: readonly LogEnd[];
}

/** A partition whose log end is wanted. The broker reports it only when it knows this leader epoch. */
export interface RequestedPartition {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: number;
  readonly leaderEpoch: number;
}

/** Why a broker has not reported a log end. */
export interface LogEndFailure {
  readonly reason: string;
  /** The problem is permanent, like a missing login. */
  readonly isPermanent: boolean;
  /** The broker joined the restored quorum with a copy of the metadata that had nothing newer. */
  readonly knowsNothingNewer?: true;
}

export type LogEndResult = ReportedLog | LogEndFailure;

/** What is known about one replica of a partition without a leader. */
export interface ReplicaLog {
  readonly brokerId: number;
  /** Its broker is active, and its directory is online. */
  readonly isAvailable: boolean;
  /** null: its broker has not reported it. */
  readonly logEnd: ReportedLog | null;
}

/** Whether `log` may lead in place of `kafkaChoice` (invariants 1 and 2). */
export function surpasses({ logEnd: log }: ReplicaLog, kafkaChoice: number, replicas: readonly ReplicaLog[]): boolean {
  const base = replicas.find(({ brokerId }) => brokerId === kafkaChoice)?.logEnd ?? null;
  if (log === null || base === null || log.offset <= base.offset || log.startOffset < base.startOffset) return false;
  const firstAdded = Math.max(base.offset, log.startOffset);
  if (replicas.some(({ logEnd }) => logEnd !== null && logEnd.startOffset > firstAdded)) return false;
  const isEmpty = base.startOffset >= base.offset;
  return isEmpty || log.epochEnds.some(({ epoch, offset }) => epoch === base.epoch && offset >= base.offset);
}

/** The most complete available replica that surpasses `kafkaChoice`, or else that one. */
export function bestLeader(kafkaChoice: number, replicas: readonly ReplicaLog[]): number {
  return latest(replicas.filter((log) => log.isAvailable && surpasses(log, kafkaChoice, replicas))) ?? kafkaChoice;
}

/** Invariant 3. `savedLeader` also stands while its own log is not known. */
export function bestRestoredLeader(savedLeader: number, replicas: readonly ReplicaLog[]): number {
  const logOf = (id: number): ReportedLog | null => replicas.find(({ brokerId }) => brokerId === id)?.logEnd ?? null;
  const leader = latest(replicas.filter(({ isAvailable }) => isAvailable)) ?? savedLeader;
  const [best, saved] = [logOf(leader), logOf(savedLeader)];
  if (best === null || saved === null || !isLater(best, saved)) return savedLeader;
  const isInDoubt = replicas.some(
    ({ logEnd }) => logEnd !== null && logEnd.epoch < 0 && logEnd.offset > best.startOffset,
  );
  return isInDoubt ? bestLeader(savedLeader, replicas) : leader;
}

/** The later epoch counts first: a longer log of an earlier epoch ends with messages that a later leader replaced. */
function isLater(a: LogEnd, b: LogEnd): boolean {
  return a.epoch === b.epoch ? a.offset > b.offset : a.epoch > b.epoch;
}

/** The broker with the latest log, the first of equal ones; undefined: none has reported. */
function latest(replicas: readonly ReplicaLog[]): number | undefined {
  let best: ReplicaLog | undefined;
  for (const replica of replicas)
    if (replica.logEnd !== null && (best?.logEnd == null || isLater(replica.logEnd, best.logEnd))) best = replica;
  return best?.brokerId;
}

/** For example "offset 300 (epoch 4)". */
export function logEndText({ offset, epoch }: LogEnd): string {
  return epoch < 0 ? `offset ${offset}` : `offset ${offset} (epoch ${epoch})`;
}

/** The result of an unclean election of `leader`, as far as the log ends tell. */
export interface ElectionLoss {
  readonly leader: number;
  readonly mayLoseRecords: boolean;
  readonly words: string;
}

/** What the election of `leader` would lose; null: its own log end is not known. */
export function electionLoss(
  leader: number,
  replicas: readonly { readonly brokerId: number; readonly logEnd?: LogEnd | null }[],
): ElectionLoss | null {
  const own = replicas.find(({ brokerId }) => brokerId === leader)?.logEnd ?? null;
  if (own === null) return null;
  const losses = replicas.flatMap(({ brokerId, logEnd = null }) => {
    if (logEnd === null) return [`Broker ${brokerId} has not reported; messages that only it has would be lost.`];
    const more = logEnd.offset - own.offset;
    if (!isLater(logEnd, own) && (logEnd.epoch >= 0 || more <= 0)) return [];
    const lost = more > 0 ? `at least ${more} ${more === 1 ? 'offset' : 'offsets'}` : 'its newer messages';
    return [`The log of broker ${brokerId} ends at ${logEndText(logEnd)}; ${lost} would be lost.`];
  });
  const cost = losses.length === 0 ? 'No replica has a more complete log.' : losses.join(' ');
  const words = `Broker ${leader} would lead. Its log ends at ${logEndText(own)}. ${cost}`;
  return { leader, mayLoseRecords: losses.length > 0, words };
}

/** Controllers of earlier releases send the same text, so it must not change. */
const UNKNOWN_LOG_END = ' Its log end is not known: ';

/** Appends to the explanation of a replica why its log end is not known. */
export function withUnknownLogEnd(explanation: string, reason: string): string {
  return `${explanation}${UNKNOWN_LOG_END}${reason}.`;
}

/** Removes what {@link withUnknownLogEnd} has appended, for a client that has asked the broker itself. */
export function withoutUnknownLogEnd(explanation: string): string {
  const at = explanation.indexOf(UNKNOWN_LOG_END);
  return at < 0 ? explanation : explanation.slice(0, at);
}
