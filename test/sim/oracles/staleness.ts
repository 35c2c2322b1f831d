/** How old the state in a read's answer may be, according to the product's present guarantees. */

import type { Scenario } from '../scenario.ts';
import { CLOCK_MARGIN } from './oracle.ts';

/** For timers, turns and retransmissions. */
const SLACK_MS = 500;

/** Confirmed reads must not be stale at all. */
export function maxStalenessMs(scenario: Scenario): number {
  return scenario.config.readsAreProven ? 0 : longestUnawareMs(scenario);
}

/**
 * A replaced leader that does not know it yet answers from its old state, except where a confirmation is required. This
 * lasts until two fetch timeouts have passed without a majority (L8). A fetch that seems to prove a majority may have
 * been delayed, by a connection that holds undelivered messages or by a pause of the leader.
 */
export function longestUnawareMs({ config, faults }: Scenario): number {
  const { network, timers } = config;
  let pausedMs = 0;
  let delayedMs = 0;
  for (const fault of faults) {
    if (fault.kind === 'pause') pausedMs += fault.durationMs;
    if (fault.kind === 'message') delayedMs = Math.max(delayedMs, fault.delayMs ?? 0);
    if (fault.kind === 'slowLink') delayedMs = Math.max(delayedMs, network.longestDelayMs * fault.factor);
  }
  const unawareMs = 2 * timers.fetchTimeoutMs * CLOCK_MARGIN;
  return unawareMs + network.keepAliveMs + 2 * network.longestDelayMs + 2 * delayedMs + pausedMs + SLACK_MS;
}
