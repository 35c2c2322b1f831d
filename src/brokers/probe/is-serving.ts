/**
 * Asks whether a Kafka broker serves, without a login. A broker that was killed stays unfenced and in its ISRs until
 * its session ends, and its next process opens its ports only after it has registered again and is unfenced.
 */
import { isLoopbackHost } from '../../config/address.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { hasTls, probePort } from './probe-port.ts';

const TIMEOUT_MS = 2_000;

export async function isBrokerServing({ listeners }: Pick<BrokerRegistration, 'listeners'>): Promise<boolean> {
  // At a loopback address, the broker of this machine would respond for all others.
  const remote = listeners.filter(({ host }) => !isLoopbackHost(host));
  const usable = remote.length > 0 ? remote : listeners;
  // A handshake without a certificate may count as a failed login there, so listeners in plain text come first.
  for (const listener of usable.toSorted((a, b) => Number(hasTls(a)) - Number(hasTls(b)))) {
    const { kind } = await probePort(listener, { hasTls: hasTls(listener), timeoutMs: TIMEOUT_MS });
    if (kind === 'broker' || kind === 'tls-rejected') return true;
  }
  return false;
}
