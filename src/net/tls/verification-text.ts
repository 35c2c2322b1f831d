/** Explains why OpenSSL has not verified a chain, and finds the certificate that is at fault. */
import type { X509Certificate } from 'node:crypto';
import { messageOf } from '../../base/error.ts';
import { allowsPurpose, fieldsOf } from './certificate-fields.ts';
import { authoritiesAbove, endOf, expiryOf, shownName } from './chains.ts';

/**
 * The end of a sentence that begins with "it". `own`: the peer's certificate. Of its authorities, only those in
 * `trusted` are known (see `peer-certificate.ts`).
 */
export function verificationText(
  code: string,
  own: X509Certificate,
  trusted: readonly X509Certificate[],
  peer: 'client' | 'server',
): string {
  const chain = [own, ...authoritiesAbove(own, trusted)];
  const presented = `its CA (${shownName(own.issuer)}), or one above it,`;
  const named = (one: X509Certificate): string =>
    `its ${one === own ? 'certificate' : 'CA'} (${shownName(one.subject)})`;
  const untrusted = `${named(own)} is not from a trusted certificate authority: its issuer is ${shownName(own.issuer)}`;
  switch (code) {
    case 'CERT_HAS_EXPIRED': {
      const expired = chain.find((one) => endOf(one) < Date.now());
      return expired ? `${named(expired)} has expired on ${expiryOf(expired).validTo}` : `${presented} has expired`;
    }
    case 'CERT_NOT_YET_VALID': {
      const early = chain.find(({ validFrom }) => Date.parse(validFrom) > Date.now());
      return `${early ? named(early) : presented} is not valid yet (are the clocks right?)`;
    }
    case 'INVALID_PURPOSE': {
      const restricted = chain.find(({ raw }) => !allowsPurpose(fieldsOf(raw), peer));
      if (restricted !== undefined) return `${named(restricted)} lacks the extended key usage ${peer}Auth`;
      return `${named(own)}, or a CA above it, is not meant for this: check the key usages and basic constraints`;
    }
    case 'CERT_SIGNATURE_FAILURE':
      return `${untrusted}, but the first CA with that name has another key (${code})`;
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
      return `${named(own)} is not from a trusted certificate authority: it is self-signed, or has the same name as its issuer`;
    default:
      return `${untrusted} (${code})`;
  }
}

/** Returns the problem that a check of a peer's certificates finds, or else the one that it throws. */
export function refuseIfThrown(check: () => string | null): string | null {
  try {
    return check();
  } catch (thrown) {
    return `its certificates cannot be read (${opensslReason(thrown)})`;
  }
}

/** The short cause of a failed handshake, without OpenSSL's codes and source files. */
export function opensslReason(thrown: unknown): string {
  return thrown instanceof Error && 'reason' in thrown ? String(thrown.reason) : messageOf(thrown).trim();
}
