/**
 * A map in shards, for maps with an entry per topic. With a million entries, an ordinary map cannot do three things
 * within a step of 5 ms: be frozen (copy on write, one shard at a time), grow (each shard grows alone) and be iterated
 * in steps.
 *
 * Invariants:
 * 1. A shard that a frozen view holds is never written. The first write after a freeze copies it.
 * 2. `used` has the numbers of all shards that were ever written, in order. Iteration visits only these, so a small map
 *    costs only what it holds.
 */
const SHARD_BITS = 10;
const SHARDS = 1 << SHARD_BITS;

/** Read access to a map, live or frozen. */
export interface MapView<V> {
  readonly size: number;
  get(key: string): V | undefined;
  has(key: string): boolean;
  values(): IterableIterator<V>;
  /** The number of shards, for iteration in steps. The map must not be written meanwhile. */
  readonly shardCount: number;
  /** The entries of one shard, by its position in the iteration. */
  shard(index: number): ReadonlyMap<string, V>;
}

const EMPTY: ReadonlyMap<string, never> = new Map<string, never>();

class Shards<V> implements MapView<V> {
  protected readonly shards: (Map<string, V> | undefined)[];
  protected readonly used: number[];
  protected count: number;

  constructor(shards: (Map<string, V> | undefined)[], used: number[], count: number) {
    this.shards = shards;
    this.used = used;
    this.count = count;
  }

  get size(): number {
    return this.count;
  }

  get shardCount(): number {
    return this.used.length;
  }

  get(key: string): V | undefined {
    return this.shards[shardOf(key)]?.get(key);
  }

  has(key: string): boolean {
    return this.shards[shardOf(key)]?.has(key) ?? false;
  }

  shard(index: number): ReadonlyMap<string, V> {
    return this.shards[this.used[index] ?? -1] ?? EMPTY;
  }

  *values(): IterableIterator<V> {
    // A copy, because the caller may write while it iterates.
    for (const index of this.used.slice()) yield* this.shards[index]?.values() ?? [];
  }
}

/** The live map. */
export class CowMap<V> extends Shards<V> {
  /** 1: a frozen view may hold the shard. */
  readonly #frozen = new Uint8Array(SHARDS);

  constructor() {
    super(new Array<Map<string, V> | undefined>(SHARDS).fill(undefined), [], 0);
  }

  /** Returns whether the key is new. */
  set(key: string, value: V): boolean {
    const shard = this.#writable(shardOf(key));
    const before = shard.size;
    shard.set(key, value);
    const isNew = shard.size > before;
    if (isNew) this.count++;
    return isNew;
  }

  delete(key: string): boolean {
    if (!this.has(key)) return false;
    this.#writable(shardOf(key)).delete(key);
    this.count--;
    return true;
  }

  /** A view that does not change with later writes. */
  freeze(): MapView<V> {
    this.#frozen.fill(1);
    return new Shards(this.shards.slice(), this.used.slice(), this.count);
  }

  #writable(index: number): Map<string, V> {
    let shard = this.shards[index];
    if (shard === undefined) {
      shard = new Map();
      this.shards[index] = shard;
      this.#use(index);
    } else if (this.#frozen[index] === 1) {
      shard = new Map(shard); // invariant 1
      this.shards[index] = shard;
    }
    this.#frozen[index] = 0;
    return shard;
  }

  #use(index: number): void {
    const place = this.used.findLastIndex((other) => other < index) + 1;
    this.used.splice(place, 0, index);
  }
}

const SHORT_KEY = 8;

/** One record looks up the same name several times, also in different maps. */
let lastKey = '';
let lastShard = hashOf(lastKey);

function shardOf(key: string): number {
  // Lookups of a topic's config alternate with those of the brokers' default, which must not displace the topic.
  if (key.length <= SHORT_KEY) return hashOf(key);
  if (key !== lastKey) {
    lastKey = key;
    lastShard = hashOf(key);
  }
  return lastShard;
}

/** FNV-1a, with the high bits mixed into the low ones. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  return (hash ^ (hash >>> SHARD_BITS) ^ (hash >>> (2 * SHARD_BITS))) & (SHARDS - 1);
}
