/**
 * Limits the partitions that one step of periodic work changes.
 *
 * A Kafka broker applies a batch as a whole, and flushes a file for each new leader epoch. A partition of that batch
 * takes no write with acks=all until the broker has reached the end. Meanwhile its old leader may still acknowledge
 * writes with acks=1, which are lost. Small steps keep both times short.
 */
import type { ControllerContext } from '../context.ts';

/** The time that a Kafka broker gets for each change before the next step. */
const MS_PER_CHANGE = 5;

/** Valid for one step. Brokers that attach by gRPC have no limit. */
export class StepBudget {
  readonly #maxChanges: number;
  readonly #changes = new Map<number, number>();
  #isSpent = false;

  constructor({ state, options }: Pick<ControllerContext, 'state' | 'options'>) {
    const isKafka = state.brokers.clusterKind() === 'kafka';
    this.#maxChanges = isKafka ? options.maxChangesPerBroker : Number.POSITIVE_INFINITY;
  }

  /** Whether the step must end. */
  get isSpent(): boolean {
    return this.#isSpent;
  }

  /** The time that the brokers get to apply the step. */
  get pauseMs(): number {
    return Number.isFinite(this.#maxChanges) ? MS_PER_CHANGE * Math.max(0, ...this.#changes.values()) : 0;
  }

  /** Counts a change for the broker that has most of the work. */
  charge(brokerId: number): void {
    const changes = (this.#changes.get(brokerId) ?? 0) + 1;
    this.#changes.set(brokerId, changes);
    this.#isSpent ||= changes >= this.#maxChanges;
  }
}
