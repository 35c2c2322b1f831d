import { X509Certificate } from 'node:crypto';
import { isIPv6 } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';

/**
 * Returns an error if the certificate does not name the host. OpenSSL compares IPv6 addresses, because the check of
 * some releases of Node never finds them.
 */
export function checkHost(host: string, certificate: PeerCertificate): Error | undefined {
  const [address = ''] = host.split('%');
  if (isIPv6(address) && new X509Certificate(certificate.raw).checkIP(address) !== undefined) return undefined;
  return checkServerIdentity(host, certificate);
}
