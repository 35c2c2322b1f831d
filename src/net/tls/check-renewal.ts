/** Decides whether new certificates may replace those of a running node. Each set is usable by itself. */
import { X509Certificate } from 'node:crypto';
import { usageError } from '../../base/common-errors.ts';
import { fileName } from '../../base/file-reference.ts';
import { nameLine } from './subject.ts';
import { PEM_CERTIFICATE, type TlsFiles, type TlsMaterial } from './tls-files.ts';

const OR_RESTART = 'If the change is intended, restart the node';

/** Throws INVALID_ARGUMENT if connections that work with `old` could fail with `next`. */
export function checkRenewal(files: TlsFiles, old: TlsMaterial, next: TlsMaterial, nowMs: number): void {
  const [own, trust] = [fileName(files.certificateFile ?? ''), fileName(files.caFile ?? '')];
  if (isCutOff(next.context.cert)) throw usageError(`${own} is incomplete: copy it again`);
  if (isCutOff(next.context.ca)) throw usageError(`${trust} is incomplete: copy it again`);
  const [oldChain, chain] = [certificatesOf(old.context.cert), certificatesOf(next.context.cert)];
  const [[before], [after]] = [oldChain, chain];
  if (before === undefined || after === undefined) return;
  if (before.subject !== after.subject) {
    const names = `${nameLine(after.subject)} in place of ${nameLine(before.subject)}`;
    const what = `the certificate in ${own} has another name, and so other rights: ${names}`;
    throw usageError(`${what}. \`quorate certs renew\` keeps the name. ${OR_RESTART}`);
  }
  if (hasExpired(before, nowMs)) return;
  const lost = hostsIn(before).filter((host) => !hostsIn(after).includes(host));
  if (lost.length > 0)
    throw usageError(`the certificate in ${own} lacks a host name of the old one: ${lost.join(', ')}. ${OR_RESTART}`);
  // A trust store may be only for the certificates of others.
  if (!isTrusted(oldChain, certificatesOf(old.context.ca), nowMs)) return;
  const authorities = certificatesOf(next.context.ca);
  if (!isTrusted(chain, authorities, nowMs))
    throw usageError(`${trust} does not accept the new certificate in ${own}: first add its authority on all nodes`);
  if (!isTrusted(oldChain, authorities, nowMs)) {
    const what = `${trust} lacks the old authority, which other nodes may still use`;
    throw usageError(`${what}: keep it until all nodes have loaded their new certificates`);
  }
}

/** The DNS names and IP addresses for which a certificate is valid. */
export function hostsIn({ subjectAltName = '' }: X509Certificate): readonly string[] {
  return subjectAltName.split(', ').flatMap((name) => /^(?:DNS|IP Address):(.*)$/.exec(name)?.[1] ?? []);
}

export function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

function isTrusted(chain: readonly X509Certificate[], authorities: readonly X509Certificate[], nowMs: number): boolean {
  const [first, ...rest] = chain;
  if (first === undefined || hasExpired(first, nowMs)) return false;
  const valid = authorities.filter((one) => !hasExpired(one, nowMs));
  if (valid.some((one) => one.raw.equals(first.raw) || isSignedBy(first, one))) return true;
  const issuer = rest.find((one) => isSignedBy(first, one));
  return issuer !== undefined && isTrusted([issuer, ...rest.filter((one) => one !== issuer)], valid, nowMs);
}

function hasExpired({ validTo }: X509Certificate, nowMs: number): boolean {
  return Date.parse(validTo) < nowMs;
}

function certificatesOf(pem: unknown): readonly X509Certificate[] {
  return (String(pem).match(PEM_CERTIFICATE) ?? []).map((block) => new X509Certificate(block));
}

/** TLS ignores a last PEM block that has no end. */
function isCutOff(pem: unknown): boolean {
  return String(pem).lastIndexOf('-----BEGIN ') > String(pem).lastIndexOf('-----END ');
}
