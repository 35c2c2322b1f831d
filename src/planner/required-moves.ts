/** The changes that a partition needs whatever the load is: replicas that must leave, another factor, more racks. */
import type { Draft } from './draft.ts';
import { EMPTY } from './layout.ts';

/**
 * Returns false, and leaves the partition as it was, if there are too few brokers for it. `mustFit`: only brokers with
 * space count.
 */
export function makeRequiredMoves(draft: Draft, index: number, mustFit: boolean): boolean {
  const { layout } = draft;
  const start = layout.startOf(index);
  const end = layout.endOf(index);
  const factor = layout.factorOf(index);
  let count = 0;
  for (let slot = start; slot < end; slot++) {
    const broker = draft.brokerAt(slot);
    if (broker === EMPTY) continue;
    if (layout.isLost(slot) || draft.brokers[broker]?.role === 'drain') draft.put(index, slot, EMPTY);
    else count++;
  }
  for (; count > factor; count--) draft.put(index, leastNeededSlot(draft, index), EMPTY);
  for (let slot = start; count < factor; slot++) {
    if (draft.brokerAt(slot) !== EMPTY) continue;
    const broker = bestNewBroker(draft, index);
    if (broker === EMPTY || (mustFit && !draft.fits(index, broker))) {
      undoMoves(draft, index);
      return false;
    }
    draft.put(index, slot, broker);
    count++;
  }
  return true;
}

export function undoMoves(draft: Draft, index: number): void {
  const { layout } = draft;
  for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
    draft.put(index, slot, layout.brokerAt(slot));
}

/** Moves replicas until no rack has two more of them than another rack that could take one. */
export function spreadOverRacks(draft: Draft, index: number): void {
  const loads = draft.loadsOf(index);
  for (;;) {
    let [from, maxCount] = [-1, 1];
    for (let slot = draft.layout.startOf(index); slot < draft.layout.endOf(index); slot++) {
      const broker = draft.brokerAt(slot);
      if (!draft.isTarget(broker)) continue;
      const count = draft.inRackOf(index, broker);
      if (count > maxCount || (count === maxCount && from !== -1 && loads.of(broker) > loads.of(draft.brokerAt(from))))
        [from, maxCount] = [slot, count];
    }
    if (from === -1 || maxCount < draft.fewestInRack(index) + 2) return;
    const to = bestNewBroker(draft, index);
    if (to === EMPTY || maxCount < draft.inRackOf(index, to) + 2) return;
    if (!draft.fits(index, to)) {
      draft.tooFull.add(to);
      return;
    }
    draft.put(index, from, to);
  }
}

/**
 * The lightest free broker in the racks with the fewest replicas of the partition. If possible, it has space, and
 * then, it gives the partition a better rack to lead it.
 */
function bestNewBroker(draft: Draft, index: number): number {
  const { order } = draft.loadsOf(index);
  const fewestPossible = draft.fewestInRack(index);
  const presentRank = draft.bestRankOf(index);
  let [best, fewest, fits] = [EMPTY, Number.POSITIVE_INFINITY, false];
  let bestRank = 0;
  for (let at = 0; at < order.length && (fewest > fewestPossible || !fits || bestRank > 0); at++) {
    const broker = order[at] as number;
    const count = draft.inRackOf(index, broker);
    const rank = Math.min(presentRank, draft.ranks.rankOf(index, broker));
    if (count > fewest || (count === fewest && fits && rank >= bestRank) || !draft.isFree(index, broker)) continue;
    const hasSpace = draft.fits(index, broker);
    if (count < fewest || hasSpace) [best, fewest, fits, bestRank] = [broker, count, hasSpace, rank];
  }
  return best;
}

/**
 * The replica to drop: one that lags, else one in a crowded rack. Among those, a follower on a heavy broker, and not
 * the last one in the rack that should lead.
 */
function leastNeededSlot(draft: Draft, index: number): number {
  const { layout } = draft;
  let [best, highest] = [-1, [] as readonly number[]];
  for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++) {
    const broker = draft.brokerAt(slot);
    if (broker === EMPTY) continue;
    const reasons = [
      Number(layout.isLagging(slot)),
      draft.inRackOf(index, broker),
      Number(draft.ranks.at(index) === null || draft.bestRankOf(index, broker) <= draft.ranks.rankOf(index, broker)),
      Number(slot !== layout.startOf(index)),
      draft.loadsOf(index).of(broker),
    ];
    const differs = reasons.findIndex((reason, at) => reason !== highest[at]);
    if (best === -1 || (reasons[differs] ?? 0) > (highest[differs] ?? 0)) [best, highest] = [slot, reasons];
  }
  return best;
}
