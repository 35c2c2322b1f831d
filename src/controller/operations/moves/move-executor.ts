/**
 * Carries out the running move job, in rounds. All progress is in the metadata, so the next active controller continues
 * the job. Only the timers and the measurements here are soft state.
 *
 * Invariants:
 * 1. A move between brokers is an ordinary reassignment, so its old replicas stay until the added ones are in sync.
 * 2. A move never leaves fewer replicas than min.insync.replicas, unless the partition had no more before.
 * 3. A move is undone only if that leaves as many replicas in sync as there are, or all old ones.
 * 4. A partition that another client has changed or is moving is skipped. A client that cancels all of the job's
 *    reassignments cancels the job.
 * 5. No move waits for a broker or a leader without a limit. A copy between available brokers may take any time.
 * 6. A job that has ended has no waiting moves, no active moves and no throttles.
 * 7. No move between brokers begins before all moves between directories have ended (`disk-moves.ts`).
 */

import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { moveKey, runningJob } from '../../../metadata/moves/move-tables.ts';
import { offlineCount } from '../../../metadata/partitions/offline-partitions.ts';
import { inBatches, type TickOutcome, unit } from '../../outcome.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { cancellation } from './cancel-move-job.ts';
import { isCancelledByClient } from './client-cancellation.ts';
import { CopyLedger } from './copy-ledger.ts';
import { CopySpace } from './copy-space.ts';
import { DiskMoves } from './disk-moves.ts';
import { endMoveJob } from './end-move-job.ts';
import { MoveRound } from './move-round.ts';
import { ThrottleHeadroom } from './throttle-headroom.ts';

const ROUND_INTERVAL_MS = 100;
/** A round looks at about this many waiting moves. The next one continues after them. */
const MOVES_PER_ROUND = 1000;

export class MoveExecutor {
  readonly #context: ControllerContext;
  /** See the healer. */
  readonly #acceptedOffline: () => number;
  readonly #ledger = new CopyLedger();
  #dueMs: number;
  #jobId = 0;
  /** When this controller first saw the job. */
  #jobSeenMs = 0;
  /**
   * The position among the shards of the waiting moves. Their order is that of a hash, which spreads moves over
   * brokers.
   */
  #nextShard = 0;
  /** Since when active moves have been blocked, by their keys. */
  #blockedSinceMs = new Map<string, number>();
  /** When a move was last active and not blocked. Waiting moves are given up only when the whole job stands still. */
  #lastActiveMs: number;
  #headroom: ThrottleHeadroom | null = null;

  constructor(context: ControllerContext, acceptedOffline: () => number, nowMs: number) {
    this.#acceptedOffline = acceptedOffline;
    this.#context = context;
    this.#dueMs = nowMs;
    this.#lastActiveMs = nowMs;
  }

  get dueMs(): number {
    return runningJob(this.#context.state) === null ? Number.POSITIVE_INFINITY : this.#dueMs;
  }

  /** Does one round. Returns null if it changes nothing. */
  tick(decision: Decision): TickOutcome | null {
    const acceptedOffline = this.#acceptedOffline();
    const nowMs = decision.now.monotonicMs;
    this.#dueMs = nowMs + ROUND_INTERVAL_MS;
    const job = runningJob(decision.state);
    if (job === null) return null;
    if (isCancelledByClient(decision.state, job))
      return unit(`cancellation of move job ${job.jobId}`, inBatches(decision.options, cancellation(job)), () => null);
    if (job.jobId !== this.#jobId) {
      this.#jobId = job.jobId;
      this.#jobSeenMs = nowMs;
      this.#blockedSinceMs = new Map();
      this.#headroom = null;
      decision.disks.followNone();
      this.#lastActiveMs = nowMs;
    }
    const admitsMoves = job.state === 'RUNNING' && decision.state.plannedMoves.size > 0;
    if (!admitsMoves && job.activeMoves.length === 0) return endMoveJob(decision, job);
    const diskMoves = new DiskMoves(decision, job, this.#jobSeenMs);
    const round = new MoveRound(decision, job, CopySpace.of(decision, job, this.#ledger), diskMoves);
    this.#advanceActive(round, job, nowMs);
    // Healing looks for outages only every few seconds.
    const isHeld = job.type === 'HEALING' && offlineCount(decision.state) > acceptedOffline;
    if (admitsMoves && !isHeld) this.#admitWaiting(round, nowMs);
    if (this.#headroom?.throttle !== job.throttleBytesPerSecond)
      this.#headroom = new ThrottleHeadroom(job.throttleBytesPerSecond, nowMs);
    round.adjustRates(this.#headroom);
    round.adjustCordons();
    const records = round.records();
    if (records.length === 0) return null;
    return unit(`progress of move job ${job.jobId}`, inBatches(decision.options, records), () => null);
  }

  #advanceActive(round: MoveRound, job: MoveJob, nowMs: number): void {
    const blockedSinceMs = new Map<string, number>();
    for (const move of job.activeMoves) {
      const key = moveKey(move);
      const sinceMs = this.#blockedSinceMs.get(key) ?? nowMs;
      const result = round.advance(move, this.#isOverdue(sinceMs, nowMs));
      if (result === 'blocked') blockedSinceMs.set(key, sinceMs);
      if (result === 'active') this.#lastActiveMs = nowMs;
    }
    this.#blockedSinceMs = blockedSinceMs;
  }

  #admitWaiting(round: MoveRound, nowMs: number): void {
    const { plannedMoves } = this.#context.state;
    const isOverdue = this.#isOverdue(this.#lastActiveMs, nowMs);
    let seen = 0;
    for (let left = plannedMoves.shardCount; left > 0 && seen < MOVES_PER_ROUND; left--) {
      this.#nextShard = (this.#nextShard + 1) % plannedMoves.shardCount;
      for (const move of plannedMoves.shard(this.#nextShard).values()) {
        if (round.isFull) return;
        seen++;
        if (round.admit(move, isOverdue) === 'active') this.#lastActiveMs = nowMs;
      }
    }
  }

  #isOverdue(sinceMs: number, nowMs: number): boolean {
    return nowMs - sinceMs >= this.#context.options.moveWaitTimeoutMs;
  }
}
