/**
 * Long responses are created in steps, like all long work. Each step creates a part of the response, so only one part
 * has to be in memory at a time.
 *
 * Invariants:
 * 1. The parts of a response, joined, are the complete response.
 * 2. All steps read the same state, which must not change meanwhile. A caller that does other work in between freezes
 *    it first.
 */
import { type Failure, isFailure } from '../base/error.ts';
import type { StateView } from '../metadata/state-view.ts';
import type { DescribeTopicsReply, ReadKind, Replies, Reply, TopicDescription } from '../schema/commands/commands.ts';
import type { ControllerContext } from './context.ts';
import type { ControllerOptions } from './options.ts';

export type ReadReply = Replies[ReadKind];

/** Parts of a response; null: a pause. Returns the reason why there is no response, or null. */
export type QuerySteps = Generator<ReadReply | null, Failure | null, void>;

/** Items of a response; null: a pause. */
export type Items<T> = Generator<T | null, Failure | null, void>;

/** The context of a response in steps. */
export interface ReadContext extends Pick<ControllerContext, 'options' | 'isController' | 'fileMinimums' | 'sickness'> {
  /** The newest state, or a frozen one. */
  readonly state: StateView;
}

/** Counts the work of a step. The unit is reading one row of the partition table. */
export class StepWork {
  readonly #perStep: number;
  #done = 0;

  constructor({ maxScanRowsPerStep }: Pick<ControllerOptions, 'maxScanRowsPerStep'>) {
    this.#perStep = maxScanRowsPerStep;
  }

  /** Returns true when a step is complete. */
  spend(work: number): boolean {
    this.#done += work;
    if (this.#done < this.#perStep) return false;
    this.#done = 0;
    return true;
  }

  /** Runs work that yields its amounts, with a pause after each complete step. */
  *paced<T>(amounts: Generator<number, T, void>): Generator<null, T, void> {
    for (let next = amounts.next(); ; next = amounts.next()) {
      if (next.done === true) return next.value;
      if (this.spend(next.value)) yield null;
    }
  }
}

/** Yields a part at each pause, and one at the end. */
export function* inParts<T>(items: Items<T>, partOf: (items: readonly T[]) => ReadReply): QuerySteps {
  let part: T[] = [];
  for (let next = items.next(); ; next = items.next()) {
    if (next.done === true) {
      if (next.value !== null) return next.value;
      yield partOf(part);
      return null;
    }
    if (next.value !== null) part.push(next.value);
    else if (part.length === 0) yield null;
    else {
      yield partOf(part);
      part = [];
    }
  }
}

/** A response that is always short. */
export function* inOnePart(result: ReadReply | Failure): QuerySteps {
  if (isFailure(result)) return result;
  yield result;
  return null;
}

/** The complete response. */
export function runToEnd(steps: QuerySteps): ReadReply | Failure {
  const parts: ReadReply[] = [];
  for (let next = steps.next(); ; next = steps.next()) {
    if (next.done === true) return next.value ?? joinReplies(parts);
    if (next.value !== null) parts.push(next.value);
  }
}

/** Joins the parts of a response: each list contains the items of all parts, and a flag of any part counts. */
export function joinReplies(parts: readonly ReadReply[]): ReadReply {
  const [first, ...others] = parts;
  if (first === undefined) throw new Error('a response must have at least one part');
  if (others.length === 0) return first;
  const lists = Object.entries(first).filter(([, value]) => Array.isArray(value));
  const joined = lists.map(([name]) => {
    return [
      name,
      parts.flatMap((part) => (part as unknown as Readonly<Record<string, readonly unknown[]>>)[name] ?? []),
    ];
  });
  const whole: ReadReply = Object.assign({}, ...others, first, Object.fromEntries(joined));
  return whole.kind === 'DescribeTopics' ? { ...whole, topics: withWholeTopics(whole.topics) } : whole;
}

const CONTINUATION = Symbol('continuation');

/** Marks the further partitions of the topic in the previous part. The mark is not sent. */
export function asContinuation(piece: TopicDescription): TopicDescription {
  return Object.assign(piece, { [CONTINUATION]: true });
}

/**
 * Whether the first topic of this part continues the last one of the previous part. Each of the two is alone in its
 * part.
 */
export function isContinued(part: Reply): boolean {
  if (part.kind !== 'DescribeTopics') return false;
  const [topic] = part.topics;
  return topic !== undefined && CONTINUATION in topic;
}

function withWholeTopics(topics: DescribeTopicsReply['topics']): DescribeTopicsReply['topics'] {
  const whole: DescribeTopicsReply['topics'][number][] = [];
  for (let at = 0; at < topics.length;) {
    const topic = topics[at++] as DescribeTopicsReply['topics'][number];
    if (isFailure(topic)) {
      whole.push(topic);
      continue;
    }
    const pieces = [topic.partitions];
    for (let next = topics[at]; next !== undefined && 'partitions' in next; next = topics[++at]) {
      if (!(CONTINUATION in next)) break;
      pieces.push(next.partitions);
    }
    whole.push(pieces.length === 1 ? topic : { ...topic, partitions: pieces.flat() });
  }
  return whole;
}
