/**
 * Asks for confirmation before changes that cannot be undone. Without a terminal, it prints the consequences on
 * standard error instead. If QUORATE_CONFIRM is `always`, scripts must use `--yes`.
 */

import { createInterface } from 'node:readline/promises';
import { isatty } from 'node:tty';
import { usageError } from '../base/common-errors.ts';
import { errLines, type Lines, linesText } from './cli-context.ts';
import type { CliIo } from './cli-io.ts';
import type { OptionsOf } from './command.ts';
import { option, outputFormat } from './options.ts';

export const YES = option('--yes', 'do not ask for confirmation');

/**
 * Shows `what` will happen, and asks whether to continue. Throws INVALID_ARGUMENT if the answer is no, or if a
 * confirmation is required and there is no terminal. `isNamed`: the user typed the exact name, so only QUORATE_CONFIRM
 * requires a confirmation.
 */
export async function confirm(
  io: CliIo,
  options: OptionsOf<[typeof YES]>,
  what: Lines,
  isNamed = false,
): Promise<void> {
  if (options.yes === true) return;
  const text = linesText(what).slice(0, -1);
  if (io.ask === null) {
    const todo = 'QUORATE_CONFIRM=always requires a confirmation, and there is no terminal: add --yes';
    if (io.mustConfirm) throw usageError(`nothing was changed. ${text}. ${todo}`);
    // Scripts that ask for JSON parse the standard error of commands with a typed name when they fail.
    if (!isNamed || outputFormat(options) !== 'json') errLines(io, what);
    return;
  }
  if (isNamed && !io.mustConfirm) return;
  const input = await io.ask(`${text}. Go on? [y/N] `);
  if (!/^\s*(y|yes)\s*$/i.test(input)) throw usageError('nothing was changed');
}

/** Asks a question at the terminal; null: there is no terminal. */
export function terminalPrompt(): ((prompt: string) => Promise<string>) | null {
  if (!isatty(0) || !isatty(2)) return null;
  return async (prompt) => {
    const lines = createInterface({ input: process.stdin, output: process.stderr });
    try {
      return await lines.question(prompt);
    } finally {
      lines.close();
    }
  };
}
