/**
 * Parses Java's syntax for login modules: `class required key="value" …;`, and files with sections of them. Messages
 * never contain the values: they are passwords.
 */

export interface LoginModule {
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

/** A quoted string, a word, or one other character, after optional blanks and comments. */
const TOKEN =
  /(?:\s|\/\/[^\r\n]*|\/\*[\s\S]*?\*\/)*(?:"((?:\\[\s\S]|[^"\\\r\n])*)"|'((?:\\[\s\S]|[^'\\\r\n])*)'|([\w$*.\u00a0-\uffff-]+)|(\S)|$)/gy;
const ESCAPE = /\\([0-3]?[0-7]{1,2}|[\s\S])/g;
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', b: '\b', a: '\x07', v: '\v' };

interface Token {
  /** A word or a quoted string; null: another character, which is in `sign`, or the end of the text. */
  readonly text: string | null;
  readonly sign: string | null;
}

/** Returns the first login module. If the text is invalid, returns the reason as a string. */
export function readJaas(text: string): LoginModule | string {
  return readModule(new Tokens(text));
}

/** Returns the modules of each section, `name { … };`. If the text is invalid, returns the line and the reason. */
export function readJaasSections(text: string): ReadonlyMap<string, readonly LoginModule[]> | string {
  const tokens = new Tokens(text);
  const sections = new Map<string, readonly LoginModule[]>();
  const atLine = (problem: string): string => `line ${tokens.line}: ${problem}`;
  while (!tokens.isAtEnd) {
    const name = tokens.next().text;
    if (name === null || tokens.next().sign !== '{') return atLine('a section must begin with its name and {');
    if (sections.has(name)) return atLine(`the section ${name} appears twice`);
    const modules: LoginModule[] = [];
    while (!tokens.isAtEnd && !tokens.skip('}')) {
      const module = readModule(tokens);
      if (typeof module === 'string') return atLine(`an entry of ${name} ${module}`);
      modules.push(module);
    }
    if (!tokens.skip(';')) return atLine(`the section ${name} does not end with };`);
    sections.set(name, modules);
  }
  return sections;
}

function readModule(tokens: Tokens): LoginModule | string {
  const name = tokens.next().text;
  if (name === null) return 'names no login module';
  if (!/^(required|requisite|sufficient|optional)$/i.test(tokens.next().text ?? ''))
    return "lacks the word 'required' after the login module";
  const options = new Map<string, string>();
  while (!tokens.skip(';')) {
    if (tokens.isAtEnd || tokens.skip('}')) return 'does not end with a semicolon';
    const key = tokens.next().text;
    const value = key !== null && tokens.skip('=') ? tokens.next().text : null;
    if (key === null || value === null) {
      const after = options.size === 0 ? 'the login module' : `${[...options.keys()].at(-1)}=…`;
      return `cannot be read after ${after}; write name="value", with \\" for a quotation mark in a value`;
    }
    options.set(key, value);
  }
  return { name, options };
}

class Tokens {
  readonly #text: string;
  readonly #matches: readonly RegExpExecArray[];
  #at = 0;

  constructor(text: string) {
    this.#text = text;
    this.#matches = [...text.matchAll(TOKEN)];
  }

  get isAtEnd(): boolean {
    const { text, sign } = this.#peek();
    return text === null && sign === null;
  }

  /** The line of the token that was read last. */
  get line(): number {
    const last = this.#matches[this.#at - 1];
    return this.#text.slice(0, last === undefined ? 0 : last.index + last[0].length).split('\n').length;
  }

  next(): Token {
    const token = this.#peek();
    if (!this.isAtEnd) this.#at++;
    return token;
  }

  /** Reads the next token if it is this sign. */
  skip(sign: string): boolean {
    if (this.#peek().sign !== sign) return false;
    this.#at++;
    return true;
  }

  #peek(): Token {
    const [, double, single, word = null, sign = null] = this.#matches[this.#at] ?? [];
    const quoted = double ?? single;
    return { text: quoted === undefined ? word : unescaped(quoted), sign };
  }
}

function unescaped(quoted: string): string {
  return quoted.replace(ESCAPE, (_, code: string) =>
    /^[0-7]/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : (ESCAPED[code] ?? code),
  );
}
