/**
 * Golden transcripts. A case is a list of commands, `$ quorate …` or `$ sh …`. Each is followed by its output, and by
 * the requests that it sent to a fake cluster (lines with `?`, without null, false and empty fields).
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { type RunEnvironment, run, transcript } from './run-in-process.ts';

/** `{tmp}` in commands and output stands for the directory of the test. Run with REWRITE=1 to rewrite the outputs. */
export function goldenTranscripts(
  file: string,
  directory: () => string,
  environment: () => RunEnvironment & { readonly asked?: readonly { readonly kind: string }[] } = () => ({}),
  /** Arguments that are added to every command, and not shown in the transcript. */
  more: readonly string[] = [],
): void {
  const update = process.env.REWRITE === '1';
  const outputs: string[] = [];
  for (const text of readFileSync(file, 'utf8').split(/^=== /m).slice(1)) {
    const [title = '', ...lines] = text.trimEnd().split('\n');
    test(title, async () => {
      const dir = directory();
      let actual = '';
      for (const line of lines.filter((candidate) => candidate.startsWith('$ '))) {
        const around = environment();
        actual += (await perform(line.slice(2), dir, more, around)).replaceAll(dir, '{tmp}');
        for (const command of around.asked ?? []) actual += commandLines(command);
      }
      outputs.push(`=== ${title}\n${actual}`);
      if (!update) expect(actual.trimEnd()).toBe(lines.join('\n').trimEnd());
    });
  }
  afterAll(() => {
    if (update) writeFileSync(file, outputs.join('\n'));
  });
}

async function perform(
  command: string,
  dir: string,
  more: readonly string[],
  environment: RunEnvironment,
): Promise<string> {
  const here = command.replaceAll('{tmp}', dir);
  if (!command.startsWith('quorate ')) return `$ ${command}\n${execFileSync('sh', ['-c', here], { encoding: 'utf8' })}`;
  const args = here.split(' ').slice(1);
  return transcript(command.slice('quorate '.length), await run([...args, ...more], environment));
}

/**
 * Formats a request on one line, or with a line for each list item if it is long. A request for everything is omitted.
 * So is the size of a page.
 */
function commandLines({ kind, limit: _, ...fields }: { readonly kind: string; readonly limit?: unknown }): string {
  const line = `? ${kind} ${words(fields)}`;
  if (line.endsWith(' ')) return '';
  return `${line.length <= 160 ? line : `? ${kind} ${words(fields, '\n?   ')}`}\n`;
}

function words(fields: object, betweenItems = ', '): string {
  const word = (value: unknown): string => {
    if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
    if (Array.isArray(value)) return `[${value.map(word).join(betweenItems)}]`;
    return typeof value === 'object' && value !== null ? `{${words(value)}}` : String(value);
  };
  const reported = Object.entries(fields).filter(([, value]) => value !== null && value !== false && value !== '');
  return reported.map(([name, value]) => `${name}=${word(value)}`).join(' ');
}
