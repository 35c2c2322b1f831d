/** The places that `^`, `$`, `\b` and their relatives match in Java. */

/** null: the releases of Java disagree. `previousEnd`: where the match before this one has ended. */
export type Anchor = (text: string, at: number, previousEnd: number) => boolean | null;

/** `flags`: the letters of the flags that are on. With `d`, only a line feed ends a line. */
export function endsLine(code: number, flags: string): boolean {
  if (code === 0x0a) return true;
  return (code === 0x0d || code === 0x85 || code === 0x2028 || code === 0x2029) && !flags.includes('d');
}

/** `token`: one of `^ $ \A \z \Z \G \b \B`. */
export function anchorOf(token: string, flags: string): Anchor {
  const isMultiline = flags.includes('m');
  const isPair = (text: string, at: number): boolean => !flags.includes('d') && at >= 0 && text.startsWith('\r\n', at);
  const isLineEnd = (text: string, at: number): boolean =>
    at === text.length || (endsLine(text.charCodeAt(at), flags) && !isPair(text, at - 1));
  if (token === '^' && isMultiline)
    return (text, at) =>
      at < text.length && (at === 0 || (endsLine(text.charCodeAt(at - 1), flags) && !isPair(text, at - 1)));
  if (token === '^' || token === '\\A') return (_, at) => at === 0;
  if (token === '$' && isMultiline) return isLineEnd;
  if (token === '$' || token === '\\Z')
    return (text, at) => isLineEnd(text, at) && text.length - at <= (isPair(text, at) ? 2 : 1);
  if (token === '\\z') return (text, at) => at === text.length;
  if (token === '\\G') return (_, at, previousEnd) => at === previousEnd;
  return (text, at) => {
    const [before, after] = [text.charAt(at - 1), text.charAt(at)];
    // Letters beyond ASCII belong to a word in Java 17, but not from Java 19 on.
    if (/(?!\w)[\p{L}\p{Nd}\p{Mn}\p{Cs}\u{10000}-\u{10ffff}]/u.test(before + after)) return null;
    return (/\w/.test(before) !== /\w/.test(after)) === (token === '\\b');
  };
}
