/** Checks that a server's certificate names its host. */
import type { X509Certificate } from 'node:crypto';
import { isIPv6 } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { shownName } from './chains.ts';
import { namesHostForJava } from './java/host-names.ts';
import { certificateFromDer } from './read-certificates.ts';
import { commonNamesIn } from './subject.ts';
import type { TlsContext } from './tls-context.ts';

const MAX_SHOWN_HOSTS = 10;

/** The end of a sentence that begins with "it"; null: the certificate names the host. */
export function hostProblem(host: string, der: Uint8Array, { javaTrust }: TlsContext): string | null {
  if (javaTrust === undefined ? namesHost(der, host) : namesHostForJava(der, host)) return null;
  const certificate = certificateFromDer(der);
  const its = `its certificate (${shownName(certificate.subject)})`;
  if (javaTrust !== undefined && host.includes('_')) return `${its} cannot name ${host}: Java allows no underscore`;
  const hosts = hostsIn(certificate).slice(0, MAX_SHOWN_HOSTS);
  return `${its} does not name ${host}${hosts.length === 0 ? '' : `, but ${hosts.join(', ')}`}`;
}

/** The DNS names and IP addresses for which a certificate is valid. */
export function hostsIn({ subjectAltName = '' }: X509Certificate): readonly string[] {
  return subjectAltName.split(', ').flatMap((name) => /^(?:DNS|IP Address):(.*)$/.exec(name)?.[1] ?? []);
}

/** OpenSSL compares IPv6 addresses, because the check of some releases of Node never finds them. */
function namesHost(der: Uint8Array, host: string): boolean {
  const certificate = certificateFromDer(der);
  const [address = ''] = host.split('%');
  if (isIPv6(address) && certificate.checkIP(address) !== undefined) return true;
  // Node's own conversion to this form is not safe (see `peer-certificate.ts`).
  const names = { subject: { CN: commonNamesIn(der) }, subjectaltname: certificate.subjectAltName };
  return checkServerIdentity(host, names as unknown as PeerCertificate) === undefined;
}
