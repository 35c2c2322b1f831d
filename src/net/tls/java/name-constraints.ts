/**
 * Applies an authority's name constraints to a common name, which Java takes for a host unless the certificate has
 * other hosts of that kind. OpenSSL does so only for the peer's own certificate, and only for a DNS name with a dot.
 */
import { isIP } from 'node:net';
import { bytesOfAddress } from '../../../metadata/security/host-pattern.ts';
import { ADDRESS_TAG, altNamesIn, DNS_NAME_TAG, dnsNameOf } from '../alt-names.ts';
import { EXTENSIONS, fieldsOf } from '../certificate-fields.ts';
import { elements, membersOf } from '../der.ts';
import { commonNamesIn } from '../subject.ts';

const PERMITTED_TAG = 0xa0;
const EXCLUDED_TAG = 0xa1;
const DNS_LABEL = /^[a-z0-9][a-z0-9-]*$/i;

/** The common name of `certificate` if `authority` may not issue it, and otherwise null. Both are in DER. */
export function forbiddenCommonName(certificate: Uint8Array, authority: Uint8Array): string | null {
  const constraints = membersOf(fieldsOf(authority).extensions.get(EXTENSIONS.nameConstraints));
  if (constraints.length === 0) return null;
  const name = commonNamesIn(certificate).at(-1) ?? '';
  const address = isIP(name) === 0 ? null : bytesOfAddress(name);
  if (address === null && !name.split('.').every((label) => DNS_LABEL.test(label))) return null;
  const kind = address === null ? DNS_NAME_TAG : ADDRESS_TAG;
  if (altNamesIn(certificate).some(({ tag }) => tag === kind)) return null;
  const matchesIn = (list: number): readonly boolean[] =>
    elements(constraints.find(({ tag }) => tag === list)?.content)
      .flatMap(({ content }) => elements(content).slice(0, 1))
      .filter(({ tag }) => tag === kind)
      .map(({ content }) => (address === null ? isInDomain(name, dnsNameOf(content)) : isInNetwork(address, content)));
  const permitted = matchesIn(PERMITTED_TAG);
  const isPermitted = permitted.length === 0 || permitted.includes(true);
  return isPermitted && !matchesIn(EXCLUDED_TAG).includes(true) ? null : name;
}

/** A domain that begins with a dot has only the names below it. */
function isInDomain(name: string, domain: string): boolean {
  const lower = domain.toLowerCase();
  return lower.startsWith('.') ? name.toLowerCase().endsWith(lower) : `.${name.toLowerCase()}`.endsWith(`.${lower}`);
}

/** `network`: an address, followed by its mask. */
function isInNetwork(address: readonly number[], network: Uint8Array): boolean {
  const mask = network.subarray(address.length);
  return mask.length === address.length && address.every((byte, at) => (byte & (mask[at] ?? 0)) === network[at]);
}
