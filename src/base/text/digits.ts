/**
 * Kafka writes the numbers in the names of its files with the digits of Java's locale. In Arabic, Bengali or Nepali,
 * those are not ASCII digits.
 */

const DIGIT = /\p{Nd}/u;
const FOREIGN_DIGITS = /(?!\d)\p{Nd}/gu;
const ASCII_ZERO = 0x30;

export function withAsciiDigits(text: string): string {
  return text.replace(FOREIGN_DIGITS, (digit) => String((digit.codePointAt(0) ?? 0) - zeroOf(digit)));
}

/** Replaces the ASCII digits in `text` with the kind of digit that `sample` begins with. */
export function withDigitsOf(sample: string, text: string): string {
  const zero = DIGIT.test(sample.charAt(0)) ? zeroOf(sample) : ASCII_ZERO;
  return text.replace(/\d/g, (digit) => String.fromCodePoint(zero + Number(digit)));
}

/** Unicode has the digits of each script in a row of ten. Two such rows may follow each other. */
function zeroOf(digit: string): number {
  const code = digit.codePointAt(0) ?? ASCII_ZERO;
  let first = code;
  while (DIGIT.test(String.fromCodePoint(first - 1))) first--;
  return code - ((code - first) % 10);
}
