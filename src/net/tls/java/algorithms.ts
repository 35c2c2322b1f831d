/** The keys and signatures that Java accepts, by the defaults of its `java.security`. */
import type { X509Certificate } from 'node:crypto';
import { fieldsOf } from '../certificate-fields.ts';
import { hex, membersOf } from '../der.ts';

const MIN_KEY_BITS = 1024;
/** Java 17 has no other curves. */
const CURVES = ['prime256v1', 'secp384r1', 'secp521r1'];

/** The object identifiers of signature algorithms, as the hexadecimal bytes of their DER. */
const SIGNATURES = [
  /^2a864886f70d0101(05|0a|0b|0c|0d|0e|0f|10)$/, // RSA with SHA-1 or SHA-2, and PSS
  /^2b0e03021d$/, // an older name for RSA with SHA-1
  /^2a8648ce3d04(01|030[1-4])$/, // ECDSA with SHA-1 or SHA-2
  /^2a8648ce380403$/, // DSA with SHA-1
  /^6086480165030403(0[1-9a-f]|10)$/, // DSA with SHA-2, and all with SHA-3
  /^2b657[01]$/, // EdDSA
];

/** The signatures that Java offers in a handshake, as OpenSSL names them. Some builds of Node offer fewer. */
export const HANDSHAKE_SIGNATURES: string = [
  'ECDSA+SHA256:ECDSA+SHA384:ECDSA+SHA512:ed25519:ed448',
  'rsa_pss_rsae_sha256:rsa_pss_rsae_sha384:rsa_pss_rsae_sha512:rsa_pss_pss_sha256:rsa_pss_pss_sha384:rsa_pss_pss_sha512',
  'RSA+SHA256:RSA+SHA384:RSA+SHA512:DSA+SHA256',
  'ECDSA+SHA224:RSA+SHA224:DSA+SHA224:ECDSA+SHA1:RSA+SHA1:DSA+SHA1',
].join(':');

/** Follows the certificate in a sentence; null: Java accepts its key. */
export function keyProblem({ publicKey }: X509Certificate): string | null {
  const { modulusLength = MIN_KEY_BITS, namedCurve } = publicKey.asymmetricKeyDetails ?? {};
  if (modulusLength < MIN_KEY_BITS) return `has a key of only ${modulusLength} bits`;
  const isKnown = publicKey.asymmetricKeyType !== 'ec' || CURVES.includes(namedCurve ?? '');
  return isKnown ? null : `has a key on a curve that Java lacks (${namedCurve ?? 'unnamed'})`;
}

/** Follows the certificate in a sentence; null: Java accepts the algorithm of its signature. */
export function signatureProblem({ raw }: X509Certificate): string | null {
  const algorithm = hex(membersOf(fieldsOf(raw).signatureAlgorithm)[0]?.content);
  return SIGNATURES.some((known) => known.test(algorithm))
    ? null
    : 'is signed with an algorithm that Java refuses, such as MD5';
}
