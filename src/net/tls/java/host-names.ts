/** Matches a host with the names in a certificate, as Java does for `ssl.endpoint.identification.algorithm=https`. */
import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import { dnsNamesIn } from '../alt-names.ts';
import { certificateFromDer } from '../read-certificates.ts';
import { commonNamesIn } from '../subject.ts';

const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export function namesHostForJava(certificate: Uint8Array, host: string): boolean {
  const [address = ''] = host.split('%');
  if (isIP(address) !== 0) return certificateFromDer(certificate).checkIP(address) !== undefined;
  const name = inAscii(host.replace(/\.$/, ''));
  return isHostName(name) && hostPatternsIn(certificate).some((pattern) => matches(name, inAscii(pattern)));
}

/** Java refuses other hosts, such as those with an underscore, whatever the certificate says. */
export function isHostName(name: string): boolean {
  return name.split('.').every((label) => LABEL.test(label));
}

/** The common name counts only in a certificate without DNS names. */
function hostPatternsIn(certificate: Uint8Array): readonly string[] {
  const names = dnsNamesIn(certificate);
  if (names.length > 0) return names;
  const commonName = commonNamesIn(certificate).at(-1);
  return commonName === undefined || commonName !== commonName.normalize('NFKC') ? [] : [commonName];
}

function inAscii(name: string): string {
  return /^[ -~]*$/.test(name) ? name.toLowerCase() : domainToASCII(name);
}

/** Wildcards may stand anywhere in the first label, if at least one more label follows. */
function matches(name: string, pattern: string): boolean {
  const [[label = '', ...domain], [first = '', ...rest]] = [name.split('.'), pattern.split('.')];
  if (!isHostName(pattern.replaceAll('*', 'x')) || domain.join('.') !== rest.join('.')) return false;
  const [start = '', ...pieces] = first.split('*');
  const end = pieces.pop();
  if (end === undefined) return label === first;
  let position = start.length;
  for (const piece of pieces) {
    const found = label.indexOf(piece, position);
    if (found < 0) return false;
    position = found + piece.length;
  }
  return rest.length > 0 && label.startsWith(start) && label.slice(position).endsWith(end);
}
