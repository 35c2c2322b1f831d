/** Brokers hold messages across adoption and the way back. To repeat one seed, call `runAdoption` with it. */
import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { replaceFileOps } from '../../../src/engine/storage/atomic-file.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, segmentPath } from '../../../src/engine/storage/layout.ts';
import { runAdoption, type Step } from './run-adoption.ts';

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);
const TIMEOUT_MS = 120_000;

test('loses no acknowledged message across adoption, hand-back and a second adoption', { timeout: TIMEOUT_MS }, () => {
  const results = SEEDS.map((seed) => runAdoption(seed));
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);
  const withMessagesThroughout = results.filter(({ acknowledged }) => acknowledged.every((count) => count > 0));
  expect(withMessagesThroughout.length).toBeGreaterThan(SEEDS.length / 2);
});

/** Leaves only the snapshot. */
function emptyLog(disk: Disk): void {
  const starts = disk.list(LOG_DIRECTORY).flatMap((name) => segmentBaseOffset(name) ?? []);
  for (const start of starts) disk.runSync(replaceFileOps(segmentPath(offset(start)), ''));
}

test.each<Step>(['adopt', 'hand back'])(
  'finds lost messages if the step "%s" drops the log after the snapshot',
  { timeout: TIMEOUT_MS },
  (faulty) => {
    const isFound = SEEDS.some((seed) => {
      const { violation, lastStep } = runAdoption(seed, (step, { kafka, quorate }) => {
        if (step === faulty) emptyLog(step === 'hand back' ? kafka : quorate);
      });
      return lastStep === faulty && violation?.details.includes('without message') === true;
    });
    expect(isFound).toBe(true);
  },
);
