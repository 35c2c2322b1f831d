/**
 * How far the controller has come in taking one sidelined broker out, and when it surveys that broker's partitions
 * again. `next-step.ts` decides by it.
 *
 * Invariants:
 * 1. The order to lock clients out ends when nothing more can be done, or when clients have got in.
 * 2. Evidence that comes after a survey has begun makes another one due at once, and the removal does not come to rest.
 * 3. A lock-out counts only while its node confirms it.
 */
import { assertNever } from '../../../base/assert.ts';
import { LOCK_OUT_CONFIRMED_MS, ORDER_TIMEOUT_MS } from '../../../base/brokers/watch-times.ts';

/** The gap between two surveys while a removal is under way. */
const POLL_MS = 100;
/** The gap between two surveys at rest. */
const REST_MS = 1_000;
const AT_ONCE = 0;
const LONG_AGO = Number.NEGATIVE_INFINITY;

/**
 * `acting`: there may be a step to take. `lockingOut`: the same, and the broker's node must keep its clients out; `id`
 * is null until it has done so. `resting`: the last survey has found that nothing more can be done.
 */
type Phase =
  | { readonly kind: 'acting' }
  | { readonly kind: 'lockingOut'; readonly sinceMs: number; readonly id: number | null }
  | { readonly kind: 'resting' };

/** A survey ends with `workRemains` or `nothingToDo`. `lockOutReported` comes with each report of the broker's node. */
export type RemovalEvent =
  | { readonly kind: 'newEvidence' }
  | { readonly kind: 'surveyBegan'; readonly nowMs: number }
  | { readonly kind: 'workRemains'; readonly nowMs: number }
  | { readonly kind: 'nothingToDo' }
  | { readonly kind: 'lockOutOrdered'; readonly nowMs: number }
  | { readonly kind: 'lockOutReported'; readonly nowMs: number; readonly id: number | undefined };

export class Removal {
  #phase: Phase = { kind: 'acting' };
  /** Whether there is evidence that no survey has seen from its beginning. */
  #hasNewEvidence = true;
  #nextSurveyMs = AT_ONCE;
  #changedMs = LONG_AGO;
  #lockedOutMs = LONG_AGO;
  #changeOffset: number | null = null;

  /** When to pass over the broker's partitions again. */
  get surveyDueMs(): number {
    return this.#hasNewEvidence ? AT_ONCE : this.#nextSurveyMs; // invariant 2
  }

  get isAtRest(): boolean {
    return this.#phase.kind === 'resting' && !this.#hasNewEvidence;
  }

  /** Whether the broker's node must keep its clients out, so that leaderships can move. */
  get isLockingOut(): boolean {
    return this.#phase.kind === 'lockingOut';
  }

  /** When the broker last lost partitions. */
  get changedMs(): number {
    return this.#changedMs;
  }

  /** When its node last reported a lock-out. */
  get lockedOutMs(): number {
    return this.#lockedOutMs;
  }

  /** What it must have applied before clients return; null: an earlier controller may have written that. */
  get changeOffset(): number | null {
    return this.#changeOffset;
  }

  /** Whether the ordered lock-out is in effect (invariant 3). */
  isLockedOut(nowMs: number): boolean {
    const phase = this.#phase;
    return phase.kind === 'lockingOut' && phase.id !== null && nowMs - this.#lockedOutMs < LOCK_OUT_CONFIRMED_MS;
  }

  awaitsLockOut(nowMs: number): boolean {
    return this.#phase.kind === 'lockingOut' && nowMs - this.#phase.sinceMs < ORDER_TIMEOUT_MS;
  }

  /** Nothing else changes the phase, or the time of the next survey. */
  advance(event: RemovalEvent): void {
    switch (event.kind) {
      case 'newEvidence':
        this.#hasNewEvidence = true;
        return;
      case 'surveyBegan':
        this.#hasNewEvidence = false;
        this.#nextSurveyMs = event.nowMs + REST_MS;
        return;
      case 'workRemains':
        if (this.#phase.kind === 'resting') this.#phase = { kind: 'acting' };
        this.#nextSurveyMs = Math.min(this.#nextSurveyMs, event.nowMs + POLL_MS);
        return;
      case 'nothingToDo':
        if (this.#hasNewEvidence) {
          if (this.#phase.kind === 'resting') this.#phase = { kind: 'acting' };
          return; // invariant 2
        }
        this.#phase = { kind: 'resting' }; // invariant 1
        return;
      case 'lockOutOrdered':
        this.#phase = { kind: 'lockingOut', sinceMs: event.nowMs, id: null };
        return;
      case 'lockOutReported':
        this.#noteLockOut(event.id, event.nowMs);
        return;
      default:
        assertNever(event);
    }
  }

  noteChange(nowMs: number): void {
    this.#changedMs = nowMs;
  }

  noteChangeOffset(offset: number): void {
    this.#changeOffset = offset;
  }

  /** A lock-out that this controller begins cannot belong to a change of an earlier one. */
  noteNewLockOut(): void {
    this.#changeOffset ??= 0;
  }

  #noteLockOut(id: number | undefined, nowMs: number): void {
    const phase = this.#phase;
    if (id !== undefined) this.#lockedOutMs = nowMs;
    if (phase.kind !== 'lockingOut' || phase.id === (id ?? null)) return;
    this.#phase = phase.id === null ? { ...phase, id: id ?? null } : { kind: 'acting' }; // invariant 1
    this.#hasNewEvidence = true;
  }
}
