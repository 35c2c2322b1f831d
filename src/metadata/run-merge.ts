/**
 * Sorts by a text in steps: each run is sorted when it is added, then the runs are merged. No step depends on the
 * total, so a million topics can be sorted without a pause. The order is that of code units.
 */

interface Keyed<T> {
  readonly key: string;
  readonly item: T;
}

interface Run<T> {
  /** In descending order. */
  readonly items: Keyed<T>[];
  /** The key of the last item. */
  key: string;
}

export class RunMerge<T> {
  readonly #keyOf: (item: T) => string;
  /** A binary heap: the run with the smallest next item comes first. No run in it is empty. */
  readonly #heap: Run<T>[] = [];

  constructor(keyOf: (item: T) => string) {
    this.#keyOf = keyOf;
  }

  /** Adds items in any order. Keep the runs small, because each is sorted in one step. */
  add(unsorted: Iterable<T>): void {
    const items: Keyed<T>[] = [];
    for (const item of unsorted) items.push({ key: this.#keyOf(item), item });
    const smallest = items.sort(descending).at(-1);
    if (smallest !== undefined) this.#raise({ items, key: smallest.key }, this.#heap.length);
  }

  /** Removes and returns the smallest item; undefined if there is none left. */
  take(): T | undefined {
    const first = this.#heap[0];
    if (first === undefined) return undefined;
    const { item } = first.items.pop() as Keyed<T>;
    const next = first.items.at(-1);
    if (next !== undefined) first.key = next.key;
    const moved = next === undefined ? (this.#heap.pop() as Run<T>) : first;
    if (this.#heap.length > 0) this.#raise(moved, this.#sinkGap());
    return item;
  }

  /** Moves the gap at the top down to a leaf, and returns its place. Most runs belong there, so this compares least. */
  #sinkGap(): number {
    const heap = this.#heap;
    let gap = 0;
    for (let child = 1; child < heap.length; child = 2 * gap + 1) {
      if (child + 1 < heap.length && (heap[child + 1] as Run<T>).key < (heap[child] as Run<T>).key) child++;
      heap[gap] = heap[child] as Run<T>;
      gap = child;
    }
    return gap;
  }

  /** Puts the run into the gap, or as far above it as it belongs. */
  #raise(run: Run<T>, from: number): void {
    const heap = this.#heap;
    let gap = from;
    for (; gap > 0 && run.key < (heap[(gap - 1) >> 1] as Run<T>).key; gap = (gap - 1) >> 1)
      heap[gap] = heap[(gap - 1) >> 1] as Run<T>;
    heap[gap] = run;
  }
}

function descending(a: Keyed<unknown>, b: Keyed<unknown>): number {
  return a.key < b.key ? 1 : -1;
}
