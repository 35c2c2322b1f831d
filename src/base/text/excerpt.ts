/**
 * The beginning of a text that a client has chosen, for a log or a cache. It is a copy, because V8 keeps a whole string
 * in memory for as long as a slice of it.
 */
export function excerptOf(text: string, maxLetters: number): string {
  const copy = [...text.slice(0, maxLetters)].join('');
  return text.length > maxLetters ? `${copy}…` : copy;
}
