/** Reads lines from standard input: typed at a terminal, with completion and history, or sent by a program. */
import { createInterface } from 'node:readline';
import { usageError } from '../base/common-errors.ts';

const MAX_LINE_MIB = 1;

export interface LineOptions {
  readonly prompt: () => string;
  /** Returns suggestions, and the part of the line that they replace. */
  readonly complete: (line: string) => readonly [readonly string[], string];
}

export async function* typedLines({ prompt, complete }: LineOptions): AsyncGenerator<string, void> {
  const isTyped = process.stdin.isTTY === true;
  // If standard output is redirected, prompts must not be mixed into the data.
  const output = process.stdout.isTTY === true ? process.stdout : process.stderr;
  const lines = createInterface({
    input: process.stdin,
    ...(isTyped ? { output, completer: (line: string) => complete(line).map((each) => each) } : {}),
  });
  // As in other shells, Ctrl-C discards the line and Ctrl-D ends the program.
  lines.on('SIGINT', () => {
    output.write('^C\n');
    lines.write(null, { ctrl: true, name: 'e' });
    lines.write(null, { ctrl: true, name: 'u' });
  });
  let lineBytes = 0;
  const limitLine = (bytes: Buffer): void => {
    const end = Math.max(bytes.lastIndexOf('\n'), bytes.lastIndexOf('\r'));
    lineBytes = end < 0 ? lineBytes + bytes.length : bytes.length - end - 1;
    if (lineBytes <= MAX_LINE_MIB * 2 ** 20) return;
    process.stdin.destroy(usageError(`a line of standard input is longer than the limit of ${MAX_LINE_MIB} MiB`));
  };
  process.stdin.on('data', limitLine);
  const iterator = lines[Symbol.asyncIterator]();
  try {
    for (;;) {
      if (isTyped) {
        lines.setPrompt(prompt());
        lines.prompt();
      }
      const next = await iterator.next();
      if (next.done === true) break;
      yield next.value;
    }
    if (isTyped) output.write('\n');
  } finally {
    process.stdin.off('data', limitLine);
    lines.close();
  }
}
