/** The preferred leaders of a draft. The first replica is the preferred leader, so a change of it copies nothing. */
import { type Draft, eachPartition, type Steps } from './draft.ts';
import { Gauge } from './gauge.ts';
import type { Holdings } from './holdings.ts';
import { EMPTY } from './layout.ts';
import { Loads } from './loads.ts';
import type { TopicCounts } from './topic-counts.ts';

/** Replicas that stay keep their position; new ones fill the free positions. */
export function restoreOrder(draft: Draft, index: number): void {
  const [before, after] = [draft.formerReplicasOf(index), draft.replicasOf(index)];
  const fresh = after.filter((broker) => !before.includes(broker));
  const ordered = before.map((broker) => (after.includes(broker) ? broker : fresh.shift()));
  draft.reorder(index, [...ordered.filter((broker) => broker !== undefined), ...fresh]);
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

  holdersOf(index: number): readonly number[] {
    return this.isMovable(index) ? [this.leaderOf(index)] : [];
  }

  receiversOf(index: number, loads: Loads): Iterable<number> {
    const targets = this.#draft.replicasOf(index).filter((broker) => this.#draft.isTarget(broker));
    return targets.sort((a, b) => loads.of(a) - loads.of(b));
  }

  canMove(index: number, from: number, to: number): boolean {
    return from !== to && this.leaderOf(index) === from && this.#draft.replicasOf(index).includes(to);
  }

  move(index: number, from: number, to: number): void {
    const draft = this.#draft;
    // A partition that gets its former leader back is then unchanged.
    restoreOrder(draft, index);
    draft.reorder(index, [to, ...draft.replicasOf(index).filter((broker) => broker !== to)]);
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
