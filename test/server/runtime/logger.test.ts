import { expect, test } from 'vitest';
import { createLogger } from '../../../src/server/runtime/logger.ts';

function logger(pretty = false) {
  const lines: string[] = [];
  const created = createLogger({
    level: 'info',
    nodeId: 3,
    destination: { write: (line) => lines.push(line) },
    pretty,
  });
  return { created, lines };
}

test('writes each line as one JSON object with level, time, node, epoch and event', () => {
  const { created, lines } = logger();
  created.log('info', 'process-started', { pid: 1 });
  created.setEpochSource(() => 7);
  created.log('warn', 'loop-stalled');
  const [first, second] = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(first).toMatchObject({ level: 'info', nodeId: 3, epoch: null, event: 'process-started', pid: 1 });
  expect(second).toMatchObject({ level: 'warn', nodeId: 3, epoch: 7, event: 'loop-stalled' });
  expect(String(first?.time)).toMatch(/^\d{4}-\d\d-\d\dT/);
});

test('writes nothing below the configured level', () => {
  const { created, lines } = logger();
  created.log('debug', 'process-started');
  expect(lines).toEqual([]);
});

test('redacts secrets at any depth', () => {
  const { created, lines } = logger();
  created.log('info', 'process-started', {
    keyPassword: 'SECRET',
    security: { keyPassword: 'SECRET', listeners: { QUORATE: { keyPassword: 'SECRET', protocol: 'tls' } } },
    config: { security: { listeners: { QUORATE: { keyPassword: 'SECRET' } } } },
  });
  expect(lines.join()).not.toContain('SECRET');
  expect(lines.join()).toContain('[redacted]');
});

test('the pretty format shows time, level, node, epoch and event, with the details below', () => {
  const { created, lines } = logger(true);
  created.log('info', 'kafka-log', { line: '\tat "main"\u001b' });
  expect(lines.pop()?.endsWith(':   at "main"\\u001b\n')).toBe(true);
  created.log('warn', 'process-started', { pid: 1, why: 'a\n\u001b[2J\u009b2J\u202e', of: { ids: [2] } });
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what makes it colored
  expect(lines.join('').replace(/\u001b\[\d+m/g, '')).toMatch(
    /^\[\d\d:\d\d:\d\d\.\d{3}\] WARN: node 3 epoch null process-started\n {4}pid: 1\n {4}why: "a\\n\\u001b\[2J\\u009b2J\\u202e"\n {4}of: \{\n {6}"ids": \[\n {8}2\n {6}\]\n {4}\}\n$/,
  );
});
