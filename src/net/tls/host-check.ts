/** Checks that a server's certificate names its host. The certificate need not be verified. */
import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { dnsNamesIn, hostsIn } from './alt-names.ts';
import { shownName } from './chains.ts';
import { namesHostForJava } from './java/host-names.ts';
import { certificateFromDer } from './read-certificates.ts';
import { commonNamesIn } from './subject.ts';
import type { TlsContext } from './tls-context.ts';
import { refuseIfThrown } from './verification-text.ts';

const MAX_SHOWN_HOSTS = 10;
const MAX_HOST_LENGTH = 253;

/** The end of a sentence that begins with "it"; null: the certificate names the host. */
export function hostProblem(host: string, der: Uint8Array, { javaTrust }: TlsContext): string | null {
  return refuseIfThrown(() => {
    if (javaTrust === undefined ? namesHost(der, host) : namesHostForJava(der, host)) return null;
    const certificate = certificateFromDer(der);
    const its = `its certificate (${shownName(certificate.subject)})`;
    if (javaTrust !== undefined && host.includes('_')) return `${its} cannot name ${host}: Java allows no underscore`;
    const hosts = hostsIn(certificate).slice(0, MAX_SHOWN_HOSTS).map(shownHost);
    return `${its} does not name ${host}${hosts.length === 0 ? '' : `, but ${hosts.join(', ')}`}`;
  });
}

/** OpenSSL compares addresses, because the check of some releases of Node never finds those of IPv6. */
function namesHost(der: Uint8Array, host: string): boolean {
  const [address = ''] = host.split('%');
  if (isIP(address) !== 0) return certificateFromDer(der).checkIP(address) !== undefined;
  // Node's own conversion to this form is not safe (see `peer-certificate.ts`). In quotes, no name can pass for two.
  const quoted = dnsNamesIn(der).map((name) => `DNS:${JSON.stringify(name)}`);
  const names = { subject: { CN: commonNamesIn(der) }, subjectaltname: quoted.join(', ') };
  return checkServerIdentity(host, names as unknown as PeerCertificate) === undefined;
}

/** A server chooses these names, and they go to terminals and logs. */
function shownHost(name: string): string {
  return name.slice(0, MAX_HOST_LENGTH).replace(/[^ -~]/g, '?');
}
