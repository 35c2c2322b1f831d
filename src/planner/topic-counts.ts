/**
 * How many replicas, or preferred leaders, of a topic each broker has. It keeps the counts of one topic at a time, so
 * callers go topic by topic. Then neither time nor memory grows with topics times brokers.
 */
import type { BrokerSet } from './broker-set.ts';
import { EMPTY, type IndexRange, type Layout } from './layout.ts';

export interface CountRange {
  readonly min: number;
  readonly max: number;
}

export class TopicCounts {
  readonly #layout: Layout;
  readonly #slots: Int32Array;
  readonly #counted: 'replicas' | 'leaders';
  /** By broker number. */
  readonly #counts: Int32Array;
  /** Its first `#holderCount` items are the brokers whose count is not 0. */
  readonly #holders: Int32Array;
  #holderCount = 0;
  #topic: IndexRange = { start: 0, end: 0 };

  /** `slots`: the present replicas, in the slots of the layout. `brokers`: how many there are. */
  constructor(layout: Layout, slots: Int32Array, brokers: number, counted: 'replicas' | 'leaders') {
    this.#layout = layout;
    this.#slots = slots;
    this.#counted = counted;
    this.#holders = new Int32Array(brokers);
    this.#counts = new Int32Array(brokers);
  }

  /** The broker's count in the topic of this partition. */
  of(index: number, broker: number): number {
    if (!this.#covers(index)) this.#count(index);
    return this.#counts[broker] as number;
  }

  /** The same for all brokers. It is valid until the next call for another topic. */
  byBroker(index: number): ArrayLike<number> {
    if (!this.#covers(index)) this.#count(index);
    return this.#counts;
  }

  /** The sum for all brokers in the topic of this partition. */
  totalOf(index: number): number {
    if (!this.#covers(index)) this.#count(index);
    let total = 0;
    for (let at = 0; at < this.#holderCount; at++) total += this.#counts[this.#holders[at] as number] as number;
    return total;
  }

  /** The lowest and the highest count of these brokers in the topic of this partition. */
  rangeOf(index: number, brokers: BrokerSet): CountRange {
    if (!this.#covers(index)) this.#count(index);
    let min = 0;
    let max = 0;
    let seen = 0;
    for (let at = 0; at < this.#holderCount; at++) {
      const broker = this.#holders[at] as number;
      if (!brokers.has(broker)) continue;
      const count = this.#counts[broker] as number;
      if (seen++ === 0 || count < min) min = count;
      if (count > max) max = count;
    }
    return { min: seen < brokers.size ? 0 : min, max };
  }

  /** Whether the topic is at least as even as before if this partition goes from one broker to the other. */
  staysEven(index: number, from: number, to: number): boolean {
    return this.#layout.isOnlyOfTopic(index) || this.of(index, from) > this.of(index, to);
  }

  /** Must be called for every change of the slots. Either broker may be EMPTY. */
  noteMove(index: number, from: number, to: number): void {
    if (!this.#covers(index)) return;
    this.#remove(from);
    this.#add(to);
  }

  #covers(index: number): boolean {
    return index >= this.#topic.start && index < this.#topic.end;
  }

  #count(member: number): void {
    const layout = this.#layout;
    for (let at = 0; at < this.#holderCount; at++) this.#counts[this.#holders[at] as number] = 0;
    this.#holderCount = 0;
    this.#topic = layout.topicOf(member);
    const { start, end } = this.#topic;
    if (this.#counted === 'replicas') {
      for (let slot = layout.startOf(start), last = layout.startOf(end); slot < last; slot++)
        this.#add(this.#slots[slot] as number);
      return;
    }
    for (let index = start; index < end; index++) {
      const slot = layout.startOf(index);
      if (slot < layout.endOf(index)) this.#add(this.#slots[slot] as number);
    }
  }

  #add(broker: number): void {
    if (broker === EMPTY) return;
    const before = this.#counts[broker] as number;
    this.#counts[broker] = before + 1;
    if (before === 0) this.#holders[this.#holderCount++] = broker;
  }

  #remove(broker: number): void {
    if (broker === EMPTY) return;
    const before = this.#counts[broker] as number;
    this.#counts[broker] = before - 1;
    if (before === 1) this.#holders[this.#holders.indexOf(broker)] = this.#holders[--this.#holderCount] as number;
  }
}
