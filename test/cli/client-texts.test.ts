/** Names that a client has chosen stay text, whatever prints them. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { QuorateError } from '../../src/base/error.ts';
import { CliContext } from '../../src/cli/cli-context.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { confirm } from '../../src/cli/confirm.ts';
import { FakeAdmin, runOn } from './fake-admin.ts';

const NAME = 'a\u001b[2K\r\nb\u009bc\u202ed\u2028é';
const ESCAPED = String.raw`a\u001b[2K\u000d\u000ab\u009bc\u202ed\u2028é`;
const PLAIN_LINES = /^[ -~é\n]*$/;

const cluster = (): FakeAdmin =>
  new FakeAdmin({
    DescribeUserScramCredentials: () => ({
      kind: 'DescribeUserScramCredentials',
      users: [{ user: NAME, result: { credentials: [{ mechanism: 'SCRAM-SHA-512', iterations: 4096 }] } }],
    }),
  });

function terminal(): { readonly context: CliContext; readonly printed: string[] } {
  const printed: string[] = [];
  const write = (text: string): void => void printed.push(text);
  const ask = async (prompt: string): Promise<string> => {
    write(prompt);
    return 'y';
  };
  const io: Partial<CliIo> = { out: write, err: write, ask, columns: () => null };
  return { context: new CliContext(io as CliIo), printed };
}

test('escapes a name in a table', async () => {
  const { out } = await runOn(cluster(), 'users list');
  expect(out.split('\n')).toEqual([expect.any(String), expect.stringContaining(`${ESCAPED}  SCRAM-SHA-512`), '']);
});

test.each([
  ['json', (text: string): unknown => JSON.parse(text)],
  ['yaml', (text: string): unknown => parse(text)],
])('keeps the exact name in %s, without a character that a terminal interprets', async (format, read) => {
  const { out } = await runOn(cluster(), `users list -o ${format}`);
  expect(out).toMatch(PLAIN_LINES);
  expect(JSON.stringify(read(out))).toContain(JSON.stringify(NAME));
});

test('escapes a name in a line, an item of a stream, a warning and a question', async () => {
  const { context, printed } = terminal();
  context.print(null, () => [NAME]);
  context.printItem(null, () => ['first', NAME]);
  context.io.err(`warning: ${NAME}\n`);
  await confirm(context.io, {}, ['first', NAME]);
  expect(printed).toEqual([
    `${ESCAPED}\n`,
    `first\n${ESCAPED}\n`,
    `warning: ${ESCAPED}\n`,
    `first\n${ESCAPED}. Go on? [y/N] `,
  ]);
});

test('escapes a name in an error, and marks each of its lines as an error', async () => {
  const admin = new FakeAdmin({
    DescribeUserScramCredentials: () => {
      throw new QuorateError('INVALID_ARGUMENT', NAME);
    },
  });
  const { err } = await runOn(admin, 'users list');
  expect(err).toMatch(PLAIN_LINES);
  expect(err).toMatch(/^(error: .*\n)+$/);
  expect((await runOn(admin, 'users list --debug')).err).toMatch(PLAIN_LINES);
  expect(JSON.parse((await runOn(admin, 'users list --json')).err).error.message).toBe(NAME);
});
