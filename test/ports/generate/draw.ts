/** The random choices of one case. All come from its seed, so that a case can be run again by itself. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

const FRACTION_STEPS = 2 ** 30;
const anyStep = (): fc.Arbitrary<number> => fc.nat(FRACTION_STEPS - 1);

export class Draw {
  readonly #generate: fc.GeneratorValue;

  /** `name` decides all choices. */
  constructor(name: string) {
    const seed = createHash('sha256').update(name).digest().readInt32BE();
    // These are the steps of `fc.sample` for one value without a bias. That function would return a promise.
    const numbers = xorshift128plus(seed);
    numbers.jump();
    this.#generate = fc.gen().generate(new fc.Random(numbers), undefined).value;
  }

  from<T>(arbitrary: fc.Arbitrary<T>): T {
    return this.#generate(() => arbitrary);
  }

  /** From 0 to `count` − 1. It takes one choice whatever the count is, since signatures differ in length. */
  below(count: number): number {
    return Math.floor((this.#generate(anyStep) / FRACTION_STEPS) * count);
  }

  chance(probability: number): boolean {
    return this.#generate(anyStep) < probability * FRACTION_STEPS;
  }

  pick<const T>(values: readonly T[]): T {
    return values[this.below(values.length)] as T;
  }

  /** An entry of a table, with its name. */
  entry<T>(table: Readonly<Record<string, T>>): readonly [string, T] {
    return this.pick(Object.entries(table));
  }

  /** Between `min` and `max` values, both included. */
  some<T>(min: number, max: number, make: (index: number) => T): T[] {
    return Array.from({ length: min + this.below(max - min + 1) }, (_, index) => make(index));
  }

  bytes(min: number, max: number = min): Buffer {
    return Buffer.from(this.from(fc.uint8Array({ minLength: min, maxLength: max, size: 'max' })));
  }

  /** Choices for something that happens at a time of its own, and must not shift the others. */
  fork(): Draw {
    return new Draw(String(this.#generate(anyStep)));
  }
}
