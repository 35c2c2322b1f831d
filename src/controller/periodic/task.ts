import type { Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';

export const NEVER: number = Number.POSITIVE_INFINITY;

/** One kind of periodic work. `D`: a task of the operations needs their context. */
export interface Task<D extends Decision = Decision> {
  /** When to call `tick`, on the monotonic clock. It is read before each command, so it must be cheap. */
  readonly dueMs: number;
  /** Does one unit of the work. null: it writes nothing. */
  tick(decision: D): TickOutcome | null;
  /**
   * Whether `tick` would now fence a broker or elect a leader. It is called when the task is due, between the steps of
   * an administrator's transaction. So the brokers are as they will stay, but topics and configs may not be.
   */
  isUrgent?(decision: D): boolean;
}

/** A task whose timer belongs to soft state that commands use too. */
export class TimedTask<D extends Decision = Decision> implements Task<D> {
  readonly #timer: Pick<Task, 'dueMs'>;
  readonly tick: Task<D>['tick'];
  readonly isUrgent: (decision: D) => boolean;

  constructor(timer: Pick<Task, 'dueMs'>, tick: Task<D>['tick'], isUrgent: (decision: D) => boolean = () => false) {
    this.#timer = timer;
    this.tick = tick;
    this.isUrgent = isUrgent;
  }

  get dueMs(): number {
    return this.#timer.dueMs;
  }
}
