/** Compiles the pattern for the names of new topics. People write it as for Java, which knows more than JavaScript. */

/** Java's classes of ASCII characters. The name of a topic has no other letters. */
const CLASSES: Readonly<Partial<Record<string, string>>> = {
  Lower: 'a-z',
  Upper: 'A-Z',
  Alpha: 'a-zA-Z',
  Digit: '0-9',
  Alnum: 'a-zA-Z0-9',
  XDigit: '0-9a-fA-F',
  L: 'a-zA-Z',
  Ll: 'a-z',
  Lu: 'A-Z',
  N: '0-9',
  Nd: '0-9',
};
const TOKEN = /\\p\{(\w+)\}|\\[\s\S]|&&|[[\]]/g;
/** JavaScript would take each of these for a plain letter. */
const FOREIGN_ESCAPE = /^\\(?![bBcdDfknrsStuvwWx])[a-zA-Z]$/;

/** The expression that matches whole names; null: the pattern is invalid, or would mean something else than in Java. */
export function namePatternOf(pattern: string): RegExp | null {
  let [isInClass, isForeign] = [false, false];
  const source = pattern.replace(TOKEN, (token, name: string | undefined) => {
    const range = name === undefined ? undefined : CLASSES[name];
    if (typeof range === 'string') return isInClass ? range : `[${range}]`;
    isForeign ||= name !== undefined || FOREIGN_ESCAPE.test(token) || (isInClass && (token === '[' || token === '&&'));
    if (token === '[' || token === ']') isInClass = token === '[';
    return token;
  });
  try {
    return isForeign ? null : new RegExp(`^(?:${new RegExp(source).source})$`);
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return null;
    throw thrown;
  }
}
