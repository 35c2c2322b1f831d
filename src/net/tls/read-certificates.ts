/**
 * The only place that parses certificates. Node's constructor looks for PEM text even in DER bytes. So given those, it
 * would return another certificate that the holder has written into an extension of its own.
 */
import { X509Certificate } from 'node:crypto';

export const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** Throws unless the bytes are exactly one certificate. */
export function certificateFromDer(der: Uint8Array): X509Certificate {
  const certificate = new X509Certificate(pemOf(der));
  if (!certificate.raw.equals(der)) throw new Error('a certificate is not in DER form');
  return certificate;
}

/** Ignores other blocks, such as keys, and the text between them. Throws if a certificate is damaged. */
export function certificatesOf(pem: string): readonly X509Certificate[] {
  return (pem.match(PEM_CERTIFICATE) ?? []).map((block) => new X509Certificate(block));
}

/** Throws if the text has none. */
export function firstCertificateOf(pem: string): X509Certificate {
  const [first] = certificatesOf(pem);
  if (first === undefined) throw new Error('there is no certificate in PEM form');
  return first;
}

export function pemOf(der: Uint8Array): string {
  const lines =
    Buffer.from(der)
      .toString('base64')
      .match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}
