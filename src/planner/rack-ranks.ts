/**
 * Which racks should lead each partition. A broker's rank is the position of its rack in the list of the topic.
 *
 * Invariants:
 * 1. A preference is no reason for a copy, and never puts a partition into fewer racks.
 * 2. Balancing does not take a partition out of the best rack that it is in. A replica that must be copied anyway goes
 *    to a better rack, if that has space and the partition is spread as evenly then.
 * 3. The replicas of a partition that changes are in the order of their ranks, except that only a target becomes the
 *    first. Those of one rank keep their order, so the successors of a lost rack are spread as without a preference.
 */
import { rankIn } from '../base/settings/leader-racks.ts';
import type { Layout } from './layout.ts';
import { Pace } from './pace.ts';

/** The racks for the leaders of the topic of this partition, the best first. */
export type LeaderRacksOf = (index: number) => readonly string[];

/** By broker number. */
export type Ranks = readonly number[];

export class RackRanks {
  /** The first is for topics without a preference. */
  readonly #lists: (Ranks | null)[] = [null];
  /** For each partition, an index of `#lists`; null: no topic has a preference. */
  #listOf: Uint16Array | null = null;

  /** `racks`: that of each broker, by number. */
  static *of(
    layout: Layout,
    racks: readonly (string | null)[],
    leaderRacksOf: LeaderRacksOf | undefined,
  ): Generator<null, RackRanks, void> {
    const result = new RackRanks();
    if (leaderRacksOf === undefined) return result;
    const numbers = new Map<readonly string[], number>();
    const pace = new Pace();
    for (const { start, end } of layout.topics()) {
      if (pace.spend(end - start)) yield null;
      const preferred = leaderRacksOf(start);
      if (preferred.length === 0) continue;
      const number = numbers.get(preferred) ?? result.#lists.push(racks.map((rack) => rankIn(preferred, rack))) - 1;
      numbers.set(preferred, number);
      result.#listOf ??= new Uint16Array(layout.size);
      result.#listOf.fill(number, start, end);
    }
    return result;
  }

  get isEmpty(): boolean {
    return this.#listOf === null;
  }

  /** null: the partition has no preference. */
  at(index: number): Ranks | null {
    return this.#listOf === null ? null : (this.#lists[this.#listOf[index] as number] ?? null);
  }

  /** All brokers have rank 0 for a partition without a preference. */
  rankOf(index: number, broker: number): number {
    return this.at(index)?.[broker] ?? 0;
  }
}

/** Invariant 3. The first replica may stay the first, whether it `mayLead` or not. */
export function inOrderOfRanks(
  replicas: readonly number[],
  rankOf: (broker: number) => number,
  mayLead: (broker: number) => boolean,
): number[] {
  const sorted = replicas.toSorted((a, b) => rankOf(a) - rankOf(b));
  const leaderAt = sorted.findIndex((broker) => broker === replicas[0] || mayLead(broker));
  if (leaderAt > 0) sorted.unshift(...sorted.splice(leaderAt, 1));
  return sorted;
}
