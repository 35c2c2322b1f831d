import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the command for Windows turns off the search in the current folder before it calls node', () => {
  const lines = readFileSync(new URL('../../bin/quorate.cmd', import.meta.url), 'utf8').split(/\r?\n/);
  const call = lines.findIndex((line) => line.startsWith('@node '));
  expect(lines.slice(call - 2, call)).toEqual(['@setlocal', '@set NoDefaultCurrentDirectoryInExePath=1']);
});
