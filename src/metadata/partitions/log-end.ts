/** Compares the logs of a partition's replicas, to find the most complete one and what an election would lose. */

/** Where the log of a replica ends. */
export interface LogEnd {
  /** The offset that the next message would get. */
  readonly offset: number;
  /** The last leader epoch of the log; −1: it has none, because it has no messages. */
  readonly epoch: number;
}

/** What is known about one replica of a partition without a leader. */
export interface ReplicaLog {
  readonly brokerId: number;
  /** Its broker is active, and its directory is online. */
  readonly isAvailable: boolean;
  /** null: its broker has not reported it. */
  readonly logEnd: LogEnd | null;
}

/**
 * Whether log `a` is more complete than `b`. The later epoch wins, because its leader had every acknowledged message.
 * A longer log of an earlier epoch ends with messages that this leader replaced. A log without an epoch may have been
 * emptied by retention, so only its offset counts.
 */
export function isMoreComplete(a: LogEnd, b: LogEnd): boolean {
  return a.epoch === b.epoch || a.epoch < 0 || b.epoch < 0 ? a.offset > b.offset : a.epoch > b.epoch;
}

/** The replica with the most complete log, the first of equal ones; null: none has reported. */
export function mostComplete(replicas: readonly ReplicaLog[]): ReplicaLog | null {
  let best: ReplicaLog | null = null;
  for (const replica of replicas) {
    if (replica.logEnd !== null && (best?.logEnd == null || isMoreComplete(replica.logEnd, best.logEnd)))
      best = replica;
  }
  return best;
}

/**
 * The available replica with the most complete log; null: none has reported. An empty replica among `removing` is no
 * candidate, because a restore lists such replicas only in case the partition was moved there.
 */
export function bestCandidate(replicas: readonly ReplicaLog[], removing: readonly number[]): number | null {
  const isCandidate = ({ brokerId, isAvailable, logEnd }: ReplicaLog): boolean =>
    isAvailable && !(logEnd?.offset === 0 && removing.includes(brokerId));
  return mostComplete(replicas.filter(isCandidate))?.brokerId ?? null;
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
export function electionLoss(leader: number, replicas: readonly ReplicaLog[]): ElectionLoss | null {
  const own = replicas.find(({ brokerId }) => brokerId === leader)?.logEnd ?? null;
  if (own === null) return null;
  const losses = replicas.flatMap(({ brokerId, logEnd }) => {
    if (logEnd === null) return [`Broker ${brokerId} has not reported; messages that only it has would be lost.`];
    if (!isMoreComplete(logEnd, own)) return [];
    const more = logEnd.offset - own.offset;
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
