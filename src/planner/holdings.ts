/** What brokers hold of partitions, and can hand to each other: replicas, or the places of preferred leaders. */
import type { Draft, Steps } from './draft.ts';
import type { IndexRange } from './layout.ts';
import type { Loads } from './loads.ts';
import type { Pace } from './pace.ts';
import type { TopicCounts } from './topic-counts.ts';

export interface Holdings {
  readonly counts: TopicCounts;
  /** The targets that hold something of the partition; none if it is fixed. */
  holdersOf(index: number): readonly number[];
  /** All targets that might take something of the partition, the lightest first. */
  receiversOf(index: number, loads: Loads): Iterable<number>;
  canMove(index: number, from: number, to: number): boolean;
  move(index: number, from: number, to: number): void;
}

/** The partitions in a range, by their holders. */
export function* byHolder(holdings: Holdings, { start, end }: IndexRange, pace: Pace): Steps<Map<number, number[]>> {
  const held = new Map<number, number[]>();
  for (let index = start; index < end; index++) {
    for (const broker of holdings.holdersOf(index)) append(held, broker, index);
    if (pace.spend(1)) yield null;
  }
  return held;
}

export function append(lists: Map<number, number[]>, key: number, value: number): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}

/** The broker with the highest count in the topic of this partition; among equals, the heaviest. */
export function fullestOf(brokers: Iterable<number>, counts: TopicCounts, index: number, loads: Loads): number | null {
  const byBroker = counts.byBroker(index);
  let best: number | null = null;
  let highest = -1;
  for (const broker of brokers) {
    const count = byBroker[broker] as number;
    if (best !== null && (count - highest || loads.of(broker) - loads.of(best)) <= 0) continue;
    best = broker;
    highest = count;
  }
  return best;
}

export class Replicas implements Holdings {
  readonly counts: TopicCounts;
  readonly #draft: Draft;

  constructor(draft: Draft) {
    this.counts = draft.topicReplicas;
    this.#draft = draft;
  }

  holdersOf(index: number): readonly number[] {
    const draft = this.#draft;
    return draft.isFixed(index) ? [] : draft.replicasOf(index).filter((broker) => draft.isTarget(broker));
  }

  receiversOf(_index: number, loads: Loads): Iterable<number> {
    return loads.order;
  }

  canMove(index: number, from: number, to: number): boolean {
    return this.lacksAtMostSpace(index, from, to) && this.#draft.fits(index, to);
  }

  lacksAtMostSpace(index: number, from: number, to: number): boolean {
    return this.#draft.isFree(index, to) && this.#slotOf(index, from) !== null && this.keepsRacks(index, from, to);
  }

  /** Whether the partition is spread over the racks at least as evenly after the move, and stays in its leader's. */
  keepsRacks(index: number, from: number, to: number): boolean {
    const draft = this.#draft;
    const isAsEven = draft.racks[from] === draft.racks[to] || draft.inRackOf(index, to) < draft.inRackOf(index, from);
    return isAsEven && draft.keepsLeaderRack(index, from, to);
  }

  move(index: number, from: number, to: number): void {
    this.#draft.put(index, this.#slotOf(index, from) as number, to);
  }

  /** By how many copies the move makes the plan longer: −1, 0 or 1. */
  addedCopies(index: number, from: number, to: number): number {
    return Number(this.#draft.isHome(index, from)) - Number(this.#draft.isHome(index, to));
  }

  /**
   * Whether the move only revises a choice that the plan had to make: where a new replica goes, or which follower a
   * lower factor drops.
   */
  revisesChoice(index: number, from: number, to: number): boolean {
    const draft = this.#draft;
    const { layout } = draft;
    if (!draft.isTouched(index)) return false;
    if (!draft.isHome(index, from)) return true;
    if (layout.brokerAt(layout.startOf(index)) === from) return false;
    for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
      if (layout.brokerAt(slot) === to) return !layout.isLagging(slot);
    return false;
  }

  #slotOf(index: number, broker: number): number | null {
    const { layout } = this.#draft;
    for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
      if (this.#draft.brokerAt(slot) === broker) return slot;
    return null;
  }
}
