/** Asks several brokers at once, of which some may be down. */

/**
 * The responses, and the brokers without one. Throws if no broker responds, or if the failure of any `isRejection`: a
 * missing right must not look like a broker that is down.
 */
export async function askAll<Broker, T>(
  brokers: readonly Broker[],
  ask: (broker: Broker) => Promise<T>,
  isRejection: (thrown: unknown) => boolean,
): Promise<{ readonly responses: readonly T[]; readonly silent: readonly Broker[] }> {
  const settled = await Promise.allSettled(brokers.map(ask));
  const responses = settled.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
  const failures = settled.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : []));
  const rejection = failures.find(isRejection);
  if (rejection !== undefined || responses.length === 0) throw rejection ?? failures[0];
  return { responses, silent: brokers.filter((_, index) => settled[index]?.status === 'rejected') };
}
