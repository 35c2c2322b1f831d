/**
 * Evens out the load of the brokers.
 *
 * Invariants:
 * 1. A move never makes a partition's spread over racks less even.
 * 2. A move at least halves the difference between its two brokers, or leaves the source the heavier one. So the sum of
 *    the squared loads falls, and the passes end.
 */
import { type Draft, eachPartition, type SizeClass, type Steps } from './draft.ts';
import { fairShares } from './fair-shares.ts';

/** Sizes change all the time. Bytes count as even while no broker is further than this part from its share. */
const BYTES_TOLERANCE = 0.05;
/** Two brokers must differ by this many times the weight of a replica (invariant 2). */
const MIN_GAP = 1.5;
/** Limits the time. Hardly any plan needs half as many. */
const MAX_PASSES = 16;

interface Pass {
  /** Whether the broker offers its replica of this partition. */
  readonly offers: (index: number, broker: number) => boolean;
  readonly takes: (index: number, broker: number) => boolean;
  readonly onMove?: (from: number) => void;
}

/** Moves any replica. Brokers above their share give to brokers below it first, so that little is copied. */
export function* balanceReplicas(draft: Draft, sizeClass: SizeClass): Steps {
  const loads = draft.loads[sizeClass];
  const shares = yield* fairShares(draft, sizeClass);
  const surplusOf = (broker: number): number => loads.of(broker) - (shares[broker] as number);
  const tolerance = sizeClass === 'large' ? BYTES_TOLERANCE : 0;
  if (draft.targets.every((broker) => Math.abs(surplusOf(broker)) <= tolerance * (shares[broker] as number))) return;

  const hasTooMuch = (index: number, broker: number): boolean => surplusOf(broker) >= draft.weightOf(index) / 2;
  const takes = (index: number, broker: number): boolean => -surplusOf(broker) >= draft.weightOf(index) / 2;
  // A broker with a fifth too much offers every fifth replica. So a new broker gets a part of each topic.
  const parts = shares.map((_, broker) => Math.max(0, surplusOf(broker)) / Math.max(1, loads.of(broker)));
  const due = new Float64Array(shares.length).fill(0.5);
  yield* movePass(draft, sizeClass, {
    offers: (index, broker) => {
      due[broker] = (due[broker] as number) + (parts[broker] as number);
      return (due[broker] as number) >= 1 && hasTooMuch(index, broker);
    },
    takes,
    onMove: (from) => {
      due[from] = (due[from] as number) - 1;
    },
  });
  yield* movePass(draft, sizeClass, { offers: hasTooMuch, takes });
  yield* repeatPasses(draft, sizeClass, { offers: () => true, takes: () => true });
}

/** Moves only replicas that are copied anyway. */
export function* balanceNewReplicas(draft: Draft, sizeClass: SizeClass): Steps {
  const offers = (index: number, broker: number): boolean => draft.isTouched(index) && !draft.isHome(index, broker);
  yield* repeatPasses(draft, sizeClass, { offers, takes: () => true });
}

function* repeatPasses(draft: Draft, sizeClass: SizeClass, pass: Pass): Steps {
  for (let count = 0; count < MAX_PASSES; count++) if ((yield* movePass(draft, sizeClass, pass)) === 0) return;
}

/** Returns the number of moves. */
function* movePass(draft: Draft, sizeClass: SizeClass, pass: Pass): Steps<number> {
  const { layout } = draft;
  let moves = 0;
  yield* eachPartition(layout, (index) => {
    if (draft.classOf(index) !== sizeClass || draft.isFixed(index)) return;
    for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++) {
      const from = draft.brokerAt(slot);
      if (!draft.isTarget(from) || !pass.offers(index, from)) continue;
      const to = lighterBroker(draft, index, from, pass);
      if (to === null) continue;
      draft.put(index, slot, to);
      pass.onMove?.(from);
      moves++;
    }
  });
  return moves;
}

/** The lightest broker to which the replica may move. */
function lighterBroker(draft: Draft, index: number, from: number, pass: Pass): number | null {
  const loads = draft.loadsOf(index);
  const limit = loads.of(from) - MIN_GAP * draft.weightOf(index);
  let closedRack = -1;
  for (let at = 0; loads.of(loads.order[at] as number) <= limit; at++) {
    const to = loads.order[at] as number;
    const rack = draft.racks[to] as number;
    if (rack === closedRack) continue;
    if (rack !== draft.racks[from] && draft.inRackOf(index, to) >= draft.inRackOf(index, from)) closedRack = rack;
    else if (pass.takes(index, to) && draft.isFree(index, to)) {
      if (draft.fits(index, to)) return to;
      draft.tooFull.add(to);
    }
  }
  return null;
}
