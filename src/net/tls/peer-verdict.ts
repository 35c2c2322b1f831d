/**
 * Decides after a handshake whether the peer's certificate is accepted. Both ends of all connections use it.
 *
 * 1. OpenSSL verifies every chain, and its "no" stands. There is one exception, for a Kafka file: as in Java, a
 *    certificate that is itself in the trust store needs no chain. The handshake has proved that the peer has its key.
 * 2. For a Kafka file, Java's restrictions can turn OpenSSL's "yes" into a "no".
 * 3. Afterwards `socket.authorized` is the verdict, because libraries read it.
 * 4. An exception is a refusal, because the peer chooses the bytes that are read.
 */
import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { fingerprintOf, linkedChain } from './chains.ts';
import type { JavaTrust } from './java/java-trust.ts';
import { chainProblem, entryProblem, usageProblem } from './java/restrictions.ts';
import { peerCertificateOf } from './peer-certificate.ts';
import { certificateFromDer } from './read-certificates.ts';
import { subjectOf } from './subject.ts';
import { authoritiesIn, javaTrustIn, type TlsContext } from './tls-context.ts';
import { opensslReason, verificationText } from './verification-text.ts';

export const NO_CERTIFICATE = 'it presented no certificate';

/** What a peer has presented along with its certificate, and what Java says about that. */
interface KnownChain {
  readonly certificates: readonly Buffer[];
  readonly problem: string | null;
  /** In the time of `performance.now()`. */
  readonly readAtMs: number;
}

const MAX_KNOWN_CHAINS = 10_000;
/** A peer that is refused for its chain may correct that, and keep its certificate. */
const REFUSAL_MS = 60_000;
/**
 * By the fingerprint of the peer's certificate. Node leaks the memory of each chain that it returns in the peer's own
 * order. So a chain is read once, and only if OpenSSL has verified it.
 */
const KNOWN_CHAINS = new WeakMap<JavaTrust, BoundedMap<string, KnownChain>>();
const CHAIN_OF_SOCKET = new WeakMap<TLSSocket, readonly Buffer[]>();

/** Why the peer is not accepted, as the end of a sentence that begins with "it"; null: it is. `peer`: its role. */
export function checkPeer(socket: TLSSocket, context: TlsContext, peer: 'client' | 'server'): string | null {
  if (context.javaTrust === undefined && socket.authorized) return null;
  const problem = refuseIfThrown(() => problemOf(socket, context, peer));
  socket.authorized = problem === null;
  return problem;
}

/** Returns the problem that a check of a peer's certificates finds, or else the one that it throws (invariant 4). */
export function refuseIfThrown(check: () => string | null): string | null {
  try {
    return check();
  } catch (thrown) {
    return `its certificates cannot be read (${opensslReason(thrown)})`;
  }
}

/**
 * The chain of an accepted peer in DER, its own certificate first. Empty if it is not accepted, and for a server
 * without Java's rules.
 */
export function acceptedChain(socket: TLSSocket): readonly Buffer[] {
  if (!socket.authorized) return [];
  return CHAIN_OF_SOCKET.get(socket) ?? linkedChain(socket.getPeerCertificate(true)).map(({ raw }) => raw);
}

function problemOf(socket: TLSSocket, context: TlsContext, peer: 'client' | 'server'): string | null {
  const raw = peerCertificateOf(socket);
  if (raw === null) return NO_CERTIFICATE;
  const trust = context.javaTrust === undefined ? null : javaTrustIn(context.javaTrust);
  const fingerprint = fingerprintOf(raw);
  const entry = trust?.entryWith(fingerprint);
  if (entry !== undefined) {
    CHAIN_OF_SOCKET.set(socket, [raw]);
    return entryProblem(entry);
  }
  if (trust === null || !socket.authorized)
    return verificationText(
      String(socket.authorizationError),
      certificateFromDer(raw),
      authoritiesIn(context, []),
      peer,
    );
  const encryptsKey = peer === 'server' && socket.getCipher().standardName.startsWith('TLS_RSA_');
  const problem = usageProblem(raw, encryptsKey ? 'keyEncipherment' : 'digitalSignature', () => subjectOf(raw));
  if (problem !== null) return problem;
  const chain = knownChain(socket, trust, fingerprint);
  CHAIN_OF_SOCKET.set(socket, chain.certificates);
  return chain.problem;
}

function knownChain(socket: TLSSocket, trust: JavaTrust, fingerprint: string): KnownChain {
  const chains = KNOWN_CHAINS.get(trust) ?? new BoundedMap<string, KnownChain>(MAX_KNOWN_CHAINS);
  KNOWN_CHAINS.set(trust, chains);
  const known = chains.get(fingerprint);
  const nowMs = performance.now();
  if (known !== undefined && (known.problem === null || nowMs - known.readAtMs < REFUSAL_MS)) return known;
  const presented: X509Certificate[] = [];
  for (let next = socket.getPeerX509Certificate(); next !== undefined; next = next.issuerCertificate)
    presented.push(next);
  const problem = chainProblem(presented, trust);
  const chain = { certificates: presented.map(({ raw }) => raw), problem, readAtMs: nowMs };
  chains.set(fingerprint, chain);
  return chain;
}
