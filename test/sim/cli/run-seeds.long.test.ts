import { afterEach, expect, test, vi } from 'vitest';
import { generate } from '../generate/generate.ts';
import { isCanarySeed, run } from '../run.ts';
import { readArguments } from './arguments.ts';
import { printTotals, runSeeds } from './run-seeds.ts';
import { firstDifference } from './second-process.ts';
import { NO_SEEDS } from './seed-batch.ts';

afterEach(() => vi.restoreAllMocks());

test('the canary fails one seed in a hundred, and only that seed is reported in full', async () => {
  const canarySeeds = Array.from({ length: 1000 }, (_, seed) => seed).filter(isCanarySeed);
  expect(canarySeeds).toHaveLength(10);
  // Choose a seed that fails late enough for some faults, so that these are reported, too.
  const seed = canarySeeds.find((one) => run(generate('lite', one), { canary: true }).struck.length > 0) ?? -1;
  let said = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    said += String(text);
    return true;
  });
  const args = ['--seed', String(seed), '--seeds', '2', '--keep-going'];
  expect(await runSeeds(readArguments([...args, '--canary', '--jobs', '1']))).toBe(false);
  expect(said.match(/^FAILED {2}\w+/gm)).toEqual(['FAILED  CANARY']);
  expect(said).toContain(`replay: npm run sim -- --replay sim:v1:`);
  for (const part of [
    'What led to it',
    'The nodes at that moment',
    'events (time runs downwards',
    'Rare branches',
    'Faults that had',
  ]) {
    expect(said).toContain(part);
  }
  expect(said).toContain(`2 lite seeds from ${seed}: 1 failed`);
  expect(said).toMatch(
    /simulated time +0 min \d+ s\n +faults +[1-9].*\n +crashes .*\n +elections +[1-9].*\n +invariants +[1-9]/,
  );
  expect(run(generate('lite', seed)).violation).toBeNull();
});

test.each([
  ['lite', 2_000],
  ['evidence', 100],
  ['kafka', 100],
  ['moves', 100],
  ['sickness', 100],
  ['restart', 100],
  ['rolling-migration', 100],
  ['hand-back', 100],
  ['formation', 100],
  ['access', 100],
  ['kept', 300],
] as const)('fails a run of %s that reaches nothing, from %i seeds on', (profile, seeds) => {
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  expect(printTotals(profile, { ...NO_SEEDS, seeds }, false)).toBe(false);
  expect(printTotals(profile, { ...NO_SEEDS, seeds: seeds - 1 }, false)).toBe(true);
});

test('rejects --require-coverage for a run whose coverage would not be checked', () => {
  const reading = (line: string) => () => readArguments(`${line} --require-coverage`.split(' '));
  expect(reading('--seeds 1480')).toThrow('needs at least 2000 seeds of lite, not 1480');
  expect(reading('--profile swarm')).toThrow('the profile swarm has no minimum coverage');
  expect(reading('--profile moves --seeds 100')).not.toThrow();
});

test.each(['sickness', 'rolling-migration'])('runs a seed of %s in its own world', async (profile) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  expect(await runSeeds(readArguments(['--profile', profile, '--seed', '1', '--jobs', '1']))).toBe(true);
  expect(write.mock.calls.join('')).toMatch(new RegExp(`^1 ${profile} seeds from 1: 0 failed.*\n[1-9]\\d+ events`));
});

test.each([
  ['--profile sickness --replay 7', '--replay needs a scenario, and sickness has none'],
  ['--profile hand-back --seeds 5 --require-coverage', 'needs at least 100 seeds'],
  ['--seed 7 --parts 1', '--parts needs one --seed of a profile without scenarios'],
  ['--profile restart --seed 7 --parts 1,x', '--parts needs a whole number, not x'],
  ['--page run.html', '--page shows one run'],
  ['--messages', 'needs the profile rolling-migration or hand-back'],
  ['--profile sick', 'sickness, rolling-migration, hand-back, formation, access, kept, forgetting, disks, not sick'],
])('rejects %s', (line, message) => {
  expect(() => readArguments(line.split(' '))).toThrow(message);
});

test('finds the first position at which two fingerprints differ', () => {
  expect(firstDifference(['a', 'b'], ['a', 'b'])).toBeNull();
  expect(firstDifference(['a', 'b'], ['a', 'c'])).toBe(1);
  expect(firstDifference(['a'], ['a', 'b'])).toBe(1);
});
