/** Texts as UTF-8. Most are short ASCII, for which a loop is faster than the platform's encoders. */

const DECODER = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const ENCODER = new TextEncoder();
const SHORT_TO_READ = 32;
const SHORT_TO_WRITE = 50;

/** The text of `bytes[start, end)`, or null if they are not UTF-8. */
export function readUtf8(bytes: Uint8Array, start: number, end: number): string | null {
  if (end - start < SHORT_TO_READ) {
    let text = '';
    let i = start;
    for (; i < end; i++) {
      const byte = bytes[i] as number;
      if (byte > 127) break;
      text += String.fromCharCode(byte);
    }
    if (i === end) return text;
  }
  try {
    return DECODER.decode(bytes.subarray(start, end));
  } catch {
    return null;
  }
}

/**
 * Writes `text` to `out` at `start`, where three bytes must be free for each character. Returns the end of the written
 * bytes, or -1 if the text contains half of a surrogate pair, which has no UTF-8.
 */
export function writeUtf8(text: string, out: Uint8Array, start: number): number {
  if (text.length < SHORT_TO_WRITE) {
    let i = 0;
    for (; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code > 127) break;
      out[start + i] = code;
    }
    if (i === text.length) return start + i;
  }
  return text.isWellFormed() ? start + ENCODER.encodeInto(text, out.subarray(start)).written : -1;
}

/** The length of `text` in UTF-8. Half a surrogate pair counts as three bytes. */
export function utf8Length(text: string): number {
  let length = text.length;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) length += code > 0x7ff ? 2 : 1;
    // A surrogate pair takes four bytes, two for each half.
    if (code >= 0xd800 && code < 0xdc00 && (text.charCodeAt(i + 1) & 0xfc00) === 0xdc00) i++;
  }
  return length;
}

/** `text`, cut to at most `maxBytes` of UTF-8. Half a surrogate pair becomes U+FFFD. */
export function fitUtf8(text: string, maxBytes: number): string {
  if (text.length * 3 <= maxBytes && text.isWellFormed()) return text;
  const bytes = new Uint8Array(maxBytes);
  return DECODER.decode(bytes.subarray(0, ENCODER.encodeInto(text, bytes).written));
}
