/**
 * Starts a move job: checks the whole plan, and stores it with the marks of decommissioned brokers in one unit.
 * The first job raises quorate.version.
 */

import { LIGHT_ITEMS_PER_STEP, PAUSE, type Pausing, withoutPauses } from '../../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import { DISK_MOVES, MOVE_JOBS } from '../../../metadata/features.ts';
import type { MoveJob, PartitionMove } from '../../../metadata/moves/move-records.ts';
import {
  bytesOfMoves,
  isDecommissioned,
  isDiskMove,
  jobsNewestFirst,
  runningJob,
  withWaitingDiskMoves,
} from '../../../metadata/moves/move-tables.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { rowOf, type Topic } from '../../../metadata/topics.ts';
import type { StartMoveJobCommand, StartMoveJobReply } from '../../../schema/commands/commands.ts';
import { MAX_MOVES_PER_JOB } from '../../../schema/commands/move-jobs.ts';
import { isBelowLevel, levelProblem, unitAtLevel } from '../../features/raise-quorate-version.ts';
import { findTopic } from '../../lookups.ts';
import {
  failed,
  inBatches,
  type Outcome,
  prepared,
  type RecordsOutcome,
  replyOnly,
  type TickOutcome,
  type TransactionOutcome,
} from '../../outcome.ts';
import { FileBudget } from '../../topics/file-budget.ts';
import type { Decision } from '../context.ts';
import { DiskMoveRules } from './disk-move-checks.ts';
import { MoveRules } from './move-checks.ts';

const MAX_REASON_LENGTH = 1000;
const MAX_BROKERS = 1000;

export type MoveJobPlan = Omit<StartMoveJobCommand, 'kind' | 'validateOnly'>;

interface CheckedPlan {
  readonly job: MoveJob;
  /** The topic of each move. */
  readonly topics: readonly Topic[];
  /** The quorate.version that the job needs. */
  readonly level: number;
}

/** Decides the start of a job for a client. */
export function startMoveJob(decision: Decision, command: StartMoveJobCommand): Outcome {
  const check = checkPlan(decision, command);
  // A new level is written before the transaction, so the whole plan must be known to be valid by then.
  if (mayRaiseLevel(decision, command)) return startChecked(decision, command, withoutPauses(check));
  return prepared('start of a move job', check, (checked) => startChecked(decision, command, checked));
}

function mayRaiseLevel(decision: Decision, { moves }: StartMoveJobCommand): boolean {
  return isBelowLevel(decision, moves.some(isDiskMove) ? DISK_MOVES : MOVE_JOBS);
}

function startChecked(decision: Decision, command: StartMoveJobCommand, checked: CheckedPlan | Failure): Outcome {
  if (isFailure(checked)) return failed(checked);
  const tooMany = new FileBudget(decision).takeForJob(command.moves);
  if (tooMany !== null) return failed(tooMany);
  const raisesQuorateVersion = isBelowLevel(decision, checked.level);
  const reply: StartMoveJobReply = { kind: 'StartMoveJob', jobId: checked.job.jobId, raisesQuorateVersion };
  if (command.validateOnly) return replyOnly(reply);
  return start(decision, command, checked, reply);
}

/** Decides the start of a job for periodic work. */
export function beginMoveJob(decision: Decision, plan: MoveJobPlan): TickOutcome | Failure {
  const checked = withoutPauses(checkPlan(decision, plan));
  if (isFailure(checked)) return checked;
  return start(decision, plan, checked, null);
}

function* checkPlan(decision: Decision, plan: MoveJobPlan): Pausing<CheckedPlan | Failure> {
  const diskMoves = plan.moves.reduce((count, move) => count + Number(isDiskMove(move)), 0);
  const [level, what] = diskMoves === 0 ? [MOVE_JOBS, 'move job'] : [DISK_MOVES, 'move between disks'];
  const problem =
    requestProblem(plan) ??
    runningJobProblem(decision) ??
    unknownBrokerProblem(decision, plan) ??
    levelProblem(decision, level, what);
  if (problem !== null) return problem;
  const topics = yield* checkMoves(decision, plan);
  return isFailure(topics) ? topics : { job: withWaitingDiskMoves(newJob(decision, plan), diskMoves), topics, level };
}

function requestProblem(plan: MoveJobPlan): Failure | null {
  const { type, reason, brokerIds, moves } = plan;
  const invalid = (message: string): Failure => failure('INVALID_REQUEST', message);
  if (reason.length > MAX_REASON_LENGTH) return invalid(`the reason has more than ${MAX_REASON_LENGTH} characters`);
  if (moves.length > MAX_MOVES_PER_JOB)
    return invalid(`the plan has ${moves.length} moves, and a job can have ${MAX_MOVES_PER_JOB}; split it`);
  if (!Number.isSafeInteger(bytesOfMoves(moves)))
    return invalid('the bytes of the moves must add up to less than 2^53');
  if (type === 'LOG_DIRS' && !moves.every(isDiskMove)) return invalid('each move of such a job must name a directory');
  if (type !== 'DECOMMISSION') {
    if (brokerIds.length > 0) return invalid('only a decommission names brokers');
    return moves.length === 0 ? invalid('the plan has no moves') : null;
  }
  if (brokerIds.length === 0 || brokerIds.length > MAX_BROKERS)
    return invalid(`a decommission must name 1 to ${MAX_BROKERS} brokers`);
  return new Set(brokerIds).size < brokerIds.length ? invalid('the request names a broker twice') : null;
}

/** Each plan is based on the replicas of the whole cluster, which a running job is changing. */
function runningJobProblem({ state }: Decision): Failure | null {
  const job = runningJob(state);
  if (job === null) return null;
  const progress = `${job.completedMoves + job.skippedMoves} of ${job.plannedMoves} moves`;
  const what = job.reason === '' ? progress : `${job.reason}, ${progress}`;
  const message = `job ${job.jobId} is still moving replicas (${what}); wait until it ends, or cancel it`;
  return failure('REASSIGNMENT_IN_PROGRESS', message);
}

/** A broker that was unregistered can still be emptied, even if none of its replicas can move now. */
function unknownBrokerProblem({ state }: Decision, { brokerIds, moves }: MoveJobPlan): Failure | null {
  const unknown = brokerIds.filter((brokerId) => state.brokers.get(brokerId) === undefined);
  const sources = new Set<number>();
  for (const { from } of unknown.length === 0 ? [] : moves) for (const source of from) sources.add(source);
  const { partitions } = state;
  const hasReplicas = (id: number): boolean =>
    sources.has(id) || partitions.scanReplicas(id, 0, partitions.rowEnd, new Int32Array(1)).found > 0;
  const brokerId = unknown.find((each) => !hasReplicas(each));
  if (brokerId === undefined) return null;
  return failure('BROKER_ID_NOT_REGISTERED', `broker ${brokerId} is not registered; see the list of brokers`);
}

/** Returns the topic of each move. */
function* checkMoves(decision: Decision, { moves, brokerIds }: MoveJobPlan): Pausing<readonly Topic[] | Failure> {
  const topics = new Array<Topic>(moves.length);
  const isNamed = new Uint8Array(decision.state.partitions.rowEnd);
  const leaving = new Set(brokerIds);
  const rules = new MoveRules(decision);
  const diskRules = new DiskMoveRules(decision);
  const reassignmentProblem = (move: PartitionMove, row: number): Failure | null =>
    isNamed[row] === 1
      ? failure('INVALID_REQUEST', 'the plan names it twice')
      : (leavingTargetProblem(move, leaving) ?? rules.problem(move));
  let topic: Topic | undefined;
  for (let at = 0; at < moves.length; at++) {
    if ((at + 1) % LIGHT_ITEMS_PER_STEP === 0) yield PAUSE;
    const move = moves[at] as PartitionMove;
    if (topic?.name !== move.topic) {
      const found = findTopic(decision.state, { name: move.topic });
      if (isFailure(found)) return found;
      topic = found;
    }
    const row = rowOf(topic, move.partition);
    if (row < 0)
      return failure('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topic.name}' has no partition ${move.partition}`);
    const problem = isDiskMove(move) ? diskRules.problem(move, row) : reassignmentProblem(move, row);
    if (problem !== null) return failure(problem.code, `partition ${topic.name}-${move.partition}: ${problem.message}`);
    if (!isDiskMove(move)) isNamed[row] = 1;
    topics[at] = topic;
  }
  return topics;
}

function leavingTargetProblem({ from, to }: PartitionMove, leaving: ReadonlySet<number>): Failure | null {
  for (let at = 0; at < to.length && leaving.size > 0; at++) {
    const brokerId = to[at] as number;
    if (leaving.has(brokerId) && !from.includes(brokerId))
      return failure('INVALID_REPLICA_ASSIGNMENT', `broker ${brokerId} is being decommissioned`);
  }
  return null;
}

function newJob({ state, now }: Decision, plan: MoveJobPlan): MoveJob {
  const { type, reason, brokerIds, throttleBytesPerSecond, moves } = plan;
  return {
    jobId: (jobsNewestFirst(state)[0]?.jobId ?? 0) + 1,
    type,
    reason,
    brokerIds,
    throttleBytesPerSecond,
    state: 'RUNNING',
    startTimestampMs: Math.floor(now.wallMs),
    endTimestampMs: 0,
    plannedMoves: moves.length,
    completedMoves: 0,
    skippedMoves: 0,
    plannedBytes: bytesOfMoves(moves),
    completedBytes: 0,
    skippedBytes: 0,
    replicasLeft: 0,
    problems: [],
    activeMoves: [],
    earlierRates: [],
  };
}

function start<R>(
  decision: Decision,
  plan: MoveJobPlan,
  checked: CheckedPlan,
  reply: R,
): RecordsOutcome<R> | TransactionOutcome<R> {
  const name = `start of move job ${checked.job.jobId}`;
  const steps = inBatches(decision.options, startRecords(decision, plan, checked));
  return unitAtLevel(decision, checked.level, name, steps, () => reply);
}

function* startRecords({ state }: Decision, plan: MoveJobPlan, checked: CheckedPlan): Generator<MetadataRecord> {
  for (const brokerId of plan.brokerIds) {
    if (state.brokers.get(brokerId) !== undefined && !isDecommissioned(state, brokerId))
      yield { kind: 'BrokerDecommission', brokerId, decommissioned: true };
  }
  yield { kind: 'MoveJob', ...checked.job };
  for (const [index, { partition, from, to, bytes, toDirectory }] of plan.moves.entries()) {
    const { id: topicId, name: topic } = checked.topics[index] as Topic;
    yield { kind: 'PlannedMove', topicId, topic, partition, from, to, bytes, ...(toDirectory && { toDirectory }) };
  }
}
