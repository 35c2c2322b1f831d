/** Asks several brokers at once, of which some may be down. */
import { mapInSteps } from '../base/collections/steps.ts';
import { inTurns } from '../base/io/in-turns.ts';

/**
 * The responses, and the brokers without one. Throws if no broker responds, or if the failure of any `isRejection`: a
 * missing right must not look like a broker that is down.
 */
export async function askAll<Broker, T>(
  brokers: readonly Broker[],
  ask: (broker: Broker) => Promise<T>,
  isRejection: (thrown: unknown) => boolean,
): Promise<{ readonly responses: readonly T[]; readonly silent: readonly Broker[] }> {
  // Hundreds of connections that are opened in one step would make a controller miss its heartbeats.
  const asked = await inTurns(mapInSteps(brokers, (broker) => Promise.allSettled([ask(broker)]), 1));
  const settled = (await Promise.all(asked)).flat();
  const responses = settled.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
  const failures = settled.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : []));
  const rejection = failures.find(isRejection);
  if (rejection !== undefined || responses.length === 0) throw rejection ?? failures[0];
  return { responses, silent: brokers.filter((_, index) => settled[index]?.status === 'rejected') };
}
