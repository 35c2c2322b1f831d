/**
 * Reads the certificate of a peer that may be anybody. Node's own functions are not always safe for that: on Node
 * 24.16, `getPeerCertificate` ends the process for a key on a rare curve, and `getPeerX509Certificate` leaks memory.
 */
import { TLSSocket } from 'node:tls';
import { membersOf, TAGS } from './der.ts';

/** The field `peer` in OpenSSL's encoding of a session. */
const PEER_TAG = 0xa3;

/** In DER; null: the peer has presented none. */
export function peerCertificateOf(socket: TLSSocket): Buffer | null {
  const session = socket.getSession();
  const field = session?.[0] === TAGS.sequence ? membersOf(session).find(({ tag }) => tag === PEER_TAG) : undefined;
  // A copy, so that the session's secret is not kept.
  if (field !== undefined) return Buffer.from(field.content);
  // Later releases, such as 24.24, wrap a client's session in a format of their own. They no longer have that fault.
  return TLSSocket.prototype.getPeerCertificate.call(socket, false).raw ?? null;
}
