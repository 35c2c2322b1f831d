/**
 * Asks whether a Kafka broker serves, without a login. A broker that was killed stays unfenced and in its ISRs until
 * its session ends, and its next process opens its ports only after it has registered again and is unfenced.
 */
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { isLoopbackHost } from '../config/address.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import { ChannelTls } from '../net/channel/channel-tls.ts';
import { KafkaConnections } from './kafka-link.ts';

const TIMEOUT_MS = 2_000;

type Listener = BrokerRegistration['listeners'][number];

export async function isBrokerServing({ listeners }: Pick<BrokerRegistration, 'listeners'>): Promise<boolean> {
  // At a loopback address, the broker of this machine would respond for all others.
  const remote = listeners.filter(({ host }) => !isLoopbackHost(host));
  const usable = remote.length > 0 ? remote : listeners;
  // A handshake without a certificate may count as a failed login there, so listeners in plain text come first.
  for (const listener of usable.filter((each) => !hasTls(each))) if (await sendsVersions(listener)) return true;
  for (const listener of usable.filter(hasTls)) if (await shakesHands(listener)) return true;
  return false;
}

function hasTls({ securityProtocol }: Listener): boolean {
  return securityProtocol.endsWith('SSL');
}

/** Brokers answer ApiVersions before the login. */
async function sendsVersions(listener: Listener): Promise<boolean> {
  const link = new KafkaConnections(new ChannelTls(null));
  const result = await new Promise<object>((done) => link.probe(listener, TIMEOUT_MS, done));
  link.close();
  return 'program' in result;
}

/** Nothing is sent after the handshake, so the certificate need not be trusted. An alert is a response too. */
function shakesHands({ host, port }: Listener): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, rejectUnauthorized: false, ...(isIP(host) === 0 && { servername: host }) });
    const end = (isServing: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isServing);
    };
    const timer = setTimeout(() => end(false), TIMEOUT_MS);
    socket.on('secureConnect', () => end(true));
    socket.on('error', (error) => end(/alert/i.test(error.message)));
  });
}
