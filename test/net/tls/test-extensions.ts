/** Extensions that restrict a chain, for the certificates of `any-certificate.ts`. */
import { encode, TAGS } from '../../../src/net/tls/der.ts';
import { extension, integer, oid, sequence } from './any-certificate.ts';

const POLICIES = { a: '1.3.6.1.4.1.99999.10', b: '1.3.6.1.4.1.99999.11', any: '2.5.29.32.0' } as const;
type Policy = keyof typeof POLICIES;

const URL = 'http://ca.example.com/';

export function policies(...names: readonly Policy[]): Buffer {
  return extension('2.5.29.32', sequence(...names.map((name) => sequence(oid(POLICIES[name])))));
}

/** The policy `a`, with the place of its text. */
export function qualifiedPolicy(isCritical: boolean): Buffer {
  const qualifier = sequence(oid('1.3.6.1.5.5.7.2.1'), encode(0x16, Buffer.from(URL)));
  return extension('2.5.29.32', sequence(sequence(oid(POLICIES.a), sequence(qualifier))), isCritical);
}

export function policyMapping(from: Policy, to: Policy): Buffer {
  return extension('2.5.29.33', sequence(sequence(oid(POLICIES[from]), oid(POLICIES[to]))), true);
}

/** Each number is that of the certificates that may follow before the restriction begins. */
export function policyConstraints(requireAfter: number, inhibitMappingAfter?: number): Buffer {
  const inhibit = inhibitMappingAfter === undefined ? [] : [encode(0x81, Buffer.from([inhibitMappingAfter]))];
  return extension('2.5.29.36', sequence(encode(0x80, Buffer.from([requireAfter])), ...inhibit), true);
}

export function inhibitAnyPolicy(after: number): Buffer {
  return extension('2.5.29.54', integer(after), true);
}

/** `base`: a domain, or the bytes of an address and its mask. */
export function nameConstraint(list: 'permitted' | 'excluded', base: string | readonly number[]): Buffer {
  const name = typeof base === 'string' ? encode(0x82, Buffer.from(base)) : encode(0x87, Buffer.from(base));
  return extension('2.5.29.30', sequence(encode(list === 'permitted' ? 0xa0 : 0xa1, sequence(name))), true);
}

export function revocationList(isCritical: boolean): Buffer {
  return extension(
    '2.5.29.31',
    sequence(sequence(encode(0xa0, encode(0xa0, encode(0x86, Buffer.from(URL)))))),
    isCritical,
  );
}

/** Allows clients, servers and authorities for TLS. */
export function netscapeType(isCritical: boolean): Buffer {
  return extension('2.16.840.1.113730.1.1', encode(0x03, Buffer.from([2, 0xc4])), isCritical);
}

/** OpenSSL cannot print an object identifier of this length. */
export const LONG_USAGE: Buffer = extension('2.5.29.37', sequence(encode(TAGS.oid, Buffer.alloc(1000, 7))));
