/** Waits without taking the processor from the nodes. The run counts rounds, so a machine may be very slow. */
import { backoffMs } from '../../src/base/backoff.ts';
import { pause, until } from '../e2e/until.ts';

const TIMEOUT_MS = 600_000;
const MAX_PAUSE_MS = 250;

/** A condition that throws counts as false. */
export function waitFor(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
  let attempts = 0;
  const paced = async (): Promise<boolean> => {
    if (attempts++ > 0) await pause(backoffMs(attempts, 2, MAX_PAUSE_MS));
    return condition();
  };
  return until(paced, what, TIMEOUT_MS);
}

/** A slow machine has elections of its own, which fail requests. */
export async function retry<T>(what: string, work: () => Promise<T>): Promise<T> {
  const results: T[] = [];
  await waitFor(async () => results.push(await work()) > 0, what);
  return results[0] as T;
}
