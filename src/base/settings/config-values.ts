/**
 * Reads the text of a config as Kafka does. A config is stored as the client has written it, so whatever reads one must
 * use these functions. JavaScript has other rules than Java for spaces, digits and fractions.
 *
 * The functions named `parse…` are exact, and decide whether a text may be stored. The others read a stored text. They
 * also skip spaces that Java does not know, because earlier releases have stored such texts.
 */

const MAX_LONG = 9_223_372_036_854_775_807n;
const LIST_SPACES = ' \t\n\v\f\r';
const DIGIT = /^\p{Nd}$/u;
const DECIMAL = /^(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?[df]?$/i;
const HEXADECIMAL = /^0x(?=\.?[\da-f])([\da-f]*)(?:\.([\da-f]*))?p([+-]?\d+)[df]?$/i;

/** Without spaces and control characters at its ends. A no-break space stays. */
export function trimmed(text: string): string {
  return withoutEnds(text, (character) => character <= ' ');
}

function withoutEnds(text: string, isSpace: (character: string) => boolean): string {
  let start = 0;
  let end = text.length;
  while (start < end && isSpace(text.charAt(start))) start++;
  while (start < end && isSpace(text.charAt(end - 1))) end--;
  return text.slice(start, end);
}

/** The items of a comma-separated list, also the empty ones. An empty text is an empty list. */
export function parseList(text: string): readonly string[] {
  const list = trimmed(text);
  return list === '' ? [] : list.split(',').map((item) => withoutEnds(item, (each) => LIST_SPACES.includes(each)));
}

export function itemsOf(text: string): readonly string[] {
  return parseList(text.trim()).map((item) => trimmed(item.trim()));
}

export function filledItemsOf(text: string): readonly string[] {
  return itemsOf(text).filter((item) => item !== '');
}

/** null: it is neither true nor false. */
export function parseBoolean(text: string): boolean | null {
  const word = trimmed(text).toUpperCase();
  return word === 'TRUE' || word === 'FALSE' ? word === 'TRUE' : null;
}

export function isTrue(text: string | null | undefined): boolean {
  return text !== null && text !== undefined && text !== 'false' && parseBoolean(text.trim()) === true;
}

/** null: it is no whole number, or does not fit 64 bits. */
export function parseLong(text: string): bigint | null {
  // Most are short and plain, and a number is parsed much faster than a bigint.
  if (/^\d{1,15}$/.test(text)) return BigInt(Number(text));
  const ascii = trimmed(text).replace(/[^ -~]/g, asciiDigit);
  if (!/^[+-]?\d+$/.test(ascii)) return null;
  const number = BigInt(ascii);
  return number >= -MAX_LONG - 1n && number <= MAX_LONG ? number : null;
}

/** The value of a config that is a whole number; NaN if it is none. */
export function wholeNumberOf(text: string | null | undefined): number {
  return text ? Number(parseLong(text.trim()) ?? Number.NaN) : Number.NaN;
}

/** null: it is no number. Java also has the forms 0.5d, 0x1p-1, NaN and Infinity. */
export function parseDouble(text: string): number | null {
  const signed = trimmed(text);
  const unsigned = signed.replace(/^[+-]/, '');
  const size = decimalOf(unsigned) ?? hexadecimalOf(unsigned);
  return size !== null && signed.startsWith('-') ? -size : size;
}

function decimalOf(text: string): number | null {
  if (text === 'NaN' || text === 'Infinity') return Number(text);
  return DECIMAL.test(text) ? Number.parseFloat(text) : null;
}

function hexadecimalOf(text: string): number | null {
  const match = HEXADECIMAL.exec(text);
  if (match === null) return null;
  const [, whole = '', fraction = '', exponent = ''] = match;
  const digits = Number.parseInt(whole + fraction, 16);
  return digits === 0 ? 0 : digits * 2 ** (Number(exponent) - 4 * fraction.length);
}

/** Java takes the digits of every script. Unicode has each set in a row from 0 to 9. Other characters stay. */
function asciiDigit(character: string): string {
  let count = 0;
  while (DIGIT.test(String.fromCharCode(character.charCodeAt(0) - count))) count++;
  return count === 0 ? character : String((count - 1) % 10);
}
