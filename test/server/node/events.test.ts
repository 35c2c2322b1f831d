import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LOG_EVENTS } from '../../../src/server/node/events.ts';

test('the list of events matches the events that the code logs', () => {
  const logged = new Set<string>(['command-done']);
  for (const name of readdirSync('src', { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.ts')) continue;
    const text = readFileSync(join('src', name), 'utf8');
    const call = /\b(?:log|report)\(\s*(?:level|'(?:debug|info|warn|error)'),\s*'([^']+)'/g;
    // What commands have done is declared with them.
    const row = name.startsWith(join('schema', 'commands')) ? /\bevent(?: =|:) '([^']+)'/g : call;
    for (const match of text.matchAll(row)) logged.add(match[1] ?? '');
  }
  expect([...logged].sort()).toEqual(Object.keys(LOG_EVENTS).sort());
});
