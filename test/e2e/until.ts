/** Waits for the effects of other processes. */

const POLL_MS = 10;
/** The time limit of tests. It is long, because a busy machine may take ten times as long as usual. */
export const TIMEOUT_MS = 90_000;

/**
 * Waits until the condition is true, and throws if that takes too long. A condition that throws counts as false. Its
 * last error is then part of the message.
 */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what: string,
  timeoutMs = TIMEOUT_MS,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    let last = '';
    try {
      if (await condition()) return;
    } catch (thrown) {
      last = `: ${thrown instanceof Error ? thrown.message : String(thrown)}`;
    }
    if (performance.now() > deadline) throw new Error(`timed out after ${timeoutMs} ms waiting for ${what}${last}`);
    await pause(POLL_MS);
  }
}

/** Lets time pass, for faults that last a while. To wait for something, use {@link until}. */
export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
