/** Finds out whether the brokers serve a client without credentials at every listener. */
import { addressText } from '../../config/address.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import { brokerAddressesOf } from '../broker-addresses.ts';
import { type PortFinding, probePort } from './probe-port.ts';

const TIMEOUT_MS = 1_500;
/** One broker speaks for all listeners of a name. The others are there in case it is down. */
const BROKERS_TO_ASK = 3;

/**
 * Which listener requires credentials, or may do so; null: none. The metadata does not say whether an SSL listener
 * requires a certificate, so this connects to it without one.
 */
export async function whyClosed(brokers: readonly Pick<BrokerRegistration, 'listeners'>[]): Promise<string | null> {
  const listeners = brokers.flatMap((broker) => broker.listeners);
  const withSasl = listeners.find(({ securityProtocol }) => securityProtocol.startsWith('SASL'));
  if (withSasl !== undefined) return `the brokers' listener ${withSasl.name} requires authentication`;
  const withTls = listeners.filter(({ securityProtocol }) => securityProtocol === 'SSL');
  const reasons = [...Map.groupBy(withTls, ({ name }) => name)].map(async ([name, all]) => {
    const asked = all.slice(0, BROKERS_TO_ASK);
    const found = await Promise.all(asked.map(probe));
    if (found.includes('tls-rejected')) return `the brokers' listener ${name} requires a certificate`;
    if (found.includes('broker')) return null;
    const where = asked.map(addressText).join(', ');
    return `the brokers' listener ${name} may require a certificate (it does not respond at ${where})`;
  });
  return (await Promise.all(reasons)).find((reason) => reason !== null) ?? null;
}

async function probe(listener: BrokerListener): Promise<PortFinding['kind'] | null> {
  if ((await brokerAddressesOf(listener.host)).length === 0) return null;
  return (await probePort(listener, { hasTls: true, timeoutMs: TIMEOUT_MS })).kind;
}
