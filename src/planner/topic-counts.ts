/**
 * How many replicas, or preferred leaders, of a topic each broker has. It keeps the counts of one topic at a time, so
 * callers go topic by topic. Then neither time nor memory grows with topics times brokers.
 */
import { EMPTY, type IndexRange, type Layout } from './layout.ts';

export interface CountRange {
  readonly min: number;
  readonly max: number;
}

export class TopicCounts {
  readonly #layout: Layout;
  readonly #slots: Pick<Layout, 'brokerAt'>;
  readonly #counted: 'replicas' | 'leaders';
  /** By broker number. */
  readonly #counts: Int32Array;
  /** The brokers whose count is not 0. It is filled again for each topic, which takes much longer with a set. */
  #holders: number[] = [];
  #topic: IndexRange = { start: 0, end: 0 };

  /** `slots`: the present replicas, in the slots of the layout. `brokers`: how many there are. */
  constructor(layout: Layout, slots: Pick<Layout, 'brokerAt'>, brokers: number, counted: 'replicas' | 'leaders') {
    this.#layout = layout;
    this.#slots = slots;
    this.#counted = counted;
    this.#counts = new Int32Array(brokers);
  }

  /** The broker's count in the topic of this partition. */
  of(index: number, broker: number): number {
    if (!this.#covers(index)) this.#count(index);
    return this.#counts[broker] as number;
  }

  /** The sum for all brokers in the topic of this partition. */
  totalOf(index: number): number {
    if (!this.#covers(index)) this.#count(index);
    let total = 0;
    for (const broker of this.#holders) total += this.#counts[broker] as number;
    return total;
  }

  /** The lowest and the highest count of these brokers in the topic of this partition. */
  rangeOf(index: number, brokers: ReadonlySet<number>): CountRange {
    if (!this.#covers(index)) this.#count(index);
    let [min, max, seen] = [Number.POSITIVE_INFINITY, 0, 0];
    for (const broker of this.#holders) {
      if (!brokers.has(broker)) continue;
      min = Math.min(min, this.#counts[broker] as number);
      max = Math.max(max, this.#counts[broker] as number);
      seen++;
    }
    return { min: seen < brokers.size || seen === 0 ? 0 : min, max };
  }

  /** Whether the topic is at least as even as before if this partition goes from one broker to the other. */
  staysEven(index: number, from: number, to: number): boolean {
    return this.#layout.isOnlyOfTopic(index) || this.of(index, from) > this.of(index, to);
  }

  /** Must be called for every change of the slots. Either broker may be EMPTY. */
  noteMove(index: number, from: number, to: number): void {
    if (!this.#covers(index)) return;
    this.#add(from, -1);
    this.#add(to, 1);
  }

  #covers(index: number): boolean {
    return index >= this.#topic.start && index < this.#topic.end;
  }

  #count(member: number): void {
    const layout = this.#layout;
    for (const broker of this.#holders) this.#counts[broker] = 0;
    this.#holders = [];
    this.#topic = layout.topicOf(member);
    const { start, end } = this.#topic;
    if (this.#counted === 'replicas') {
      for (let slot = layout.startOf(start), last = layout.startOf(end); slot < last; slot++)
        this.#add(this.#slots.brokerAt(slot), 1);
      return;
    }
    for (let index = start; index < end; index++) {
      const slot = layout.startOf(index);
      if (slot < layout.endOf(index)) this.#add(this.#slots.brokerAt(slot), 1);
    }
  }

  #add(broker: number, change: number): void {
    if (broker === EMPTY) return;
    const before = this.#counts[broker] as number;
    this.#counts[broker] = before + change;
    if (before === 0) this.#holders.push(broker);
    else if (before + change === 0) this.#holders.splice(this.#holders.indexOf(broker), 1);
  }
}
