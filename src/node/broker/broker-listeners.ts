/**
 * Finds out whether a Kafka broker has finished its start. It opens its listeners only after the controllers have
 * registered and unfenced this very process, so the test needs no login, and an earlier process cannot pass it.
 */
import { knock } from '../../brokers/probe/dial.ts';
import { isWildcardHost } from '../../config/address.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';

const CONNECT_TIMEOUT_MS = 2_000;

/** Whether all listeners accept connections. */
export async function isListening({ listeners }: Pick<KafkaBroker, 'listeners'>): Promise<boolean> {
  const local = listeners.map(({ host, port }) => ({ host: isWildcardHost(host) ? '127.0.0.1' : host, port }));
  const failures = await Promise.all(local.map((address) => knock(address, CONNECT_TIMEOUT_MS)));
  return failures.every((failure) => failure === null);
}
