/**
 * Notices a disk that is full or slow, logs it once, and gives up leadership. Pending writes are done when that is
 * possible again; the node itself goes on.
 */
import type { Clock } from '../../base/clock.ts';
import { sometimes } from '../../base/coverage.ts';
import type { Log } from '../storage/log.ts';
import type { QuorumStateFile } from '../storage/quorum-state-file.ts';
import type { DriverObserver } from './options.ts';

/** How often to check whether there is space again. */
const SPACE_RETRY_MS = 1000;

export interface DiskTroubleParts {
  readonly clock: Clock;
  readonly log: Log;
  readonly quorumState: QuorumStateFile;
  readonly flushBoundMs: number;
  /** Whether this node leads and there are other voters: one of them may have a better disk. */
  readonly canHandOver: () => boolean;
  readonly resign: (reason: string) => void;
  readonly report: DriverObserver['log'];
}

export class DiskTrouble {
  readonly #parts: DiskTroubleParts;
  readonly #flushes: FlushWatch;
  #spaceRetryMs = Number.POSITIVE_INFINITY;

  constructor(parts: DiskTroubleParts) {
    this.#parts = parts;
    this.#flushes = new FlushWatch(parts.flushBoundMs);
  }

  get nextDeadlineMs(): number {
    return Math.min(this.#spaceRetryMs, this.#flushes.deadlineMs);
  }

  /** Whether writes wait for free space. */
  get isFull(): boolean {
    return this.#spaceRetryMs !== Number.POSITIVE_INFINITY;
  }

  /** A flush was requested. */
  flushAsked(): void {
    this.#flushes.asked(this.#parts.clock.monotonicMs(), this.#isDurable());
  }

  /** Something has become durable. */
  flushProgressed(): void {
    this.#flushes.progressed(this.#parts.clock.monotonicMs(), this.#isDurable());
  }

  noSpace(): void {
    sometimes('driver: no space');
    if (this.#spaceRetryMs === Number.POSITIVE_INFINITY) {
      this.#parts.report('error', 'no-space', {
        hint: 'free space on the disk of this directory; this node can neither write nor vote until then',
      });
    }
    this.#spaceRetryMs = this.#parts.clock.monotonicMs() + SPACE_RETRY_MS;
  }

  /** Does the checks that are due. */
  run(): void {
    const now = this.#parts.clock.monotonicMs();
    if (now >= this.#spaceRetryMs) this.#retrySpace(now);
    if (now >= this.#flushes.deadlineMs) this.#flushStalled(now);
  }

  #isDurable(): boolean {
    const { log } = this.#parts;
    return log.durableEndOffset >= log.endOffset;
  }

  #retrySpace(now: number): void {
    const { log, quorumState } = this.#parts;
    const hasSpace = log.hasSpace && quorumState.hasSpace;
    this.#spaceRetryMs = hasSpace ? Number.POSITIVE_INFINITY : now + SPACE_RETRY_MS;
    if (!log.hasSpace) log.retrySpace();
    quorumState.retrySpace();
  }

  /** No flush has ended within the limit. */
  #flushStalled(now: number): void {
    const { log, flushBoundMs, canHandOver, resign, report } = this.#parts;
    this.#flushes.progressed(now, false);
    if (!log.hasSpace) return; // A full disk is handled elsewhere.
    report('warn', 'flush-stalled', { flushBoundMs, durableEndOffset: log.durableEndOffset });
    if (!canHandOver()) return;
    sometimes('driver: leader with a stalled disk resigns');
    resign(`the disk has not flushed for ${flushBoundMs} ms`);
  }
}

/**
 * Notices a disk that has stalled: writes are pending, and none has become durable for longer than the limit. A leader
 * with such a disk delays everybody, although the followers may do well without it.
 */
export class FlushWatch {
  readonly #boundMs: number;
  #waitingSinceMs: number | null = null;

  constructor(boundMs: number) {
    this.#boundMs = boundMs;
  }

  /** When to check again; infinite: nothing is pending. */
  get deadlineMs(): number {
    return this.#waitingSinceMs === null ? Number.POSITIVE_INFINITY : this.#waitingSinceMs + this.#boundMs;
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
