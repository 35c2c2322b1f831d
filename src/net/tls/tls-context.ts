/** The certificates and rules of one end of a connection, and what is derived from them once. */
import { constants, type X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { fingerprintOf } from './chains.ts';
import { JavaTrust } from './java/java-trust.ts';
import { certificatesOf } from './read-certificates.ts';

/** Plain data, so that it can go to another thread or process. */
export interface TlsContext extends SecureContextOptions {
  readonly cert?: string | undefined;
  readonly ca?: string | undefined;
  /** Only for a Kafka file, whose peers get Java's verdicts: the trust store as PEM. `ca` is made from it. */
  readonly javaTrust?: string;
  /** Replaces `maxVersion` for outgoing connections. */
  readonly clientMaxVersion?: 'TLSv1.2';
}

/** In a second handshake, the peer could present another certificate, which nobody would check. */
export const ONE_HANDSHAKE: SecureContextOptions = { secureOptions: constants.SSL_OP_NO_RENEGOTIATION };

const MADE = new WeakMap<TlsContext, SecureContext>();
const SOURCES = new WeakMap<SecureContext, TlsContext>();
const FOR_PROBES = new WeakMap<SecureContext, SecureContext>();
/** Any client can cause a refusal, whose message needs them. Parsing them each time would stall the node. */
const AUTHORITIES = new WeakMap<TlsContext, readonly X509Certificate[]>();
/** Java's own trust store has more than a hundred entries, and each query to a broker needs it. */
const TRUST_STORES = new BoundedMap<string, JavaTrust>(16);

/** For outgoing connections. */
export function secureContextOf(context: TlsContext): SecureContext {
  const made = MADE.get(context) ?? createSecureContext(clientOptions(context));
  MADE.set(context, made);
  SOURCES.set(made, context);
  return made;
}

/**
 * The same for a probe, which sends no secret. It also offers key exchange by RSA, so that a listener that has only
 * such suites, for old clients, does not look broken.
 */
export function forProbes(made: SecureContext): SecureContext {
  const context = SOURCES.get(made);
  if (context?.ciphers === undefined) return made;
  const lenient = FOR_PROBES.get(made) ?? secureContextOf({ ...context, ciphers: `${context.ciphers}:kRSA+AES` });
  FOR_PROBES.set(made, lenient);
  return lenient;
}

function clientOptions(context: TlsContext): SecureContextOptions {
  return { ...context, maxVersion: context.clientMaxVersion ?? context.maxVersion, ...ONE_HANDSHAKE };
}

/** What {@link secureContextOf} has made it from. null has the defaults of Node. */
export function contextBehind(made: SecureContext | null): TlsContext {
  return (made && SOURCES.get(made)) ?? {};
}

export function javaTrustIn(pem: string): JavaTrust {
  const trust = TRUST_STORES.get(pem) ?? new JavaTrust(pem);
  TRUST_STORES.set(pem, trust);
  return trust;
}

/** Whether this very certificate, in DER, is in the trust store of a Kafka file. */
export function isTrustedItself({ javaTrust }: TlsContext, certificate: Uint8Array): boolean {
  return javaTrust !== undefined && javaTrustIn(javaTrust).entryWith(fingerprintOf(certificate)) !== undefined;
}

/** The trusted certificates as the operator has given them, as PEM. Empty: those that come with Node. */
export function trustedIn({ javaTrust, ca }: TlsContext): string {
  return javaTrust ?? ca ?? '';
}

/** The certificates of a chain and of the trust store, without the copies that were made for OpenSSL. */
export function authoritiesIn(context: TlsContext, chain: readonly X509Certificate[]): readonly X509Certificate[] {
  if (context.javaTrust === undefined) {
    const trusted = AUTHORITIES.get(context) ?? certificatesOf(context.ca ?? '');
    AUTHORITIES.set(context, trusted);
    return [...chain, ...trusted];
  }
  const trust = javaTrustIn(context.javaTrust);
  return [...chain.filter((one) => !trust.endsChain(one)), ...trust.entries];
}
