/**
 * All topics sorted by name, for lists with pages. Numbers in names are compared by value. Topics are sorted in slices
 * on the first request, and again after topics were created or deleted. Sorting may take only a small part of the time.
 * So among very many topics, a new one may appear late.
 */

import { inTurns } from '../../base/io/in-turns.ts';
import { naturalOrder } from '../../base/text/natural-order.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Topic, TopicsView } from '../../metadata/topics.ts';
import type { ConsoleNode } from './console-node.ts';

/** Number of topics that are sorted at once. */
const RUN = 1_024;
/** After sorting, the order is kept for this many times as long as sorting took. */
const REST = 20;
/** The order is dropped after this time without a request. */
const KEPT_MS = 60_000;

interface Ordered {
  /** The topics at the time of sorting. Use {@link currentTopic} to get their present state. */
  readonly topics: readonly Topic[];
  readonly state: ReadonlyState;
  readonly additions: number;
  readonly restsUntilMs: number;
}

export class TopicOrder {
  readonly #node: Pick<ConsoleNode, 'driver'>;
  #last: Ordered | null = null;
  #next: Promise<Ordered> | null = null;
  #forget: NodeJS.Timeout | undefined;

  constructor(node: Pick<ConsoleNode, 'driver'>) {
    this.#node = node;
  }

  async get(): Promise<readonly Topic[]> {
    clearTimeout(this.#forget);
    this.#forget = setTimeout(() => {
      this.#last = null;
    }, KEPT_MS).unref();
    const { state } = this.#node.driver.inspect();
    const last = this.#last;
    const isGood = last?.additions === state.topics.additions || performance.now() < (last?.restsUntilMs ?? 0);
    if (last?.state === state && isGood) return last.topics;
    this.#next ??= this.#order(state).finally(() => {
      this.#next = null;
    });
    return (await this.#next).topics;
  }

  async #order(state: ReadonlyState): Promise<Ordered> {
    const { additions } = state.topics;
    const startMs = performance.now();
    const topics = await inTurns(inOrder(state.topics.freeze()));
    const nowMs = performance.now();
    this.#last = { topics, state, additions, restsUntilMs: nowMs + REST * (nowMs - startMs) };
    return this.#last;
  }
}

/** The present state of the topic; null: it was deleted. */
export function currentTopic({ topics }: ReadonlyState, { id, number }: Topic): Topic | null {
  const topic = topics.byNumber(number);
  return topic?.id === id ? topic : null;
}

/** Sorts runs of topics, then merges them in pairs. */
function* inOrder(topics: TopicsView): Generator<void, readonly Topic[]> {
  let runs: Topic[][] = [];
  let run: Topic[] = [];
  for (let shard = 0; shard < topics.shardCount; shard++) {
    run.push(...topics.shard(shard).values());
    if (run.length < RUN) continue;
    runs.push(run.sort(byName));
    run = [];
    yield;
  }
  runs.push(run.sort(byName));
  while (runs.length > 1) {
    const merged: Topic[][] = [];
    for (let at = 0; at < runs.length; at += 2) merged.push(yield* merge(runs[at] ?? [], runs[at + 1] ?? []));
    runs = merged;
  }
  return runs[0] ?? [];
}

function* merge(left: readonly Topic[], right: readonly Topic[]): Generator<void, Topic[]> {
  const merged: Topic[] = [];
  let [l, r] = [0, 0];
  for (let [a, b] = [left[0], right[0]]; a !== undefined || b !== undefined;) {
    if (b === undefined || (a !== undefined && byName(a, b) < 0)) {
      merged.push(a as Topic);
      a = left[++l];
    } else {
      merged.push(b);
      b = right[++r];
    }
    if (merged.length % RUN === 0) yield;
  }
  return merged;
}

function byName(a: Topic, b: Topic): number {
  return naturalOrder(a.name, b.name);
}
