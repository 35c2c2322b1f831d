/** Logs when limits are reached: the first rejection by each limit at once, later ones at most once a minute. */

import type { BoundUse } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';

/** Minimum time between two log lines about the same limit. */
const QUIET_MS = 60_000;

/** Returns a function to call regularly, with the monotonic time. */
export function limitWatch(bounds: () => readonly BoundUse[], log: Log): (nowMs: number) => void {
  const logged = new Map<string, { readonly refused: number; readonly atMs: number }>();
  return (nowMs) => {
    for (const { name, inUse, limit, refused } of bounds()) {
      const before = logged.get(name) ?? { refused: 0, atMs: Number.NEGATIVE_INFINITY };
      if (refused === before.refused || nowMs - before.atMs < QUIET_MS) continue;
      logged.set(name, { refused, atMs: nowMs });
      log('warn', 'bound-reached', { bound: name, inUse, limit, refused, more: refused - before.refused });
    }
  };
}
