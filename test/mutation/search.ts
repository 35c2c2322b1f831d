/**
 * Finds the mutants that make one test fail. Many mutants are tried in one run, because most of those that are still
 * alive change nothing for this test.
 *
 * Invariants:
 * 1. A mutant counts as killed only if the test fails with it alone, and passes without any before and afterwards.
 * 2. A mutant counts as tried only in a run that has reached it. Another mutant may have led around it.
 */
export interface Outcome {
  readonly hasFailed: boolean;
  readonly reached: ReadonlySet<number>;
}

/** Yields the mutants to switch on, and gets the outcome of a run with them. */
export type Trials<Result> = Generator<readonly number[], Result, Outcome>;

export class Search {
  /** Two harmless mutants can fail together, such as two checks of the same thing. They get different groups. */
  readonly #groups = new Map<number, number>();
  #splits = 0;

  /**
   * `alive`: those that a passing run without mutants has reached. One mutant can undo its neighbour, so `apart` of
   * them in a row get different runs. Returns null if the test cannot run twice.
   */
  *killedAmong(alive: readonly number[], apart = 1): Trials<readonly number[] | null> {
    const groups = new Map<number, number[]>();
    for (const [at, mutant] of alive.entries()) {
      const key = this.#groupOf(mutant) * apart + (at % apart);
      const group = groups.get(key) ?? [];
      group.push(mutant);
      groups.set(key, group);
    }
    const killed: number[] = [];
    for (const group of groups.values()) {
      const found = yield* this.#bisect(group);
      if (found === null) return null;
      killed.push(...found);
    }
    return killed;
  }

  *#bisect(mutants: readonly number[]): Trials<readonly number[] | null> {
    const { hasFailed, reached } = yield mutants;
    if (!hasFailed) {
      const missed = mutants.filter((mutant) => !reached.has(mutant));
      return missed.length === 0 || missed.length === mutants.length ? [] : yield* this.#bisect(missed);
    }
    if (mutants.length === 1) return (yield []).hasFailed ? null : mutants;
    const middle = Math.floor(mutants.length / 2);
    const splitsBefore = this.#splits;
    const first = yield* this.#bisect(mutants.slice(0, middle));
    const second = first && (yield* this.#bisect(mutants.slice(middle)));
    if (first === null || second === null) return null;
    // Neither half has failed by itself.
    if (first.length + second.length === 0 && this.#splits === splitsBefore) {
      this.#splits++;
      for (const mutant of mutants.slice(middle)) this.#groups.set(mutant, this.#groupOf(mutant) + 1);
    }
    return [...first, ...second];
  }

  #groupOf(mutant: number): number {
    return this.#groups.get(mutant) ?? 0;
  }
}
