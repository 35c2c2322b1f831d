/** The load that each broker has in an even cluster. Racks matter: a broker in a small rack may have to carry more. */
import { type Draft, eachPartition, type Measure, type Steps } from './draft.ts';

/** Halvings in the search for the level. They exhaust the precision of a number. */
const SEARCH_STEPS = 64;

/** By broker number; 0 for a broker that is not a target. */
export function* fairShares(draft: Draft, measure: Measure): Steps<Float64Array> {
  const { layout, racks, targets } = draft;
  const brokersIn = new Map<number | undefined, number>();
  for (const broker of targets) brokersIn.set(racks[broker], (brokersIn.get(racks[broker]) ?? 0) + 1);

  // Every rack carries at least `min` and at most `max`, because each partition is spread evenly over the racks.
  let [min, max, total] = [0, 0, 0];
  yield* eachPartition(layout, (index) => {
    const weight = draft.weightIn(measure, index);
    if (weight === 0) return;
    let count = 0;
    for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
      if (draft.isTarget(draft.brokerAt(slot))) count++;
    min += weight * Math.floor(count / brokersIn.size);
    max += weight * Math.ceil(count / brokersIn.size);
    total += weight * count;
  });

  const shareAt = (level: number, broker: number): number => {
    const brokers = brokersIn.get(racks[broker]) as number;
    return Math.min(Math.max(level, min / brokers), max / brokers);
  };
  let [low, high] = [0, total];
  for (let step = 0; step < SEARCH_STEPS; step++) {
    const level = (low + high) / 2;
    if (targets.reduce((sum, broker) => sum + shareAt(level, broker), 0) < total) low = level;
    else high = level;
  }
  return Float64Array.from(draft.brokers, (_, broker) => (draft.isTarget(broker) ? shareAt(high, broker) : 0));
}
