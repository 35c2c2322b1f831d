/**
 * The .proto files follow the declarations, so they cannot show that a declaration has changed. The files of the
 * releases can. buf compares the descriptors: names, numbers, types, labels, oneofs, nesting and files.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { GOLDEN_DATA, releasesWith } from '../golden-data/releases.ts';

/** '': there are none. */
function breaks(folder: string, release: string): string {
  const against = ['--against', join(GOLDEN_DATA, release, 'proto')];
  const { status, stdout, stderr } = spawnSync('node_modules/.bin/buf', ['breaking', folder, ...against]);
  return status === 0 ? '' : `exit code ${status}: ${stdout}${stderr}`;
}

test.each(releasesWith('proto'))('clients that were generated from %s keep working', (release) => {
  expect(breaks('proto', release)).toBe('');
});

const folder = scratchForEachTest();

test('notices a field with another name', () => {
  cpSync('proto', folder, { recursive: true });
  const path = join(folder, 'quorate', 'v1', 'broker.proto');
  writeFileSync(path, readFileSync(path, 'utf8').replace('bool want_fence', 'bool wants_fence'));
  expect(breaks(folder, '0.7.0')).toContain('from "want_fence" to "wants_fence"');
});
