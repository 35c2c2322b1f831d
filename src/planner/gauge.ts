/** One kind of load, such as bytes: what each partition weighs, and how far each broker is from its share. */
import type { Loads } from './loads.ts';

/** Measured loads change all the time. They count as even while no broker is further than this part from its share. */
export const TOLERANCE = 0.05;
/** Once replicas move for such a load, they bring each broker this close, so that the next plan leaves it alone. */
export const AIM = 0.04;

export class Gauge {
  readonly loads: Loads;
  /** By broker number; 0 for a broker that is not a target. */
  readonly shares: Float64Array;
  readonly weightOf: (index: number) => number;
  readonly #maxShare: number;

  constructor(loads: Loads, shares: Float64Array, weightOf: (index: number) => number) {
    this.loads = loads;
    this.shares = shares;
    this.weightOf = weightOf;
    this.#maxShare = shares.reduce((max, share) => Math.max(max, share), 0);
  }

  get meanShare(): number {
    return this.shares.reduce((sum, share) => sum + share, 0) / Math.max(1, this.loads.order.length);
  }

  /** How much the heaviest and the lightest target differ, as a part of their shares. */
  get spread(): number {
    const excesses = Array.from(this.loads.order, (broker) => this.excessOf(broker));
    return Math.max(0, ...excesses) - Math.min(0, ...excesses);
  }

  surplusOf(broker: number): number {
    return this.loads.of(broker) - (this.shares[broker] as number);
  }

  /** The surplus as a part of the share. */
  excessOf(broker: number): number {
    const share = this.shares[broker] as number;
    return share === 0 ? 0 : this.surplusOf(broker) / share;
  }

  /** Whether any broker would lack this part of its share with this load. */
  mayLack(load: number, part: number): boolean {
    return load <= this.#maxShare * (1 - part);
  }

  isWithin(part: number): boolean {
    return this.loads.order.every((broker) => Math.abs(this.excessOf(broker)) <= part);
  }

  /** Whether each of the two brokers ends near its share, or between their present loads, if this weight moves. */
  staysEven(from: number, to: number, weight: number): boolean {
    if (weight < 0) return this.staysEven(to, from, -weight);
    if (weight === 0 || weight <= this.loads.of(from) - this.loads.of(to)) return true;
    const keepsEnough = this.surplusOf(from) - weight >= -AIM * (this.shares[from] as number);
    return keepsEnough && this.surplusOf(to) + weight <= AIM * (this.shares[to] as number);
  }
}
