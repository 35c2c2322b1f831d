/** Measures how late this process runs, and how late responses come. `timeouts.ts` adapts to both. */
import type { Core } from './core.ts';
import type { PendingRequest } from './pending-requests.ts';
import { nextDeadlineMs } from './polling.ts';

/** Sets the time. A deadline that is long past shows that the process had to wait for a processor. */
export function advanceClock(core: Core, nowMs: number): void {
  const { timeouts, nowMs: beforeMs } = core;
  if (nowMs <= beforeMs) return;
  if (nowMs - beforeMs > timeouts.negligibleMs && core.hasOtherVoters)
    timeouts.noteDelay(Math.max(beforeMs, nextDeadlineMs(core)), nowMs);
  timeouts.shrinkIfCalm(nowMs);
  core.nowMs = nowMs;
}

/** Notes the response to a request, also to one that was given up. A slow node that nobody needs does not count. */
export function noteResponseDelay(core: Core, { to, request, dueMs }: PendingRequest): void {
  const { role, nowMs } = core;
  if (request.kind !== 'Fetch' && request.kind !== 'Vote') return;
  if (role.kind === 'leader' || (role.kind === 'follower' && !role.leaderLost && role.leaderId !== to)) return;
  core.timeouts.noteDelay(dueMs, nowMs);
  if (request.kind === 'Vote' && core.quorumState.leaderId === null) core.backoff.noteVoteTook(nowMs - dueMs);
}
