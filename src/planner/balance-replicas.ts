/**
 * Evens out the sizes or the numbers of replicas on the brokers, one replica at a time.
 *
 * Invariants:
 * 1. A move never makes a partition's spread over racks less even.
 * 2. A move at least halves the difference between its two brokers, or leaves the source the heavier one. So the sum of
 *    the squared loads falls, and the passes end.
 */
import { type Draft, eachPartition, type SizeClass, type Steps } from './draft.ts';
import { type Gauge, TOLERANCE } from './gauge.ts';

/** Two brokers must differ by this many times the weight of a replica (invariant 2). */
const MIN_GAP = 1.5;
/** Limits the time. Hardly any plan needs half as many. */
const MAX_PASSES = 16;

/** Whether a move harms no goal that comes first. */
type Allows = (index: number, from: number, to: number) => boolean;

interface Pass {
  readonly allows: Allows;
  /** If left out, the pass looks at all partitions. */
  readonly onlyTouched?: true;
  /** Whether the broker offers its replica of this partition. */
  readonly offers: (index: number, broker: number) => boolean;
  readonly takes: (index: number, broker: number) => boolean;
  readonly onMove?: (from: number) => void;
}

/** Moves any replica. Brokers above their share give to brokers below it first, so that little is copied. */
export function* balanceReplicas(draft: Draft, sizeClass: SizeClass, gauge: Gauge, allows: Allows): Steps {
  if (gauge.isWithin(sizeClass === 'large' ? TOLERANCE : 0)) return;
  const { loads, shares } = gauge;
  const surplusOf = (broker: number): number => gauge.surplusOf(broker);

  const hasTooMuch = (index: number, broker: number): boolean => surplusOf(broker) >= draft.weightOf(index) / 2;
  const takes = (index: number, broker: number): boolean => -surplusOf(broker) >= draft.weightOf(index) / 2;
  // A broker with a fifth too much offers every fifth replica. So a new broker gets some of every kind.
  const parts = shares.map((_, broker) => Math.max(0, surplusOf(broker)) / Math.max(1, loads.of(broker)));
  const due = new Float64Array(shares.length).fill(0.5);
  yield* movePass(draft, sizeClass, {
    offers: (index, broker) => {
      due[broker] = (due[broker] as number) + (parts[broker] as number);
      return (due[broker] as number) >= 1 && hasTooMuch(index, broker);
    },
    takes,
    allows,
    onMove: (from) => {
      due[from] = (due[from] as number) - 1;
    },
  });
  yield* movePass(draft, sizeClass, { offers: hasTooMuch, takes, allows });
  yield* repeatPasses(draft, sizeClass, { offers: () => true, takes: () => true, allows });
}

/** Moves only replicas that are copied anyway. */
export function* balanceNewReplicas(draft: Draft, sizeClass: SizeClass, allows: Allows): Steps {
  const offers = (index: number, broker: number): boolean => !draft.isHome(index, broker);
  yield* repeatPasses(draft, sizeClass, { onlyTouched: true, offers, takes: () => true, allows });
}

function* repeatPasses(draft: Draft, sizeClass: SizeClass, pass: Pass): Steps {
  for (let count = 0; count < MAX_PASSES; count++) if ((yield* movePass(draft, sizeClass, pass)) === 0) return;
}

/** Returns the number of moves. */
function* movePass(draft: Draft, sizeClass: SizeClass, pass: Pass): Steps<number> {
  const { layout } = draft;
  let moves = 0;
  const visit = (index: number): void => {
    if (draft.classOf(index) !== sizeClass || draft.isFixed(index)) return;
    for (let slot = layout.startOf(index), end = layout.endOf(index); slot < end; slot++) {
      const from = draft.brokerAt(slot);
      if (!draft.isTarget(from) || !pass.offers(index, from)) continue;
      const to = lighterBroker(draft, index, from, pass);
      if (to === null) continue;
      draft.put(index, slot, to);
      pass.onMove?.(from);
      moves++;
    }
  };
  // No replica weighs less than 1.
  const isEven = (): boolean => draft.loads[sizeClass].width < MIN_GAP;
  yield* pass.onlyTouched ? draft.eachTouched(visit, isEven) : eachPartition(layout, visit, isEven);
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
    else if (pass.takes(index, to) && draft.isFree(index, to) && pass.allows(index, from, to)) {
      if (draft.fits(index, to)) return to;
      draft.tooFull.add(to);
    }
  }
  return null;
}
