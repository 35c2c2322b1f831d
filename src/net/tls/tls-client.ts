/** The client's end of a TLS connection. */
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { type ConnectionOptions, connect, type SecureContext, type TLSSocket } from 'node:tls';
import { QuorateError } from '../../base/error.ts';
import { hostProblem } from './host-check.ts';
import { isHostName } from './java/host-names.ts';
import { peerCertificateOf } from './peer-certificate.ts';
import { checkPeer, NO_CERTIFICATE } from './peer-verdict.ts';
import { ONE_HANDSHAKE, secureContextOf, type TlsContext } from './tls-context.ts';

export interface Certificates {
  readonly context: TlsContext;
  /** Whether the certificate of a server must name the host that was connected to. */
  readonly checkHostName: boolean;
}

/** Begins the message of {@link UntrustedServerError}, by which it is also known where only the text survives. */
export const UNTRUSTED_SERVER = 'the server is not trusted: ';

export class UntrustedServerError extends QuorateError {
  /** The end of a sentence that begins with "it". */
  readonly problem: string;

  constructor(problem: string) {
    super('UNREACHABLE', `${UNTRUSTED_SERVER}${problem}`);
    this.problem = problem;
  }
}

/**
 * Makes the handshake on an open connection. Returns the socket only if the server is accepted,
 * so that nothing can be sent to another one. Rejects with {@link UntrustedServerError}, or with an error of node:tls.
 */
export async function secureAsClient(
  connection: Duplex,
  host: string,
  certificates: Certificates,
  options: Pick<ConnectionOptions, 'ALPNProtocols'> = {},
): Promise<TLSSocket> {
  const socket = connectForCheck(connection, host, secureContextOf(certificates.context), options);
  await new Promise((resolve, reject) => {
    socket.once('secureConnect', resolve).once('error', reject);
    socket.once('close', () =>
      reject(new QuorateError('UNREACHABLE', 'the connection has closed during the handshake')),
    );
  });
  const problem = checkServer(socket, host, certificates);
  if (problem === null) return socket;
  socket.destroy();
  throw new UntrustedServerError(problem);
}

/** OpenSSL verifies the server's chain as always, but the socket stays open, so that `checkPeer` can name the fault. */
export function connectForCheck(
  connection: Duplex,
  host: string,
  secureContext: SecureContext | null,
  options: Pick<ConnectionOptions, 'ALPNProtocols'> = {},
): TLSSocket {
  const servername = host.replace(/\.$/, '').toLowerCase();
  const socket = connect({
    socket: connection,
    ...optionsForCheck(secureContext),
    // A server name cannot be an address (RFC 6066). Java's servers also reject a name with an underscore.
    ...(isIP(host) === 0 && isHostName(servername) && { servername }),
    ...options,
  });
  return hideChain(socket);
}

/** Gives the verdict on a server after the handshake: the end of a sentence that begins with "it", or null. */
export function checkServer(socket: TLSSocket, host: string, { context, checkHostName }: Certificates): string | null {
  const problem = checkPeer(socket, context, 'server');
  if (problem !== null || !checkHostName) return problem;
  const shown = peerCertificateOf(socket);
  return shown === null ? NO_CERTIFICATE : hostProblem(host, shown, context);
}

/** With these, Node accepts any server. The socket also needs {@link hideChain}. */
export function optionsForCheck(secureContext: SecureContext | null): ConnectionOptions {
  return {
    ...(secureContext === null ? ONE_HANDSHAKE : { secureContext }),
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  };
}

/** Node would read the whole chain for its own check of the host, which is not safe (see `peer-certificate.ts`). */
export function hideChain(socket: TLSSocket): TLSSocket {
  return Object.assign(socket, { getPeerCertificate: () => ({}) });
}
