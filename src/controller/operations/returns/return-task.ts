/**
 * The background task for careful returns. It takes some partitions of the queue through a round, and writes the
 * changes that `return-step.ts` names.
 *
 * Invariants:
 * 1. A pause lasts at most `PAUSE_MS`, so no send waits for 2 s. It ends at once if a broker in the ISR is sick.
 * 2. A paused partition that belongs to no round gets its former leader back. An earlier controller may have left it,
 *    or a write may have been rejected.
 * 3. The log grows while nodes wait for their brokers. A node knows that a record is applied only when its broker shows
 *    a later one.
 */
import { isPaused, pausedRows } from '../../../metadata/partitions/paused-partitions.ts';
import { type MetadataRecord, NO_LEADER } from '../../../metadata/records.ts';
import { BatchBuilder } from '../../batch-builder.ts';
import type { TickOutcome } from '../../outcome.ts';
import { AcceptableReplicas } from '../../partitions/acceptable-replicas.ts';
import { MAX_PAUSED } from '../../partitions/former-leaders.ts';
import { RowElections } from '../../partitions/row-elections.ts';
import { NEVER, type Task } from '../../periodic/task.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { differenceBetween } from '../sickness/log-comparison.ts';
import { maySkipMarkers } from '../sickness/open-transactions.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';
import { NodeJobs } from './node-jobs.ts';
import type { Attempt, Round, Waiting } from './return-queue.ts';
import { type Producers, type ReturnStep, stepAfterComparing, stepAfterTrial } from './return-step.ts';

/** Java's producers ask for the leader again after about 0.1, 0.3, 0.7 and 1.5 s. */
const PAUSE_MS = 1_000;
/** Between two tries, producers send what has piled up. */
const RETRY_MS = 2 * PAUSE_MS;
const POLL_MS = 50;

export class ReturnTask implements Task<Decision> {
  readonly #context: ControllerContext;
  /** When to look at the round, or else for paused partitions (invariant 2). */
  #pollMs: number;

  constructor(context: ControllerContext, nowMs: number) {
    const { partitions, openTransactionOffset } = context.state;
    this.#context = context;
    this.#pollMs = partitions.leaderless > 0 || openTransactionOffset !== null ? nowMs : NEVER;
  }

  get dueMs(): number {
    const { hasNews, first } = this.#context.returnQueue;
    if (hasNews) return 0;
    return this.#pollMs === NEVER ? (first?.dueMs ?? NEVER) : this.#pollMs;
  }

  tick(decision: Decision): TickOutcome | null {
    const { returnQueue: queue, now } = decision;
    queue.hasNews = false;
    const records = queue.round === null ? endStrayPauses(decision) : continueRound(decision, queue.round);
    if (records.length === 0 && queue.round === null) queue.round = beginRound(decision);
    const isIdle = records.length === 0 && queue.round === null && (queue.first?.dueMs ?? NEVER) > now.monotonicMs;
    this.#pollMs = isIdle ? NEVER : now.monotonicMs + POLL_MS;
    return records.length === 0 ? null : { kind: 'records', records, reply: null };
  }
}

/** Invariant 2. */
function endStrayPauses(decision: Decision): readonly MetadataRecord[] {
  const builder = new BatchBuilder(decision.options);
  const elections = new RowElections(
    decision,
    { changed: null, leaving: -1, unclean: false, election: 'ONLINE' },
    builder,
  );
  const rows = Int32Array.from(pausedRows(decision.state).slice(0, roundSize(decision)));
  elections.decide(rows, rows.length);
  return builder.take();
}

function beginRound(decision: Decision): Round | null {
  const { state, sickness, returnQueue: queue, now, nextOffset } = decision;
  const attempts = queue.takeDue(roundSize(decision), now.monotonicMs).flatMap((waiting): Attempt[] => {
    const row = rowOf(decision, waiting);
    if (row === null) return [];
    const { partitions } = state;
    const [from, to] = [partitions.leaderOf(row), partitions.replicaAt(row, 0)];
    const attempt = { ...waiting, from, to, leaderEpoch: partitions.leaderEpochOf(row) };
    return from !== to && from !== NO_LEADER && keepIfPossible(decision, attempt) ? [attempt] : [];
  });
  if (attempts.length === 0) return null;
  const jobs = new NodeJobs(sickness.reports.takeOrderId(now));
  for (const attempt of attempts) addReadings(jobs, attempt, nextOffset - 1);
  // A node gets the order with the reply to its next report.
  return { stage: 'trial', attempts, jobs, untilMs: now.monotonicMs + reportIntervalMs(state.brokers) + PAUSE_MS };
}

function continueRound(decision: Decision, round: Round): readonly MetadataRecord[] {
  const { sickness, returnQueue: queue, now, nextOffset } = decision;
  const nowMs = now.monotonicMs;
  const hasTime = nowMs < round.untilMs;
  const isDisturbed = round.attempts.some((attempt) => hasSickReplica(decision, attempt));
  if (hasTime && !isDisturbed && !hasAllResults(decision, round)) return [{ kind: 'NoOp' }]; // invariant 3
  const jobs = new NodeJobs(sickness.reports.takeOrderId(now));
  const remaining: Attempt[] = [];
  const records: MetadataRecord[] = [];
  // If a partition drops out here, `endStrayPauses` gives it a leader.
  for (const attempt of round.attempts.filter((one) => keepIfPossible(decision, one))) {
    const { log, from, to, failures, leaderEpoch } = attempt;
    const difference = differenceBetween(round.jobs.endAt(from, log), round.jobs.endAt(to, log));
    let step: ReturnStep = round.jobs.isDoneBy(from) ? 'move' : 'unknown';
    if (round.stage === 'trial') step = stepAfterTrial(producersOf(decision, attempt), difference, failures);
    else if (round.stage === 'comparing') step = stepAfterComparing(difference, failures);
    if (step === 'move') records.push(leaderChange(attempt, to));
    else if (step === 'pause') {
      addReadings(jobs, attempt, nextOffset + records.length);
      records.push(leaderChange(attempt, NO_LEADER));
      remaining.push({ ...attempt, leaderEpoch: leaderEpoch + 1 });
    } else if (step === 'saveTail') {
      if (difference.kind === 'tail')
        jobs.addSaving(from, { ...log, fromOffset: difference.fromOffset, fromEpoch: difference.fromEpoch });
      remaining.push(attempt);
    } else {
      if (round.stage !== 'trial') records.push(leaderChange(attempt, from));
      queue.add({ log, failures: { ...failures, [step]: failures[step] + 1 }, dueMs: nowMs + RETRY_MS });
    }
  }
  if (remaining.length === 0) queue.round = null;
  else if (round.stage === 'trial')
    queue.round = { stage: 'comparing', attempts: remaining, jobs, untilMs: nowMs + PAUSE_MS };
  else queue.round = { ...round, stage: 'saving', attempts: remaining, jobs }; // invariant 1
  return records.length === 0 && queue.round === null ? endStrayPauses(decision) : records;
}

function hasAllResults(decision: Decision, { stage, attempts, jobs }: Round): boolean {
  const isRead = (attempt: Attempt): boolean => decision.sickness.reports.hasRead(attempt.to);
  return jobs.areDone && (stage !== 'trial' || attempts.every(isRead));
}

function producersOf({ state, sickness: { reports } }: Decision, { to, log: { topic } }: Attempt): Producers {
  return {
    areIdempotent: reports.isIdempotent(to, topic),
    mayHaveTransactions: maySkipMarkers(state),
  };
}

/** Whether the attempt can go on. If a sick broker or another election is in the way, it goes back into the queue. */
function keepIfPossible(decision: Decision, attempt: Attempt): boolean {
  const { state, sickness, returnQueue, now } = decision;
  const { partitions } = state;
  const row = rowOf(decision, attempt);
  if (row === null || !new AcceptableReplicas(state, null, sickness.sidelinedIds).acceptsPreferred(row)) return false;
  const isAsExpected =
    partitions.replicaAt(row, 0) === attempt.to &&
    partitions.leaderEpochOf(row) === attempt.leaderEpoch &&
    (partitions.leaderOf(row) === attempt.from || isPaused(state, row));
  if (isAsExpected && !hasSickReplica(decision, attempt) && !sickness.isSidelined(attempt.from)) return true;
  returnQueue.add({ ...attempt, dueMs: now.monotonicMs + RETRY_MS });
  return false;
}

/** A broker that is leaving its ISRs counts too, because a partition without a leader would wait for it. */
function hasSickReplica(decision: Decision, attempt: Attempt): boolean {
  const { state, sickness } = decision;
  const row = rowOf(decision, attempt);
  const isSick = (id: number): boolean => sickness.caseOf(id)?.hasSymptom === true || !state.brokers.isActive(id);
  return row !== null && state.partitions.isrOf(row).some(isSick);
}

function addReadings(jobs: NodeJobs, { log, from, to }: Attempt, afterOffset: number): void {
  for (const nodeId of [from, to]) jobs.addReading(nodeId, log, afterOffset);
}

function roundSize({ options }: Decision): number {
  return Math.min(MAX_PAUSED, options.maxChangesPerBroker, options.maxBatchOffsets);
}

/** null: the topic was deleted. */
function rowOf({ state }: Decision, { log }: Waiting): number | null {
  return state.topics.byId(log.topicId)?.rowOf(log.partition) ?? null;
}

/** A single record, which `former-leaders.ts` notices. */
function leaderChange({ log: { topicId, partition } }: Attempt, leader: number): MetadataRecord {
  return {
    ...{ kind: 'PartitionChange', topicId, partition, leader, isr: null, replicas: null, directories: null },
    ...{ removingReplicas: null, addingReplicas: null, leaderRecoveryState: null, elr: null, lastKnownElr: null },
  };
}
