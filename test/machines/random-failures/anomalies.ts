/**
 * Finds what Kafka's clients must never see. A message or transaction with an unknown outcome may be in the log or not.
 * But once a consumer has read it, it must stay, and a transaction must be there as a whole.
 */
import { offsetsPartitionOf } from './coordinators.ts';
import {
  type Begin,
  COPIED_CLIENT,
  eventsOf,
  groupBy,
  type History,
  MEMBERS,
  type Outcome,
  type Placed,
  type Send,
  transactionOutcomes,
} from './history.ts';

interface Facts {
  readonly history: History;
  readonly sends: ReadonlyMap<number, Send>;
  /** The messages of each transaction. */
  readonly transactions: ReadonlyMap<number | null, readonly Send[]>;
  readonly outcomes: ReadonlyMap<number, Outcome>;
  readonly acknowledged: ReadonlySet<number>;
  /** The log at the end, in the order of each partition. */
  readonly log: readonly Placed[];
  readonly logged: ReadonlySet<number>;
  /** All that any consumer has read, including the log. */
  readonly reads: readonly Placed[];
  /** The reads, and the places that acknowledgements named. */
  readonly places: readonly Placed[];
  /** null: the message is in no transaction. */
  outcomeOf(id: number): Outcome | null;
  /** A case that concerns this message. */
  caseOf(message: Pick<Placed, 'id' | 'partition'>, text: string): Case;
}

export interface Case {
  readonly text: string;
  /** Where the fault is. With several, it may be in any of them. */
  readonly partitions: readonly string[];
  /** null: it concerns no transaction, or an unknown one. */
  readonly transaction: number | null;
}

const CHECKS = {
  lost,
  doubled,
  reordered,
  'aborted but read': abortedButRead,
  'torn transaction': torn,
  'hanging transaction': hanging,
  'offset disagrees with its transaction': wrongOffsets,
  'two messages at one offset': conflicts,
  'never sent': neverSent,
  'skipped by the group': skipped,
  'consumer went back': wentBack,
  'not copied exactly once': notCopiedOnce,
} as const;

export interface Anomaly {
  readonly kind: keyof typeof CHECKS;
  readonly cases: readonly Case[];
}

/** The history must be complete. `omitted`: the checks of clients that the load does not have. */
export function findAnomalies(history: History, omitted: readonly Anomaly['kind'][] = []): readonly Anomaly[] {
  const facts = factsOf(history);
  return (Object.keys(CHECKS) as Anomaly['kind'][])
    .filter((kind) => !omitted.includes(kind))
    .map((kind) => ({ kind, cases: distinctCases(CHECKS[kind](facts)) }))
    .filter(({ cases }) => cases.length > 0);
}

function distinctCases(cases: Iterable<Case>): readonly Case[] {
  return [...new Map(Array.from(cases, (one) => [one.text, one])).values()];
}

function factsOf(history: History): Facts {
  const sends = new Map(eventsOf(history, 'send').map((send) => [send.id, send]));
  const outcomes = transactionOutcomes(history);
  const acks = eventsOf(history, 'ack');
  const log = eventsOf(history, 'logged');
  const reads = [...eventsOf(history, 'read'), ...log];
  const promised = acks.flatMap(({ id, offset }) => {
    const send = sends.get(id);
    return send === undefined || offset === null ? [] : [{ id, offset, partition: send.partition }];
  });
  return {
    history,
    sends,
    transactions: groupBy(sends.values(), (send) => send.transaction),
    outcomes,
    acknowledged: idsOf(acks),
    log,
    logged: idsOf(log),
    reads,
    places: [...promised, ...reads],
    outcomeOf: (id) => outcomes.get(sends.get(id)?.transaction ?? Number.NaN) ?? null,
    caseOf: ({ id, partition }, text) => ({
      text,
      partitions: [partition],
      transaction: sends.get(id)?.transaction ?? null,
    }),
  };
}

function* lost({ sends, acknowledged, reads, logged, outcomeOf, caseOf }: Facts): Iterable<Case> {
  const read = idsOf(reads);
  for (const send of sends.values()) {
    const { id, partition } = send;
    const outcome = outcomeOf(id);
    if (logged.has(id) || outcome === 'aborted') continue;
    const message = `message ${id} of ${partition}`;
    if (outcome === 'committed') yield caseOf(send, `${message} was committed`);
    else if (outcome === null && acknowledged.has(id)) yield caseOf(send, `${message} was acknowledged`);
    else if (read.has(id)) yield caseOf(send, `${message} was read`);
  }
}

function* doubled({ places, caseOf }: Facts): Iterable<Case> {
  for (const [first, ...others] of groupBy(places, (place) => place.id).values()) {
    if (first === undefined) continue;
    const distinct = new Set([first, ...others].map(placeText));
    if (distinct.size > 1) yield caseOf(first, `message ${first.id} is at ${[...distinct].join(' and ')}`);
  }
}

/** A producer that has given up on a message promises nothing about its place. */
function* reordered({ log, sends, acknowledged, caseOf }: Facts): Iterable<Case> {
  const lastIds = new Map<string, number>();
  for (const place of log.filter(({ id }) => acknowledged.has(id))) {
    const key = `${sends.get(place.id)?.client} ${place.partition}`;
    const lastId = lastIds.get(key) ?? place.id;
    if (place.id < lastId)
      yield caseOf(place, `${messageText(place)} is behind message ${lastId} of the same producer`);
    lastIds.set(key, place.id);
  }
}

function abortedButRead({ reads, outcomeOf, caseOf }: Facts): Iterable<Case> {
  return reads.filter(({ id }) => outcomeOf(id) === 'aborted').map((place) => caseOf(place, messageText(place)));
}

function* torn({ transactions, outcomes, logged }: Facts): Iterable<Case> {
  for (const [transaction, messages] of transactions) {
    const count = messages.filter(({ id }) => logged.has(id)).length;
    if (transaction === null || count === 0 || count === messages.length) continue;
    const outcome = outcomes.get(transaction);
    const suspects = messages.filter(({ id }) => outcome === 'unknown' || logged.has(id) === (outcome === 'aborted'));
    const text = `the log has ${count} of the ${messages.length} messages of transaction ${transaction}`;
    yield { text, partitions: [...new Set(suspects.map(({ partition }) => partition))], transaction };
  }
}

/** A partition names only the producer. The transaction is its last one that began before its last write there. */
function hanging({ history }: Facts): Iterable<Case> {
  const begins = eventsOf(history, 'begin');
  return eventsOf(history, 'hanging').map(({ partition, transactionalId, writtenMs }) => ({
    text: `${partition} has an open transaction of ${transactionalId ?? 'an unknown producer'}`,
    partitions: [partition],
    transaction:
      begins.findLast((one) => one.transactionalId === transactionalId && one.atMs <= writtenMs)?.transaction ?? null,
  }));
}

function* wrongOffsets(facts: Facts): Iterable<Case> {
  const offsets = new Map(eventsOf(facts.history, 'stored').map(({ group, offset }) => [group, offset]));
  for (const begin of eventsOf(facts.history, 'begin'))
    yield* wrongOffset(begin, offsets.get(begin.group) ?? null, facts);
}

/** Without an outcome, the offset must agree with the messages. */
function* wrongOffset({ transaction, group }: Begin, offset: number | null, facts: Facts): Iterable<Case> {
  const outcome = facts.outcomes.get(transaction);
  const messages = facts.transactions.get(transaction) ?? [];
  const isCommitted = outcome === 'unknown' ? messages.some(({ id }) => facts.logged.has(id)) : outcome === 'committed';
  if (offset === (isCommitted ? transaction : null)) return;
  const state = outcome === 'unknown' ? `has ${isCommitted ? '' : 'no '}messages in the log` : `was ${outcome}`;
  const stored = offset === null ? 'no offset' : `the offset ${offset}`;
  const others = outcome === 'unknown' ? messages.map(({ partition }) => partition) : [];
  const text = `transaction ${transaction} ${state}, but its group has ${stored}`;
  yield { text, partitions: [offsetsPartitionOf(group), ...others], transaction };
}

function* conflicts({ places, caseOf }: Facts): Iterable<Case> {
  for (const [place, same] of groupBy(places, placeText)) {
    const [first] = same;
    const ids = idsOf(same);
    if (first !== undefined && ids.size > 1) yield caseOf(first, `${place} has the messages ${[...ids].join(' and ')}`);
  }
}

function neverSent({ reads, sends, caseOf }: Facts): Iterable<Case> {
  return reads
    .filter(({ id, partition }) => sends.get(id)?.partition !== partition)
    .map((place) => caseOf(place, messageText(place)));
}

function skipped({ history, log, caseOf }: Facts): Iterable<Case> {
  const read = idsOf(eventsOf(history, 'read').filter(({ client }) => MEMBERS.includes(client)));
  return log.filter(({ id }) => !read.has(id)).map((place) => caseOf(place, messageText(place)));
}

function* wentBack({ history, caseOf }: Facts): Iterable<Case> {
  const offsets = new Map<string, number>();
  for (const event of history) {
    if (event.kind !== 'read' && event.kind !== 'seek') continue;
    const key = `${event.client} ${event.partition}`;
    const last = offsets.get(key) ?? -1;
    if (event.kind === 'read' && event.offset <= last)
      yield caseOf(event, `${event.client} read ${placeText(event)} after ${last}`);
    offsets.set(key, event.kind === 'read' ? event.offset : -1);
  }
}

function* notCopiedOnce({ log, sends, caseOf }: Facts): Iterable<Case> {
  const copies = groupBy(log, ({ id }) => sends.get(id)?.copyOf);
  for (const place of log.filter(({ id }) => sends.get(id)?.client === COPIED_CLIENT)) {
    const count = copies.get(place.id)?.length ?? 0;
    if (count !== 1) yield caseOf(place, `${messageText(place)} has ${count} copies`);
  }
}

function idsOf(messages: readonly { readonly id: number }[]): ReadonlySet<number> {
  return new Set(messages.map(({ id }) => id));
}

function placeText({ partition, offset }: Placed): string {
  return `${partition}@${offset}`;
}

function messageText(place: Placed): string {
  return `message ${place.id} at ${placeText(place)}`;
}
