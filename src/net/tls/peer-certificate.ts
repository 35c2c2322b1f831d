/**
 * Reads the certificate of a peer that may be anybody. Node's own functions are not safe for that: on Node 24,
 * `getPeerCertificate` ends the process for a key on a rare curve, and `getPeerX509Certificate` leaks memory.
 */
import type { TLSSocket } from 'node:tls';
import { membersOf } from './der.ts';

/** The field `peer` in OpenSSL's encoding of a session. */
const PEER_TAG = 0xa3;

/** In DER; null: the peer has presented none. */
export function peerCertificateOf(socket: TLSSocket): Buffer | null {
  const field = membersOf(socket.getSession()).find(({ tag }) => tag === PEER_TAG);
  // A copy, so that the session's secret is not kept.
  return field === undefined ? null : Buffer.from(field.content);
}
