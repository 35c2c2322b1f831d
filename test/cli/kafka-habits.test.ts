import { expect, test } from 'vitest';
import { run } from './run-in-process.ts';

test.each([
  ['topics --list', 'topics list'],
  ['topics --bootstrap-server localhost:9092 --describe --topic orders', 'topics describe'],
  ['acls --add', 'acls add'],
])("quorate %s, as in Kafka's tools, names the command %s", async (line, command) => {
  expect((await run(line.split(' '))).err).toContain(`; use quorate ${command}`);
});

test('an unknown option of a command names no other command', async () => {
  expect((await run(['topics', 'describe', '--list'])).err).not.toContain('use quorate');
});
