/** Removes expired delegation tokens. A new controller looks at once, because the previous one may not have. */

import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { sweepDelegationTokens } from '../security/delegation-tokens.ts';
import { NEVER, type Task } from './task.ts';

export class TokenExpiry implements Task {
  readonly #context: ControllerContext;
  #dueMs: number;

  constructor(context: ControllerContext, nowMs: number) {
    this.#context = context;
    this.#dueMs = nowMs;
  }

  get dueMs(): number {
    return this.#context.state.delegationTokens.size === 0 ? NEVER : this.#dueMs;
  }

  tick(decision: Decision): TickOutcome | null {
    this.#dueMs = decision.now.monotonicMs + decision.options.tokenExpiryCheckIntervalMs;
    return sweepDelegationTokens(decision);
  }
}
