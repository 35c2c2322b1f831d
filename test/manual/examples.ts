/**
 * Runs the examples of the manual. An example is a `console` block after the comment `<!-- example: NAME -->`. Its
 * lines with `$ ` are commands, and the others are their output.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { wrapLine } from '../../src/cli/wrap-line.ts';
import { outdatedLines } from './outdated-lines.ts';

/** With REWRITE=1, the pages get the new output and new pictures. */
export const REWRITES: boolean = process.env.REWRITE === '1';
const COLUMNS = 116;

/** Runs a command, and returns what a terminal would show. */
export type Shell = (command: string) => Promise<string>;

/**
 * Fails if the page shows something that the commands no longer print. Returns their output.
 * `edit` puts values of this run into a command, such as a process id.
 */
export async function runExample(
  page: string,
  name: string,
  shell: Shell,
  edit: (command: string) => string = (command) => command,
): Promise<string> {
  const pattern = new RegExp(`(?<=<!-- example: ${name} -->\\n\\n\`\`\`console\\n).*?(?=^\`\`\`$)`, 'ms');
  const [block] = pattern.exec(readFileSync(page, 'utf8')) ?? [];
  if (block === undefined) throw new Error(`${page} has no example "${name}"`);
  const runs: { readonly command: string; readonly output: string }[] = [];
  for (const step of block.split(/^\$ /m).slice(1)) {
    // A backslash at the end of a line continues the command.
    const [written = '', ...shown] = step.split(/(?<!\\)\n/);
    const command = edit(written);
    const output = (await shell(command)).trimEnd();
    if (!REWRITES) expect.soft(outdatedLines(shown, output), `${page}: ${command}\n${output}`).toEqual([]);
    runs.push({ command, output });
  }
  const transcript = runs.map(({ command, output }) => `$ ${command}\n${asInTerminal(output)}`).join('');
  if (REWRITES)
    writeFileSync(
      page,
      readFileSync(page, 'utf8').replace(pattern, () => transcript),
    );
  return runs.map(({ output }) => output).join('\n');
}

function asInTerminal(output: string): string {
  const lines = output === '' ? [] : output.split('\n').flatMap((line) => wrapLine(line, COLUMNS));
  return lines.map((line) => `${line.trimEnd()}\n`).join('');
}
