/**
 * Evens out a measured load with few moves, the most useful first. Where a topic is spread evenly, a broker hands on a
 * heavy partition and takes a light one of the same topic in return.
 *
 * Invariants:
 * 1. No topic gets less even.
 * 2. After each exchange both brokers lie between their former loads, and one of them was not near its share.
 * 3. An exchange gains a part of the weight that it moves. So partitions that differ only by noise stay where they are.
 */
import type { Steps } from './draft.ts';
import { AIM, type Gauge, TOLERANCE } from './gauge.ts';
import { byHolder, type Holdings } from './holdings.ts';
import type { IndexRange, Layout } from './layout.ts';
import { Pace } from './pace.ts';

/** The least gain of an exchange, as a part of a broker's share. It falls only when no such exchange is left. */
const MIN_GAINS = [1 / 8, 1 / 32, 1 / 128, 1 / 512];
/** These limit the time: the passes for each least gain, and the brokers and partitions that one partition tries. */
const MAX_PASSES = 8;
const MAX_RECEIVERS = 8;
const MAX_RETURNS = 64;
const WORK_PER_SEARCH = 50;

/** The part of invariant 3 for write rates, and for sizes. */
export const MIN_WRITES_YIELD = 0.1;
export const MIN_BYTES_YIELD = 0.25;

export interface Exchange {
  readonly index: number;
  readonly from: number;
  readonly to: number;
  /** The partition of the same topic that goes the other way; null: none. */
  readonly returned: number | null;
}

export interface ExchangeTask {
  readonly layout: Layout;
  readonly holdings: Holdings;
  readonly gauge: Gauge;
  /** The part of invariant 3. */
  readonly minYield: number;
  readonly allows: (exchange: Exchange) => boolean;
}

/** The weight that goes from `from` to `to` in the end. */
export function netWeight({ weightOf }: Gauge, { index, returned }: Exchange): number {
  return weightOf(index) - (returned === null ? 0 : weightOf(returned));
}

export function* exchangeUntilEven(task: ExchangeTask): Steps {
  const { gauge } = task;
  if (gauge.isWithin(TOLERANCE)) return;
  for (const part of MIN_GAINS) {
    for (let pass = 0; pass < MAX_PASSES && !gauge.isWithin(AIM); pass++)
      if ((yield* exchangePass(task, part * gauge.meanShare)) === 0) break;
  }
}

/** Returns the number of exchanges. */
function* exchangePass(task: ExchangeTask, minGain: number): Steps<number> {
  const { layout, holdings, gauge } = task;
  const pace = new Pace();
  let topic: IndexRange = { start: 0, end: 0 };
  let held = new Map<number, number[]>();
  let count = 0;
  for (let index = 0; index < layout.size; index++) {
    if (pace.spend(1)) yield null;
    if (gauge.weightOf(index) < minGain) continue;
    if (index >= topic.end) {
      topic = layout.topicOf(index);
      held = yield* byHolder(holdings, topic, pace);
    }
    for (const from of holdings.holdersOf(index)) {
      if (pace.spend(WORK_PER_SEARCH)) yield null;
      const found = findExchange(task, index, from, held, Math.max(minGain, task.minYield * gauge.weightOf(index)));
      if (found === null) continue;
      holdings.move(index, from, found.to);
      if (found.returned !== null) holdings.move(found.returned, found.to, from);
      count++;
    }
  }
  return count;
}

/** The best exchange with the lightest broker that has any. `held`: the partitions of the topic, by their holders. */
function findExchange(
  { holdings, gauge, allows }: ExchangeTask,
  index: number,
  from: number,
  held: ReadonlyMap<number, readonly number[]>,
  minGain: number,
): Exchange | null {
  const { loads, weightOf } = gauge;
  const isTooHeavy = gauge.excessOf(from) > AIM;
  let tried = 0;
  for (const to of holdings.receiversOf(index, loads)) {
    const gap = loads.of(from) - loads.of(to);
    if (gap < 2 * minGain || tried === MAX_RECEIVERS || !(isTooHeavy || gauge.mayLack(loads.of(to), AIM))) break;
    if (!(isTooHeavy || gauge.excessOf(to) < -AIM) || !holdings.canMove(index, from, to)) continue;
    tried++;
    // The gain is by how much the heavier of the two gets lighter.
    const gainOf = (weight: number): number => Math.min(weight, gap - weight);
    const alone = { index, from, to, returned: null };
    if (gainOf(weightOf(index)) >= minGain && holdings.counts.staysEven(index, from, to) && allows(alone)) return alone;

    const others = held.get(to) ?? [];
    const stride = Math.ceil(others.length / MAX_RETURNS);
    let [best, bestGain] = [null as Exchange | null, 0];
    for (let at = index % Math.max(1, stride); at < others.length; at += stride) {
      const returned = others[at] as number;
      const gain = gainOf(weightOf(index) - weightOf(returned));
      if (gain < minGain || gain <= bestGain || !holdings.canMove(returned, to, from)) continue;
      const exchange = { index, from, to, returned };
      if (allows(exchange)) [best, bestGain] = [exchange, gain];
    }
    if (best !== null) return best;
  }
  return null;
}
