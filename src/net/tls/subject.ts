/**
 * The subject of a certificate in Java's format (`X500Principal.getName()`, RFC 2253), in which it appears in rules and
 * lists from Kafka's configuration.
 */

/** One element of DER. */
interface Element {
  readonly tag: number;
  /** Includes tag and length. */
  readonly whole: Uint8Array;
  readonly content: Uint8Array;
}

/** Attributes with a name in RFC 2253, by the bytes of their object identifiers. */
const KEYWORDS: ReadonlyMap<string, string> = new Map([
  ['550403', 'CN'],
  ['550406', 'C'],
  ['550407', 'L'],
  ['550408', 'ST'],
  ['550409', 'STREET'],
  ['55040a', 'O'],
  ['55040b', 'OU'],
  ['0992268993f22c640101', 'UID'],
  ['0992268993f22c640119', 'DC'],
]);
/** Tags of UTF-8, printable, teletex, IA5, general and BMP strings. */
const TEXTS: ReadonlySet<number> = new Set([0x0c, 0x13, 0x14, 0x16, 0x1b, 0x1e]);
const VERSION = 0xa0;
/** Position after serial number, algorithm, issuer and validity. */
const SUBJECT = 4;

/** The subject, most specific part first, such as `CN=x,OU=y`. The certificate is in DER form, and must be valid. */
export function subjectOf(certificate: Uint8Array): string {
  const [signed] = elements(elements(certificate)[0]?.content);
  const fields = elements(signed?.content);
  // Certificates of the first version have no version field.
  return nameText(fields[fields[0]?.tag === VERSION ? SUBJECT + 1 : SUBJECT]?.whole);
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
  const parts = elements(elements(name)[0]?.content).map(({ content }) =>
    elements(content).map(attributeText).join('+'),
  );
  return parts.reverse().join(',');
}

function attributeText({ content }: Element): string {
  const [type, value] = elements(content);
  if (type === undefined || value === undefined) return '';
  const keyword = KEYWORDS.get(hex(type.content));
  if (keyword !== undefined && TEXTS.has(value.tag))
    return `${keyword}=${escaped(new TextDecoder().decode(value.content))}`;
  return `${keyword ?? dotted(type.content)}=#${hex(value.whole)}`;
}

function escaped(text: string): string {
  return text
    .replace(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^[ \r]+|[ \r]+$/g, (spaces) => spaces.replace(/./gs, '\\$&'));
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

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}

/** Splits bytes into consecutive elements. */
function elements(bytes: Uint8Array = new Uint8Array()): readonly Element[] {
  const found: Element[] = [];
  for (let start = 0; start + 1 < bytes.length; ) {
    const [tag = 0, short = 0] = bytes.subarray(start);
    const sizeBytes = short < 0x80 ? 0 : short & 0x7f;
    const begin = start + 2 + sizeBytes;
    const size = short < 0x80 ? short : bytes.subarray(start + 2, begin).reduce((sum, byte) => sum * 256 + byte, 0);
    found.push({ tag, whole: bytes.subarray(start, begin + size), content: bytes.subarray(begin, begin + size) });
    start = begin + size;
  }
  return found;
}
