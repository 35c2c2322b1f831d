/**
 * Kafka's striped replica placement. An object places the partitions of one topic, one after the other, straight into
 * columns.
 *
 * Invariants:
 * 1. The replicas of a partition are distinct.
 * 2. One of them is unfenced. Unless racks are preferred, that is the first, the preferred leader.
 * 3. A rack gets a second replica only when each rack with remaining brokers has one.
 * 4. Within a rack, fenced brokers come after all unfenced ones.
 * 5. The best preferred rack that has an unfenced broker gets a replica of each partition. Its brokers take turns,
 *    and so do the other racks.
 * 6. The replicas are in the order of the preferred racks. So a rack that is fenced now leads when it returns.
 */
import { assert } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { Random } from '../../base/random.ts';
import { rankIn } from '../../base/settings/leader-racks.ts';

/**
 * A registered broker that can get replicas. Brokers that are shutting down or have only cordoned directories are
 * excluded.
 */
export interface UsableBroker {
  readonly brokerId: number;
  readonly rack: string | null;
  readonly fenced: boolean;
}

/** Why `replicationFactor` replicas cannot be placed on `brokers`, or null if they can. */
export function placementProblem(brokers: readonly UsableBroker[], replicationFactor: number): Failure | null {
  if (replicationFactor > brokers.length) {
    return failure(
      'INVALID_REPLICATION_FACTOR',
      `the replication factor is ${replicationFactor}, but only ${brokers.length} broker(s) are registered and not ` +
        'shutting down, cordoned or decommissioned; register more brokers or ask for fewer replicas',
    );
  }
  if (brokers.every((broker) => broker.fenced)) {
    return failure(
      'INVALID_REPLICATION_FACTOR',
      `all ${brokers.length} registered broker(s) are fenced, so none could lead; wait until one is unfenced`,
    );
  }
  return null;
}

interface RackBrokers {
  readonly name: string | null;
  readonly unfenced: readonly number[];
  readonly fenced: readonly number[];
}

/** The usable brokers by rack. */
export interface BrokerLayout {
  /** Racks in order of name. Brokers without a rack form the first one. */
  readonly racks: readonly RackBrokers[];
  readonly unfencedCount: number;
}

/** The state returns the same list of usable brokers until one of them changes. */
const LAYOUTS = new WeakMap<readonly UsableBroker[], BrokerLayout>();

/** Groups and sorts the brokers. */
export function layoutOf(brokers: readonly UsableBroker[]): BrokerLayout {
  const known = LAYOUTS.get(brokers);
  if (known !== undefined) return known;
  const groups = new Map<string | null, UsableBroker[]>();
  for (const broker of brokers) {
    const group = groups.get(broker.rack);
    if (group === undefined) groups.set(broker.rack, [broker]);
    else group.push(broker);
  }
  const names = [...groups.keys()].sort(compareRacks);
  const ids = (rack: string | null, fenced: boolean): number[] =>
    (groups.get(rack) ?? [])
      .flatMap((broker) => (broker.fenced === fenced ? [broker.brokerId] : []))
      .sort((a, b) => a - b);
  const layout = {
    racks: names.map((rack) => ({ name: rack, unfenced: ids(rack, false), fenced: ids(rack, true) })),
    unfencedCount: brokers.filter((broker) => !broker.fenced).length,
  };
  LAYOUTS.set(brokers, layout);
  return layout;
}

/** Places the partitions of one topic, one after the other. Check {@link placementProblem} first. */
export class StripedReplicaPlacer {
  readonly #random: Random;
  /** The rack that gets the leaders (invariant 5); null: no rack is preferred. */
  readonly #leading: Rack | null;
  /** All other racks. */
  readonly #racks: readonly Rack[];
  /** By broker id; empty if no rack is preferred. */
  readonly #ranks = new Map<number, number>();
  readonly #order: number[];
  readonly #unfencedCount: number;
  #rackOffset: number;
  /** Never reset, unlike in KRaft: after a shuffle, a rack that was last used in round 0 must not seem used up. */
  #round = 0;

  /** `leaderRacks`: the racks that should lead, the best first. */
  constructor(layout: BrokerLayout, random: Random, leaderRacks: readonly string[] = []) {
    assert(layout.unfencedCount > 0, 'striped-replica-placer invariant 2: there is no unfenced broker');
    this.#random = random;
    const [leading] = leaderRacks.flatMap((name) =>
      layout.racks.filter((rack) => rack.name === name && rack.unfenced.length > 0),
    );
    const others = layout.racks.filter((rack) => rack !== leading);
    this.#leading = leading === undefined ? null : new Rack(leading.unfenced, leading.fenced, random);
    this.#racks = others.map((rack) => new Rack(rack.unfenced, rack.fenced, random));
    for (const { name, unfenced, fenced } of leaderRacks.length === 0 ? [] : layout.racks)
      for (const brokerId of [...unfenced, ...fenced]) this.#ranks.set(brokerId, rankIn(leaderRacks, name));
    this.#order = this.#racks.map((_, index) => index);
    this.#unfencedCount = layout.unfencedCount;
    this.#rackOffset = random.nextInt(Math.max(1, this.#racks.length));
  }

  /** Writes the replicas of the next partition to `out[at … at + replicationFactor)`, preferred leader first. */
  place(replicationFactor: number, out: Int32Array, at: number): void {
    if (this.#unfencedCount > 1 && this.#round > 0 && this.#round % this.#unfencedCount === 0) this.#shuffle();
    if (this.#leading === null) this.#placeStriped(replicationFactor, out, at);
    else this.#placeLedBy(this.#leading, replicationFactor, out, at);
    if (this.#ranks.size > 0) {
      const rankOf = (brokerId: number): number => this.#ranks.get(brokerId) as number;
      out.subarray(at, at + replicationFactor).sort((a, b) => rankOf(a) - rankOf(b)); // invariant 6
    }
    this.#round++;
    this.#rackOffset = (this.#rackOffset + 1) % Math.max(1, this.#racks.length);
  }

  #placeStriped(replicationFactor: number, out: Int32Array, at: number): void {
    const rackCount = this.#racks.length;
    let first = this.#rackOffset;
    let leader = this.#rackAt(first).nextUnfenced(this.#round);
    while (leader < 0) {
      first = (first + 1) % rackCount;
      leader = this.#rackAt(first).nextUnfenced(this.#round);
    }
    out[at] = leader;
    let placed = 1;
    let toSkip = first;
    for (let index = this.#rackOffset; placed < replicationFactor; index = (index + 1) % rackCount) {
      if (index === toSkip) {
        toSkip = -1;
        continue;
      }
      const broker = this.#rackAt(index).next(this.#round);
      if (broker >= 0) out[at + placed++] = broker;
    }
  }

  #placeLedBy(leading: Rack, replicationFactor: number, out: Int32Array, at: number): void {
    // At any other time, a shuffle would let some broker lead twice before another has had its turn.
    if (this.#round % leading.unfencedCount === 0) leading.shuffle(this.#random);
    out[at] = leading.nextUnfenced(this.#round);
    const others = this.#racks.length;
    for (let placed = 1, turn = 0; placed < replicationFactor; turn = (turn + 1) % (others + 1)) {
      const rack = turn === others ? leading : this.#rackAt((this.#rackOffset + turn) % others);
      const broker = rack.next(this.#round);
      if (broker >= 0) out[at + placed++] = broker;
    }
  }

  /**
   * Changes the order after each unfenced broker has had its turn. Otherwise, neighbours would share all their
   * partitions.
   */
  #shuffle(): void {
    shuffle(this.#order, this.#random);
    for (const rack of this.#racks) rack.shuffle(this.#random);
  }

  #rackAt(index: number): Rack {
    return this.#racks[this.#order[index] as number] as Rack;
  }
}

class Rack {
  readonly unfencedCount: number;
  readonly #unfenced: Ring;
  readonly #fenced: Ring;

  constructor(unfenced: readonly number[], fenced: readonly number[], random: Random) {
    this.unfencedCount = unfenced.length;
    this.#unfenced = new Ring(unfenced, random);
    this.#fenced = new Ring(fenced, random);
  }

  nextUnfenced(round: number): number {
    return this.#unfenced.next(round);
  }

  next(round: number): number {
    const broker = this.#unfenced.next(round);
    return broker >= 0 ? broker : this.#fenced.next(round);
  }

  shuffle(random: Random): void {
    this.#unfenced.shuffle(random);
    this.#fenced.shuffle(random);
  }
}

/** Brokers in a circle. Each round returns each of them once, and starts one position later than the previous round. */
class Ring {
  #brokers: readonly number[];
  #start: number;
  #taken = 0;
  #round = 0;

  constructor(brokers: readonly number[], random: Random) {
    this.#brokers = brokers;
    this.#start = brokers.length > 0 ? random.nextInt(brokers.length) : 0;
  }

  /** The next broker of this round; −1 if there are no more. */
  next(round: number): number {
    const size = this.#brokers.length;
    if (size === 0) return -1;
    if (this.#round !== round) {
      this.#round = round;
      this.#taken = 0;
      this.#start = (this.#start + 1) % size;
    }
    if (this.#taken >= size) return -1;
    return this.#brokers[(this.#start + this.#taken++) % size] as number;
  }

  shuffle(random: Random): void {
    const brokers = this.#brokers.slice(); // a copy, because the layout must stay sorted
    shuffle(brokers, random);
    this.#brokers = brokers;
  }
}

/** Brokers without a rack form a group, which is sorted first. */
function compareRacks(a: string | null, b: string | null): number {
  if (a === b) return 0;
  if (a === null) return -1;
  if (b === null) return 1;
  return a < b ? -1 : 1;
}

function shuffle(values: number[], random: Random): void {
  for (let i = values.length - 1; i > 0; i--) {
    const j = random.nextInt(i + 1);
    const held = values[i] as number;
    values[i] = values[j] as number;
    values[j] = held;
  }
}
