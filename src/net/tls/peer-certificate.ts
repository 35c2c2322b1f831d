/**
 * Reads the certificates of a peer that may be anybody. Node's `getPeerCertificate` is never safe for that, even after
 * a verification: it decodes every field, and several releases of Node have crashed at an unusual one, such as a very
 * long key usage or a key on a rare curve. For the same reason, extensions and keys are read from the bytes
 * (`certificate-fields.ts`), and Node's getters only print names, dates and serial numbers.
 */
import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { membersOf } from './der.ts';

/** The field `peer` in OpenSSL's encoding of a session. */
const PEER_TAG = 0xa3;

/** Later releases of Node wrap the result of the socket's own `getSession` in another format. */
interface WithHandle {
  readonly _handle?: { getSession(): Buffer | undefined } | null;
}

/** In DER; null: the peer has presented none, or the socket is closed. */
export function peerCertificateOf(socket: TLSSocket): Buffer | null {
  const field = membersOf((socket as WithHandle)._handle?.getSession()).find(({ tag }) => tag === PEER_TAG);
  // A copy, so that the session's secret is not kept.
  return field === undefined ? null : Buffer.from(field.content);
}

/**
 * All certificates in the order in which the peer has sent them. This works only once for a socket, and Node leaks the
 * memory of each one but the first.
 */
export function takePresentedChain(socket: TLSSocket): readonly X509Certificate[] {
  const presented: X509Certificate[] = [];
  for (let next = socket.getPeerX509Certificate(); next !== undefined; next = next.issuerCertificate)
    presented.push(next);
  return presented;
}
