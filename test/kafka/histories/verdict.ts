/** Compares what a history has done to a cluster on Quorate with what it has done on Kafka's controllers. */
import type { Engine } from './history.ts';
import type { TopicOutcome } from './ledger.ts';

export interface Outcome {
  readonly topics: Readonly<Record<string, TopicOutcome>>;
  readonly takesNewTopic: boolean;
  /** Topics with unclean elections whose replicas have returned together. The first one wins, on either engine. */
  readonly raced: readonly string[];
  /** Topics in which a broker has missed a deletion although it was in sync. No controller can know that. */
  readonly staleStarts: readonly string[];
  /** What an operator would have noticed on the way, such as a node that has ended by itself. */
  readonly notes: readonly string[];
  readonly seconds: number;
}

export interface Verdict {
  /** Harm that only Quorate has done. Any of it fails the history. */
  readonly worse: readonly Harm[];
  /** Harm that only Kafka has done. */
  readonly better: readonly Harm[];
  /** The other differences. */
  readonly remarks: readonly string[];
}

export interface Harm {
  readonly kind: 'missing' | 'back' | 'no-write' | 'no-new-topic';
  /** null: it concerns the whole cluster. */
  readonly topic: string | null;
  readonly ids: readonly string[];
}

/** Timing can change what a history does. So harm counts against Quorate only if none of Kafka's runs has it. */
export function compare(quorate: Outcome, kafka: readonly [Outcome, ...Outcome[]]): Verdict {
  const [first] = kafka;
  const worse = harmOnlyIn(quorate, kafka);
  const better = harmOnlyIn(first, [quorate]);
  return {
    worse: worse.filter((harm) => !isByChance(harm, quorate)),
    better: better.filter((harm) => !isByChance(harm, first)),
    remarks: [...remarksOn('quorate', quorate, first, worse), ...remarksOn('kafka', first, quorate, better)],
  };
}

/** Whether the run could be worse than another. */
export function hasHarm(outcome: Outcome): boolean {
  return harmOnlyIn(outcome, []).some((harm) => !isByChance(harm, outcome));
}

function isByChance({ kind, topic }: Harm, { raced, staleStarts }: Outcome): boolean {
  if (kind === 'back') return [...raced, ...staleStarts].some((name) => name === topic);
  return kind === 'missing' && raced.some((name) => name === topic);
}

export function harmOnlyIn(outcome: Outcome, others: readonly Outcome[]): readonly Harm[] {
  const harms = Object.entries(outcome.topics).flatMap(([topic, own]): Harm[] => {
    const twins = others.flatMap((other) => other.topics[topic] ?? []);
    const missing = own.missing.filter((id) => !twins.some((twin) => losesToo(twin, id)));
    const back = own.back.filter((id) => !twins.some((twin) => twin.back.includes(id)));
    const refusesAlone = !own.takesWrites && twins.every((twin) => twin.takesWrites);
    return [
      ...(missing.length > 0 ? [{ kind: 'missing', topic, ids: missing } as const] : []),
      ...(back.length > 0 ? [{ kind: 'back', topic, ids: back } as const] : []),
      ...(refusesAlone ? [{ kind: 'no-write', topic, ids: [] } as const] : []),
    ];
  });
  const refusesAlone = !outcome.takesNewTopic && others.every((other) => other.takesNewTopic);
  return refusesAlone ? [{ kind: 'no-new-topic', topic: null, ids: [] }, ...harms] : harms;
}

/** A run that never took the message is no better if it has lost other messages of the topic. */
function losesToo({ acknowledged, missing }: TopicOutcome, id: string): boolean {
  return acknowledged.includes(id) ? missing.includes(id) : missing.length > 0;
}

function remarksOn(engine: Engine, outcome: Outcome, other: Outcome, harms: readonly Harm[]): readonly string[] {
  const writes = Object.entries(outcome.topics).flatMap(([topic, { acknowledged }]) => {
    const own = acknowledged.filter((id) => !other.topics[topic]?.acknowledged.includes(id));
    return own.length === 0 ? [] : [`${topic} (${own.join(' ')})`];
  });
  return [
    ...harms
      .filter((harm) => isByChance(harm, outcome))
      .map((harm) => `after a race between brokers, ${harmText(harm)}`),
    ...outcome.notes.filter((note) => !other.notes.includes(note)),
    ...(writes.length === 0 ? [] : [`acknowledged writes to ${writes.join(', ')}`]),
  ].map((remark) => `only on ${engine}: ${remark}`);
}

export function harmText({ kind, topic, ids }: Harm): string {
  switch (kind) {
    case 'missing':
      return `${topic} lacks messages with acks=all: ${ids.join(' ')}`;
    case 'back':
      return `${topic} has deleted messages again: ${ids.join(' ')}`;
    case 'no-write':
      return `${topic} takes no write`;
    case 'no-new-topic':
      return 'the cluster takes no new topic';
  }
}

export function verdictLines({ worse, better, remarks }: Verdict): readonly string[] {
  return [
    ...worse.map((harm) => `WORSE on quorate: ${harmText(harm)}`),
    ...better.map((harm) => `worse on kafka: ${harmText(harm)}`),
    ...remarks,
  ];
}
