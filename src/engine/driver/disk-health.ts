/**
 * Notices a disk that is full or slow, logs it once, and gives up leadership. Pending writes are done when that is
 * possible again; the node itself continues.
 */

import { sometimes } from '../../base/coverage.ts';
import type { Raft } from '../../raft/raft.ts';
import { because } from '../../raft/role-change-reason.ts';
import { HUNG_FLUSH_MS } from '../../raft/timeouts.ts';
import type { DriverContext } from './context.ts';

interface Dependencies extends Pick<DriverContext, 'clock' | 'log' | 'options' | 'quorumState' | 'report' | 'resign'> {
  readonly raft: Pick<Raft, 'ledEpoch' | 'status'>;
}

/** How often to check whether there is space again. */
const SPACE_RETRY_MS = 1000;

export class DiskHealth {
  readonly #context: Dependencies;
  readonly #flushes: FlushWatch;
  #spaceRetryMs = Number.POSITIVE_INFINITY;
  /** How often the limit has passed since a flush last ended. */
  #stalls = 0;
  /** A high watermark from here on shows that the other voters have flushed within the limit. */
  #fasterOffset = 0;

  constructor(context: Dependencies) {
    this.#context = context;
    this.#flushes = new FlushWatch(context.options.timers.flushBoundMs);
  }

  get nextDeadlineMs(): number {
    return Math.min(this.#spaceRetryMs, this.#flushes.deadlineMs);
  }

  /** Whether writes wait for free space. */
  get isFull(): boolean {
    return this.#spaceRetryMs !== Number.POSITIVE_INFINITY;
  }

  /** A flush was requested. */
  flushRequested(): void {
    if (this.#flushes.deadlineMs === Number.POSITIVE_INFINITY) this.#fasterOffset = this.#context.log.endOffset;
    this.#flushes.asked(this.#context.clock.monotonicMs(), this.#isDurable());
  }

  /** Something has become durable. */
  flushProgressed(): void {
    this.#stalls = 0;
    this.#fasterOffset = this.#context.log.endOffset;
    this.#flushes.progressed(this.#context.clock.monotonicMs(), this.#isDurable());
  }

  noSpace(): void {
    sometimes('driver: no space');
    if (this.#spaceRetryMs === Number.POSITIVE_INFINITY) {
      this.#context.report('error', 'no-space', {
        hint: 'free up space on the disk of this directory; this node can neither write nor vote until then',
      });
    }
    this.#spaceRetryMs = this.#context.clock.monotonicMs() + SPACE_RETRY_MS;
  }

  /** Does the checks that are due. */
  run(): void {
    const now = this.#context.clock.monotonicMs();
    if (now >= this.#spaceRetryMs) this.#retrySpace(now);
    if (now >= this.#flushes.deadlineMs) this.#flushStalled(now);
  }

  #isDurable(): boolean {
    const { log } = this.#context;
    return log.durableEndOffset >= log.endOffset;
  }

  #retrySpace(now: number): void {
    const { log, quorumState } = this.#context;
    const hasSpace = log.hasSpace && quorumState.hasSpace;
    this.#spaceRetryMs = hasSpace ? Number.POSITIVE_INFINITY : now + SPACE_RETRY_MS;
    if (!log.hasSpace) log.retrySpace();
    quorumState.retrySpace();
  }

  /** No flush has ended within the limit. */
  #flushStalled(now: number): void {
    const { log, raft, options, resign, report } = this.#context;
    const { flushBoundMs } = options.timers;
    this.#flushes.progressed(now, false);
    if (!log.hasSpace) return; // A full disk is handled elsewhere.
    if (this.#stalls === 0) report('warn', 'flush-stalled', { flushBoundMs, durableEndOffset: log.durableEndOffset });
    this.#stalls++;
    const stalledMs = this.#stalls * flushBoundMs;
    const { voters, highWatermark } = raft.status();
    const areOthersFaster = (highWatermark ?? -1) >= this.#fasterOffset;
    this.#fasterOffset = log.endOffset + 1;
    if (raft.ledEpoch === null || voters.length <= 1) return;
    // If all disks are slow, an election costs several flushes and brings no better leader.
    if (!areOthersFaster && stalledMs < HUNG_FLUSH_MS) return;
    sometimes('driver: leader with a stalled disk resigns');
    resign(because('slow-flush', `the disk has not flushed for ${stalledMs} ms`));
  }
}

/**
 * Notices a disk that has stalled: writes are pending, and none has become durable for longer than the limit. A leader
 * with such a disk delays everybody, although the followers may do well without it.
 */
export class FlushWatch {
  readonly #limitMs: number;
  #waitingSinceMs: number | null = null;

  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  /** When to check again; infinite: nothing is pending. */
  get deadlineMs(): number {
    return this.#waitingSinceMs === null ? Number.POSITIVE_INFINITY : this.#waitingSinceMs + this.#limitMs;
  }

  /** Something has become durable. `caughtUp`: nothing is pending. */
  progressed(nowMs: number, caughtUp: boolean): void {
    this.#waitingSinceMs = caughtUp ? null : nowMs;
  }

  /** A flush was requested. Starts the clock, unless it is running or nothing is pending (`caughtUp`). */
  asked(nowMs: number, caughtUp: boolean): void {
    if (!caughtUp) this.#waitingSinceMs ??= nowMs;
  }
}
