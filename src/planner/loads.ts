/** The load of each broker that may get replicas, and these brokers in the order of their load. */
export class Loads {
  /** Broker numbers, the lightest first. */
  readonly order: Int32Array;
  readonly #loads: Float64Array;
  /** The position of each broker in `order`; −1: it gets no replicas. */
  readonly #positions: Int32Array;

  constructor(loads: Float64Array, targets: readonly number[]) {
    this.#loads = loads;
    this.order = Int32Array.from([...targets].sort((a, b) => this.of(a) - this.of(b)));
    this.#positions = new Int32Array(loads.length).fill(-1);
    for (const [position, broker] of this.order.entries()) this.#positions[broker] = position;
  }

  /** The sum for the brokers in `order`. */
  get total(): number {
    return this.order.reduce((sum, broker) => sum + this.of(broker), 0);
  }

  /** By how much the heaviest and the lightest broker in `order` differ. */
  get width(): number {
    const { order } = this;
    return order.length === 0 ? 0 : this.of(order[order.length - 1] as number) - this.of(order[0] as number);
  }

  of(broker: number): number {
    return this.#loads[broker] as number;
  }

  /** Among equals, the changed broker comes last, so that they take turns. */
  add(broker: number, weight: number): void {
    const load = this.of(broker) + weight;
    this.#loads[broker] = load;
    let at = this.#positions[broker] as number;
    if (at === -1) return;
    const { order } = this;
    for (; at > 0 && this.of(order[at - 1] as number) > load; at--) this.#place(order[at - 1] as number, at);
    for (; at < order.length - 1 && this.of(order[at + 1] as number) <= load; at++)
      this.#place(order[at + 1] as number, at);
    this.#place(broker, at);
  }

  #place(broker: number, position: number): void {
    this.order[position] = broker;
    this.#positions[broker] = position;
  }
}
