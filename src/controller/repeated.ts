/** Finds what a request names twice. */
import { eachInSteps, type Pausing, withoutPauses } from '../base/collections/steps.ts';

/** The keys that occur more than once, in the order of their second occurrence. */
export function* repeatedKeys<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Pausing<ReadonlySet<K>> {
  const seen = new Set<K>();
  const repeated = new Set<K>();
  yield* eachInSteps(items, (item) => {
    const key = keyOf(item);
    (seen.has(key) ? repeated : seen).add(key);
  });
  return repeated;
}

/** The same for a short list. */
export function repeatedIn<T>(items: Iterable<T>): ReadonlySet<T> {
  return withoutPauses(repeatedKeys(items, (item) => item));
}

/** The partitions that a request has named so far. A topic that is named twice has the same key. */
export class NamedPartitions {
  readonly #byTopic = new Map<string, Set<number>>();

  /** Returns false if it was named before. */
  tryAdd(topic: string, partition: number): boolean {
    const named = this.#byTopic.getOrInsertComputed(topic, () => new Set());
    return named.size < named.add(partition).size;
  }
}
