/**
 * Finds what Kafka's clients must never see. A message or transaction with an unknown outcome may be in the log or not.
 * But once a consumer has read it, it must stay, and a transaction must be there as a whole.
 */
import {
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
}

const CHECKS = {
  lost,
  doubled,
  reordered,
  'aborted but read': abortedButRead,
  'torn transaction': torn,
  'two messages at one offset': conflicts,
  'never sent': neverSent,
  'skipped by the group': skipped,
  'consumer went back': wentBack,
  'not copied exactly once': notCopiedOnce,
} as const;

export interface Anomaly {
  readonly kind: keyof typeof CHECKS;
  readonly cases: readonly string[];
}

/** The history must be complete. */
export function findAnomalies(history: History): readonly Anomaly[] {
  const facts = factsOf(history);
  return (Object.keys(CHECKS) as Anomaly['kind'][])
    .map((kind) => ({ kind, cases: [...new Set(CHECKS[kind](facts))] }))
    .filter(({ cases }) => cases.length > 0);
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
    acknowledged: idsOf(acks),
    log,
    logged: idsOf(log),
    reads,
    places: [...promised, ...reads],
    outcomeOf: (id) => outcomes.get(sends.get(id)?.transaction ?? Number.NaN) ?? null,
  };
}

function* lost({ sends, acknowledged, reads, logged, outcomeOf }: Facts): Iterable<string> {
  const read = idsOf(reads);
  for (const { id, partition } of sends.values()) {
    const outcome = outcomeOf(id);
    if (logged.has(id) || outcome === 'aborted') continue;
    if (outcome === 'committed') yield `message ${id} of ${partition} was committed`;
    else if (outcome === null && acknowledged.has(id)) yield `message ${id} of ${partition} was acknowledged`;
    else if (read.has(id)) yield `message ${id} of ${partition} was read`;
  }
}

function* doubled({ places }: Facts): Iterable<string> {
  for (const [id, same] of groupBy(places, (place) => place.id)) {
    const distinct = new Set(same.map(placeText));
    if (distinct.size > 1) yield `message ${id} is at ${[...distinct].join(' and ')}`;
  }
}

/** A producer that has given up on a message promises nothing about its place. */
function* reordered({ log, sends, acknowledged }: Facts): Iterable<string> {
  const lastIds = new Map<string, number>();
  for (const place of log.filter(({ id }) => acknowledged.has(id))) {
    const key = `${sends.get(place.id)?.client} ${place.partition}`;
    const lastId = lastIds.get(key) ?? place.id;
    if (place.id < lastId) yield `${messageText(place)} is behind message ${lastId} of the same producer`;
    lastIds.set(key, place.id);
  }
}

function abortedButRead({ reads, outcomeOf }: Facts): Iterable<string> {
  return reads.filter(({ id }) => outcomeOf(id) === 'aborted').map(messageText);
}

function* torn({ sends, logged }: Facts): Iterable<string> {
  for (const [transaction, messages] of groupBy(sends.values(), (send) => send.transaction)) {
    const count = messages.filter(({ id }) => logged.has(id)).length;
    if (transaction !== null && count > 0 && count < messages.length)
      yield `the log has ${count} of the ${messages.length} messages of transaction ${transaction}`;
  }
}

function* conflicts({ places }: Facts): Iterable<string> {
  for (const [place, same] of groupBy(places, placeText)) {
    const ids = idsOf(same);
    if (ids.size > 1) yield `${place} has the messages ${[...ids].join(' and ')}`;
  }
}

function neverSent({ reads, sends }: Facts): Iterable<string> {
  return reads.filter(({ id, partition }) => sends.get(id)?.partition !== partition).map(messageText);
}

function skipped({ history, log }: Facts): Iterable<string> {
  const read = idsOf(eventsOf(history, 'read').filter(({ client }) => MEMBERS.includes(client)));
  return log.filter(({ id }) => !read.has(id)).map(messageText);
}

function* wentBack({ history }: Facts): Iterable<string> {
  const offsets = new Map<string, number>();
  for (const event of history) {
    if (event.kind !== 'read' && event.kind !== 'seek') continue;
    const key = `${event.client} ${event.partition}`;
    const last = offsets.get(key) ?? -1;
    if (event.kind === 'read' && event.offset <= last) yield `${event.client} read ${placeText(event)} after ${last}`;
    offsets.set(key, event.kind === 'read' ? event.offset : -1);
  }
}

function* notCopiedOnce({ log, sends }: Facts): Iterable<string> {
  const copies = groupBy(log, ({ id }) => sends.get(id)?.copyOf);
  for (const place of log.filter(({ id }) => sends.get(id)?.client === COPIED_CLIENT)) {
    const count = copies.get(place.id)?.length ?? 0;
    if (count !== 1) yield `${messageText(place)} has ${count} copies`;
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
