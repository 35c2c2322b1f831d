/**
 * The .proto files follow the declarations, so they cannot show that a declaration has changed. The files of the
 * last release can. buf compares the descriptors: names, numbers, types, labels, oneofs, nesting and files. Whether a
 * field or a message may be removed is for `surface.test.ts` to say, so buf only demands that its number is reserved.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { GOLDEN_DATA, PRESENT } from '../golden-data/releases.ts';

/** '': there are none. */
function breaks(folder: string): string {
  const against = ['--against', join(GOLDEN_DATA, PRESENT, 'proto')];
  const { status, stdout, stderr } = spawnSync('node_modules/.bin/buf', ['breaking', folder, ...against]);
  return status === 0 ? '' : `exit code ${status}: ${stdout}${stderr}`;
}

test('clients that were generated from the last release keep working', () => {
  expect(breaks('proto')).toBe('');
});

const folder = scratchForEachTest();

function breaksAfter(pattern: RegExp, replacement: string): string {
  cpSync('proto', folder, { recursive: true });
  const path = join(folder, 'quorate', 'v1', 'broker.proto');
  writeFileSync(path, readFileSync(path, 'utf8').replace(pattern, replacement));
  return breaks(folder);
}

test('notices a field with another name', () => {
  expect(breaksAfter(/bool want_fence/, 'bool wants_fence')).toContain('from "want_fence" to "wants_fence"');
});

test('accepts a removed field only if its number is reserved', () => {
  const field = /bool want_fence = (\d+);/;
  expect(breaksAfter(field, '')).toContain('without reserving the number');
  expect(breaksAfter(field, 'reserved $1;')).toBe('');
});
