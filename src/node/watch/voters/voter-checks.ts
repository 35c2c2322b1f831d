/**
 * Connects to the voters that the active controller has named, and composes that part of the node's report. It has no
 * timer: its owner calls `tick`.
 *
 * Invariants:
 * 1. At most one attempt is under way.
 * 2. A failure is reported only after three attempts in a row have failed, at the same run and address of a voter.
 *    One success ends it.
 * 3. A voter gets one attempt a minute, and sooner ones only to confirm a failure. So a wrong password causes few
 *    failed logins. The first attempt comes at a random time, so that the nodes do not all connect at once.
 * 4. A voter that is no longer named gets no attempt, and its failures are soon forgotten, because it may be down.
 * 5. Each attempt needs a reply since the last one began. So a node that was cut off from the whole cluster for a
 *    while does not come back with failures for all voters.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ConnectFailure, VoterReport, VoterTarget } from '../../../schema/commands/reports/voter-checks.ts';

const INTERVAL_MS = 60_000;
const FIRST_WITHIN_MS = 15_000;
const RETRY_MS = 10_000;
const FAILURES_TO_REPORT = 3;
/** A new active controller names a voter only after its report. The failures must outlast that gap. */
const KEEP_MS = 5_000;

export interface VoterCheckContext {
  /** Stands still while this process does. */
  nowMs(): number;
  /** From 0 to 1. */
  random(): number;
  /** Calls `done` once, but not from within this call. Returns a function that cancels the attempt. */
  connect(address: string, done: (failure: ConnectFailure | null) => void): () => void;
}

interface Check {
  readonly target: VoterTarget;
  dueMs: number;
  /** When the replies stopped naming the voter; null: they name it. */
  droppedMs: number | null;
  failuresInRow: number;
  /** null: the last attempt has worked, or there was none. */
  lastFailure: ConnectFailure | null;
}

export class VoterChecks {
  readonly #listenerName: string | null;
  readonly #context: VoterCheckContext;
  /** By the id of the voter. */
  readonly #checks = new Map<number, Check>();
  #running: { readonly check: Check; readonly cancel: () => void } | null = null;
  #hasNewReply = false;

  constructor(listenerName: string | null, context: VoterCheckContext) {
    this.#listenerName = listenerName;
    this.#context = context;
  }

  get report(): VoterReport {
    const failures = [...this.#checks.values()].flatMap(({ target, failuresInRow, lastFailure }) =>
      lastFailure !== null && failuresInRow >= FAILURES_TO_REPORT ? [{ ...target, ...lastFailure }] : [],
    );
    return { listenerName: this.#listenerName, failures };
  }

  /** Call this for each reply. Without targets, it ends the attempt that is under way, and begins no other. */
  follow(targets: readonly VoterTarget[]): void {
    const nowMs = this.#context.nowMs();
    this.#hasNewReply = true;
    for (const check of this.#checks.values()) {
      const isNamed = targets.some((target) => isDeepStrictEqual(target, check.target));
      check.droppedMs = isNamed ? null : (check.droppedMs ?? nowMs);
    }
    if (this.#running !== null && this.#running.check.droppedMs !== null) {
      this.#running.cancel();
      this.#running = null;
    }
    for (const target of targets) {
      if (this.#checks.get(target.voterId)?.droppedMs === null) continue;
      const dueMs = nowMs + this.#context.random() * FIRST_WITHIN_MS;
      this.#checks.set(target.voterId, { target, dueMs, droppedMs: null, failuresInRow: 0, lastFailure: null });
    }
  }

  tick(): void {
    const nowMs = this.#context.nowMs();
    for (const [voterId, { droppedMs }] of this.#checks)
      if (droppedMs !== null && nowMs - droppedMs >= KEEP_MS) this.#checks.delete(voterId);
    if (this.#running !== null || !this.#hasNewReply) return; // invariants 1 and 5
    const [check] = [...this.#checks.values()]
      .filter(({ droppedMs, dueMs }) => droppedMs === null && dueMs <= nowMs)
      .sort((a, b) => a.dueMs - b.dueMs);
    if (check === undefined) return;
    this.#hasNewReply = false;
    const cancel = this.#context.connect(check.target.address, (failure) => this.#record(check, failure));
    this.#running = { check, cancel };
  }

  #record(check: Check, failure: ConnectFailure | null): void {
    this.#running = null;
    check.lastFailure = failure;
    check.failuresInRow = failure === null ? 0 : check.failuresInRow + 1;
    const isUnconfirmed = failure !== null && check.failuresInRow < FAILURES_TO_REPORT;
    check.dueMs = this.#context.nowMs() + (isUnconfirmed ? RETRY_MS : INTERVAL_MS);
  }
}
