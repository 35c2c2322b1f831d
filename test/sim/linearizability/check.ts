/**
 * Checks whether a history is linearizable: each operation needs a point in time between its call and its return, so
 * that the object gives exactly these outputs if the operations run one at a time in that order.
 *
 * The algorithm is Wing and Gong's search with Lowe's memory. It walks through the calls and returns. It takes an
 * operation if its call comes before all remaining returns, and its output fits. If it reaches the return of an
 * operation that was not taken, it goes back. It never enters a configuration (the taken operations, and the state)
 * twice. An operation that only reads is taken for good at the first place where it fits, because nothing depends on
 * it. An operation without an output returns at infinity: it may be taken at any time, or never.
 */
import type { Model, Operation } from './operation.ts';

export type Verdict<I, O> =
  | { readonly kind: 'linearizable' }
  | {
      readonly kind: 'not linearizable';
      /** The longest order found, and the operation whose return could not be explained after it. */
      readonly order: readonly Operation<I, O>[];
      readonly stuckAt: Operation<I, O>;
    }
  /** The search took too long. */
  | { readonly kind: 'undecided' };

/** A call or a return, in a linked list from which operations are removed and restored. */
interface Entry<I, O> {
  readonly operation: Operation<I, O>;
  readonly number: number;
  /** For a call: its return. null: this is a return. */
  readonly returns: Entry<I, O> | null;
  next: Entry<I, O> | null;
  before: Entry<I, O> | null;
}

const MAX_STEPS = 2_000_000;

/** Checks the history of one object. */
export function check<S, I, O>(
  model: Model<S, I, O>,
  history: readonly Operation<I, O>[],
  maxSteps: number = MAX_STEPS,
): Verdict<I, O> {
  const head = listOf(history);
  const taken = new TakenSet(history.length);
  const seen = new Configurations();
  const path: { readonly entry: Entry<I, O>; readonly before: S; readonly isChoice: boolean }[] = [];
  let longest: readonly Operation<I, O>[] = [];
  let stuckAt: Operation<I, O> | null = null;
  let state = model.initial;
  let at = head.next;
  for (let steps = 0; at !== null; steps++) {
    if (steps >= maxSteps) return { kind: 'undecided' };
    if (at.returns !== null) {
      const after = model.step(state, at.operation.input, at.operation.output);
      if (after !== null) {
        taken.add(at.number);
        const key = model.key(after);
        const { input, output } = at.operation;
        const isChoice = output === null || key !== model.key(state) || !model.onlyLooks(input, output);
        if (!isChoice || seen.isNew(taken, key)) {
          path.push({ entry: at, before: state, isChoice });
          state = after;
          lift(at);
          at = head.next;
          continue;
        }
        taken.remove(at.number);
      }
      at = at.next;
      continue;
    }
    // Operations that return at infinity are optional, and no others are left.
    if (at.operation.returnMs === Number.POSITIVE_INFINITY) break;
    if (stuckAt === null || path.length > longest.length) {
      longest = path.map(({ entry }) => entry.operation);
      stuckAt = at.operation;
    }
    for (let last = path.pop(); ; last = path.pop()) {
      if (last === undefined) return { kind: 'not linearizable', order: longest, stuckAt };
      taken.remove(last.entry.number);
      state = last.before;
      putBack(last.entry);
      at = last.entry.next;
      if (last.isChoice) break;
    }
  }
  return { kind: 'linearizable' };
}

/**
 * All calls and returns in order of time. At the same time, calls come first, so that adjacent operations count as
 * concurrent.
 */
function listOf<I, O>(history: readonly Operation<I, O>[]): Entry<I, O> {
  const entries: { readonly timeMs: number; readonly rank: number; readonly entry: Entry<I, O> }[] = [];
  for (const [number, operation] of history.entries()) {
    const returns: Entry<I, O> = { operation, number, returns: null, next: null, before: null };
    const call: Entry<I, O> = { operation, number, returns, next: null, before: null };
    entries.push({ timeMs: operation.callMs, rank: 0, entry: call });
    entries.push({ timeMs: operation.returnMs, rank: 1, entry: returns });
  }
  entries.sort((a, b) => (a.timeMs === b.timeMs ? a.rank - b.rank : a.timeMs < b.timeMs ? -1 : 1));
  const nothing = { input: null, output: null, callMs: 0, returnMs: 0 } as unknown as Operation<I, O>;
  const head: Entry<I, O> = { operation: nothing, number: -1, returns: null, next: null, before: null };
  let last = head;
  for (const { entry } of entries) {
    last.next = entry;
    entry.before = last;
    last = entry;
  }
  return head;
}

/** Removes a call and its return from the list. */
function lift<I, O>(call: Entry<I, O>): void {
  unlink(call);
  if (call.returns !== null) unlink(call.returns);
}

function putBack<I, O>(call: Entry<I, O>): void {
  if (call.returns !== null) relink(call.returns);
  relink(call);
}

function unlink<I, O>(entry: Entry<I, O>): void {
  if (entry.before !== null) entry.before.next = entry.next;
  if (entry.next !== null) entry.next.before = entry.before;
}

function relink<I, O>(entry: Entry<I, O>): void {
  if (entry.before !== null) entry.before.next = entry;
  if (entry.next !== null) entry.next.before = entry;
}

/** The numbers of the operations taken so far. */
class TakenSet {
  readonly #words: Uint32Array;

  constructor(size: number) {
    this.#words = new Uint32Array(Math.max(1, Math.ceil(size / 32)));
  }

  add(number: number): void {
    this.#words[number >>> 5] = (this.#words[number >>> 5] ?? 0) | (1 << (number & 31));
  }

  remove(number: number): void {
    this.#words[number >>> 5] = (this.#words[number >>> 5] ?? 0) & ~(1 << (number & 31));
  }

  hash(): number {
    let hash = 0;
    for (const word of this.#words) hash = Math.imul(hash ^ word, 0x9e3779b1) ^ (hash >>> 15);
    return hash;
  }

  copy(): Uint32Array {
    return this.#words.slice();
  }

  equals(words: Uint32Array): boolean {
    for (const [index, word] of this.#words.entries()) if (words[index] !== word) return false;
    return true;
  }
}

/** The configurations seen so far: sets of taken operations, with the resulting states. */
class Configurations {
  readonly #seen = new Map<string, Uint32Array[]>();

  isNew(taken: TakenSet, state: string): boolean {
    const key = `${taken.hash()} ${state}`;
    const alike = this.#seen.get(key);
    if (alike === undefined) {
      this.#seen.set(key, [taken.copy()]);
      return true;
    }
    if (alike.some((words) => taken.equals(words))) return false;
    alike.push(taken.copy());
    return true;
  }
}
