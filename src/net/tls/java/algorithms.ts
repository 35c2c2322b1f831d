/** The keys and signatures that Java accepts, by the defaults of its `java.security`. */
import type { X509Certificate } from 'node:crypto';
import { fieldsOf } from '../certificate-fields.ts';
import { hex, membersOf } from '../der.ts';

const MIN_KEY_BITS = 1024;
/** The object identifiers of P-256, P-384 and P-521. Java 17 has no other curves. */
const CURVES = ['2a8648ce3d030107', '2b81040022', '2b81040023'];
const KEY_TYPES = {
  rsa: '2a864886f70d010101',
  pss: '2a864886f70d01010a',
  dsa: '2a8648ce380401',
  ec: '2a8648ce3d0201',
  ed25519: '2b6570',
  ed448: '2b6571',
} as const;

/** The object identifiers of signature algorithms, as the hexadecimal bytes of their DER. */
const SIGNATURES = [
  /^2a864886f70d0101(05|0a|0b|0c|0d|0e|0f|10)$/, // RSA with SHA-1 or SHA-2, and PSS
  /^2b0e03021d$/, // an older name for RSA with SHA-1
  /^2a8648ce3d04(01|030[1-4])$/, // ECDSA with SHA-1 or SHA-2
  /^2a8648ce380403$/, // DSA with SHA-1
  /^6086480165030403(0[1-9a-f]|10)$/, // DSA with SHA-2, and all with SHA-3
  /^2b657[01]$/, // EdDSA
];

/**
 * The signatures that Java 25 offers in a handshake, as OpenSSL names them. Some builds of Node offer fewer. SHA-1 is
 * left only for certificates.
 */
export const HANDSHAKE_SIGNATURES: string = [
  'ECDSA+SHA256:ECDSA+SHA384:ECDSA+SHA512:ed25519:ed448',
  'rsa_pss_rsae_sha256:rsa_pss_rsae_sha384:rsa_pss_rsae_sha512:rsa_pss_pss_sha256:rsa_pss_pss_sha384:rsa_pss_pss_sha512',
  'RSA+SHA256:RSA+SHA384:RSA+SHA512:DSA+SHA256',
  'ECDSA+SHA224:RSA+SHA224:DSA+SHA224',
].join(':');

/** Follows the certificate in a sentence; null: Java accepts its key. */
export function keyProblem({ raw }: X509Certificate): string | null {
  const [algorithm, key] = membersOf(fieldsOf(raw).publicKey);
  const [type, parameters] = membersOf(algorithm?.whole);
  switch (hex(type?.content)) {
    case KEY_TYPES.rsa:
    case KEY_TYPES.pss:
      // The first byte counts the unused bits.
      return sizeProblem(key?.content.subarray(1));
    case KEY_TYPES.dsa:
      return sizeProblem(parameters?.whole);
    case KEY_TYPES.ec:
      return CURVES.includes(hex(parameters?.content))
        ? null
        : 'has a key on a curve other than P-256, P-384 and P-521';
    case KEY_TYPES.ed25519:
    case KEY_TYPES.ed448:
      return null;
    default:
      return 'has a key of a type that Java lacks';
  }
}

/** `numbers`: a sequence that begins with the modulus. */
function sizeProblem(numbers: Uint8Array | undefined): string | null {
  const modulus = membersOf(numbers)[0]?.content ?? new Uint8Array();
  const start = modulus.findIndex((byte) => byte !== 0);
  const bits = start < 0 ? 0 : (modulus.length - start - 1) * 8 + (32 - Math.clz32(modulus[start] ?? 0));
  return bits < MIN_KEY_BITS ? `has a key of only ${bits} bits` : null;
}

/** Follows the certificate in a sentence; null: Java accepts the algorithm of its signature. */
export function signatureProblem({ raw }: X509Certificate): string | null {
  const algorithm = hex(membersOf(fieldsOf(raw).signatureAlgorithm)[0]?.content);
  return SIGNATURES.some((known) => known.test(algorithm))
    ? null
    : 'is signed with an algorithm that Java refuses, such as MD5';
}
