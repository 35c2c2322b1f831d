import { afterEach, expect, test, vi } from 'vitest';
import { KNOWN_FAILURE_COUNTER } from '../known-failures.ts';
import { type Progress, printVerdict, remainingBatches } from './nightly.ts';
import { byAnyProfile } from './profiles.ts';
import { NO_SEEDS } from './seed-batch.ts';

afterEach(() => vi.restoreAllMocks());

const PROGRESS: Progress = {
  first: 5000,
  done: { ...byAnyProfile(() => NO_SEEDS), lite: { ...NO_SEEDS, seeds: 100 } },
};

function outline(share: number, hasTime: () => boolean): string[] {
  const batches = [...remainingBatches(PROGRESS, share, hasTime)];
  return batches.map(({ profile, seeds }) => `${profile} ${seeds[0]}-${seeds.at(-1)}`);
}

test('a nightly run continues after the finished seeds and alternates between the profiles', () => {
  expect(outline(0.01, () => true)).toEqual([
    'lite 5100-5199',
    'swarm 5000-5004',
    'evidence 5000-5009',
    'kafka 5000-5004',
    'narrow 5000-5004',
    'moves 5000-5009',
    'restart 5000-5004',
    'sickness 5000-5009',
    'comparison 5000-5004',
    'zones 5000-5004',
    'rolling-migration 5000-5009',
    'hand-back 5000-5004',
    'formation 5000-5009',
    'forgetting 5000-5019',
    'disks 5000-5004',
    'access 5000-5002',
    'kept 5000-5019',
    'swarm 5005-5009',
    'comparison 5005-5009',
  ]);
});

test('a nightly run starts no batch after its time is up', () => {
  let batchesLeft = 3;
  expect(outline(1, () => batchesLeft-- > 0)).toEqual(['lite 5100-5199', 'swarm 5000-5004', 'evidence 5000-5024']);
});

test.each([
  [3, 3, true, 'KNOWN FAILURE  3 of 50 zones seeds break D3 or D7 or Z1; the goal is 0, and the limit is 3'],
  [4, 4, false, 'FAILED  4 of 50 zones seeds break D3 or D7 or Z1'],
  [2, 1, false, '50 zones seeds: 2 failed'],
])('with %i failed seeds, of which %i are known failures, the verdict is %s', (failures, known, passes, line) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const done = { ...NO_SEEDS, seeds: 50, failures, counts: [[KNOWN_FAILURE_COUNTER, known] as const] };
  expect(printVerdict('zones', done)).toBe(passes);
  expect(write).toHaveBeenCalledWith(expect.stringContaining(line));
});
