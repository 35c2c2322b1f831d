/** Whether a client's address matches the host of an ACL: `*`, an address, or a range such as `10.0.0.0/8`. */
import { ACL_WILDCARD } from './security-records.ts';

export function hostFits(pattern: string, address: string): boolean {
  if (pattern === ACL_WILDCARD || pattern === address) return true;
  // Without `/` and `:`, the pattern is an IPv4 address, which has only one spelling, or a name, which no client has.
  if (!pattern.includes('/') && !pattern.includes(':') && !address.includes(':')) return false;
  const range = rangeOf(pattern);
  const bytes = bytesOfAddress(address);
  if (range === null || bytes === null || range.bytes.length !== bytes.length) return false;
  return range.bytes.every((byte, at) => {
    const bits = Math.min(8, Math.max(0, range.bits - 8 * at));
    return (byte ^ (bytes[at] ?? 0)) >>> (8 - bits) === 0;
  });
}

/** Why a text with a `/` is not a range of addresses, or null if it is one. */
export function rangeProblem(text: string): string | null {
  return rangeOf(text) === null ? `'${text}' is not an address range such as 10.0.0.0/8 or 2001:db8::/32` : null;
}

/**
 * An IPv6 address in the only form that Kafka's brokers compare: eight groups without `::`. Other texts are returned
 * unchanged.
 */
export function canonicalHost(text: string): string {
  const bytes = text.includes(':') ? bytesOfAddress(text) : null;
  if (bytes === null) return text;
  if (bytes.length === 4) return bytes.join('.');
  const groupAt = (at: number): string => (((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0)).toString(16);
  return [0, 2, 4, 6, 8, 10, 12, 14].map(groupAt).join(':');
}

interface Range {
  readonly bytes: readonly number[];
  /** The length of the prefix in bits. */
  readonly bits: number;
}

/** A single address is a range with one element. */
function rangeOf(text: string): Range | null {
  const [address = '', length, ...rest] = text.split('/');
  const bytes = bytesOfAddress(address);
  if (bytes === null || rest.length > 0) return null;
  const max = 8 * bytes.length;
  if (length === undefined) return { bytes, bits: max };
  return /^\d{1,3}$/.test(length) && Number(length) <= max ? { bytes, bits: Number(length) } : null;
}

/** The 4 or 16 bytes of an address, or null if the text is not one. An IPv4 address in IPv6 notation counts as IPv4. */
export function bytesOfAddress(address: string): readonly number[] | null {
  if (!address.includes(':')) return ipv4(address);
  const [before = '', after, ...rest] = address.split('::');
  const head = groups(before);
  const tail = groups(after ?? '');
  if (head === null || tail === null || rest.length > 0) return null;
  const missing = 16 - head.length - tail.length;
  if (after === undefined ? missing !== 0 : missing < 2) return null;
  const bytes = [...head, ...Array.from({ length: missing }, () => 0), ...tail];
  const isMapped = bytes.slice(0, 12).every((byte, at) => byte === (at < 10 ? 0 : 255));
  return isMapped ? bytes.slice(12) : bytes;
}

/** The bytes of the part before or after `::`. */
function groups(text: string): readonly number[] | null {
  if (text === '') return [];
  const bytes: number[] = [];
  const parts = text.split(':');
  for (const [at, part] of parts.entries()) {
    const last = at === parts.length - 1 && part.includes('.') ? ipv4(part) : null;
    if (last !== null) bytes.push(...last);
    else if (/^[0-9a-f]{1,4}$/i.test(part)) {
      const group = Number.parseInt(part, 16);
      bytes.push(group >>> 8, group & 255);
    } else return null;
  }
  return bytes;
}

function ipv4(text: string): readonly number[] | null {
  const parts = text.split('.');
  if (parts.length !== 4 || !parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255)) return null;
  return parts.map(Number);
}
