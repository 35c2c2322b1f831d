/** What a Java principal builder can read of a client's TLS session. */
import type { Socket } from 'node:net';
import { type DetailedPeerCertificate, TLSSocket } from 'node:tls';

export interface TlsSession {
  readonly protocol: string | null;
  readonly cipherSuite: string | undefined;
  /** The client's chain, as base64. It is empty unless TLS has verified it. */
  readonly certificates: readonly string[];
}

/** null: the connection has no TLS. */
export function tlsSessionOf(socket: Socket | undefined): TlsSession | null {
  if (!(socket instanceof TLSSocket)) return null;
  const chain = new Set<DetailedPeerCertificate>();
  let next = socket.authorized ? socket.getPeerCertificate(true) : undefined;
  // A root is its own issuer.
  for (; next?.raw !== undefined && !chain.has(next); next = next.issuerCertificate) chain.add(next);
  const certificates = [...chain].map(({ raw }) => raw.toString('base64'));
  return { protocol: socket.getProtocol(), cipherSuite: socket.getCipher()?.standardName, certificates };
}
