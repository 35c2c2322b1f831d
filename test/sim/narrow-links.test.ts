import { expect, test } from 'vitest';
import { formatFailure } from './report.ts';
import { run } from './run.ts';
import { allPairs, scenarioSchema } from './scenario.ts';

test('the quorum keeps working over links so narrow that one batch takes longer than the fetch timeout', () => {
  const links = allPairs([1, 2, 3]);
  const outcome = run(
    scenarioSchema.parse({
      profile: 'lite',
      seed: 1,
      config: { brokers: 1, activeMs: 12_000, timers: { commandTimeoutMs: 10_000 } },
      ops: [
        {
          kind: 'createTopic',
          atMs: 3000,
          name: 't',
          partitions: 1,
          replicationFactor: 1,
          also: Array.from({ length: 40 }, (_, n) => ({
            name: `${'t'.repeat(200)}${n}`,
            partitions: 1,
            replicationFactor: 1,
          })),
        },
      ],
      faults: links.map(([from, to]) => ({ kind: 'permanentlyNarrowLink', atMs: 1000, from, to, bytesPerMs: 8 })),
    }),
  );
  expect(outcome.violation === null ? null : formatFailure(outcome, 'in the test')).toBeNull();
  const { counters } = outcome.world;
  expect(counters.get('mark.raft: response arrives slowly')).toBeGreaterThan(50);
  expect(counters.get('op.failed') + counters.get('op.unknown')).toBe(0);
});
