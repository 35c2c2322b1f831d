import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import type { Target } from '../../../src/migration/adoption/adopted-target.ts';
import { checkConvertible } from '../../../src/migration/hand-back/node-checks.ts';

/** Its file names the controllers 3, 1 and 2. Its log has two segments. */
function targetOf(hasVoters: boolean, logBytes = 0): Target {
  const layout = { dir: tmpdir(), files: { list: () => ['a', 'b'], size: () => logBytes / 2 } };
  return { node: { controllers: [{ id: 3 }, { id: 1 }, { id: 2 }] }, broker: { hasVoters }, layout } as never;
}

test('demands that controller.quorum.voters names the present voters, in any order', () => {
  expect(() => checkConvertible(targetOf(true), [2, 3, 1])).not.toThrow();
  expect(() => checkConvertible(targetOf(true), [1, 2, 4])).toThrow('names 1, 2, 3, but the voters are 1, 2, 4');
});

test('accepts other voters if the file has only bootstrap servers', () => {
  expect(() => checkConvertible(targetOf(false), [1, 2, 4])).not.toThrow();
});

test('demands several times as much free space as the log takes', () => {
  const { bavail, bsize } = statfsSync(tmpdir());
  expect(() => checkConvertible(targetOf(true, (bavail * bsize) / 10), [1, 2, 3])).not.toThrow();
  expect(() => checkConvertible(targetOf(true, (bavail * bsize) / 2), [1, 2, 3])).toThrow('make room there');
});
