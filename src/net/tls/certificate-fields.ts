/** The parts of a certificate that Node does not show (RFC 5280, section 4.1). */
import { type Element, elements, hex, membersOf, TAGS } from './der.ts';

/** The object identifiers of extensions, as the hexadecimal bytes of their DER. */
export const EXTENSIONS = {
  keyId: '551d0e',
  keyUsage: '551d0f',
  altNames: '551d11',
  basicConstraints: '551d13',
  nameConstraints: '551d1e',
  policies: '551d20',
  policyMappings: '551d21',
  policyConstraints: '551d24',
  extendedKeyUsage: '551d25',
  inhibitAnyPolicy: '551d36',
} as const;

/** The bits of the extension keyUsage. */
const KEY_USAGES = { digitalSignature: 0x80, keyEncipherment: 0x20, keyCertSign: 0x04 } as const;
export type KeyUsage = keyof typeof KEY_USAGES;

/** The extended key usages serverAuth and clientAuth. */
const PURPOSES = { server: '2b06010505070301', client: '2b06010505070302' } as const;

export const VERSION_TAG = 0xa0;
export const EXTENSIONS_TAG = 0xa3;

/** Each field in DER. */
export interface CertificateFields {
  /** Certificates of the first version have no version field, and no extensions. */
  readonly isFirstVersion: boolean;
  readonly serialNumber: Uint8Array;
  readonly signatureAlgorithm: Uint8Array;
  readonly issuer: Uint8Array;
  readonly subject: Uint8Array;
  readonly publicKey: Uint8Array;
  readonly signature: Uint8Array;
  /** The value of each extension, by the keys of {@link EXTENSIONS}. */
  readonly extensions: ReadonlyMap<string, Uint8Array>;
  /** The keys of the extensions that a reader must understand. */
  readonly critical: readonly string[];
}

/** Several checks of each new connection read the same certificate. */
const KNOWN_FIELDS = new WeakMap<Uint8Array, CertificateFields>();

/** The bytes must not change afterwards. */
export function fieldsOf(certificate: Uint8Array): CertificateFields {
  return KNOWN_FIELDS.getOrInsertComputed(certificate, readFields);
}

function readFields(certificate: Uint8Array): CertificateFields {
  const [signed, , signature] = membersOf(certificate);
  const all = elements(signed?.content);
  const isFirstVersion = all[0]?.tag !== VERSION_TAG;
  const [serialNumber, signatureAlgorithm, issuer, , subject, publicKey, ...rest] = isFirstVersion ? all : all.slice(1);
  const extensions = membersOf(rest.find(({ tag }) => tag === EXTENSIONS_TAG)?.content).map(({ content }) => {
    const parts = elements(content);
    return {
      id: hex(parts[0]?.content),
      value: parts.at(-1)?.content ?? new Uint8Array(),
      isCritical: isTrue(parts[1]),
    };
  });
  return {
    isFirstVersion,
    serialNumber: bytesOf(serialNumber),
    signatureAlgorithm: bytesOf(signatureAlgorithm),
    issuer: bytesOf(issuer),
    subject: bytesOf(subject),
    publicKey: bytesOf(publicKey),
    signature: bytesOf(signature),
    extensions: new Map(extensions.map(({ id, value }) => [id, value])),
    critical: extensions.filter(({ isCritical }) => isCritical).map(({ id }) => id),
  };
}

/** A certificate without the extension keyUsage allows everything. */
export function allowsUsage({ extensions }: CertificateFields, usage: KeyUsage): boolean {
  const value = extensions.get(EXTENSIONS.keyUsage);
  // The first byte counts the unused bits.
  return value === undefined || ((elements(value)[0]?.content[1] ?? 0) & KEY_USAGES[usage]) !== 0;
}

/** Node's getter `keyUsage` has the same list, but is not safe for a peer's certificate (`peer-certificate.ts`). */
export function allowsPurpose({ extensions }: CertificateFields, purpose: keyof typeof PURPOSES): boolean {
  const value = extensions.get(EXTENSIONS.extendedKeyUsage);
  return value === undefined || membersOf(value).some(({ content }) => hex(content) === PURPOSES[purpose]);
}

export function isMarkedAsAuthority({ extensions }: CertificateFields): boolean {
  return isTrue(membersOf(extensions.get(EXTENSIONS.basicConstraints))[0]);
}

function isTrue(element: Element | undefined): boolean {
  return element?.tag === TAGS.boolean && element.content[0] !== 0;
}

function bytesOf(element: Element | undefined): Uint8Array {
  return element?.whole ?? new Uint8Array();
}
