/**
 * Parses login modules in Java's syntax: `class required key="value" …;`. Messages never contain the values: they are passwords.
 */

export interface LoginModule {
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

/** A quoted string, a word, or one other character, after optional blanks and comments. */
const TOKEN =
  /(?:\s|\/\/[^\r\n]*|\/\*[\s\S]*?\*\/)*(?:"((?:\\[\s\S]|[^"\\\r\n])*)"|'((?:\\[\s\S]|[^'\\\r\n])*)'|([\w$.\u00a0-\uffff-]+)|(\S))/gy;
const ESCAPE = /\\([0-3]?[0-7]{1,2}|[\s\S])/g;
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', b: '\b', a: '\x07', v: '\v' };

interface Token {
  /** A word or a quoted string; null: another character, which is in `sign`. */
  readonly text: string | null;
  readonly sign: string | null;
}

/** Returns the first login module. If the text is invalid, returns the reason as a string. */
export function readJaas(text: string): LoginModule | string {
  const tokens = tokensOf(text);
  const [name, flag, ...rest] = tokens;
  if (name?.text == null) return 'names no login module';
  if (!/^(required|requisite|sufficient|optional)$/i.test(flag?.text ?? ''))
    return "lacks the word 'required' after the login module";
  const options = new Map<string, string>();
  for (let at = 0; ; at += 3) {
    const [key, equals, value] = [rest[at], rest[at + 1], rest[at + 2]];
    if (key === undefined) return 'does not end with a semicolon';
    if (key.sign === ';') return { name: name.text, options };
    if (key.text === null || equals?.sign !== '=' || value?.text == null) {
      const after = options.size === 0 ? 'the login module' : `${[...options.keys()].at(-1)}=…`;
      return `cannot be read after ${after}; write name="value", with \\" for a quotation mark in a value`;
    }
    options.set(key.text, value.text);
  }
}

function tokensOf(text: string): readonly Token[] {
  return [...text.matchAll(TOKEN)].map(([, double, single, word, sign = null]) => {
    const quoted = double ?? single;
    return { text: quoted === undefined ? (word ?? null) : unescaped(quoted), sign };
  });
}

function unescaped(quoted: string): string {
  return quoted.replace(ESCAPE, (_, code: string) =>
    /^[0-7]/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : (ESCAPED[code] ?? code),
  );
}
