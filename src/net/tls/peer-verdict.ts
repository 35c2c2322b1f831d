/**
 * Decides after a handshake whether the peer's certificate is accepted. Both ends of all connections use it.
 *
 * 1. OpenSSL verifies every chain, and its "no" stands. There is one exception, for a Kafka file: as in Java, a
 *    certificate that is itself in the trust store needs no chain. The handshake has proved that the peer has its key.
 * 2. For a Kafka file, Java's restrictions can turn OpenSSL's "yes" into a "no".
 * 3. Afterwards `socket.authorized` is the verdict, because libraries read it.
 * 4. An exception is a refusal, because the peer chooses the bytes that are read.
 * 5. The names in an accepted certificate can be read, and are those that OpenSSL has seen (`certificate-form.ts`).
 */
import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { formProblem } from './certificate-form.ts';
import { fingerprintOf } from './chains.ts';
import { genuinePaths } from './java/genuine-paths.ts';
import { entryProblem, usageProblem } from './java/restrictions.ts';
import { knownChain } from './known-chains.ts';
import { peerCertificateOf } from './peer-certificate.ts';
import { certificateFromDer } from './read-certificates.ts';
import { authoritiesIn, javaTrustIn, type TlsContext } from './tls-context.ts';
import { refuseIfThrown, verificationText } from './verification-text.ts';

export const NO_CERTIFICATE = 'it presented no certificate';

const CHAIN_OF_SOCKET = new WeakMap<TLSSocket, readonly Buffer[]>();

/** Why the peer is not accepted, as the end of a sentence that begins with "it"; null: it is. `peer`: its role. */
export function checkPeer(socket: TLSSocket, context: TlsContext, peer: 'client' | 'server'): string | null {
  const problem = refuseIfThrown(() => verifyPeer(socket, context, peer));
  socket.authorized = problem === null;
  return problem;
}

/**
 * The chain of a peer that {@link checkPeer} has accepted, in DER, and otherwise nothing. Its own certificate is first.
 * The others are there only for a Kafka file. As in Java, they are what the peer has sent, and need not be verified.
 */
export function acceptedChain(socket: TLSSocket): readonly Buffer[] {
  return socket.authorized ? (CHAIN_OF_SOCKET.get(socket) ?? []) : [];
}

/** Those certificates of {@link acceptedChain} that lead to a trusted authority. Only their keys may be used. */
export function genuineChain(socket: TLSSocket, { javaTrust }: TlsContext): readonly X509Certificate[] {
  const [own, ...others] = acceptedChain(socket).map(certificateFromDer);
  if (own === undefined || javaTrust === undefined) return [];
  return (genuinePaths(own, others, javaTrustIn(javaTrust)) ?? []).flatMap(({ certificates }) => certificates);
}

/** Records the chain, and returns the problem. */
function verifyPeer(socket: TLSSocket, context: TlsContext, peer: 'client' | 'server'): string | null {
  const raw = peerCertificateOf(socket);
  if (raw === null) return NO_CERTIFICATE;
  const trust = context.javaTrust === undefined ? null : javaTrustIn(context.javaTrust);
  const fingerprint = fingerprintOf(raw);
  const entry = trust?.entryWith(fingerprint);
  if (!socket.authorized) {
    // Parsing also empties OpenSSL's queue of errors. A failed check of a signature would end the next read otherwise.
    const certificate = certificateFromDer(raw);
    if (entry === undefined)
      return verificationText(String(socket.authorizationError), certificate, authoritiesIn(context, []), peer);
  }
  const unreadable = formProblem(raw);
  if (unreadable !== null) return `its certificate ${unreadable}`;
  CHAIN_OF_SOCKET.set(socket, [raw]);
  if (trust === null) return null;
  if (entry !== undefined) return entryProblem(entry);
  const encryptsKey = peer === 'server' && socket.getCipher().standardName.startsWith('TLS_RSA_');
  const problem = usageProblem(raw, encryptsKey ? 'keyEncipherment' : 'digitalSignature');
  if (problem !== null) return problem;
  const chain = knownChain(socket, trust, fingerprint);
  if (chain.kind === 'refused') return chain.problem;
  CHAIN_OF_SOCKET.set(socket, chain.certificates);
  return null;
}
