/** Fences the brokers whose sessions have expired, unless a fail-over gives them more time. */

import { sometimes } from '../../base/coverage.ts';
import { fenceSilent } from '../brokers/broker-fencing.ts';
import type { FailoverGrace } from '../brokers/failover-grace.ts';
import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { NEVER, type Task } from './task.ts';

export class SessionExpiry implements Task {
  readonly #context: ControllerContext;
  readonly #grace: FailoverGrace;
  readonly #isUnfenced = (brokerId: number): boolean => this.#context.state.brokers.get(brokerId)?.fenced === false;

  constructor(context: ControllerContext, grace: FailoverGrace) {
    this.#context = context;
    this.#grace = grace;
  }

  get dueMs(): number {
    return this.#context.sessions.nextSilent(this.#isUnfenced)?.dueMs ?? NEVER;
  }

  tick(decision: Decision): TickOutcome | null {
    const { sessions, state, now } = decision;
    sessions.prune((brokerId) => state.brokers.get(brokerId) !== undefined);
    for (;;) {
      const silent = sessions.nextSilent(this.#isUnfenced);
      const broker =
        silent !== null && silent.dueMs <= now.monotonicMs ? state.brokers.get(silent.brokerId) : undefined;
      if (broker === undefined) return null;
      if (this.#grace.tryExtend(broker.brokerId, now.monotonicMs)) continue;
      sometimes('controller: silent broker fenced');
      return fenceSilent(decision, broker);
    }
  }
}
