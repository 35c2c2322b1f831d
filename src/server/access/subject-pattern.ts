/**
 * Regular expressions for subjects in a cluster.yaml. A comma separates two attributes there, and a comma within a
 * value is escaped by a backslash. A rule such as `CN=([^,]*),OU=ops`, whose author did not think of that, must not
 * confuse the two: otherwise a user could choose the name `x,OU=ops`. So an escaped character counts as a special
 * character of its own, which only `\\,` in the rule, `.` and `[^,]` match.
 */

/** Added to the code of the character: no valid text contains the second half of a surrogate pair alone. */
const OFFSET = 0xdc00;
const ALL = '\\udc00-\\udc7f';
/** Tokens in the source of an expression: a class, a backslash with the character that it escapes, another escape. */
const TOKEN = /\[(?:\\.|[^\]\\])*\]|\\\\(?:\\?([ ,=+<>#;"])|\\(\\)|(\.)|)|\\./gs;

/**
 * Compiles a rule whose expression `source` must match the whole subject. The returned function gives the `replacement`
 * for a subject, with `$1` and so on filled in; null: it does not match.
 */
export function subjectRule(source: string, replacement: string): (subject: string) => string | null {
  const translated = source.replace(TOKEN, (token, character?: string, backslash?: string, any?: string) => {
    if (token.startsWith('[')) return token.includes('\\\\') ? `${token.slice(0, -1)}${ALL}]` : token;
    if (any !== undefined) return `[${ALL}]`;
    const escaped = character ?? backslash;
    return escaped === undefined ? token : joined(escaped);
  });
  const pattern = new RegExp(`^(?:${translated})$`);
  return (subject) => {
    const text = subject.replace(/\\(.)/gs, (_, character: string) => joined(character));
    if (!pattern.test(text)) return null;
    // Halves of surrogate pairs are left alone.
    return text
      .replace(pattern, replacement)
      .replace(/(?<![\ud800-\udbff])[\udc00-\udc7f]/g, (one) => `\\${String.fromCharCode(one.charCodeAt(0) - OFFSET)}`);
  };
}

function joined(character: string): string {
  return String.fromCharCode(OFFSET + character.charCodeAt(0));
}
