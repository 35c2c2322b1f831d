/** Runs long work so that other work of the process, which may be a controller, runs in between. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Steps } from '../../planner/draft.ts';

const TURN_MS = 2;

export async function inTurns<Result>(steps: Steps<Result>): Promise<Result> {
  for (let endMs = performance.now() + TURN_MS; ;) {
    const next = steps.next();
    if (next.done === true) return next.value;
    if (performance.now() < endMs) continue;
    await nextTurn();
    endMs = performance.now() + TURN_MS;
  }
}
