/** One round of work on the running job: what happens to each move, and the records that result. */

import { assertNever } from '../../../base/assert.ts';
import { sometimes } from '../../../base/coverage.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ActiveMove, MoveJob, MoveProblem, PlannedMove } from '../../../metadata/moves/move-records.ts';
import {
  type DiskMove,
  gainedBy,
  isDiskMove,
  removalOf,
  withWaitingDiskMoves,
} from '../../../metadata/moves/move-tables.ts';
import { withPausedRetention } from '../../../metadata/moves/paused-retention.ts';
import { Throttles } from '../../../metadata/moves/throttles.ts';
import { servingLeader } from '../../../metadata/partitions/offline-partitions.ts';
import type { MetadataRecord, PartitionRecord } from '../../../metadata/records.ts';
import { rulesFor } from '../../configs/replication-rules.ts';
import { valueSizeProblem } from '../../kafka-size.ts';
import { AcceptableReplicas } from '../../partitions/acceptable-replicas.ts';
import { cancelledGoal, reassignedGoal } from '../../partitions/alter-partition-reassignments.ts';
import {
  buildPartitionChange,
  completeReassignment,
  goalOf,
  type PartitionGoal,
} from '../../partitions/partition-change.ts';
import { NewReplicas } from '../../topics/new-partitions.ts';
import type { Decision } from '../context.ts';
import type { CopySpace } from './copy-space.ts';
import type { DiskMoves, DiskStep } from './disk-moves.ts';
import { MoveRules } from './move-checks.ts';
import { canUndo, type MoveStatus, obstacleOf, type SettledStatus, statusOf } from './move-status.ts';
import { brokersThrottledByOthers } from './shared-throttles.ts';
import { watchCopy } from './stopped-copies.ts';
import type { ThrottleHeadroom } from './throttle-headroom.ts';

/** The most problems that a job keeps. Its record is written again in each round with progress. */
export const MAX_PROBLEMS = 20;
/** The most active moves in the whole cluster, for the same reason. */
const MAX_ACTIVE_MOVES = 200;
/** With small batches there are fewer, so that the job's record is only a small part of one. */
const BATCH_BYTES_PER_MOVE = 2048;
const LIST_IS_FULL = "its topic's list of throttled replicas is full";

/** What a round did with a move. `blocked`: it waits for a broker or a leader. */
export type MoveResult = 'ended' | 'active' | 'queued' | 'blocked';

export class MoveRound {
  readonly #decision: Decision;
  readonly #before: MoveJob;
  readonly #rules: MoveRules;
  readonly #throttles: Throttles;
  readonly #space: CopySpace | null;
  readonly #diskMoves: DiskMoves;
  readonly #acceptable: AcceptableReplicas;
  readonly #newReplicas: NewReplicas;
  readonly #records: MetadataRecord[] = [];
  readonly #active: ActiveMove[] = [];
  /** By broker: the active moves in which it sends or receives a partition. */
  readonly #copies = new Map<number, number>();
  /** The brokers that this round has found to need a restart. */
  readonly #paused: BrokerRegistration[] = [];
  #job: MoveJob;

  constructor(decision: Decision, job: MoveJob, space: CopySpace | null, diskMoves: DiskMoves) {
    this.#diskMoves = diskMoves;
    this.#decision = decision;
    this.#space = space;
    this.#before = job;
    this.#job = job;
    this.#rules = new MoveRules(decision);
    this.#throttles = new Throttles(decision.state.configs, job, () => brokersThrottledByOthers(decision.state, job));
    this.#acceptable = new AcceptableReplicas(decision.state, null);
    this.#newReplicas = new NewReplicas(decision);
  }

  get isFull(): boolean {
    const fitting = Math.ceil(this.#decision.options.maxBatchBytes / BATCH_BYTES_PER_MOVE);
    return this.#active.length >= Math.min(MAX_ACTIVE_MOVES, fitting);
  }

  /** Continues an active move. `isOverdue`: it has been blocked for too long, and is given up if it still is. */
  advance(move: ActiveMove, isOverdue: boolean): MoveResult {
    if (isDiskMove(move)) return this.#advanceDiskMove(move, isOverdue);
    const status = statusOf(this.#decision.state, move, move.isStarted);
    const result = this.#advance(move, status, isOverdue);
    if (result === 'ended' && status.kind !== 'deleted') this.#throttles.remove(move);
    return result;
  }

  /** Makes a waiting move active if its brokers have room. Call this after {@link advance} for all active moves. */
  admit(move: PlannedMove, isOverdue: boolean): MoveResult {
    const result = isDiskMove(move) ? this.#admitDiskMove(move, isOverdue) : this.#admit(move, isOverdue);
    if (result === 'ended' || result === 'active') this.#records.push(removalOf(move));
    return result;
  }

  /** Adapts the brokers' rates to the traffic of the active moves. Call this after {@link admit}. */
  adjustRates(headroom: ThrottleHeadroom): void {
    headroom.adjust(this.#decision, this.#active, this.#throttles);
  }

  /** Lifts the cordons that would keep brokers from stopping copies, and restores the others. */
  adjustCordons(): void {
    this.#diskMoves.adjustCordons(this.#throttles);
  }

  /** Empty if nothing has changed. */
  records(): readonly MetadataRecord[] {
    const { activeMoves } = this.#before;
    const isSame =
      activeMoves.length === this.#active.length && activeMoves.every((move, at) => move === this.#active[at]);
    const records = [...this.#throttles.records(), ...this.#records];
    if (isSame && this.#job === this.#before && records.length === 0 && this.#paused.length === 0) return [];
    const earlierRates = this.#paused.reduce(withPausedRetention, this.#throttles.earlierRates);
    const job = { ...this.#job, activeMoves: this.#active, earlierRates };
    return [...records, { kind: 'MoveJob', ...job }];
  }

  #advance(move: ActiveMove, status: MoveStatus, isOverdue: boolean): MoveResult {
    if (status.kind !== 'open') return this.#settle(move, status, move.isStarted);
    const { partition } = status;
    if (this.#job.state === 'CANCELLING') return this.#giveUp(move, partition, null);
    const problem = move.isStarted ? this.#rules.factorProblem(move) : this.#rules.problem(move);
    if (problem !== null) return this.#giveUp(move, partition, problem.message);
    const shortage = this.#space?.bookRunning(move, partition) ?? null;
    if (shortage !== null) return this.#stopCopies(move, partition, shortage);
    const obstacle = obstacleOf(this.#decision.state, move, partition);
    if (obstacle !== null && isOverdue) return this.#giveUp(move, partition, obstacle);
    const renewed = this.#throttles.renew(move, fitsKafka);
    if (renewed === null) return this.#giveUp(move, partition, LIST_IS_FULL);
    // A throttle that was set in this round reaches the brokers before the next one starts the move.
    this.#keep(obstacle === null && renewed === move ? this.#proceed(move, partition) : renewed, partition);
    return obstacle === null ? 'active' : 'blocked';
  }

  #advanceDiskMove(before: DiskMove<ActiveMove>, isOverdue: boolean): MoveResult {
    const { isStarted, paused } = watchCopy(this.#decision, before);
    if (paused !== null) this.#paused.push(paused);
    const move = isStarted === before.isStarted ? before : { ...before, isStarted };
    return this.#takeStep(move, this.#diskMoves.advance(move, isOverdue));
  }

  #admitDiskMove(move: DiskMove<PlannedMove>, isOverdue: boolean): MoveResult {
    const step = this.#diskMoves.admit(move, isOverdue);
    if (step.kind === 'queued' || step.kind === 'blocked') return step.kind;
    this.#job = withWaitingDiskMoves(this.#job, (this.#job.waitingDiskMoves ?? 1) - 1);
    return this.#takeStep({ ...move, isStarted: false, throttledLeaders: [], throttledFollowers: [] }, step);
  }

  #takeStep(move: ActiveMove, step: DiskStep): MoveResult {
    switch (step.kind) {
      case 'moved':
        return this.#complete(move);
      case 'skipped':
        return this.#skip(move, step.reason);
      case 'cancelled':
        return 'ended';
      case 'stopping':
        this.#active.push({ ...move, stopReason: step.reason });
        return 'active';
      case 'active':
      case 'blocked':
        this.#throttles.add(move, fitsKafka);
        this.#active.push(move);
        return step.kind;
      default:
        return assertNever(step);
    }
  }

  #admit(move: PlannedMove, isOverdue: boolean): MoveResult {
    // Moves between directories make space for the others, and change where a broker puts a new replica.
    if (this.#job.waitingDiskMoves !== undefined || this.#diskMoves.hasActive) return 'queued';
    const status = statusOf(this.#decision.state, move, false);
    if (status.kind !== 'open') return this.#settle(move, status, false);
    const { partition } = status;
    this.#space?.expect(move, partition);
    const obstacle = obstacleOf(this.#decision.state, move, partition);
    if (obstacle !== null) return isOverdue ? this.#skip(move, obstacle) : 'blocked';
    const isBusy = (brokerId: number): boolean =>
      (this.#copies.get(brokerId) ?? 0) >= this.#decision.options.maxMovesPerBroker;
    if (copyingBrokers(move, partition).some(isBusy)) return 'queued';
    const problem = this.#rules.problem(move);
    if (problem !== null) return this.#skip(move, problem.message);
    const lack = this.#space?.obstacleOf(move, partition) ?? null;
    if (lack?.kind === 'queued') return 'queued';
    if (lack !== null) return lack.kind === 'full' || isOverdue ? this.#skip(move, lack.reason) : 'blocked';
    const throttled = this.#throttles.add(move, fitsKafka);
    if (throttled === null) return this.#skip(move, LIST_IS_FULL);
    this.#space?.bookNew(move, partition);
    const active = { ...move, ...throttled, isStarted: false };
    // Within one update, Kafka's brokers apply partitions before settings. So a throttled move starts in the next
    // round.
    this.#keep(this.#throttles.appliesTo(move) ? active : this.#start(active, partition), partition);
    return 'active';
  }

  /** Ends a move for which nothing is left to do. `isOwn`: the job has changed the partition. */
  #settle(move: PlannedMove, status: SettledStatus, isOwn: boolean): 'ended' {
    switch (status.kind) {
      case 'deleted':
        return this.#skip(move, null);
      case 'foreign':
        return this.#skip(move, status.reason);
      case 'moved':
        if (isOwn) this.#electPreferred(move, status.partition);
        return this.#complete(move);
      default:
        return assertNever(status);
    }
  }

  #complete({ bytes }: PlannedMove): 'ended' {
    const job = this.#job;
    this.#job = { ...job, completedMoves: job.completedMoves + 1, completedBytes: job.completedBytes + bytes };
    return 'ended';
  }

  #proceed(move: ActiveMove, partition: PartitionRecord): ActiveMove {
    if (!move.isStarted) return this.#start(move, partition);
    // Earlier releases also waited for the replicas that stay. No ISR change may come to complete such a move.
    const goal = goalOf(partition, 'ONLINE');
    if (completeReassignment(goal) !== goal) this.#change(move, partition, goal);
    return move;
  }

  #start(move: ActiveMove, partition: PartitionRecord): ActiveMove {
    this.#change(move, partition, reassignedGoal(partition, move.to, this.#newReplicas));
    return { ...move, isStarted: true };
  }

  #keep(move: ActiveMove, partition: PartitionRecord): void {
    this.#active.push(move);
    for (const brokerId of copyingBrokers(move, partition))
      this.#copies.set(brokerId, (this.#copies.get(brokerId) ?? 0) + 1);
  }

  /** `reason` null: the job is cancelled. */
  #giveUp(move: ActiveMove, partition: PartitionRecord, reason: string | null): 'ended' {
    if (move.isStarted && !this.#canUndo(partition)) {
      sometimes('controller: move left as a reassignment');
      const left = 'its reassignment continues without the job, because the new replicas may be needed';
      return this.#skip(move, reason === null ? left : `${reason}; ${left}`);
    }
    if (move.isStarted) this.#change(move, partition, undoneGoal(move, partition));
    return reason === null ? 'ended' : this.#skip(move, reason);
  }

  /** Unlike {@link #giveUp}, this never leaves a copy running. */
  #stopCopies(move: ActiveMove, partition: PartitionRecord, reason: string): 'ended' {
    if (!move.isStarted || this.#canUndo(partition)) return this.#giveUp(move, partition, reason);
    this.#change(move, partition, shortenedGoal(partition));
    return this.#skip(move, reason);
  }

  /** `reason` null: the topic was deleted, which is no problem. */
  #skip({ topic, partition, bytes }: PlannedMove, reason: string | null): 'ended' {
    const job = this.#job;
    const added: MoveProblem[] =
      reason === null || job.problems.length >= MAX_PROBLEMS ? [] : [{ topic, partition, reason }];
    this.#job = {
      ...job,
      skippedMoves: job.skippedMoves + 1,
      skippedBytes: job.skippedBytes + bytes,
      problems: [...job.problems, ...added],
    };
    return 'ended';
  }

  #canUndo(partition: PartitionRecord): boolean {
    return canUndo({ ...partition, leader: servingLeader(this.#decision.state.brokers, partition.leader) });
  }

  /** Without this, a new broker would lead nothing until the next check of preferred leaders. */
  #electPreferred(move: PlannedMove, partition: PartitionRecord): void {
    const { state, options, returns, now } = this.#decision;
    const preferred = move.to[0] ?? -1;
    if (!options.autoLeaderRebalance || preferred === move.from[0] || !partition.isr.includes(preferred)) return;
    if (servingLeader(state.brokers, partition.leader) >= 0 && !returns.isUnstable(preferred, now.monotonicMs))
      this.#change(move, partition, goalOf(partition, 'PREFERRED'));
  }

  #change({ topic }: PlannedMove, partition: PartitionRecord, goal: PartitionGoal): void {
    const change = buildPartitionChange(partition, goal, rulesFor(this.#decision, topic, this.#acceptable.accepts));
    if (change !== null) this.#records.push(change);
  }
}

function fitsKafka(name: string, value: string): boolean {
  return valueSizeProblem(name, value) === null;
}

/** The leader and the brokers that copy from it; none if nothing is copied. */
function copyingBrokers(move: PlannedMove, { leader }: PartitionRecord): readonly number[] {
  const gained = gainedBy(move);
  return gained.length === 0 || gained.includes(leader) ? gained : [leader, ...gained];
}

/** Unlike an ordinary cancellation, this also restores the order of the replicas, and so the preferred leader. */
function undoneGoal({ from }: PlannedMove, partition: PartitionRecord): PartitionGoal {
  const directories = from.flatMap((brokerId) => partition.directories[partition.replicas.indexOf(brokerId)] ?? []);
  return { ...cancelledGoal(partition), replicas: from, directories };
}

/**
 * Ends a reassignment halfway. The new replicas that have all records stay, each in place of an old one that was to go
 * and lacks some. The other new replicas go.
 */
function shortenedGoal(partition: PartitionRecord): PartitionGoal {
  const { replicas, directories, addingReplicas, removingReplicas, isr, elr } = partition;
  const isBehind = (brokerId: number): boolean => !isr.includes(brokerId) && !elr.includes(brokerId);
  const unfinished = addingReplicas.filter(isBehind);
  const replaced = removingReplicas.filter(isBehind).slice(0, addingReplicas.length - unfinished.length);
  const stays = (brokerId: number): boolean => !unfinished.includes(brokerId) && !replaced.includes(brokerId);
  return {
    ...goalOf(partition, 'ONLINE'),
    replicas: replicas.filter(stays),
    directories: directories.filter((_, at) => stays(replicas[at] ?? -1)),
    removingReplicas: [],
    addingReplicas: [],
  };
}
