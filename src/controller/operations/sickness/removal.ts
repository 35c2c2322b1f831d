/**
 * How far the controller has come in taking one sidelined broker out, and when it surveys that broker's partitions
 * again. `next-step.ts` decides by it.
 *
 * Invariants:
 * 1. A comparison ends when nothing more can be done, or when clients have got in.
 * 2. Evidence that comes after a survey has begun makes another one due at once, and the removal does not come to rest.
 */
import { assertNever } from '../../../base/assert.ts';
import type { LogComparison } from './log-comparison.ts';

/** The gap between two surveys while a removal is under way. */
const POLL_MS = 100;
/** The gap between two surveys at rest. */
const REST_MS = 1_000;
const AT_ONCE = 0;
const LONG_AGO = Number.NEGATIVE_INFINITY;

/**
 * `acting`: there may be a step to take. `comparing`: the same, and the nodes have the orders of this comparison.
 * `resting`: the last survey has found that nothing more can be done.
 */
type Phase =
  | { readonly kind: 'acting' }
  | { readonly kind: 'comparing'; readonly comparison: LogComparison }
  | { readonly kind: 'resting' };

/** A survey ends with `workRemains` or `nothingToDo`. */
export type RemovalEvent =
  | { readonly kind: 'newEvidence' }
  | { readonly kind: 'surveyBegan'; readonly nowMs: number }
  | { readonly kind: 'workRemains'; readonly nowMs: number }
  | { readonly kind: 'nothingToDo' }
  | { readonly kind: 'comparisonBegan'; readonly comparison: LogComparison }
  | { readonly kind: 'comparisonBroke' };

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

  /** While there is one that reads the leader's logs, the broker's node must keep its clients out. */
  get comparison(): LogComparison | null {
    return this.#phase.kind === 'comparing' ? this.#phase.comparison : null;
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
      case 'comparisonBegan':
        this.#phase = { kind: 'comparing', comparison: event.comparison };
        return;
      case 'comparisonBroke':
        this.#phase = { kind: 'acting' }; // invariant 1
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

  noteReportedLockOut(nowMs: number): void {
    this.#lockedOutMs = nowMs;
  }
}
