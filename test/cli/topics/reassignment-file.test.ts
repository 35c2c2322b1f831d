import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readReassignment } from '../../../src/cli/topics/reassignment-file.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const planOf = (replicas: readonly number[]): string =>
  JSON.stringify({ version: 1, partitions: [{ topic: 'orders', partition: 3, replicas }] });
const CURRENT = ['Current partition replica assignment', planOf([4, 5]), ''];

function read(...lines: readonly string[]): unknown {
  const file = join(dir, 'plan.json');
  writeFileSync(file, lines.join('\r\n'));
  return readReassignment(file, {}).partitions;
}

test('takes the proposal from the saved output of generate', () => {
  expect(read(...CURRENT, 'Proposed partition reassignment configuration', planOf([5, 6]))).toEqual([
    { topic: 'orders', partition: 3, replicas: [5, 6] },
  ]);
});

test('says what to do with the saved output of execute', () => {
  expect(() => read(...CURRENT, 'Save this to use as the --reassignment-json-file option during rollback')).toThrow(
    'keep only its line of JSON',
  );
});
