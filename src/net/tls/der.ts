/** Splits and joins the DER elements of certificates that OpenSSL has parsed, and leaves their bytes as they are. */

export interface Element {
  readonly tag: number;
  /** Includes tag and length. */
  readonly whole: Uint8Array;
  readonly content: Uint8Array;
}

export const TAGS = { boolean: 0x01, integer: 0x02, octets: 0x04, oid: 0x06, sequence: 0x30 } as const;

/** Splits bytes into consecutive elements. */
export function elements(bytes: Uint8Array = new Uint8Array()): readonly Element[] {
  const found: Element[] = [];
  for (let start = 0; start + 1 < bytes.length;) {
    const tag = bytes[start] ?? 0;
    const short = bytes[start + 1] ?? 0;
    const sizeBytes = short < 0x80 ? 0 : short & 0x7f;
    const begin = start + 2 + sizeBytes;
    const size = short < 0x80 ? short : numberOf(bytes.subarray(start + 2, begin));
    found.push({ tag, whole: bytes.subarray(start, begin + size), content: bytes.subarray(begin, begin + size) });
    start = begin + size;
  }
  return found;
}

/** The elements inside the one that these bytes begin with. */
export function membersOf(bytes: Uint8Array | undefined): readonly Element[] {
  return elements(elements(bytes)[0]?.content);
}

export function encode(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const size: number[] = [];
  for (let rest = content.length; rest > 0; rest >>>= 8) size.unshift(rest & 0xff);
  const length = content.length < 0x80 ? [content.length] : [0x80 | size.length, ...size];
  return Buffer.concat([Buffer.from([tag, ...length]), content]);
}

/** The content of an integer that is not negative. A very large one is not exact. */
export function numberOf(bytes: Uint8Array): number {
  return bytes.reduce((sum, byte) => sum * 256 + byte, 0);
}

export function hex(bytes: Uint8Array = new Uint8Array()): string {
  return Buffer.from(bytes).toString('hex');
}
