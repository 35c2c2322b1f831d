/**
 * Topics by name, id and number. A topic is a value: growth replaces it, so frozen views and the undo log may keep the
 * old one. Its partitions 0 … n − 1 are in extents of rows in the partition table.
 *
 * Invariants:
 * 1. A name, an id or a number identifies one topic.
 * 2. A number is reused only when the removal of its topic is stable.
 * 3. Extents follow each other in partition order without gaps.
 */
import { assert, broken } from '../base/assert.ts';
import type { Uuid } from '../base/uuid.ts';
import { CowMap, type MapView } from './cow-map.ts';
import { NameOrder, placeOf, type Sorting } from './name-order.ts';

/** Consecutive partitions in consecutive rows. */
export interface RowExtent {
  readonly firstPartition: number;
  readonly firstRow: number;
  readonly count: number;
}

/**
 * A topic as a value. Most topics have one extent, which is stored without an object, because there may be a million
 * topics.
 */
export class Topic {
  readonly name: string;
  readonly id: Uuid;
  /** Identifies the topic in the rows of its partitions. Valid only in this process. */
  readonly number: number;
  readonly partitionCount: number;
  readonly #firstRow: number;
  /** The extents after the first, or null. */
  readonly #further: readonly RowExtent[] | null;

  constructor(
    name: string,
    id: Uuid,
    number: number,
    partitionCount: number = 0,
    firstRow: number = -1,
    further: readonly RowExtent[] | null = null,
  ) {
    this.name = name;
    this.id = id;
    this.number = number;
    this.partitionCount = partitionCount;
    this.#firstRow = firstRow;
    this.#further = further;
  }

  /** In partition order; empty for a topic without partitions. */
  get extents(): readonly RowExtent[] {
    if (this.partitionCount === 0) return [];
    const second = this.#further?.[0];
    const first = { firstPartition: 0, firstRow: this.#firstRow, count: second?.firstPartition ?? this.partitionCount };
    return this.#further === null ? [first] : [first, ...this.#further];
  }

  /** The row after the last partition, where the topic should grow; −1 without partitions. */
  get rowAfter(): number {
    const last = this.#further?.at(-1);
    if (last !== undefined) return last.firstRow + last.count;
    return this.partitionCount === 0 ? -1 : this.#firstRow + this.partitionCount;
  }

  /** The topic with `count` more partitions, in the rows from `firstRow` on. */
  grown(count: number, firstRow: number): Topic {
    const { name, id, number, partitionCount } = this;
    const total = partitionCount + count;
    if (partitionCount === 0) return new Topic(name, id, number, total, firstRow);
    const last = this.#further?.at(-1);
    if (firstRow !== this.rowAfter) {
      const added = { firstPartition: partitionCount, firstRow, count };
      return new Topic(name, id, number, total, this.#firstRow, [...(this.#further ?? []), added]);
    }
    if (last === undefined) return new Topic(name, id, number, total, this.#firstRow);
    const longer = { ...last, count: last.count + count };
    return new Topic(name, id, number, total, this.#firstRow, [...(this.#further ?? []).slice(0, -1), longer]);
  }

  /** The row of a partition, or −1. */
  rowOf(partition: number): number {
    if (!(partition >= 0 && partition < this.partitionCount)) return -1;
    for (const extent of this.#further ?? []) {
      const at = partition - extent.firstPartition;
      if (at >= 0 && at < extent.count) return extent.firstRow + at;
    }
    return this.#firstRow + partition;
  }
}

/** Read access to the topics, live or frozen. */
export interface TopicsView {
  readonly size: number;
  byId(id: Uuid): Topic | undefined;
  byName(name: string): Topic | undefined;
  byNumber(number: number): Topic | undefined;
  /** In no particular order. */
  all(): IterableIterator<Topic>;
  /** The topics from this name on, in ascending order of name. They must not change until the iteration ends. */
  inNameOrder(from: string): Sorting<Iterable<Topic>>;
  /** For iteration in steps: the number of shards, and the topics in one. */
  readonly shardCount: number;
  shard(index: number): ReadonlyMap<string, Topic>;
}

/** The row of a partition, or −1. */
export function rowOf(topic: Topic, partition: number): number {
  return topic.rowOf(partition);
}

/** The partition in a row of this topic. */
export function partitionOf(topic: Topic, row: number): number {
  for (const extent of topic.extents) {
    const at = row - extent.firstRow;
    if (at >= 0 && at < extent.count) return extent.firstPartition + at;
  }
  broken(`row ${row} does not belong to topic ${topic.name}`);
}

/** The name as used to find collisions: metric names cannot tell "." from "_". */
export function collisionKey(name: string): string {
  // Long names have many dots, and then need no copy.
  return name.includes('_') ? name.replaceAll('_', '.') : name;
}

class TopicShards implements TopicsView {
  readonly #byId: MapView<Topic>;
  readonly #numbersByName: MapView<number>;
  readonly #byNumber: readonly (Topic | undefined)[];
  protected readonly order: NameOrder;
  /** Counts the topics that were added or removed. */
  protected version: number;

  constructor(
    byId: MapView<Topic>,
    numbersByName: MapView<number>,
    byNumber: readonly (Topic | undefined)[],
    order: NameOrder,
    version: number,
  ) {
    this.order = order;
    this.version = version;
    this.#byId = byId;
    this.#numbersByName = numbersByName;
    this.#byNumber = byNumber;
  }

  get size(): number {
    return this.#byId.size;
  }

  byId(id: Uuid): Topic | undefined {
    return this.#byId.get(id);
  }

  byName(name: string): Topic | undefined {
    const number = this.#numbersByName.get(name);
    return number === undefined ? undefined : this.#byNumber[number];
  }

  byNumber(number: number): Topic | undefined {
    return this.#byNumber[number];
  }

  all(): IterableIterator<Topic> {
    return this.#byId.values();
  }

  *inNameOrder(from: string): Sorting<Iterable<Topic>> {
    const numbers = yield* this.order.numbersOf(this.version, this.#byNumber);
    return this.#topicsOf(numbers, placeOf(from, numbers, this.#byNumber));
  }

  *#topicsOf(numbers: readonly number[], from: number): Generator<Topic> {
    for (let at = from; at < numbers.length; at++) yield this.#byNumber[numbers[at] as number] as Topic;
  }

  get shardCount(): number {
    return this.#byId.shardCount;
  }

  shard(index: number): ReadonlyMap<string, Topic> {
    return this.#byId.shard(index);
  }
}

export class TopicTable extends TopicShards {
  readonly #topics: CowMap<Topic>;
  readonly #numbersByName: CowMap<number>;
  readonly #byNumber: (Topic | undefined)[];
  readonly #freeNumbers: number[] = [];
  /** Names with a "." or "_", by collision key. Other names cannot collide. */
  readonly #collisions = new Map<string, readonly string[]>();

  constructor() {
    const topics = new CowMap<Topic>();
    const numbersByName = new CowMap<number>();
    const byNumber: (Topic | undefined)[] = [];
    super(topics, numbersByName, byNumber, new NameOrder(), 0);
    this.#topics = topics;
    this.#numbersByName = numbersByName;
    this.#byNumber = byNumber;
  }

  /** Changes whenever a topic is added or removed. */
  get additions(): number {
    return this.version;
  }

  /** An existing name, other than `name`, that looks the same in metrics; or null. */
  collidingName(name: string): string | null {
    return this.#collisions.get(collisionKey(name))?.find((other) => other !== name) ?? null;
  }

  /** All names that {@link collidingName} compares. */
  comparedNames(): readonly string[] {
    return [...this.#collisions.values()].flat();
  }

  /** Allocates a number that no topic has. */
  takeNumber(): number {
    return this.#freeNumbers.pop() ?? this.#byNumber.push(undefined) - 1;
  }

  /** Frees a number. The caller ensures invariant 2. */
  releaseNumber(number: number): void {
    assert(
      this.#byNumber[number] === undefined,
      'topics invariant 2: cannot release the number of a topic that still exists',
    );
    this.#freeNumbers.push(number);
  }

  /** Adds a new topic. */
  add(topic: Topic): void {
    const isNew = this.#topics.set(topic.id, topic) && this.#numbersByName.set(topic.name, topic.number);
    assert(
      isNew && this.#byNumber[topic.number] === undefined,
      'topics invariant 1: cannot add a topic that already exists',
    );
    this.#byNumber[topic.number] = topic;
    this.version++;
    if (!canCollide(topic.name)) return;
    const key = collisionKey(topic.name);
    this.#collisions.set(key, [...(this.#collisions.get(key) ?? []), topic.name]);
  }

  /** Replaces the topic with the same name, id and number. */
  replace(topic: Topic): void {
    const before = this.#byNumber[topic.number];
    assert(
      before?.id === topic.id && before.name === topic.name,
      'topics invariant 1: a topic can be replaced only by a newer version of itself',
    );
    this.#topics.set(topic.id, topic);
    this.#byNumber[topic.number] = topic;
  }

  /** Removes a topic. Its number stays allocated until {@link releaseNumber}. */
  remove(topic: Topic): void {
    const isHere = this.#topics.delete(topic.id) && this.#numbersByName.delete(topic.name);
    assert(isHere, 'topics invariant 1: cannot remove a topic that does not exist');
    this.#byNumber[topic.number] = undefined;
    this.version++;
    if (!canCollide(topic.name)) return;
    const key = collisionKey(topic.name);
    const left = (this.#collisions.get(key) ?? []).filter((name) => name !== topic.name);
    if (left.length === 0) this.#collisions.delete(key);
    else this.#collisions.set(key, left);
  }

  /** A view that does not change with later writes. */
  freeze(): TopicsView {
    return new TopicShards(
      this.#topics.freeze(),
      this.#numbersByName.freeze(),
      this.#byNumber.slice(),
      this.order,
      this.version,
    );
  }
}

function canCollide(name: string): boolean {
  return name.includes('.') || name.includes('_');
}
