/** Follows a certificate to its authorities. It gives no verdicts. */
import { createHash, type X509Certificate } from 'node:crypto';
import { fieldsOf } from './certificate-fields.ts';
import { nameLine } from './subject.ts';

/** A peer chooses its own name. */
const MAX_SHOWN_NAME = 200;

/** The last day of a certificate. */
export interface Expiry {
  /** Empty: there is none. */
  readonly subject: string;
  /** As ISO 8601. */
  readonly validTo: string;
}

export function fingerprintOf(certificate: Uint8Array): string {
  return createHash('sha256').update(certificate).digest('base64');
}

/** Compares the bytes, because the key of a peer's certificate may be one that Node cannot decode. */
export function hasSameKey(one: X509Certificate, other: X509Certificate): boolean {
  return Buffer.compare(fieldsOf(one.raw).publicKey, fieldsOf(other.raw).publicKey) === 0;
}

export function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

/** The authorities above a certificate, as far as they are known. Of a renewed authority, it takes the newest. */
export function authoritiesAbove(own: X509Certificate, known: readonly X509Certificate[]): readonly X509Certificate[] {
  const isCopy = (one: X509Certificate): boolean => one.subject === own.subject && hasSameKey(one, own);
  const issuers = known.filter((one) => isSignedBy(own, one) && !isCopy(one));
  const [issuer] = issuers.toSorted((a, b) => endOf(b) - endOf(a));
  if (issuer === undefined) return [];
  return [
    issuer,
    ...authoritiesAbove(
      issuer,
      known.filter((one) => one !== own && !issuers.includes(one)),
    ),
  ];
}

/** The authority that expires first, if that is before the certificate itself; otherwise null. */
export function earlierAuthority(own: X509Certificate, known: readonly X509Certificate[]): Expiry | null {
  const [first] = authoritiesAbove(own, known).toSorted((a, b) => endOf(a) - endOf(b));
  return first === undefined || endOf(first) >= endOf(own) ? null : expiryOf(first);
}

export function expiryOf(certificate: X509Certificate): Expiry {
  return { subject: nameLine(certificate.subject), validTo: new Date(endOf(certificate)).toISOString() };
}

/** In milliseconds since 1970; 0 for a date that cannot be read. */
export function endOf({ validTo }: X509Certificate): number {
  return Date.parse(validTo) || 0;
}

export function isCurrent(certificate: X509Certificate): boolean {
  const nowMs = Date.now();
  return Date.parse(certificate.validFrom) <= nowMs && nowMs <= endOf(certificate);
}

export function isSelfIssued({ subject, issuer }: X509Certificate): boolean {
  return subject === issuer;
}

/** A subject or an issuer for a message. */
export function shownName(name: string | undefined): string {
  return nameLine(name).slice(0, MAX_SHOWN_NAME) || 'no name';
}
