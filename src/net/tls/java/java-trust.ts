/**
 * A trust store, with the meaning that it has in Java. Of a trusted authority, Java uses only the name and the key,
 * while OpenSSL also enforces its dates and constraints. So OpenSSL gets a copy of each entry that has nothing else.
 * The signature of such a copy is wrong. That does no harm, because neither checks the signature of a trusted entry.
 */
import { createHash, type X509Certificate } from 'node:crypto';
import {
  allowsUsage,
  type CertificateFields,
  EXTENSIONS,
  EXTENSIONS_TAG,
  fieldsOf,
  isMarkedAsAuthority,
  VERSION_TAG,
} from '../certificate-fields.ts';
import { fingerprintOf, hasSameKey } from '../chains.ts';
import { elements, encode, membersOf, TAGS } from '../der.ts';
import { certificatesOf, pemOf } from '../read-certificates.ts';
import { keyProblem } from './algorithms.ts';

const THIRD_VERSION = encode(VERSION_TAG, encode(TAGS.integer, Buffer.from([2])));
const [UTC_TIME, GENERALIZED_TIME] = [0x17, 0x18];
const ALWAYS = encode(
  TAGS.sequence,
  encode(UTC_TIME, Buffer.from('700101000000Z')),
  encode(GENERALIZED_TIME, Buffer.from('99991231235959Z')),
);
const TRUE = encode(TAGS.boolean, Buffer.from([0xff]));

export class JavaTrust {
  readonly entries: readonly X509Certificate[];
  /** The entries whose signature on another certificate counts. The oldest is first. */
  readonly #authorities: readonly X509Certificate[];
  readonly #byFingerprint: ReadonlyMap<string, X509Certificate>;

  constructor(pem: string) {
    this.entries = certificatesOf(pem);
    this.#byFingerprint = new Map(this.entries.map((entry) => [fingerprintOf(entry.raw), entry]));
    this.#authorities = this.entries
      .filter(isAuthority)
      .sort((a, b) => Date.parse(a.validFrom) - Date.parse(b.validFrom));
  }

  /** If a peer's very certificate is an entry, Java checks neither its issuer, nor its dates, nor its usages. */
  entryWith(fingerprint: string): X509Certificate | undefined {
    return this.#byFingerprint.get(fingerprint);
  }

  /** Whether an entry has this name and this key, so that a chain ends here. */
  endsChain(certificate: X509Certificate): boolean {
    return this.entries.some((one) => isSameName(one.subject, certificate.subject) && hasSameKey(one, certificate));
  }

  /** The trusted authorities whose key has signed a certificate. */
  signersOf(certificate: X509Certificate): readonly X509Certificate[] {
    return this.#authorities.filter((one) => namesAsIssuer(certificate, one) && certificate.verify(one.publicKey));
  }

  authoritiesNamed(name: string | undefined): readonly X509Certificate[] {
    return this.#authorities.filter(({ subject }) => isSameName(subject, name));
  }

  /**
   * What OpenSSL must trust, as PEM. Other entries than authorities are there for their names, because a Java client
   * sends only a certificate whose issuer the server has named.
   *
   * OpenSSL tries only the first authority that fits the issuer's name and key id in a certificate. Where two share a
   * name, a certificate without a key id is more likely from the older one.
   */
  forOpenSsl(): string {
    const copies = this.#authorities.map(({ raw, subject }) => {
      const fields = fieldsOf(raw);
      const isAmbiguous = this.authoritiesNamed(subject).length > 1;
      const keyId = fields.extensions.get(EXTENSIONS.keyId) ?? (isAmbiguous ? usualKeyId(fields) : null);
      const constraints = extension(EXTENSIONS.basicConstraints, encode(TAGS.sequence, TRUE));
      return copyOf(fields, keyId === null ? [constraints] : [constraints, extension(EXTENSIONS.keyId, keyId)]);
    });
    const names = this.entries
      .filter(({ subject }) => this.authoritiesNamed(subject).length === 0)
      .map(({ raw }) => copyOf(fieldsOf(raw), [extension(EXTENSIONS.basicConstraints, encode(TAGS.sequence))]));
    return [...copies, ...names].join('');
  }
}

/** Node gives no name for an empty one, in spite of its types. */
export function isSameName(one: string | undefined, other: string | undefined): boolean {
  return one?.length === other?.length && one?.toLowerCase() === other?.toLowerCase();
}

/** Java goes by the names alone. OpenSSL may find two names equal that are printed differently. */
export function namesAsIssuer(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return isSameName(issuer.subject, certificate.issuer) || certificate.checkIssued(issuer);
}

function isAuthority(certificate: X509Certificate): boolean {
  const fields = fieldsOf(certificate.raw);
  return (
    (fields.isFirstVersion || (isMarkedAsAuthority(fields) && allowsUsage(fields, 'keyCertSign'))) &&
    keyProblem(certificate) === null
  );
}

/** As in RFC 5280, section 4.2.1.2. */
function usualKeyId({ publicKey }: CertificateFields): Buffer {
  const bits = elements(membersOf(publicKey)[1]?.whole)[0]?.content.subarray(1) ?? '';
  return encode(TAGS.octets, createHash('sha1').update(bits).digest());
}

function extension(id: string, value: Uint8Array): Buffer {
  return encode(TAGS.sequence, encode(TAGS.oid, Buffer.from(id, 'hex')), encode(TAGS.octets, value));
}

function copyOf(fields: CertificateFields, extensions: readonly Buffer[]): string {
  const { serialNumber, signatureAlgorithm, issuer, subject, publicKey, signature } = fields;
  const list = encode(EXTENSIONS_TAG, encode(TAGS.sequence, ...extensions));
  const parts = [THIRD_VERSION, serialNumber, signatureAlgorithm, issuer, ALWAYS, subject, publicKey, list];
  return pemOf(encode(TAGS.sequence, encode(TAGS.sequence, ...parts), signatureAlgorithm, signature));
}
