/** Elections among logs with different pasts. To repeat one seed, call `runPasts` with it. */
import { expect, test } from 'vitest';
import { runPasts } from './run-pasts.ts';

const SEEDS = Array.from({ length: Number(process.env.PAST_SEEDS ?? 30) }, (_, index) => index + 1);
const TIMEOUT_PER_SEED_MS = 10_000;

test("no election is worse than that of Kafka's controller", { timeout: SEEDS.length * TIMEOUT_PER_SEED_MS }, () => {
  const results = SEEDS.map((seed) => ({ seed, ...runPasts(seed) }));
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);
  for (const count of ['rescues', 'longerLogsPassedOver', 'emptiedLogs', 'uncleanElections'] as const)
    expect(results.filter((result) => result[count] > 0).length, count).toBeGreaterThan(5);
});
