/**
 * Finds out whether a Kafka broker has finished its start. It opens its listeners only after the controllers have
 * registered and unfenced this very process, so the test needs no login, and an earlier process cannot pass it.
 */
import { connect } from 'node:net';
import { type Address, isWildcardHost } from '../../config/address.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';

const CONNECT_TIMEOUT_MS = 2_000;

/** Whether all listeners accept connections. */
export async function isListening({ listeners }: Pick<KafkaBroker, 'listeners'>): Promise<boolean> {
  const local = listeners.map(({ host, port }) => ({ host: isWildcardHost(host) ? '127.0.0.1' : host, port }));
  const errors = await Promise.all(local.map((address) => connectError(address)));
  return errors.every((error) => error === null);
}

/** Opens and closes a connection. Returns why that failed; null: it worked. */
export function connectError(address: Address, timeoutMs: number = CONNECT_TIMEOUT_MS): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host: address.host, port: address.port, timeout: timeoutMs });
    const end = (error: string | null): void => {
      socket.destroy();
      resolve(error);
    };
    socket.on('error', (error: NodeJS.ErrnoException) => end(error.code ?? error.message));
    socket.once('timeout', () => end(`no response within ${timeoutMs} ms`));
    // The system may give a connection to a closed local port that same port, and then it connects to itself.
    socket.once('connect', () => {
      const isLoop = socket.localPort === address.port && socket.localAddress === socket.remoteAddress;
      end(isLoop ? 'ECONNREFUSED' : null);
    });
  });
}
