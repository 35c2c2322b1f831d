/** The rules for one move of a job. They are checked when the job starts, and again before the move begins. */
import { type Failure, failure } from '../../../base/error.ts';
import { type DefaultMinimums, minIsrOf } from '../../../metadata/min-isr.ts';
import type { PartitionMove } from '../../../metadata/moves/move-records.ts';
import { decommissionProblem } from '../../../metadata/moves/move-tables.ts';
import { MAX_REPLICAS } from '../../../metadata/partitions/isr-mask.ts';
import { replicaListProblem } from '../../../metadata/partitions/reassignment-checks.ts';
import { knownDefaults, topicMinimum } from '../../configs/known-minimums.ts';
import type { ControllerContext } from '../context.ts';

type Context = Pick<ControllerContext, 'state' | 'options' | 'fileMinimums'>;

const TOO_MANY = `the old and new replicas together are more than ${MAX_REPLICAS}`;

export function isSameList(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((brokerId, at) => brokerId === b[at]);
}

/**
 * Checks moves against one state, which must not change meanwhile. A plan may have 100,000 moves, so what is
 * known of a broker or topic is remembered, and a valid move allocates nothing.
 */
export class MoveRules {
  readonly #context: Context;
  readonly #validTargets = new Set<number>();
  readonly #minIsrs = new Map<string, number>();
  #defaults: DefaultMinimums | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /**
   * Why the move is not allowed, without the name of its partition; or null. A broker that keeps its replica may be in
   * any state.
   */
  problem(move: PartitionMove): Failure | null {
    const problem = this.#listProblem(move);
    return problem === null ? this.factorProblem(move) : failure('INVALID_REPLICA_ASSIGNMENT', problem);
  }

  /** Why the partition must not have fewer replicas; or null. */
  factorProblem({ topic, from, to }: PartitionMove): Failure | null {
    if (to.length >= from.length) return null;
    this.#defaults ??= knownDefaults(this.#context);
    const minIsr = this.#minIsrs.get(topic) ?? minIsrOf(topicMinimum(this.#context.state, topic), this.#defaults);
    this.#minIsrs.set(topic, minIsr);
    if (to.length >= minIsr) return null;
    const message = `${to.length} replica(s) are fewer than min.insync.replicas (${minIsr}); lower that setting first`;
    return failure('INVALID_REPLICATION_FACTOR', message);
  }

  #listProblem({ from, to }: PartitionMove): string | null {
    if (from.length === 0 || to.length === 0) return 'a replica list is empty';
    if (from.length > MAX_REPLICAS || to.length > MAX_REPLICAS) return TOO_MANY;
    let together = from.length;
    let problem: string | null = null;
    for (let at = 0; at < to.length; at++) {
      const brokerId = to[at] as number;
      if (to.indexOf(brokerId) !== at) return `broker ${brokerId} is named twice`;
      if (from.includes(brokerId)) continue;
      together++;
      if (!this.#validTargets.has(brokerId)) problem ??= this.#checkTarget(brokerId);
    }
    return together > MAX_REPLICAS ? TOO_MANY : problem;
  }

  #checkTarget(brokerId: number): string | null {
    const { state } = this.#context;
    const problem = replicaListProblem(state.brokers, [brokerId]) ?? decommissionProblem(state, [brokerId]);
    if (problem === null) this.#validTargets.add(brokerId);
    return problem;
  }
}
