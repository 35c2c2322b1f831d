/** Parses a user's JSON within limits. `JSON.parse` has none, and the process ends if the result does not fit. */
import { MAX_NESTING } from '../base/io/user-file.ts';

/** A partition of a reassignment has 11 values, and two more for each replica beyond the third. */
const MAX_VALUES = 25_000_000;

const [QUOTE, BACKSLASH, COMMA, OPEN_LIST, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = Buffer.from('"\\,[]{}');

/** Throws an error whose message does not name the file. */
export function parseJson(text: string, maxValues: number = MAX_VALUES): unknown {
  let [depth, values, isInString] = [0, 0, false];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) isInString = !isInString;
    else if (isInString) at += Number(code === BACKSLASH);
    else if (code === CLOSE_LIST || code === CLOSE_MAP) depth--;
    else if (code === COMMA || code === OPEN_LIST || code === OPEN_MAP) {
      if (code !== COMMA && ++depth > MAX_NESTING)
        throw new Error(`it is nested more deeply than the limit of ${MAX_NESTING} levels`);
      if (++values > maxValues) throw new Error(`it has more values than the limit of ${maxValues}; split it`);
    }
  }
  return JSON.parse(text);
}
