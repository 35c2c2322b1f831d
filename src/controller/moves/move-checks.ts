/** The rules for one move of a job. They are checked when the job starts, and again before the move begins. */
import { type Failure, failure } from '../../base/error.ts';
import type { PartitionMove } from '../../metadata/moves/move-records.ts';
import { decommissionProblem, gainedBy } from '../../metadata/moves/move-tables.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import { replicaListProblem } from '../../metadata/partitions/reassignment-checks.ts';
import { minInsyncReplicas } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';

type Context = Pick<ControllerContext, 'state' | 'options'>;

export function isSameList(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((brokerId, at) => brokerId === b[at]);
}

/**
 * Why the move is not allowed, without the name of its partition; or null. A broker that keeps its replica may be in
 * any state.
 */
export function moveRuleProblem(context: Context, move: PartitionMove): Failure | null {
  const problem = listProblem(context, move);
  return problem === null ? factorProblem(context, move) : failure('INVALID_REPLICA_ASSIGNMENT', problem);
}

/** Why the partition must not have fewer replicas; or null. */
export function factorProblem(context: Context, { topic, from, to }: PartitionMove): Failure | null {
  if (to.length >= from.length) return null;
  const minIsr = minInsyncReplicas(context, topic);
  if (to.length >= minIsr) return null;
  const message = `${to.length} replica(s) are fewer than min.insync.replicas (${minIsr}); lower that setting first`;
  return failure('INVALID_REPLICATION_FACTOR', message);
}

function listProblem({ state }: Context, move: PartitionMove): string | null {
  const { from, to } = move;
  if (from.length === 0 || to.length === 0) return 'a replica list is empty';
  const tooMany = `the old and new replicas together are more than ${MAX_REPLICAS}`;
  if (Math.max(from.length, to.length) > MAX_REPLICAS) return tooMany;
  const repeated = to.find((brokerId, at) => to.indexOf(brokerId) !== at);
  if (repeated !== undefined) return `broker ${repeated} is named twice`;
  const gained = gainedBy(move);
  if (from.length + gained.length > MAX_REPLICAS) return tooMany;
  return gained.length === 0 ? null : (replicaListProblem(state.brokers, gained) ?? decommissionProblem(state, gained));
}
