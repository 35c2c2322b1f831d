/** Runs work in steps from asynchronous code. */
import { setImmediate } from 'node:timers/promises';
import type { Pausing } from '../../base/collections/steps.ts';

/** Takes the first step at once. The event loop has a turn at each pause. */
export async function awaitSteps<T>(work: Pausing<T>): Promise<T> {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    await setImmediate();
  }
}
