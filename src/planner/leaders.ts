/** The preferred leaders of a draft. The first replica is the preferred leader, so a change of it copies nothing. */
import { type Draft, eachPartition, type Steps } from './draft.ts';
import { Gauge } from './gauge.ts';
import type { Holdings } from './holdings.ts';
import { EMPTY } from './layout.ts';
import { Loads } from './loads.ts';
import { inOrderOfRanks, type Ranks } from './rack-ranks.ts';
import type { TopicCounts } from './topic-counts.ts';

/** Replicas that stay keep their position; new ones fill the free positions. */
export function restoreOrder(draft: Draft, index: number): void {
  const [before, after] = [draft.formerReplicasOf(index), draft.replicasOf(index)];
  const fresh = after.filter((broker) => !before.includes(broker));
  const ordered = before.map((broker) => (after.includes(broker) ? broker : fresh.shift()));
  draft.reorder(index, [...ordered.filter((broker) => broker !== undefined), ...fresh]);
}

/** Invariant 3 of `rack-ranks.ts`. A partition that is in order already stays untouched. */
export function orderByRacks(draft: Draft, index: number): void {
  const ranks = draft.ranks.at(index);
  if (ranks === null || draft.isFixed(index) || isInOrder(draft, index, ranks)) return;
  const before = draft.replicasOf(index);
  const after = inOrderOfRanks(
    before,
    (broker) => ranks[broker] as number,
    (broker) => draft.isTarget(broker),
  );
  if (after.some((broker, at) => broker !== before[at])) draft.reorder(index, after);
}

/** Most partitions are, and this allocates nothing for them. */
function isInOrder(draft: Draft, index: number, ranks: Ranks): boolean {
  const end = draft.layout.endOf(index);
  for (let slot = draft.layout.startOf(index) + 1; slot < end && draft.brokerAt(slot) !== EMPTY; slot++)
    if ((ranks[draft.brokerAt(slot)] as number) < (ranks[draft.brokerAt(slot - 1)] as number)) return false;
  return true;
}

export class Leaders implements Holdings {
  readonly counts: TopicCounts;
  /** The number of partitions that each broker leads. */
  readonly totals: Gauge;
  /** The bytes per second that producers send to each broker. */
  readonly writes: Gauge;
  readonly #draft: Draft;

  static *of(draft: Draft): Steps<Leaders> {
    const { layout } = draft;
    const [totals, writes] = [new Float64Array(draft.brokers.length), new Float64Array(draft.brokers.length)];
    yield* eachPartition(layout, (index) => {
      const leader = draft.brokerAt(layout.startOf(index));
      if (leader === EMPTY) return;
      totals[leader] = (totals[leader] as number) + 1;
      writes[leader] = (writes[leader] as number) + layout.writeRateOf(index);
    });
    return new Leaders(draft, totals, writes);
  }

  private constructor(draft: Draft, totals: Float64Array, writes: Float64Array) {
    this.counts = draft.countByTopic('leaders');
    this.totals = withEqualShares(draft, totals, () => 1);
    this.writes = withEqualShares(draft, writes, (index) => draft.layout.writeRateOf(index));
    this.#draft = draft;
  }

  leaderOf(index: number): number {
    return this.#draft.brokerAt(this.#draft.layout.startOf(index));
  }

  isMovable(index: number): boolean {
    return !this.#draft.isFixed(index) && this.#draft.isTarget(this.leaderOf(index));
  }

  /** Whether a broker that has a replica of the partition is a target, and in as good a rack as its leader. */
  mayLead(index: number, broker: number): boolean {
    const { ranks } = this.#draft;
    return this.#draft.isTarget(broker) && ranks.rankOf(index, broker) <= ranks.rankOf(index, this.leaderOf(index));
  }

  holdersOf(index: number): readonly number[] {
    return this.isMovable(index) ? [this.leaderOf(index)] : [];
  }

  receiversOf(index: number, loads: Loads): Iterable<number> {
    const targets = this.#draft.replicasOf(index).filter((broker) => this.mayLead(index, broker));
    return targets.sort((a, b) => loads.of(a) - loads.of(b));
  }

  canMove(index: number, from: number, to: number): boolean {
    if (from === to || this.leaderOf(index) !== from) return false;
    return this.mayLead(index, to) && this.#draft.replicasOf(index).includes(to);
  }

  move(index: number, from: number, to: number): void {
    const draft = this.#draft;
    // A partition that gets its former leader back is then unchanged.
    restoreOrder(draft, index);
    draft.reorder(index, [to, ...draft.replicasOf(index).filter((broker) => broker !== to)]);
    orderByRacks(draft, index);
    this.counts.noteMove(index, from, to);
    for (const { loads, weightOf } of [this.totals, this.writes]) {
      if (weightOf(index) === 0) continue;
      loads.add(from, -weightOf(index));
      loads.add(to, weightOf(index));
    }
  }
}

function withEqualShares(draft: Draft, sums: Float64Array, weightOf: (index: number) => number): Gauge {
  const loads = new Loads(sums, draft.targets);
  const share = loads.total / draft.targets.length;
  const shares = sums.map((_, broker) => (draft.isTarget(broker) ? share : 0));
  return new Gauge(loads, shares, weightOf);
}
