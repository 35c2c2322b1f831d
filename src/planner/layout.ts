/** The input of the planner: partitions and their replicas, in columns. A million partitions take about 30 MiB. */

export interface LayoutPartition {
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
  /** The size of one replica. Default: 0. */
  readonly bytes?: number;
  /** The number of replicas that it should have. Default: as many as it has. */
  readonly factor?: number;
  /** It counts for the load of its brokers, but must not change. */
  readonly fixed?: boolean;
  /** Brokers whose replica of this partition must go to another broker. */
  readonly lost?: readonly number[];
  /** Brokers whose replica is not in sync. A lower factor drops these first. */
  readonly lagging?: readonly number[];
}

/** The indexes from `start` up to, but without, `end`. */
export interface IndexRange {
  readonly start: number;
  readonly end: number;
}

/** The content of a slot without a replica. */
export const EMPTY = -1;

const LOST = 1;
const LAGGING = 2;
const USUAL_FACTOR = 3;

/** Each partition has a range of slots: one for each replica, and empty ones if its factor rises. */
export class Layout {
  /** Each broker that has a replica. Slots contain indexes of this list. */
  readonly brokerIds: number[] = [];
  readonly #numberOf = new Map<number, number>();
  #size = 0;
  #totalBytes = 0;
  #ends: Int32Array;
  #bytes: Float64Array;
  /** 0: the partition is fixed. */
  #factors: Uint16Array;
  #slots: Int32Array;
  #marks: Uint8Array;
  /** 1: the partition is in the same topic as the one before it. */
  #continuesTopic: Uint8Array;
  #lastTopic: string | number | null = null;
  #writeRates: Float64Array | null = null;

  /** `partitions`: how many are expected. That saves copies of the columns; more may be added. */
  constructor(partitions = 0) {
    this.#ends = new Int32Array(partitions);
    this.#bytes = new Float64Array(partitions);
    this.#factors = new Uint16Array(partitions);
    this.#slots = new Int32Array(USUAL_FACTOR * partitions);
    this.#marks = new Uint8Array(USUAL_FACTOR * partitions);
    this.#continuesTopic = new Uint8Array(partitions);
  }

  get size(): number {
    return this.#size;
  }

  get meanBytes(): number {
    return this.#totalBytes / Math.max(1, this.#size);
  }

  /**
   * Returns the index of the partition. Partitions that follow each other with the same `topic` are spread as one
   * topic. null: the partition is a topic of its own.
   */
  add(partition: LayoutPartition, topic: string | number | null = null): number {
    const { replicas, bytes = 0, factor = replicas.length, fixed = false, lost, lagging } = partition;
    const index = this.#size++;
    const start = this.startOf(index);
    const end = start + Math.max(replicas.length, factor);
    this.#reserve(end);
    this.#ends[index] = end;
    this.#bytes[index] = bytes;
    this.#totalBytes += bytes;
    this.#continuesTopic[index] = Number(topic !== null && topic === this.#lastTopic);
    this.#lastTopic = topic;
    this.#factors[index] = fixed ? 0 : factor;
    for (let slot = start; slot < end; slot++) {
      const id = replicas[slot - start];
      this.#slots[slot] = id === undefined ? EMPTY : this.#numberFor(id);
      if (id !== undefined) this.#marks[slot] = (lost?.includes(id) ? LOST : 0) | (lagging?.includes(id) ? LAGGING : 0);
    }
    return index;
  }

  /** For a size that was not known when the partition was added. */
  setBytes(index: number, bytes: number): void {
    this.#totalBytes += bytes - this.bytesOf(index);
    this.#bytes[index] = bytes;
  }

  /** The bytes per second that are written to one replica of each partition, by index. Call it after the last `add`. */
  setWriteRates(rates: Float64Array): void {
    // Sums of whole numbers are exact, in whatever order the plan adds and subtracts.
    this.#writeRates = rates.map(Math.round);
  }

  writeRateOf(index: number): number {
    return this.#writeRates?.[index] ?? 0;
  }

  /** The partitions of the topic of this one. It takes as long as there are such partitions. */
  topicOf(index: number): IndexRange {
    let start = index;
    let end = index + 1;
    while (this.#continuesTopic[start] === 1) start--;
    while (end < this.#size && this.#continuesTopic[end] === 1) end++;
    return { start, end };
  }

  *topics(): Generator<IndexRange> {
    for (let start = 0; start < this.#size;) {
      const topic = this.topicOf(start);
      yield topic;
      start = topic.end;
    }
  }

  isOnlyOfTopic(index: number): boolean {
    return this.#continuesTopic[index] === 0 && this.#continuesTopic[index + 1] !== 1;
  }

  /** The broker ids that the partition was added with. */
  replicasOf(index: number): number[] {
    const ids: number[] = [];
    for (let slot = this.startOf(index); slot < this.endOf(index); slot++)
      if (this.brokerAt(slot) !== EMPTY) ids.push(this.brokerIds[this.brokerAt(slot)] as number);
    return ids;
  }

  bytesOf(index: number): number {
    return this.#bytes[index] as number;
  }

  factorOf(index: number): number {
    return this.#factors[index] as number;
  }

  isFixed(index: number): boolean {
    return this.#factors[index] === 0;
  }

  startOf(index: number): number {
    return index === 0 ? 0 : (this.#ends[index - 1] as number);
  }

  endOf(index: number): number {
    return this.#ends[index] as number;
  }

  brokerAt(slot: number): number {
    return this.#slots[slot] as number;
  }

  isLost(slot: number): boolean {
    return ((this.#marks[slot] as number) & LOST) !== 0;
  }

  isLagging(slot: number): boolean {
    return ((this.#marks[slot] as number) & LAGGING) !== 0;
  }

  copySlots(): Int32Array {
    return this.#slots.slice(0, this.startOf(this.#size));
  }

  #numberFor(brokerId: number): number {
    const known = this.#numberOf.get(brokerId);
    if (known !== undefined) return known;
    this.#numberOf.set(brokerId, this.brokerIds.length);
    return this.brokerIds.push(brokerId) - 1;
  }

  #reserve(slots: number): void {
    if (this.#size > this.#ends.length) {
      this.#ends = filled(new Int32Array(2 * this.#size), this.#ends);
      this.#bytes = filled(new Float64Array(2 * this.#size), this.#bytes);
      this.#factors = filled(new Uint16Array(2 * this.#size), this.#factors);
      this.#continuesTopic = filled(new Uint8Array(2 * this.#size), this.#continuesTopic);
    }
    if (slots > this.#slots.length) {
      this.#slots = filled(new Int32Array(2 * slots), this.#slots);
      this.#marks = filled(new Uint8Array(2 * slots), this.#marks);
    }
  }
}

function filled<T extends { set(values: ArrayLike<number>): void }>(larger: T, values: ArrayLike<number>): T {
  larger.set(values);
  return larger;
}
