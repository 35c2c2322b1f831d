/** Starts on a full disk: waits for space, as a running node does. */
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError } from '../../base/error.ts';
import type { NodeLogger } from './logger.ts';

/** Not shorter, because each attempt may read the whole log. */
const RETRY_MS = 2_000;

/**
 * Repeats `attempt` as long as it fails with NO_SPACE, and returns its result. Rejects with SHUTTING_DOWN when
 * interrupted.
 */
export async function onceThereIsSpace<T>(
  attempt: () => T,
  logger: NodeLogger,
  interrupted: AbortSignal = new AbortController().signal,
): Promise<T> {
  for (let isFirst = true; ; isFirst = false) {
    try {
      return attempt();
    } catch (thrown) {
      if (!(thrown instanceof QuorateError && thrown.code === 'NO_SPACE')) throw thrown;
      const hint = 'free up space on the disk of this directory; the controller then starts';
      if (isFirst) logger.log('error', 'no-space', { reason: thrown.message, hint });
    }
    // If the signal aborts the sleep, the next line handles it.
    await sleep(RETRY_MS, undefined, { signal: interrupted }).catch(() => undefined);
    if (interrupted.aborted) throw new QuorateError('SHUTTING_DOWN', 'stopped while waiting for disk space');
  }
}
