/** Random streams by label. Another fault on one link or disk does not change the random numbers of any other. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';

export class RandomStreams {
  readonly #seed: number;
  readonly #streams = new Map<string, Random>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** The stream with this name. Returns the same object each time. */
  stream(label: string): Random {
    let stream = this.#streams.get(label);
    if (stream === undefined) {
      stream = new SeededRandom(this.#seed, label);
      this.#streams.set(label, stream);
    }
    return stream;
  }
}

/** A random number in [from, to). */
export function uniform(random: Random, from: number, to: number): number {
  return from + (random.nextUint32() / 0x1_0000_0000) * (to - from);
}

export function chance(random: Random, probability: number): boolean {
  return random.nextUint32() / 0x1_0000_0000 < probability;
}

/** A random whole number in [from, to]. */
export function between(random: Random, from: number, to: number): number {
  return from + random.nextInt(to - from + 1);
}

export function pick<T>(random: Random, items: readonly [T, ...T[]] | readonly T[]): T {
  const item = items[random.nextInt(items.length)];
  if (item === undefined) throw new RangeError('nothing to pick from');
  return item;
}

/** `items` in random order. The input is not changed. */
export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const out = [...items];
  for (let i = out.length - 1; i > 0; i--) {
    const j = random.nextInt(i + 1);
    const a = out[i] as T;
    out[i] = out[j] as T;
    out[j] = a;
  }
  return out;
}

/**
 * At least `min`, median 1.4 × least, one in a hundred above 10 × least, at most `max`. It uses only square roots,
 * which are exact in every engine, so that the same seed always gives the same run.
 */
export function heavyTail(random: Random, min: number, max: number): number {
  return Math.min(max, min / Math.sqrt((random.nextUint32() + 1) / 0x1_0000_0000));
}

/** Numbers come from the lowest or the highest of this many parts. */
const PARTS = 4;
/** Smaller ranges are choices, not times. */
const MIN_LIMIT = 32;

/**
 * Random whole numbers from a large range are always low, or always high, so that some timers always fire first, or
 * last. Other random numbers are fair. Otherwise a node would always choose the same peers, and never find the others.
 */
export function luckyRandom(fair: Random, isGood: boolean): Random {
  return {
    nextUint32: () => fair.nextUint32(),
    bytes: (n) => fair.bytes(n),
    nextInt(limit) {
      if (limit < MIN_LIMIT) return fair.nextInt(limit);
      const drawn = fair.nextInt(Math.ceil(limit / PARTS));
      return isGood ? drawn : limit - 1 - drawn;
    },
  };
}
