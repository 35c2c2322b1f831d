/** A pool of the client library whose connections with TLS get the same verdict as all others of Quorate. */
import { TLSSocket } from 'node:tls';
import { type ConnectionOptions, ConnectionPool } from '@platformatic/kafka';
import {
  type Certificates,
  checkServer,
  hideChain,
  optionsForCheck,
  UntrustedServerError,
} from '../../net/tls/tls-client.ts';
import { secureContextOf } from '../../net/tls/tls-context.ts';

/** `certificates`: null for plain text. */
export function checkedPool(
  clientId: string,
  options: Omit<ConnectionOptions, 'tls' | 'ssl'>,
  certificates: Certificates | null,
): ConnectionPool {
  if (certificates === null) return new ConnectionPool(clientId, options);
  const pool = new ConnectionPool(clientId, {
    ...options,
    tls: optionsForCheck(secureContextOf(certificates.context)),
  });
  pool.on('connecting', ({ broker, connection }) => {
    // The library opens the socket right after this event, and no byte can arrive before the next tick.
    process.nextTick(() => {
      // It has none if the address is invalid, and reports that itself.
      if (connection.socket instanceof TLSSocket) holdUntilAccepted(connection.socket, broker.host, certificates);
    });
  });
  return pool;
}

/** The library learns of the handshake only if the broker is accepted, so it sends no password to another one. */
function holdUntilAccepted(socket: TLSSocket, host: string, certificates: Certificates): void {
  const waiting = socket.listeners('secureConnect');
  hideChain(socket).removeAllListeners('secureConnect');
  socket.once('secureConnect', () => {
    const problem = checkServer(socket, host, certificates);
    if (problem !== null) socket.destroy(new UntrustedServerError(problem));
    else for (const listener of waiting) listener.call(socket);
  });
}
