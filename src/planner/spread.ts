/**
 * Places items on brokers: first as evenly as the rules allow, then with as few items as possible moved from their old
 * places.
 *
 * Rules: an item is on a broker at most once. Its places are in as many racks as possible, and no rack has two more
 * than another that could take more. An item is at home on the brokers where it was before.
 *
 * Algorithm: missing places go to the broker with the fewest items; then items move from the brokers with the most to
 * those with the fewest. Further improvements are cycles of moves with a negative cost (in the residual graph of a
 * minimum-cost flow, with the brokers as nodes). They are carried out until there is none.
 */

/**
 * Limit for the search for cycles: number of items and pairs of brokers that are examined, some seconds. Only very
 * large plans reach it.
 */
const MAX_WORK = 400_000_000;

export interface SpreadOptions {
  readonly items: number;
  readonly brokers: number;
  /** The rack of each broker, numbered from 0. */
  readonly rackOf: readonly number[];
  /** Whether an item may be on a broker at all. */
  readonly allows: (item: number, broker: number) => boolean;
}

interface Move {
  readonly item: number;
  readonly from: number;
  readonly to: number;
}

export class Spread {
  readonly #items: number;
  readonly #brokers: number;
  readonly #racks: number;
  readonly #rackOf: readonly number[];
  readonly #allows: SpreadOptions['allows'];
  /** By item and broker: 1 if the item is there. */
  readonly #on: Uint8Array;
  readonly #home: Uint8Array;
  /** Number of places by item and rack. */
  readonly #inRack: Uint8Array;
  readonly #load: Int32Array;
  #places = 0;
  /** Items that are no longer moved between racks, because such moves excluded each other. */
  readonly #keptInRack = new Set<number>();

  constructor({ items, brokers, rackOf, allows }: SpreadOptions) {
    this.#items = items;
    this.#brokers = brokers;
    this.#racks = Math.max(0, ...rackOf) + 1;
    this.#rackOf = rackOf;
    this.#allows = allows;
    this.#on = new Uint8Array(items * brokers);
    this.#home = new Uint8Array(items * brokers);
    this.#inRack = new Uint8Array(items * this.#racks);
    this.#load = new Int32Array(brokers);
  }

  /** Places an item where it was before. It stays there unless there is a reason to move it. */
  keep(item: number, broker: number): void {
    this.#home[item * this.#brokers + broker] = 1;
    this.#put(item, broker);
  }

  /** Adds a place for the item; false: there is none. */
  add(item: number): boolean {
    const broker = this.#emptiest(item);
    if (broker !== -1) this.#put(item, broker);
    return broker !== -1;
  }

  has(item: number, broker: number): boolean {
    return this.#on[item * this.#brokers + broker] === 1;
  }

  /** Evens out all places. Call this once every item has all its places. */
  even(): void {
    for (let item = 0; item < this.#items; item++) this.#spreadOverRacks(item);
    this.#moveDirectly();
    for (let work = MAX_WORK; work > 0; ) {
      const { cycle, cost } = this.#cheapCycle();
      if (cycle === null) return;
      this.#follow(cycle);
      work -= cost;
    }
  }

  #put(item: number, broker: number): void {
    this.#on[item * this.#brokers + broker] = 1;
    this.#count(item, broker, 1);
    this.#places++;
  }

  #move({ item, from, to }: Move): void {
    this.#on[item * this.#brokers + from] = 0;
    this.#on[item * this.#brokers + to] = 1;
    this.#count(item, from, -1);
    this.#count(item, to, 1);
  }

  #count(item: number, broker: number, by: number): void {
    const at = item * this.#racks + (this.#rackOf[broker] as number);
    this.#inRack[at] = (this.#inRack[at] as number) + by;
    this.#load[broker] = (this.#load[broker] as number) + by;
  }

  #rackCount(item: number, broker: number): number {
    return this.#inRack[item * this.#racks + (this.#rackOf[broker] as number)] as number;
  }

  #isFree(item: number, broker: number): boolean {
    return !this.has(item, broker) && this.#allows(item, broker);
  }

  /**
   * The best new broker for the item: in the rack with the fewest of its places, the broker with the fewest items; −1:
   * none.
   */
  #emptiest(item: number): number {
    let best = -1;
    for (let broker = 0; broker < this.#brokers; broker++) {
      if (!this.#isFree(item, broker)) continue;
      const better = best === -1 ? -1 : this.#rackCount(item, broker) - this.#rackCount(item, best);
      if (better < 0 || (better === 0 && (this.#load[broker] as number) < (this.#load[best] as number))) best = broker;
    }
    return best;
  }

  #spreadOverRacks(item: number): void {
    for (;;) {
      const to = this.#emptiest(item);
      if (to === -1) return;
      let from = -1;
      for (let broker = 0; broker < this.#brokers; broker++) {
        if (!this.has(item, broker) || this.#rackCount(item, broker) < this.#rackCount(item, to) + 2) continue;
        if (from === -1 || (this.#load[broker] as number) > (this.#load[from] as number)) from = broker;
      }
      if (from === -1) return;
      this.#move({ item, from, to });
    }
  }

  /** Whether the item may move without making its distribution over racks less even. */
  #may(item: number, from: number, to: number): boolean {
    if (!this.#isFree(item, to)) return false;
    if (this.#rackOf[from] === this.#rackOf[to]) return true;
    return this.#rackCount(item, from) > this.#rackCount(item, to) && !this.#keptInRack.has(item);
  }

  /** Moves items from the brokers with the most to those with the fewest, first those that are not at home. */
  #moveDirectly(): void {
    const onBroker = Array.from(this.#load, (): [misplaced: number[], atHome: number[]] => [[], []]);
    for (let item = 0; item < this.#items; item++) {
      for (let broker = 0; broker < this.#brokers; broker++) {
        if (this.has(item, broker)) onBroker[broker]?.[this.#home[item * this.#brokers + broker] as 0 | 1].push(item);
      }
    }
    for (;;) {
      const [from, to] = this.#extremes();
      if ((this.#load[from] as number) - (this.#load[to] as number) < 2) return;
      const list = onBroker[from]?.find((items) => items.some((item) => this.#may(item, from, to)));
      const at = list?.findIndex((item) => this.#may(item, from, to)) ?? -1;
      const item = list?.[at];
      if (list === undefined || item === undefined) return;
      list[at] = list.at(-1) as number;
      list.pop();
      this.#move({ item, from, to });
      onBroker[to]?.[this.#home[item * this.#brokers + to] as 0 | 1].push(item);
    }
  }

  #extremes(): readonly [fullest: number, emptiest: number] {
    let [max, min] = [0, 0];
    for (let broker = 1; broker < this.#brokers; broker++) {
      if ((this.#load[broker] as number) > (this.#load[max] as number)) max = broker;
      if ((this.#load[broker] as number) < (this.#load[min] as number)) min = broker;
    }
    return [max, min];
  }

  /**
   * Finds moves that together are an improvement, or null. The nodes are the brokers, and a last one for the outside:
   * an edge from there removes an item from a broker's load, an edge to there adds one. Loads count squared, and more
   * than all homes together.
   */
  #cheapCycle(): { readonly cycle: readonly Move[] | null; readonly cost: number } {
    const { items, costs } = this.#cheapestMoves();
    const outside = this.#brokers;
    const nodes = this.#brokers + 1;
    const distance = new Float64Array(nodes);
    const before = new Int32Array(nodes).fill(-1);
    let work = this.#places * this.#brokers;
    let last = -1;
    for (let pass = 0; pass < nodes; pass++) {
      last = -1;
      work += nodes * nodes;
      for (let from = 0; from < nodes; from++) {
        for (let to = 0; to < nodes; to++) {
          const cost = costs[from * nodes + to] as number;
          if ((distance[from] as number) + cost >= (distance[to] as number)) continue;
          distance[to] = (distance[from] as number) + cost;
          before[to] = from;
          last = to;
        }
      }
      if (last === -1) return { cycle: null, cost: work };
    }
    // A node whose distance still decreases leads back to a cycle.
    for (let step = 0; step < nodes; step++) last = before[last] as number;
    const cycle: Move[] = [];
    for (let to = last, first = true; first || to !== last; first = false) {
      const from = before[to] as number;
      if (from !== outside && to !== outside) cycle.push({ item: items[from * nodes + to] as number, from, to });
      to = from;
    }
    return { cycle, cost: work };
  }

  /** For each pair of nodes, the cheapest move and its cost. */
  #cheapestMoves(): { readonly items: Int32Array; readonly costs: Float64Array } {
    const nodes = this.#brokers + 1;
    const items = new Int32Array(nodes * nodes).fill(-1);
    const costs = new Float64Array(nodes * nodes).fill(Number.POSITIVE_INFINITY);
    for (let item = 0; item < this.#items; item++) {
      for (let from = 0; from < this.#brokers; from++) {
        if (!this.has(item, from)) continue;
        const leaving = this.#home[item * this.#brokers + from] as number;
        for (let to = 0; to < this.#brokers; to++) {
          const cost = leaving - (this.#home[item * this.#brokers + to] as number);
          if (cost >= (costs[from * nodes + to] as number) || !this.#may(item, from, to)) continue;
          items[from * nodes + to] = item;
          costs[from * nodes + to] = cost;
        }
      }
    }
    const weight = 2 * (this.#places + this.#brokers) + 1;
    for (let broker = 0; broker < this.#brokers; broker++) {
      const load = this.#load[broker] as number;
      costs[broker * nodes + this.#brokers] = weight * (2 * load + 1);
      if (load > 0) costs[this.#brokers * nodes + broker] = -weight * (2 * load - 1);
    }
    return { items, costs };
  }

  /** Carries out all the moves, or none if two moves of one item between racks exclude each other. */
  #follow(cycle: readonly Move[]): void {
    const done: Move[] = [];
    for (const move of cycle) {
      if (!this.#may(move.item, move.from, move.to)) {
        for (const { item, from, to } of done.reverse()) this.#move({ item, from: to, to: from });
        this.#keptInRack.add(move.item);
        return;
      }
      this.#move(move);
      done.push(move);
    }
  }
}
