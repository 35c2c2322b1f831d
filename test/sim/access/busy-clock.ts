/**
 * The clock of a busy machine: now and then, some milliseconds pass between two readings. A turn of the driver then
 * ends before its work is done, so that a long read is interrupted, or a follower has applied less than it has read.
 */
import type { Random } from '../../../src/base/random.ts';
import { SimClock } from '../world/clock.ts';
import { chance } from '../world/random-streams.ts';
import type { Timeline } from '../world/timeline.ts';

/** As long as a turn may work. */
const HICCUP_MS = 3;

export class BusyClock extends SimClock {
  readonly #random: Random;
  readonly #hiccupChance: number;
  #spentMs = 0;

  constructor(timeline: Timeline, random: Random, hiccupChance: number) {
    super(timeline, 1, 0, 0);
    this.#random = random;
    this.#hiccupChance = hiccupChance;
  }

  override monotonicMs(): number {
    if (chance(this.#random, this.#hiccupChance)) this.#spentMs += HICCUP_MS;
    return super.monotonicMs() + this.#spentMs;
  }

  override trueTimeOf(monotonicMs: number): number {
    return super.trueTimeOf(monotonicMs - this.#spentMs);
  }
}
