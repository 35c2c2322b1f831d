/** What a Java principal builder can read of a client's TLS session. */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { acceptedChain } from './peer-verdict.ts';

export interface TlsSession {
  readonly protocol: string | null;
  readonly cipherSuite: string | undefined;
  /** The client's chain, as base64. It is empty unless TLS has verified it. */
  readonly certificates: readonly string[];
}

/** null: the connection has no TLS. */
export function tlsSessionOf(socket: Socket | undefined): TlsSession | null {
  if (!(socket instanceof TLSSocket)) return null;
  const certificates = acceptedChain(socket).map((der) => der.toString('base64'));
  return { protocol: socket.getProtocol(), cipherSuite: socket.getCipher()?.standardName, certificates };
}
