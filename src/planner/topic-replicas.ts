/**
 * The partitions of one topic by broker, as they were when they were added. A plan adds every replica of a large
 * cluster, but looks at few brokers of each topic. So these are linked lists in arrays that serve all topics.
 */

const NONE = -1;

export class TopicReplicas {
  /** Those that have any replica, in the order of their first. */
  #brokers: number[] = [];
  /** By broker: its last entry. */
  readonly #last: Int32Array;
  /** By entry: the partition, and the entry before it of the same broker. */
  readonly #indexes: number[] = [];
  readonly #previous: number[] = [];
  #size = 0;

  constructor(brokerCount: number) {
    this.#last = new Int32Array(brokerCount).fill(NONE);
  }

  get brokers(): readonly number[] {
    return this.#brokers;
  }

  clear(): void {
    for (const broker of this.#brokers) this.#last[broker] = NONE;
    this.#brokers = [];
    this.#size = 0;
  }

  add(broker: number, index: number): void {
    const previous = this.#last[broker] as number;
    if (previous === NONE) this.#brokers.push(broker);
    this.#indexes[this.#size] = index;
    this.#previous[this.#size] = previous;
    this.#last[broker] = this.#size++;
  }

  /** In the order in which they were added. */
  indexesOf(broker: number): number[] {
    const indexes: number[] = [];
    for (let entry = this.#last[broker] as number; entry !== NONE; entry = this.#previous[entry] as number)
      indexes.push(this.#indexes[entry] as number);
    return indexes.reverse();
  }
}
