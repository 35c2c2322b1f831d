/** Decides from a seed in what a set-up differs from the usual one, and remembers that. */
import { SeededRandom } from '../../../src/base/random.ts';
import { pick } from '../../../src/schema/fields.ts';

export const SIDES = ['client', 'server'] as const;
export type Side = (typeof SIDES)[number];

export class Quirks {
  readonly #seed: number;
  readonly #drawn = new Set<string>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  get drawn(): readonly string[] {
    return [...this.#drawn];
  }

  /** For both nodes, or if `side` is given, sometimes only for one. Each name has its own random numbers. */
  has(name: string, oneIn: number, side?: Side): boolean {
    return this.choose(name, oneIn, [''], side) !== undefined;
  }

  /** For a choice that every set-up makes. */
  pick<const T>(name: string, values: readonly T[]): T {
    return this.choose(name, 1, values) as T;
  }

  /** Draws from the same seed, for choices that are too many to list. */
  unlisted(): Quirks {
    return new Quirks(this.#seed);
  }

  /** undefined: the set-up does not have this quirk. */
  choose<const T>(name: string, oneIn: number, values: readonly T[], side?: Side): T | undefined {
    const random = new SeededRandom(this.#seed, name);
    if (random.nextInt(oneIn) !== 0) return undefined;
    const value = pick(values, random);
    const only = side && pick([null, null, null, ...SIDES], random);
    if (only && only !== side) return undefined;
    const shown = typeof value === 'string' ? value : JSON.stringify(value);
    this.#drawn.add(`${only ? `${only}: ` : ''}${name} ${shown}`.trim());
    return value;
  }
}
