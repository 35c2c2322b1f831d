import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const DIR = join('test', 'faults', 'planted');

const patches = readdirSync(DIR).filter((name) => name.endsWith('.patch'));

test('there are planted bugs for the example broker and for the controller', () => {
  const texts = patches.map((name) => readFileSync(join(DIR, name), 'utf8'));
  expect(texts.some((text) => text.includes('+++ b/examples/log-broker/src/'))).toBe(true);
  expect(texts.some((text) => text.includes('+++ b/src/controller/'))).toBe(true);
});

// If the patched code changes, the patch may not apply any more. Then nothing proves that a run would find the bug.
test.each(patches)('%s still applies', (name) => {
  expect(() => execFileSync('git', ['apply', '--check', join(DIR, name)], { stdio: 'pipe' })).not.toThrow();
});
