/** Control characters, the line breaks of Unicode, and the characters that change the direction of text. */
const CONTROLS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/**
 * Keeps a text that a client has chosen from beginning a line, moving the cursor or reordering what is beside it. Such
 * characters are written like `\u001b`, which in a string of JSON still has the same value. Those in `layout` stay.
 */
export function visibleText(text: string, layout = ''): string {
  return text.replace(CONTROLS, (one) =>
    layout.includes(one) ? one : `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
