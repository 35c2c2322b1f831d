/**
 * Plans the moves of a job: it empties brokers, changes replication factors, and balances the load.
 *
 * Invariants:
 * 1. A partition that changes ends with as many replicas as its factor says, each on another broker. None of them is
 *    lost or on a drained broker.
 * 2. Only targets get new replicas. A new replica goes to a rack that has the fewest of its partition.
 * 3. Without `balance`, a replica is copied only to replace one, to raise the factor, or to keep the number of racks.
 * 4. The same input gives the same plan.
 * 5. The new replicas of a broker fit into its space, all at once. Required moves get the space first.
 */
import { balanceBrokers } from './balance-brokers.ts';
import { balanceLeaders } from './balance-leaders.ts';
import { Draft, eachPartition, type PlanBroker, type Steps } from './draft.ts';
import type { Layout } from './layout.ts';
import { orderByRacks, restoreOrder } from './leaders.ts';
import { type LeftOut, placeRequired } from './place-required.ts';
import type { LeaderRacksOf } from './rack-ranks.ts';
import { spreadOverRacks } from './required-moves.ts';

export type { PlanBroker };

export interface PlanOptions {
  /** Also even out racks, topics, load and preferred leaders. */
  readonly balance: boolean;
  /** If left out, no topic prefers a rack for its leaders. */
  readonly leaderRacksOf?: LeaderRacksOf | undefined;
}

/** The lists contain indexes of the layout, in ascending order. */
export interface Plan extends LeftOut {
  readonly changed: readonly number[];
  /** The ids of the brokers that got fewer replicas from balancing because of their space. */
  readonly tooFull: readonly number[];
  /** Changed partitions that end in fewer racks than before, although their factor allows more. */
  readonly fewerRacks: readonly number[];
  /** The broker ids of a partition after the plan. */
  replicasOf(index: number): number[];
  /** The first of them. */
  preferredLeaderOf(index: number): number;
}

export function* planMoves(layout: Layout, brokers: readonly PlanBroker[], options: PlanOptions): Steps<Plan> {
  const { balance, leaderRacksOf } = options;
  const draft = yield* Draft.of(layout, brokers, leaderRacksOf);
  const { unplaced, unfit, shortages } = yield* placeRequired(draft);
  if (draft.hasRacks) {
    yield* eachPartition(layout, (index) => {
      if (draft.isFixed(index)) return;
      if (balance || (draft.isTouched(index) && draft.hasFewerRacks(index))) spreadOverRacks(draft, index);
    });
  }
  // What is missing was counted for the new replicas where they are now.
  if (balance || unfit.length === 0) yield* balanceBrokers(draft, balance);
  yield* draft.eachTouched((index) => restoreOrder(draft, index));
  const order = (index: number): void => orderByRacks(draft, index);
  if (!draft.ranks.isEmpty) yield* balance ? eachPartition(layout, order) : draft.eachTouched(order);
  yield* balanceLeaders(draft, balance);

  const changed: number[] = [];
  const fewerRacks: number[] = [];
  yield* draft.eachTouched((index) => {
    if (!isChanged(draft, index)) return;
    changed.push(index);
    if (draft.hasFewerRacks(index)) fewerRacks.push(index);
  });
  const idOf = (broker: number): number => (draft.brokers[broker] as PlanBroker).brokerId;
  const replicasOf = (index: number): number[] => draft.replicasOf(index).map(idOf);
  const preferredLeaderOf = (index: number): number => idOf(draft.brokerAt(layout.startOf(index)));
  const tooFull = [...draft.tooFull].map(idOf).sort((a, b) => a - b);
  return { changed, unplaced, unfit, shortages, tooFull, fewerRacks, replicasOf, preferredLeaderOf };
}

/** Plans without pauses. */
export function planAtOnce(layout: Layout, brokers: readonly PlanBroker[], options: PlanOptions): Plan {
  const steps = planMoves(layout, brokers, options);
  for (;;) {
    const next = steps.next();
    if (next.done === true) return next.value;
  }
}

function isChanged(draft: Draft, index: number): boolean {
  const { layout } = draft;
  for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
    if (draft.brokerAt(slot) !== layout.brokerAt(slot)) return true;
  return false;
}
