/**
 * Lets a command raise quorate.version when it is first used. So nobody has to upgrade the feature by hand, and a
 * cluster that has never used the command can still go back to an earlier release.
 */
import { type Failure, failure } from '../../base/error.ts';
import { PREVIOUS_QUORATE_VERSION, QUORATE_VERSION } from '../../metadata/features.ts';
import type { Decision } from '../context.ts';
import { type RecordsOutcome, type Steps, type TransactionOutcome, unit } from '../outcome.ts';
import { blockersOf } from './feature-blockers.ts';

export function isBelowLevel({ state }: Decision, level: number): boolean {
  return state.features.levelOf(QUORATE_VERSION) < level;
}

/**
 * Why the cluster cannot get this level; null: it can, or has it. `what` needs the level, such as "move job".
 *
 * The node whose loss calls for a job may be a controller. So a voter that has not reported its levels is taken to run
 * the previous release. If it runs an older one, it stops when it returns, until it is upgraded. The quorum does not
 * depend on it, because a majority has reported to an active controller.
 */
export function levelProblem(decision: Decision, level: number, what: string): Failure | null {
  if (!isBelowLevel(decision, level)) return null;
  const controllers = decision
    .otherControllers()
    .filter(({ newestQuorateVersion }) => newestQuorateVersion !== null || level > PREVIOUS_QUORATE_VERSION);
  const context = { state: decision.state, otherControllers: () => controllers };
  const blockers = blockersOf(context, new Map([[QUORATE_VERSION, level]]));
  if (blockers.length === 0) return null;
  const message = `the first ${what} raises ${QUORATE_VERSION} to ${level}, which all controllers and native brokers must support`;
  return failure('UNSUPPORTED_VERSION', `${message}: ${blockers.join('; ')}`);
}

/** A unit whose records need this level. The caller has checked {@link levelProblem}. */
export function unitAtLevel<R>(
  decision: Decision,
  level: number,
  name: string,
  steps: Steps,
  reply: () => R,
): RecordsOutcome<R> | TransactionOutcome<R> {
  if (!isBelowLevel(decision, level)) return unit(name, steps, reply);
  // An aborted transaction stays in the log. If it took the level back, an earlier release could join the cluster, and
  // would stop at the transaction's records.
  return { kind: 'transaction', name, before: [{ kind: 'FeatureLevel', name: QUORATE_VERSION, level }], steps, reply };
}
