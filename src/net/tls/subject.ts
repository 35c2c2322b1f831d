/**
 * The subject of a certificate in Java's format (`X500Principal.getName()`, RFC 2253), in which it appears in rules and
 * lists from Kafka's configuration.
 */
import { fieldsOf } from './certificate-fields.ts';
import { type Element, elements, hex, membersOf } from './der.ts';

const COMMON_NAME = '550403';
/** Attributes with a name in RFC 2253, by the bytes of their object identifiers. */
const KEYWORDS: ReadonlyMap<string, string> = new Map([
  [COMMON_NAME, 'CN'],
  ['550406', 'C'],
  ['550407', 'L'],
  ['550408', 'ST'],
  ['550409', 'STREET'],
  ['55040a', 'O'],
  ['55040b', 'OU'],
  ['0992268993f22c640101', 'UID'],
  ['0992268993f22c640119', 'DC'],
]);
const UTF8_STRING = 0x0c;
const BMP_STRING = 0x1e;
/** Tags of UTF-8, printable, teletex, IA5, general and BMP strings. */
const TEXTS: ReadonlySet<number> = new Set([UTF8_STRING, 0x13, 0x14, 0x16, 0x1b, BMP_STRING]);
/** The size of a character in numeric, printable, teletex, IA5, universal and BMP strings. */
const CHARACTER_BYTES: ReadonlyMap<number, number> = new Map([
  [0x12, 1],
  [0x13, 1],
  [0x14, 1],
  [0x16, 1],
  [0x1c, 4],
  [BMP_STRING, 2],
]);

/** The subject, most specific part first, such as `CN=x,OU=y`. The certificate is in DER form, and must be valid. */
export function subjectOf(certificate: Uint8Array): string {
  return nameText(fieldsOf(certificate).subject);
}

/** The common names of the subject that are text. The most specific one is last. */
export function commonNamesIn(certificate: Uint8Array): readonly string[] {
  return commonNameValues(certificate).flatMap((value) => textOf(value) ?? []);
}

export function hasTextAsCommonNames(certificate: Uint8Array): boolean {
  return commonNameValues(certificate).every((value) => textOf(value) !== null);
}

function commonNameValues(certificate: Uint8Array): readonly Element[] {
  return membersOf(fieldsOf(certificate).subject)
    .flatMap(({ content }) => elements(content))
    .map(({ content }) => elements(content))
    .flatMap(([type, value]) => (value !== undefined && hex(type?.content) === COMMON_NAME ? [value] : []));
}

/** Decodes a string by its type, as OpenSSL does. OpenSSL reads no certificate with a string that it cannot decode. */
function textOf({ tag, content }: Element): string | null {
  const bytes = Buffer.from(content);
  if (tag === UTF8_STRING) return bytes.toString();
  const width = CHARACTER_BYTES.get(tag);
  if (width === undefined) return null;
  let text = '';
  for (let at = 0; at < bytes.length; at += width) text += String.fromCodePoint(bytes.readUIntBE(at, width));
  return text;
}

/**
 * A name as Node reports it, on one line, most specific part first, such as `CN=x,OU=y`. Parts that contain commas or
 * line ends are escaped. Empty: there is no name (Node then returns undefined, in spite of its types).
 */
export function nameLine(name: string | undefined): string {
  return name?.split('\n').reverse().join(',') ?? '';
}

/** The text of a name in DER form. */
export function nameText(name: Uint8Array | undefined): string {
  const parts = membersOf(name).map(({ content }) => elements(content).map(attributeText).join('+'));
  return parts.reverse().join(',');
}

function attributeText({ content }: Element): string {
  const [type, value] = elements(content);
  if (type === undefined || value === undefined) return '';
  const keyword = KEYWORDS.get(hex(type.content));
  if (keyword !== undefined && TEXTS.has(value.tag))
    return `${keyword}=${escaped(Buffer.from(value.content).toString())}`;
  return `${keyword ?? dotted(type.content)}=#${hex(value.whole)}`;
}

function escaped(text: string): string {
  return text
    .replace(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^[ \r]+|(?<![ \r])[ \r]+$/g, (spaces) => spaces.replace(/./gs, '\\$&'));
}

/** An object identifier as numbers. */
function dotted(bytes: Uint8Array): string {
  const numbers: bigint[] = [];
  let number = 0n;
  for (const byte of bytes) {
    number = number * 128n + BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    numbers.push(number);
    number = 0n;
  }
  // The first two numbers are encoded as one.
  const [both = 0n, ...others] = numbers;
  const first = both < 80n ? both / 40n : 2n;
  return [first, both - first * 40n, ...others].join('.');
}
