/**
 * The invariant that a cluster forgets nothing: every leader has everything that was acknowledged. Empty voters may
 * start a new log only if a majority of the voters lost their disks, and only if no controller with the old log could
 * have told them.
 */
import type { NodeId } from '../../../src/base/ids.ts';
import { Violation } from '../oracles/oracle.ts';
import { type Plan, WAIT_MS } from './plan.ts';

/** The period in which a controller's process ran; `toMs` null: it is still running. */
export interface Life {
  readonly node: NodeId;
  readonly fromMs: number;
  toMs: number | null;
}

/** Controllers that run at the same time for this long have heard from each other. */
const HEARD_MS = 400;
const INVARIANT =
  'a leader has all that was acknowledged; empty ones start a new log only where nobody with the log was heard';

export class Ledger {
  /** Since the disks were lost. */
  readonly lives: Life[] = [];
  /** Brokers whose registration the old cluster acknowledged. */
  readonly #old = new Set<number>();
  /** Brokers whose registration the new cluster acknowledged. */
  readonly #formedAgain = new Set<number>();
  readonly #plan: Plan;
  #isFormedAgain = false;
  #lostMs: number | null = null;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  get isFormedAgain(): boolean {
    return this.#isFormedAgain;
  }

  get acknowledged(): ReadonlySet<number> {
    return this.#isFormedAgain ? this.#formedAgain : this.#old;
  }

  disksLost(nowMs: number): void {
    this.#lostMs = nowMs;
  }

  acknowledge(broker: number): void {
    (this.#isFormedAgain ? this.#formedAgain : this.#old).add(broker);
  }

  /** Called when a controller becomes active with these registrations. */
  leads(node: NodeId, known: ReadonlySet<number>, nowMs: number): void {
    const missing = [...this.acknowledged].filter((broker) => !known.has(broker));
    if (missing.length === 0) return;
    const what = `controller ${node} leads without ${missing.length} of ${this.acknowledged.size} registrations`;
    if (this.#isFormedAgain || this.#lostMs === null) throw new Violation('F1', INVARIANT, what);
    const why = this.#whyNotFormedAgain(node, nowMs);
    if (why !== null) throw new Violation('F1', INVARIANT, `${what}, although ${why}`);
    this.#isFormedAgain = true;
  }

  #whyNotFormedAgain(leader: NodeId, nowMs: number): string | null {
    const { emptied, voters } = this.#plan;
    if (emptied.length * 2 < voters) return `only the disks of ${emptied.join(', ')} were lost`;
    const own = this.lives.findLast(({ node }) => node === leader);
    if (own === undefined) return 'it does not run';
    const full = this.lives.filter(({ node }) => !emptied.includes(node));
    const heard = full.find((life) => (life.toMs ?? nowMs) - Math.max(life.fromMs, own.fromMs) > HEARD_MS);
    if (heard !== undefined) return `${heard.node} has the log, and ran beside it`;
    if (emptied.length < voters && nowMs - own.fromMs < WAIT_MS) return 'it has not waited for those that have the log';
    return null;
  }
}
