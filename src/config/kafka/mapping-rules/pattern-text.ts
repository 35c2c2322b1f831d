/** Reads the characters of one of Java's regular expressions, and the escapes that stand for a single character. */
import { QuorateError } from '../../../base/error.ts';

const CONTROLS: Readonly<Partial<Record<string, number>>> = { a: 7, e: 27, f: 12, n: 10, r: 13, t: 9 };
const QUOTED = /\\Q(.*?)(?:\\E|$)|\\./gs;

/** Java rejects the rule, or Quorate cannot give it Java's meaning. The message says why. */
export function unusable(why: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', why);
}

export class PatternText {
  #rest: string;

  constructor(source: string) {
    this.#rest = source.replace(QUOTED, (token, quoted: string | undefined) =>
      quoted === undefined ? token : [...quoted].map((one) => `\\x{${codeOf(one).toString(16)}}`).join(''),
    );
  }

  get isAtEnd(): boolean {
    return this.#rest === '';
  }

  /** `expected` must begin with `^`, here and in {@link take}. */
  continuesWith(expected: RegExp): boolean {
    return expected.test(this.#rest);
  }

  /** Moves past the expected text; null: something else follows. */
  take(expected: RegExp): RegExpExecArray | null {
    const found = expected.exec(this.#rest);
    if (found !== null) this.#rest = this.#rest.slice(found[0].length);
    return found;
  }

  /** The code of the next character, which may be escaped. */
  takeCharacter(): number {
    const plain = this.take(/^(?:([^\\])|\\([^a-zA-Z0-9]))/u);
    if (plain !== null) return codeOf(plain[1] ?? plain[2] ?? '');
    const pair = this.take(/^\\u([dD][89abAB][\da-fA-F]{2})\\u([dD][c-fC-F][\da-fA-F]{2})/);
    if (pair !== null) return codeOf(String.fromCharCode(...pair.slice(1).map((half) => Number.parseInt(half, 16))));
    const hex = this.take(/^\\(?:x([\da-fA-F]{2})|x\{0*((?:10|[\da-fA-F])?[\da-fA-F]{1,4})\}|u([\da-fA-F]{4}))/);
    if (hex !== null) return Number.parseInt(hex[1] ?? hex[2] ?? hex[3] ?? '', 16);
    const octal = this.take(/^\\0([0-3][0-7]{2}|[0-7]{1,2})/);
    if (octal !== null) return Number.parseInt(octal[1] ?? '', 8);
    const control = this.take(/^\\c([ -[\]-~])/);
    if (control !== null) return codeOf(control[1] ?? '') ^ 64;
    const [token, letter = ''] = this.take(/^\\(.)/) ?? [];
    const code = CONTROLS[letter];
    if (code === undefined) throw unusable(token === undefined ? 'it ends too early' : `${token} is not supported`);
    return code;
  }
}

function codeOf(character: string): number {
  return character.codePointAt(0) ?? 0;
}
