/** What the probes of brokers need of the network. The simulator has a network of its own. */
import type { SecureContext } from 'node:tls';
import { brokerAddressesOf } from '../../brokers/broker-addresses.ts';
import { PingConnection, type PingEvents } from '../../brokers/probe/ping-connection.ts';
import type { BrokerListener } from '../../metadata/records.ts';

export type ProbeConnection = Pick<PingConnection, 'isConnected' | 'isUsed' | 'ping' | 'close'>;

/** No callback is called from within the call that gets it. */
export interface ProbeNetwork {
  /** `done` gets the IP addresses, or none if the name is unknown. */
  lookUp(host: string, done: (ips: readonly string[]) => void): void;
  connect(listener: BrokerListener, ip: string, events: PingEvents): ProbeConnection;
}

/** `secureContext` returns the certificate to show to a listener with TLS, or null. */
export function realNetwork(secureContext: () => SecureContext | null): ProbeNetwork {
  return {
    lookUp: (host, done) => void brokerAddressesOf(host).then(done),
    connect: (listener, ip, events) => new PingConnection({ listener, ip, secureContext: secureContext() }, events),
  };
}
