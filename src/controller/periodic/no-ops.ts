/** Writes a no-op record when nothing else has been written for a while. */

import type { Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import type { Task } from './task.ts';

export class NoOps implements Task {
  readonly #intervalMs: number;
  dueMs: number;

  constructor(intervalMs: number, nowMs: number) {
    this.#intervalMs = intervalMs;
    this.dueMs = nowMs + intervalMs;
  }

  noteAppend(nowMs: number): void {
    this.dueMs = nowMs + this.#intervalMs;
  }

  tick({ now }: Decision): TickOutcome {
    this.noteAppend(now.monotonicMs); // do not repeat this at once if the record is rejected
    return { kind: 'records', records: [{ kind: 'NoOp' }], reply: null };
  }
}
