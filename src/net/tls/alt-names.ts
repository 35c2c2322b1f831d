/** The hosts in a certificate's extension subjectAltName. */
import { EXTENSIONS, fieldsOf } from './certificate-fields.ts';
import { type Element, hex, membersOf } from './der.ts';

export const DNS_NAME_TAG = 0x82;
export const ADDRESS_TAG = 0x87;

export function altNamesIn(certificate: Uint8Array): readonly Element[] {
  return membersOf(fieldsOf(certificate).extensions.get(EXTENSIONS.altNames));
}

export function dnsNamesIn(certificate: Uint8Array): readonly string[] {
  return altNamesIn(certificate).flatMap(({ tag, content }) => (tag === DNS_NAME_TAG ? [dnsNameOf(content)] : []));
}

/** The DNS names and IP addresses for which a certificate is valid. */
export function hostsIn({ raw }: { readonly raw: Uint8Array }): readonly string[] {
  return altNamesIn(raw).flatMap(({ tag, content }) => {
    if (tag === DNS_NAME_TAG) return [dnsNameOf(content)];
    return tag === ADDRESS_TAG ? [addressOf(content)] : [];
  });
}

export function dnsNameOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1');
}

/** As OpenSSL prints it. */
function addressOf(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups = hex(bytes).toUpperCase().match(/.{4}/g) ?? [];
  return groups.map((group) => group.replace(/^0{1,3}/, '')).join(':');
}
