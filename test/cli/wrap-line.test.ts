import fc from 'fast-check';
import { expect, test } from 'vitest';
import { wrapLine } from '../../src/cli/wrap-line.ts';
import { run } from './run-in-process.ts';

test('continues below the text of a label', () => {
  expect(wrapLine('  Seen:     Node 1 has had no response from broker 3.', 36)).toEqual([
    '  Seen:     Node 1 has had no',
    '            response from broker 3.',
  ]);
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

test('changes nothing but the spaces between words', () => {
  const words = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);
  const parts = fc.constantFrom('Why:', 'Broker', 'quorate', 'brokers', 'a.', ' ', '(', 'b)', 'x'.repeat(30));
  fc.assert(
    fc.property(fc.array(parts, { maxLength: 40 }), fc.integer({ min: 0, max: 80 }), (drawn, columns) => {
      const line = drawn.join(' ');
      expect(words(wrapLine(line, columns).join('\n'))).toEqual(words(line));
    }),
  );
});

test('a command wraps its result only at a terminal', async () => {
  const validate = ['config', 'validate', '-c', 'cluster.yaml'];
  const [piped, shown] = [await run(validate), await run(validate, { columns: 30 })];
  expect(shown.out.split('\n').length).toBeGreaterThan(piped.out.split('\n').length);
});
