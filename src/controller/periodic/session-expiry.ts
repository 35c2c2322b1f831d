/** Fences the brokers whose sessions have expired, unless a fail-over, slow commits or failing logins explain that. */

import { sometimes } from '../../base/coverage.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { fenceSilent } from '../brokers/broker-fencing.ts';
import type { FailoverGrace } from '../brokers/failover-grace.ts';
import { SlowController } from '../brokers/slow-controller.ts';
import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { NEVER, type Task } from './task.ts';

/** Long enough to replace a hung JVM several times. A lost machine must be fenced even if that never succeeds. */
const MAX_LOGIN_WAIT_MS = 60_000;
const LOGIN_WAIT_STEP_MS = 1_000;

export class SessionExpiry implements Task {
  readonly #context: ControllerContext;
  readonly #grace: FailoverGrace;
  readonly #slowness: SlowController;
  readonly #isUnfenced = (brokerId: number): boolean => this.#context.state.brokers.get(brokerId)?.fenced === false;

  constructor(context: ControllerContext, grace: FailoverGrace) {
    this.#context = context;
    this.#grace = grace;
    this.#slowness = new SlowController(context);
  }

  get dueMs(): number {
    return this.#context.sessions.nextSilent(this.#isUnfenced)?.dueMs ?? NEVER;
  }

  tick(decision: Decision): TickOutcome | null {
    const broker = this.#expired(decision);
    if (broker === null) return null;
    sometimes('controller: silent broker fenced');
    return fenceSilent(decision, broker);
  }

  isUrgent(decision: Decision): boolean {
    return this.#expired(decision) !== null;
  }

  /** Extends the sessions that may be extended, and returns a broker whose session has still expired. */
  #expired({ sessions, state, now }: Decision): BrokerRegistration | null {
    sessions.prune((brokerId) => state.brokers.get(brokerId) !== undefined);
    for (;;) {
      const silent = sessions.nextSilent(this.#isUnfenced);
      const broker =
        silent !== null && silent.dueMs <= now.monotonicMs ? state.brokers.get(silent.brokerId) : undefined;
      if (broker === undefined) return null;
      if (this.#grace.tryExtend(broker.brokerId, now.monotonicMs)) continue;
      if (this.#tryExtendForLogin(broker.brokerId, now.monotonicMs)) continue;
      if (this.#slowness.tryExtend(broker.brokerId, now.monotonicMs)) continue;
      return broker;
    }
  }

  /** A broker whose token has expired can send no heartbeat until this controller has checked the next one. */
  #tryExtendForLogin(brokerId: number, nowMs: number): boolean {
    const { sessions, sickness, options } = this.#context;
    const sessionMs = options.brokerSessionTimeoutMs;
    if (nowMs - sessions.loginOutageMs >= sessionMs) return false;
    const silentMs = nowMs - (sessions.get(brokerId)?.lastContactMs ?? 0);
    if (silentMs >= MAX_LOGIN_WAIT_MS && !sickness.reports.hasResponded(brokerId, sessionMs, nowMs)) return false;
    sessions.extend(brokerId, nowMs + LOGIN_WAIT_STEP_MS);
    return true;
  }
}
