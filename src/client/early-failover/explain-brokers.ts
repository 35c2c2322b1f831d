/** The nodes read their logs only when a broker is explained, so the first explanation may not know the producers. */
import type { Host } from '../../base/host.ts';
import type { BrokerExplanation } from '../../schema/commands/explanations.ts';

const RETRY_MS = 500;

/** Repeats `explain` until the logs have been read, or its backoffs add up to `maxWaitMs`. */
export async function explainAfterReading(
  host: Pick<Host, 'pause'>,
  maxWaitMs: number,
  explain: () => Promise<readonly BrokerExplanation[]>,
): Promise<readonly BrokerExplanation[]> {
  for (let waitedMs = 0; ; waitedMs += RETRY_MS) {
    const brokers = await explain();
    const isReading = brokers.some(({ state, earlyFailover }) => state === 'unfenced' && earlyFailover?.isReading);
    if (!isReading || waitedMs >= maxWaitMs) return brokers;
    await host.pause(RETRY_MS);
  }
}
