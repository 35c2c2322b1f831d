/** Decodes configuration files in any encoding that editors or shells produce. */
import { isUtf8 } from 'node:buffer';

/** null: unknown encoding. `otherwise` is the encoding for bytes that are not valid UTF-8. */
export function fileText(bytes: Uint8Array, otherwise: 'latin1' | null): string | null {
  const [first, second] = bytes;
  // UTF-16 with or without a byte order mark: these files begin with an ASCII character.
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return decoded(bytes, 'utf-16le');
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return decoded(bytes, 'utf-16be');
  if (isUtf8(bytes)) return decoded(bytes, 'utf-8');
  return otherwise === null ? null : Buffer.from(bytes).toString(otherwise);
}

/** What Java makes of a text that is saved in UTF-8, when it reads a .properties file. */
export function readAsLatin1(text: string): string {
  return Buffer.from(text, 'utf8').toString('latin1');
}

/** Whether {@link fileText} reads these bytes as UTF-8. */
export function isUtf8Text(bytes: Uint8Array): boolean {
  return isUtf8(bytes) && bytes[0] !== 0 && bytes[1] !== 0;
}

/** Removes the byte order mark. */
function decoded(bytes: Uint8Array, encoding: string): string {
  return new TextDecoder(encoding).decode(bytes);
}
