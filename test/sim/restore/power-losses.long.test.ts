/** Messages across losses of power. To repeat one seed, call `runPowerLosses` with it. */
import { expect, test } from 'vitest';
import { runPowerLosses } from './run-power-losses.ts';

const SEEDS = Array.from({ length: Number(process.env.POWER_SEEDS ?? 40) }, (_, index) => index + 1);
const TIMEOUT_PER_SEED_MS = 10_000;

test('the longest log leads after all brokers have lost power', { timeout: SEEDS.length * TIMEOUT_PER_SEED_MS }, () => {
  const results = SEEDS.map((seed) => ({ seed, ...runPowerLosses(seed) }));
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);
  for (const count of ['rescues', 'timeouts', 'failOversInWait'] as const)
    expect(results.filter((result) => result[count] > 0).length, count).toBeGreaterThan(5);
});
