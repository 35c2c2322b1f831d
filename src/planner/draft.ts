/**
 * A plan in the making: the replicas of each partition, and the load that they put on each broker. Brokers are known by
 * their number, partitions by their index in the layout.
 */
import { BrokerSet } from './broker-set.ts';
import type { Booking, BrokerSpace, Shortage } from './broker-space.ts';
import { EMPTY, type Layout } from './layout.ts';
import { Loads } from './loads.ts';
import { type LeaderRacksOf, RackRanks } from './rack-ranks.ts';
import { TopicCounts } from './topic-counts.ts';

export interface PlanBroker {
  readonly brokerId: number;
  /** null: none. Racks count only if every target has one. */
  readonly rack: string | null;
  /** A `target` may get and lose replicas. `keep` gets none, and keeps its own. `drain` loses all. */
  readonly role: 'target' | 'keep' | 'drain';
  /** The plan books its copies on it. If left out, everything fits. */
  readonly space?: BrokerSpace | undefined;
}

/** Long work. It yields where the caller may pause. */
export type Steps<Result = void> = Generator<null, Result, void>;

/** Small partitions are spread by number, large ones by bytes. So both are even in the end. */
export type SizeClass = 'small' | 'large';

/** The kinds of load that replicas put on a broker. `writes`: the bytes per second by which its logs grow. */
export type Measure = SizeClass | 'writes';

/** A partition is small below this size, and below this part of the mean size. */
const SMALL_BYTES = 1024 * 1024;
const SMALL_PART_OF_MEAN = 0.1;
/** Below this many bytes per second for the average target, writes are not worth a move. */
const BUSY_WRITE_RATE = 32 * 1024;
export const PARTITIONS_PER_STEP = 1_000;

export class Draft {
  readonly layout: Layout;
  readonly brokers: readonly PlanBroker[];
  readonly targets: readonly number[];
  readonly targetSet: BrokerSet;
  /** The rack of each broker, numbered from 0. */
  readonly racks: Int32Array;
  readonly ranks: RackRanks;
  readonly loads: Readonly<Record<Measure, Loads>>;
  readonly topicReplicas: TopicCounts;
  /** Whether enough is written for the plan to go by it. */
  readonly isBusy: boolean;
  /** The brokers to which balancing would have moved a replica, if it had fitted. */
  readonly tooFull = new Set<number>();
  /** One target of each rack that has any. */
  readonly #rackTargets: readonly number[];
  /** Whether all brokers count as one rack, and not only the targets. */
  readonly #hasOneRack: boolean;
  readonly #slots: Int32Array;
  readonly #fixed: Uint8Array;
  readonly #touched: Uint8Array;
  readonly #smallBytes: number;
  /** For each broker: its new replicas, by the index of their partition. */
  readonly #bookings: readonly Map<number, Booking>[];
  #edits = 0;

  /** A broker that has replicas but is not listed keeps them. */
  static *of(layout: Layout, listed: readonly PlanBroker[], leaderRacksOf?: LeaderRacksOf): Steps<Draft> {
    const byId = new Map(listed.map((broker) => [broker.brokerId, broker]));
    const ids = [...new Set([...layout.brokerIds, ...byId.keys()])];
    const brokers = ids.map((brokerId): PlanBroker => byId.get(brokerId) ?? { brokerId, rack: null, role: 'keep' });
    const zeros = (): Float64Array => new Float64Array(ids.length);
    const sums = { small: zeros(), large: zeros(), writes: zeros() };
    const smallBytes = Math.max(SMALL_BYTES, SMALL_PART_OF_MEAN * layout.meanBytes);
    yield* eachPartition(layout, (index) => {
      const bytes = layout.bytesOf(index);
      const loads = bytes < smallBytes ? sums.small : sums.large;
      const weight = bytes < smallBytes ? 1 : bytes;
      for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++) {
        const broker = layout.brokerAt(slot);
        if (broker === EMPTY) continue;
        loads[broker] = (loads[broker] as number) + weight;
        sums.writes[broker] = (sums.writes[broker] as number) + layout.writeRateOf(index);
      }
    });
    const racks = brokers.map(({ rack }) => rack);
    return new Draft(layout, brokers, sums, smallBytes, yield* RackRanks.of(layout, racks, leaderRacksOf));
  }

  private constructor(
    layout: Layout,
    brokers: readonly PlanBroker[],
    sums: Record<Measure, Float64Array>,
    smallBytes: number,
    ranks: RackRanks,
  ) {
    this.layout = layout;
    this.brokers = brokers;
    this.targets = brokers.flatMap(({ role }, broker) => (role === 'target' ? [broker] : []));
    this.racks = rackNumbers(brokers);
    this.ranks = ranks;
    this.targetSet = new BrokerSet(brokers.length, this.targets);
    const loadsOf = (measure: Measure): Loads => new Loads(sums[measure], this.targets);
    this.loads = { small: loadsOf('small'), large: loadsOf('large'), writes: loadsOf('writes') };
    this.#slots = layout.copySlots();
    this.topicReplicas = this.countByTopic('replicas');
    this.isBusy = sums.writes.reduce((sum, rate) => sum + rate, 0) > BUSY_WRITE_RATE * this.targets.length;
    this.#rackTargets = [...new Map(this.targets.map((broker) => [this.racks[broker], broker])).values()];
    this.#hasOneRack = this.racks.every((rack) => rack === 0);
    this.#fixed = new Uint8Array(layout.size);
    this.#touched = new Uint8Array(layout.size);
    this.#smallBytes = smallBytes;
    this.#bookings = brokers.map(() => new Map());
  }

  /** How often replicas were put or reordered. */
  get edits(): number {
    return this.#edits;
  }

  /** Whether the targets are in more than one rack. */
  get hasRacks(): boolean {
    return this.#rackTargets.length > 1;
  }

  countByTopic(counted: 'replicas' | 'leaders'): TopicCounts {
    return new TopicCounts(this.layout, this.#slots, this.brokers.length, counted);
  }

  classOf(index: number): SizeClass {
    return this.layout.bytesOf(index) < this.#smallBytes ? 'small' : 'large';
  }

  weightOf(index: number): number {
    return this.classOf(index) === 'small' ? 1 : this.layout.bytesOf(index);
  }

  weightIn(measure: Measure, index: number): number {
    if (measure === 'writes') return this.layout.writeRateOf(index);
    return this.classOf(index) === measure ? this.weightOf(index) : 0;
  }

  loadsOf(index: number): Loads {
    return this.classOf(index) === 'small' ? this.loads.small : this.loads.large;
  }

  brokerAt(slot: number): number {
    return this.#slots[slot] as number;
  }

  isTarget(broker: number): boolean {
    return broker !== EMPTY && this.targetSet.has(broker);
  }

  isFixed(index: number): boolean {
    return this.#fixed[index] === 1 || this.layout.isFixed(index);
  }

  /** Whether a slot of the partition was written. It may have its old replicas again. */
  isTouched(index: number): boolean {
    return this.#touched[index] === 1;
  }

  /** Like {@link eachPartition}, for the touched ones. In a large cluster, these are few. */
  *eachTouched(visit: (index: number) => void, isDone = (): boolean => false): Steps {
    for (let start = 0; start < this.layout.size && !isDone(); start += PARTITIONS_PER_STEP) {
      const touched = this.#touched.subarray(start, start + PARTITIONS_PER_STEP);
      for (let at = touched.indexOf(1); at !== -1; at = touched.indexOf(1, at + 1)) visit(start + at);
      yield null;
    }
  }

  fix(index: number): void {
    this.#fixed[index] = 1;
  }

  put(index: number, slot: number, broker: number): void {
    const before = this.brokerAt(slot);
    if (before !== EMPTY) this.#addLoad(index, before, -1);
    if (broker !== EMPTY) this.#addLoad(index, broker, 1);
    if (before !== EMPTY) this.#release(index, before);
    if (broker !== EMPTY) this.#book(index, broker);
    this.topicReplicas.noteMove(index, before, broker);
    this.#slots[slot] = broker;
    this.#touched[index] = 1;
    this.#edits++;
  }

  /** Undoes all edits. */
  *reset(): Steps {
    const { layout } = this;
    yield* this.eachTouched((index) => {
      for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
        this.put(index, slot, layout.brokerAt(slot));
      this.#touched[index] = 0;
    });
    this.#edits = 0;
  }

  /** Whether the broker has space for a replica of the partition, or has that replica already. */
  fits(index: number, broker: number): boolean {
    const { space } = this.brokers[broker] as PlanBroker;
    return space === undefined || space.fits(this.layout.bytesOf(index)) || this.isHome(index, broker);
  }

  /** What is missing for the new replicas, by broker id. */
  shortages(): Shortage[] {
    return this.brokers
      .flatMap(({ space }, broker) => space?.shortagesOf(this.#bookings[broker]?.values() ?? []) ?? [])
      .sort((a, b) => a.brokerId - b.brokerId);
  }

  #addLoad(index: number, broker: number, sign: 1 | -1): void {
    this.loadsOf(index).add(broker, sign * this.weightOf(index));
    const rate = this.layout.writeRateOf(index);
    if (rate > 0) this.loads.writes.add(broker, sign * rate);
  }

  #book(index: number, broker: number): void {
    const { space } = this.brokers[broker] as PlanBroker;
    if (space !== undefined && !this.isHome(index, broker))
      this.#bookings[broker]?.set(index, space.book(this.layout.bytesOf(index)));
  }

  #release(index: number, broker: number): void {
    const booking = this.#bookings[broker]?.get(index);
    if (booking === undefined) return;
    this.#bookings[broker]?.delete(index);
    this.brokers[broker]?.space?.release(booking);
  }

  /** Writes the same replicas in another order. */
  reorder(index: number, brokers: readonly number[]): void {
    const start = this.layout.startOf(index);
    for (let slot = start; slot < this.layout.endOf(index); slot++) this.#slots[slot] = brokers[slot - start] ?? EMPTY;
    this.#touched[index] = 1;
    this.#edits++;
  }

  /** The brokers of the partition now. */
  replicasOf(index: number): number[] {
    return brokersIn(this, this.layout, index);
  }

  /** The brokers of the partition before the plan. */
  formerReplicasOf(index: number): number[] {
    return brokersIn(this.layout, this.layout, index);
  }

  /** Whether the broker had a replica of the partition before the plan. */
  isHome(index: number, broker: number): boolean {
    for (let slot = this.layout.startOf(index); slot < this.layout.endOf(index); slot++)
      if (this.layout.brokerAt(slot) === broker) return true;
    return false;
  }

  /** Whether the broker has no replica of the partition, and has not lost one. */
  isFree(index: number, broker: number): boolean {
    const { layout } = this;
    for (let slot = layout.startOf(index), end = layout.endOf(index); slot < end; slot++)
      if (this.#slots[slot] === broker || (layout.brokerAt(slot) === broker && layout.isLost(slot))) return false;
    return true;
  }

  /** The number of the partition's replicas in the rack of this broker. */
  inRackOf(index: number, broker: number): number {
    const rack = this.racks[broker];
    let count = 0;
    for (let slot = this.layout.startOf(index), end = this.layout.endOf(index); slot < end; slot++) {
      const other = this.#slots[slot] as number;
      if (other !== EMPTY && this.racks[other] === rack) count++;
    }
    return count;
  }

  /** The fewest replicas of the partition in any rack that has a target. */
  fewestInRack(index: number): number {
    let fewest = Number.POSITIVE_INFINITY;
    for (let at = 0; at < this.#rackTargets.length && fewest > 0; at++)
      fewest = Math.min(fewest, this.inRackOf(index, this.#rackTargets[at] as number));
    return fewest;
  }

  /** The best rank among the targets that have a replica of the partition, apart from one broker. */
  bestRankOf(index: number, apartFrom: number = EMPTY): number {
    let best = Number.POSITIVE_INFINITY;
    for (let slot = this.layout.startOf(index), end = this.layout.endOf(index); slot < end; slot++) {
      const broker = this.brokerAt(slot);
      if (broker !== apartFrom && this.isTarget(broker)) best = Math.min(best, this.ranks.rankOf(index, broker));
    }
    return best;
  }

  /** Whether as good a rack can lead the partition after this move (invariant 2 of `rack-ranks.ts`). */
  keepsLeaderRack(index: number, from: number, to: number): boolean {
    const rank = this.ranks.rankOf(index, from);
    return this.ranks.rankOf(index, to) <= rank || this.bestRankOf(index, from) <= rank;
  }

  /** Whether the partition is in fewer racks than it is known to have been, and than its factor allows. */
  hasFewerRacks(index: number): boolean {
    if (this.#hasOneRack) return false;
    const count = (brokers: readonly number[]): number => new Set(brokers.map((broker) => this.racks[broker])).size;
    const known = this.formerReplicasOf(index).filter((broker) => this.brokers[broker]?.rack !== null);
    return count(this.replicasOf(index)) < Math.min(count(known), this.layout.factorOf(index));
  }
}

/** `isDone` is asked before each step, and ends the pass early. */
export function* eachPartition(layout: Layout, visit: (index: number) => void, isDone = (): boolean => false): Steps {
  for (let start = 0; start < layout.size && !isDone(); start += PARTITIONS_PER_STEP) {
    const end = Math.min(layout.size, start + PARTITIONS_PER_STEP);
    for (let index = start; index < end; index++) visit(index);
    yield null;
  }
}

function brokersIn(slots: Pick<Layout, 'brokerAt'>, layout: Layout, index: number): number[] {
  const brokers: number[] = [];
  for (let slot = layout.startOf(index); slot < layout.endOf(index); slot++)
    if (slots.brokerAt(slot) !== EMPTY) brokers.push(slots.brokerAt(slot));
  return brokers;
}

function rackNumbers(brokers: readonly PlanBroker[]): Int32Array {
  if (brokers.some(({ role, rack }) => role === 'target' && rack === null)) return new Int32Array(brokers.length);
  const names = [...new Set(brokers.map(({ rack }) => rack))];
  return Int32Array.from(brokers, ({ rack }) => names.indexOf(rack));
}
