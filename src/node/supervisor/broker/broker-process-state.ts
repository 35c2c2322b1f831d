/**
 * Decides whether the Kafka broker of a node is ready, and what happens when its process ends. Times are passed in.
 *
 * Invariants:
 * 1. It is ready only while the running process has opened its listeners, and the controllers know it as unfenced.
 * 2. After repeated crashes it must first stay up for a while.
 * 3. A broker that has served is always started again: the quorum still needs the controller beside it.
 * 4. A broker that has never served is given up after a few starts. A start that timed out while the controllers had no
 *    leader does not count, or the first nodes of a cluster would be gone before the last one comes. It is never
 *    given up beside a controller, which the quorum needs. Nor is it after a rolling restart, because the node must
 *    take the order for the next one.
 * 5. A process that was killed because it hung is no failed start. The pause after it grows with each further hang.
 * 6. A broker that a stored config may keep from starting is never given up, and neither is one whose start the node
 *    holds back. Both start by themselves when the cause is gone.
 * 7. A restart that the node has chosen itself is neither a crash nor a failed start.
 */
import { backoffMs, NO_SETBACKS, probationMs, withSetback } from '../../../base/backoff.ts';

const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 60_000;
/** After a broker has run this long, the next pause is the first one again. */
const SETTLED_MS = 60_000;
export const MAX_FAILED_STARTS = 3;
/** How often to ask whether the cluster needs a broker that is not registered. */
const NEED_CHECK_MS = 30_000;
const MAX_STAY_UP_MS = 300_000;
/** The pause after a second hang. This doubles with each further one. */
const HANG_PAUSE_MS = 5_000;
/** A killed process or a write that takes longer than this waits for a disk. */
export const STUCK_MS = 3_000;

/** What the controllers say about a broker. */
export type Registration =
  | {
      readonly kind: 'registered';
      readonly brokerEpoch: number;
      readonly fenced: boolean;
      readonly inControlledShutdown: boolean;
    }
  | { readonly kind: 'unregistered' }
  /** The controllers cannot be queried at the moment. */
  | { readonly kind: 'unavailable'; readonly why: string }
  /** They are Kafka's own, or have never responded to this program, as when its login fails. */
  | { readonly kind: 'unknown' };

type Phase =
  | { readonly kind: 'starting'; readonly startedMs: number; readonly formerEpoch: number | null }
  | { readonly kind: 'up'; readonly startedMs: number; readonly readyMs: number }
  | { readonly kind: 'hung'; readonly reason: string; readonly killedMs: number }
  | { readonly kind: 'restarting'; readonly reason: string }
  | { readonly kind: 'ended' };

export class BrokerProcessState {
  readonly #registrationTimeoutMs: number;
  readonly #maxFailedStarts: number;
  #phase: Phase = { kind: 'ended' };
  /** How the last process ended; null: none has. */
  #lastEnd: string | null = null;
  /** What to do about a stored config that the last failed start has quoted. */
  #configAdvice: string | null = null;
  #isHeldBack = false;
  #hasServed = false;
  #failedStarts = 0;
  #crashes = NO_SETBACKS;
  #diskWait: { readonly dir: string; readonly sinceMs: number } | null = null;
  #hangs = NO_SETBACKS;
  #pauseMs = FIRST_PAUSE_MS;
  /** The last registration that the controllers have named since the process finished its start. */
  #runningEpoch: number | null = null;
  /** null: the controllers can be queried. */
  #unavailableSinceMs: number | null = null;
  #needCheckDueMs = 0;

  /** `registrationTimeoutMs`: how long the broker waits for the controllers before it ends. `mustStay`: invariant 4. */
  constructor(registrationTimeoutMs: number, mustStay = false) {
    this.#maxFailedStarts = mustStay ? Number.POSITIVE_INFINITY : MAX_FAILED_STARTS;
    this.#registrationTimeoutMs = registrationTimeoutMs;
  }

  /** The process runs, and has not finished its start. */
  get isStarting(): boolean {
    return this.#phase.kind === 'starting';
  }

  /** The node itself is stopping the process, to start it again. */
  get isRestarting(): boolean {
    return this.#phase.kind === 'restarting';
  }

  /** A start has failed, and none has succeeded. Or the broker is held back, or down after one of several crashes. */
  get hasFailedStart(): boolean {
    if (this.#isHeldBack) return true;
    return this.#hasServed ? this.#crashes.count > 1 && this.#phase.kind === 'ended' : this.#failedStarts > 0;
  }

  /** The registration of the running process, also while the controllers are unavailable; null: it is not known. */
  get runningEpoch(): number | null {
    return this.#phase.kind === 'up' ? this.#runningEpoch : null;
  }

  /** Notes that the next start waits for a write to `dir`; null: it waits no longer. */
  noteDiskWait(dir: string | null, nowMs: number): void {
    this.#diskWait = dir === null ? null : { dir, sinceMs: nowMs };
  }

  noteConfigAdvice(advice: string | null): void {
    this.#configAdvice = advice;
  }

  /** Notes why the node does not start the broker now (invariant 6). Returns the pause before the next attempt. */
  noteHeldBack(obstacle: string): number {
    this.#isHeldBack = true;
    this.#lastEnd = `is not started: ${obstacle}`;
    return this.#takePause(0);
  }

  noteStart(registration: Registration, nowMs: number): void {
    if (this.#isHeldBack) this.#lastEnd = null;
    this.#isHeldBack = false;
    this.#runningEpoch = null;
    const formerEpoch = registration.kind === 'registered' ? registration.brokerEpoch : null;
    this.#phase = { kind: 'starting', startedMs: nowMs, formerEpoch };
  }

  /** Notes what the controllers say now. Returns for how long they have been unavailable without a break. */
  noteControllers(registration: Registration, nowMs: number): number {
    if (this.#phase.kind === 'up' && registration.kind === 'registered') this.#runningEpoch = registration.brokerEpoch;
    this.#unavailableSinceMs = registration.kind === 'unavailable' ? (this.#unavailableSinceMs ?? nowMs) : null;
    return nowMs - (this.#unavailableSinceMs ?? nowMs);
  }

  /** Notes that the listeners accept connections. This ends the start once the controllers know the new process. */
  noteListening(registration: Registration, nowMs: number): void {
    const phase = this.#phase;
    if (phase.kind !== 'starting' || registrationProblem(registration) !== null) return;
    if (registration.kind === 'registered' && registration.brokerEpoch === phase.formerEpoch) return;
    const stayUpMs = probationMs(this.#crashes.count, 0, MAX_STAY_UP_MS);
    this.#phase = { kind: 'up', startedMs: phase.startedMs, readyMs: nowMs + stayUpMs };
    this.#hasServed = true;
    this.#configAdvice = null;
  }

  /** Returns whether the process has lost its registration, and it is time to ask whether the cluster needs it. */
  tryBeginNeedCheck(registration: Registration, nowMs: number): boolean {
    if (registration.kind === 'registered') this.#needCheckDueMs = 0;
    if (this.#phase.kind !== 'up' || registration.kind !== 'unregistered' || nowMs < this.#needCheckDueMs) return false;
    this.#needCheckDueMs = nowMs + NEED_CHECK_MS;
    return true;
  }

  /** Invariant 7. `reason`: what has happened to the broker, such as "was unregistered". */
  noteRestart(reason: string): void {
    this.#phase = { kind: 'restarting', reason };
  }

  /** Notes that the process is killed because it hangs. */
  noteHung(reason: string, nowMs: number): void {
    this.#phase = { kind: 'hung', reason, killedMs: nowMs };
    this.#hangs = withSetback(this.#hangs, nowMs);
  }

  /** Notes that the process has ended. Returns the pause before the next start; null: give up. */
  noteEnd(how: string, registration: Registration, nowMs: number): number | null {
    const phase = this.#phase;
    const ranMs = 'startedMs' in phase ? nowMs - phase.startedMs : 0;
    this.#phase = { kind: 'ended' };
    if (phase.kind === 'restarting') {
      this.#lastEnd = phase.reason;
      return FIRST_PAUSE_MS; // invariant 7
    }
    if (phase.kind === 'hung') {
      this.#lastEnd = killedFor(phase.reason);
      return this.#hangs.count < 2 ? FIRST_PAUSE_MS : backoffMs(this.#hangs.count - 1, HANG_PAUSE_MS, MAX_PAUSE_MS);
    }
    this.#lastEnd = this.#configAdvice === null ? how : `${how}; ${this.#configAdvice}`;
    if (phase.kind === 'up') this.#crashes = withSetback(this.#crashes, nowMs);
    const hasNoLeader = registration.kind === 'unavailable' || registration.kind === 'unknown';
    const hasWaited = hasNoLeader && ranMs >= this.#registrationTimeoutMs;
    const isUsedUp = !this.#hasServed && !hasWaited && ++this.#failedStarts >= this.#maxFailedStarts;
    if (isUsedUp && this.#configAdvice === null) return null;
    return this.#takePause(ranMs);
  }

  #takePause(ranMs: number): number {
    const pauseMs = ranMs >= SETTLED_MS ? FIRST_PAUSE_MS : this.#pauseMs;
    this.#pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    return pauseMs;
  }

  /** Why the broker is not ready, as a clause; null: it is ready. */
  problem(registration: Registration, nowMs: number): string | null {
    const phase = this.#phase;
    if (this.#diskWait !== null && nowMs - this.#diskWait.sinceMs >= STUCK_MS)
      return `the broker cannot start until the disk of ${this.#diskWait.dir} responds`;
    if (phase.kind === 'ended') return `the broker ${this.#lastEnd ?? 'is starting'}`;
    if (phase.kind === 'restarting') return `the broker ${phase.reason}, and is restarting`;
    if (phase.kind === 'hung') {
      const stuck = nowMs - phase.killedMs < STUCK_MS ? '' : ', but its process cannot end until its disk responds';
      return `the broker ${killedFor(phase.reason)}${stuck}`;
    }
    if (phase.kind === 'starting') {
      const waits = registration.kind === 'unavailable' ? `, and waits for the controllers: ${registration.why}` : '';
      return `the broker is starting${waits}${this.#lastEnd === null ? '' : `; previously it ${this.#lastEnd}`}`;
    }
    const problem = registrationProblem(registration);
    if (problem !== null || nowMs >= phase.readyMs) return problem;
    return `the broker has crashed ${this.#crashes.count} times, and has not stayed up for long enough since`;
  }
}

function killedFor(reason: string): string {
  return `was killed because it hung (${reason})`;
}

function registrationProblem(registration: Registration): string | null {
  if (registration.kind === 'unknown') return null;
  if (registration.kind === 'unavailable') return `the broker may be fenced: ${registration.why}`;
  if (registration.kind === 'unregistered') return 'the broker is not registered';
  if (registration.fenced) return 'the broker is fenced';
  return registration.inControlledShutdown ? 'the broker is shutting down' : null;
}
