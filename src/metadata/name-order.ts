/**
 * The order of the topics by name. It is worked out when a reader needs it, so writes and starts pay nothing for it.
 * The last order is remembered for the live table and its frozen views, and only topics that it lacks are sorted.
 *
 * Invariants:
 * 1. The result depends only on the topics that are passed in, whether the remembered order is older or newer.
 * 2. A reader may stop at any pause.
 */
import { RunMerge } from './run-merge.ts';

interface Named {
  readonly name: string;
}

/** Topics by their numbers. */
type ByNumber = readonly (Named | undefined)[];

/** Yields the work since the last pause, in rows of the partition table. */
export type Sorting<T> = Generator<number, T, void>;

/** The number of topics between two pauses. */
const RUN = 512;
/** The work to check a topic, and to sort one. */
const CHECK = 5;
const PLACE = 500;

export class NameOrder {
  #version = 0;
  #byNumber: ByNumber = [];
  #numbers: readonly number[] = [];

  /** The numbers of the topics in the order of their names. Equal versions must have the same names and numbers. */
  *numbersOf(version: number, byNumber: ByNumber): Sorting<readonly number[]> {
    if (version === this.#version) return this.#numbers;
    const [before, known] = [this.#byNumber, this.#numbers];
    const nameOf = (number: number): string => (byNumber[number] as Named).name;
    const added = new RunMerge(nameOf);
    for (let from = 0; from < byNumber.length; from += RUN) {
      const run: number[] = [];
      for (let number = from; number < Math.min(from + RUN, byNumber.length); number++)
        if (byNumber[number] !== undefined && byNumber[number] !== before[number]) run.push(number);
      added.add(run);
      yield CHECK * Math.min(RUN, byNumber.length) + PLACE * run.length;
    }
    const numbers: number[] = [];
    let next = added.take();
    let end = next === undefined ? known.length : placeOf(nameOf(next), known, before);
    for (let at = 0, work = 0; at < known.length || next !== undefined;) {
      if (at < end) {
        const number = known[at++] as number;
        if (byNumber[number] === before[number]) numbers.push(number);
        work += CHECK;
      } else {
        numbers.push(next as number);
        next = added.take();
        end = next === undefined ? known.length : placeOf(nameOf(next), known, before);
        work += PLACE;
      }
      if (work < RUN * CHECK) continue;
      yield work;
      work = 0;
    }
    [this.#version, this.#byNumber, this.#numbers] = [version, byNumber.slice(), numbers];
    return numbers;
  }
}

/** The position of the first topic in `numbers` whose name is not below `name`. */
export function placeOf(name: string, numbers: readonly number[], byNumber: ByNumber): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((byNumber[numbers[middle] as number] as Named).name < name) low = middle + 1;
    else high = middle;
  }
  return low;
}
