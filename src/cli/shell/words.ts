/**
 * Splits a line into words as shells do: at blanks, except in quotes or after a backslash. Pattern characters that were
 * quoted keep a backslash in the returned word, so that they lose their special meaning.
 */

/** Characters with a special meaning in patterns. */
const OF_PATTERNS = /[*?{},\\]/g;

export interface Word {
  readonly text: string;
  /** Position of the word in the line. */
  readonly start: number;
}

/** If the line ends within quotes, `open` is the kind of quote, and the last word is incomplete. */
export function wordsOf(line: string): { readonly words: readonly Word[]; readonly open: string | null } {
  const words: Word[] = [];
  let word: { text: string; start: number } | null = null;
  let quote: string | null = null;
  for (let at = 0; at < line.length; at++) {
    const one = line.charAt(at);
    if (quote === null && /\s/.test(one)) {
      if (word !== null) words.push(word);
      word = null;
      continue;
    }
    word ??= { text: '', start: at };
    if (quote === null && (one === '"' || one === "'")) quote = one;
    else if (one === quote) quote = null;
    else if (one === '\\' && quote !== "'" && at + 1 < line.length) word.text += literally(line.charAt(++at));
    else word.text += quote === null ? one : literally(one);
  }
  if (word !== null) words.push(word);
  return { words, open: quote };
}

/** Returns a pattern that matches only this text. */
export function literally(text: string): string {
  return text.replace(OF_PATTERNS, '\\$&');
}

/** Escapes text for typing it at the prompt. */
export function typed(text: string): string {
  return text.replace(/[\s*?{},\\'"]/g, '\\$&');
}
