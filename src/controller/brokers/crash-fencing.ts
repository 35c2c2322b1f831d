/**
 * Fences the brokers whose processes are gone. One with many partitions first leaves those of the busy topics, in a
 * small batch that the other brokers apply at once.
 *
 * Invariants:
 * 1. The fencing follows after one head start, unless the registration has been replaced or fenced by then.
 */
import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';
import { fenceCrashed } from './broker-fencing.ts';
import type { Crash } from './crash-detector.ts';
import { leaveBusyTopics } from './leave-busy-topics.ts';

export class CrashFencing {
  readonly #context: ControllerContext;
  /** The fencings that wait for a head start, the next one first. */
  readonly #waiting: { readonly crash: Crash; readonly dueMs: number }[] = [];

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  get dueMs(): number {
    return Math.min(this.#context.crashes.dueMs, this.#waiting[0]?.dueMs ?? Number.POSITIVE_INFINITY);
  }

  /** After null, `dueMs` is in the future. */
  tick(decision: Decision): TickOutcome | null {
    const { crashes } = decision;
    const nowMs = decision.now.monotonicMs;
    for (let [next] = this.#waiting; next !== undefined && next.dueMs <= nowMs; [next] = this.#waiting) {
      this.#waiting.shift();
      const outcome = fenceCrashed(decision, next.crash);
      if (outcome !== null) return outcome;
    }
    const crash = crashes.dueMs <= nowMs ? crashes.takeCrash(nowMs) : null;
    if (crash === null) return null;
    const records = leaveBusyTopics(decision, crash.brokerId);
    if (records.length === 0) return fenceCrashed(decision, crash);
    this.#waiting.push({ crash, dueMs: nowMs + HEAD_START_MS });
    return { kind: 'records', records, reply: null };
  }
}
