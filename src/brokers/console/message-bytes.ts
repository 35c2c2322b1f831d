/** Splits keys and values of messages into text and other bytes. Pure. */
import { visibleText } from '../../base/text/visible-text.ts';
import { readUtf8 } from '../../base/utf8.ts';
import type { Content } from '../readings.ts';

/** The console shows this much of each key and value. */
export const MAX_SHOWN_BYTES = 4_096;

const LAYOUT = '\t\n\r';

export function contentOf(bytes: Uint8Array | null): Content | null {
  if (bytes === null) return null;
  const parts: (string | { hex: string })[] = [];
  const end = Math.min(bytes.length, MAX_SHOWN_BYTES);
  for (let at = 0; at < end;) {
    const length = Math.min(characterLength(bytes[at] ?? 0), bytes.length - at);
    const text = readUtf8(bytes, at, at + length);
    const isText = text !== null && visibleText(text, LAYOUT) === text;
    const taken = text === null ? 1 : length;
    const last = parts.at(-1);
    if (isText && typeof last === 'string') parts[parts.length - 1] = last + text;
    else if (isText) parts.push(text);
    else {
      const hex = Buffer.from(bytes.subarray(at, at + taken)).toString('hex');
      if (typeof last === 'object') last.hex += hex;
      else parts.push({ hex });
    }
    at += taken;
  }
  return { parts, bytes: bytes.length, isCut: bytes.length > end };
}

/** Bytes of a character in UTF-8, by its first byte. */
function characterLength(first: number): number {
  return first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
}
