import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CliContext } from '../../src/cli/cli-context.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { wrapLine } from '../../src/cli/wrap-line.ts';
import { run } from './run-in-process.ts';

test('continues below the text of a label', () => {
  expect(wrapLine('  Seen:     Node 1 has had no response from broker 3.', 36)).toEqual([
    '  Seen:     Node 1 has had no',
    '            response from broker 3.',
  ]);
});

test('wraps nothing at a terminal whose size is not known', () => {
  expect(wrapLine('Created topic orders.', 0)).toEqual(['Created topic orders.']);
});

test('never breaks a command', () => {
  expect(wrapLine('To let it return now, run: quorate brokers promote 3 --yes. Then wait.', 30)).toEqual([
    'To let it return now, run:',
    'quorate brokers promote 3 --yes.',
    'Then wait.',
  ]);
});

test('never breaks what is in backquotes', () => {
  expect(wrapLine('  - Start `quorate server -c file` there.', 20)).toEqual([
    '  - Start',
    '    `quorate server -c file`',
    '    there.',
  ]);
});

test.each([
  'sasl.jaas.config=PlainLoginModule required username="a" password="b";',
  '    kafka-acls.sh --add --allow-principal User:shadow --cluster',
  'Topic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3',
])('leaves %j as it is', (line) => {
  expect(wrapLine(line, 30)).toEqual([line]);
});

test('changes nothing but the spaces between words', async () => {
  const words = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);
  const parts = fc.constantFrom('Why:', 'Broker', 'quorate', 'brokers', 'a.', ' ', '(', 'b)', 'x'.repeat(30));
  await fc.assert(
    fc.property(fc.array(parts, { maxLength: 40 }), fc.integer({ min: 0, max: 80 }), (drawn, columns) => {
      const line = drawn.join(' ');
      expect(words(wrapLine(line, columns).join('\n'))).toEqual(words(line));
    }),
  );
});

test.each([
  [20, 'Why: The broker has\n     stopped.\n'],
  [null, 'Why: The broker has stopped.\n'],
])('prints a result for a terminal of %s columns', (columns, expected) => {
  let printed = '';
  const io: Partial<CliIo> = {
    columns: () => columns,
    out: (text) => {
      printed += text;
    },
  };
  new CliContext(io as CliIo).print({}, () => ['Why: The broker has stopped.']);
  expect(printed).toBe(expected);
});

test('wraps an error only at a terminal', async () => {
  const list = ['topics', 'list', '--bootstrap-server', 'controller:1'];
  const [piped, shown] = [await run(list), await run(list, { columns: 20 })];
  expect(piped.err).not.toContain('\n       ');
  expect(shown.err).toContain('\n       ');
});
