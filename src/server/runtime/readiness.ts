/**
 * Decides whether a controller can serve: it must know a leader and have caught up with it. Usually a few records are
 * still on their way. So the controller has caught up once it has applied what was committed at the previous check.
 * This holds until it loses its leader.
 */
import type { Offset } from '../../base/ids.ts';
import { lostRecordsText } from '../../raft/identity/lost-records.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';

/** The checks in order. If one fails, the following ones are skipped. */
const CHECKS = ['knows a leader', 'hears from the leader', 'has applied what is committed'] as const;
type Check = (typeof CHECKS)[number];

export class Readiness {
  /** The high watermark at the last check; null: it was unknown. */
  #committed: Offset | null = null;
  #hasCaughtUp = false;
  #problem: { readonly check: Check; readonly why: string } | null = { check: CHECKS[0], why: 'it has just started' };
  readonly #timeoutMs: number;
  readonly #whyNoLeader: () => string | null;

  /** `timeoutMs`: a follower that has not heard from its leader for longer is not ready. */
  constructor(timeoutMs: number, whyNoLeader: () => string | null = () => null) {
    this.#timeoutMs = timeoutMs;
    this.#whyNoLeader = whyNoLeader;
  }

  /** Why the controller cannot serve, as a clause; null: it can. */
  get problem(): string | null {
    return this.#problem?.why ?? null;
  }

  /** All checks up to the first that failed. */
  get checks(): readonly { readonly name: string; readonly isOk: boolean }[] {
    const failed = this.#problem === null ? CHECKS.length : CHECKS.indexOf(this.#problem.check);
    return CHECKS.slice(0, failed + 1).map((name, at) => ({ name, isOk: at < failed }));
  }

  /**
   * `msSinceLeader`: time since the leader's last response; null: there was none.
   * `timeoutFactor`: how much the quorum's timeouts have grown.
   */
  update(status: NodeStatus, msSinceLeader: number | null, timeoutFactor = 1): void {
    this.#problem = this.#evaluate(status, msSinceLeader, timeoutFactor * this.#timeoutMs);
    this.#committed = status.highWatermark;
  }

  #evaluate(
    { leader, role, active, appliedOffset, lostRecords }: NodeStatus,
    msSinceLeader: number | null,
    timeoutMs: number,
  ): { readonly check: Check; readonly why: string } | null {
    const [knows, hears, applied] = CHECKS;
    if (lostRecords !== undefined)
      return { check: knows, why: `it does not vote, because ${lostRecordsText(lostRecords)}` };
    if (leader === null) {
      this.#hasCaughtUp = false;
      return { check: knows, why: this.#whyNoLeader() ?? 'no leader is known' };
    }
    if (role === 'leader')
      return active ? null : { check: applied, why: 'it has been elected and is not the active controller yet' };
    if (msSinceLeader !== null && msSinceLeader > timeoutMs) {
      this.#hasCaughtUp = false;
      return { check: hears, why: `leader ${leader.id} has not responded for ${(msSinceLeader / 1000).toFixed(1)} s` };
    }
    if (this.#committed === null) return { check: applied, why: 'it does not know yet what is committed' };
    this.#hasCaughtUp ||= appliedOffset >= this.#committed;
    if (this.#hasCaughtUp) return null;
    const why = `it has applied the log up to offset ${appliedOffset}, but ${this.#committed} is committed`;
    return { check: applied, why };
  }
}
