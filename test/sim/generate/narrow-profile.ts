/**
 * The profile `narrow`: links between controllers stay narrow to the end, so progress is required in spite of them. A
 * large batch takes longer than the fetch timeout, and a controller that was down has to catch up.
 */
import { SeededRandom } from '../../../src/base/random.ts';
import { allPairs, LEADER, type Scenario, scenarioSchema } from '../scenario.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';

const ACTIVE_MS = 8_000;
const VOTERS = [1, 2, 3];

export function generateNarrowScenario(seed: number): Scenario {
  const random = new SeededRandom(seed, 'narrow');
  const anyTime = (): number => uniform(random, 1_000, ACTIVE_MS);
  const remote = pick(random, VOTERS);
  const links = pick(random, [
    allPairs(VOTERS),
    allPairs(VOTERS).filter((link) => link.includes(remote)),
    allPairs(VOTERS).filter(([from]) => from === remote),
  ]);
  const bytesPerMs = pick(random, [8, 16, 64]);
  // Long names make large batches out of few records.
  const topic = (name: string): object => ({ name: name.padEnd(200, 't'), partitions: 1, replicationFactor: 1 });
  const ops = Array.from({ length: between(random, 2, 5) }, (_, op) => ({
    kind: 'createTopic',
    atMs: anyTime(),
    ...topic(`${op}-`),
    also: Array.from({ length: between(random, 0, 30) }, (_, index) => topic(`${op}-${index}-`)),
  }));
  const crashes = Array.from({ length: between(random, 0, 2) }, () => ({
    kind: 'crash',
    atMs: anyTime(),
    node: pick(random, [LEADER, remote]),
    trigger: { kind: 'now' },
    power: pick(random, [null, 'lost']),
    silent: chance(random, 0.3),
    downMs: uniform(random, 100, 3_000),
  }));
  const trimming = { segmentBytes: 1024, preallocateBytes: 1024, snapshotRecords: 30, retentionBytes: 0 };
  return scenarioSchema.parse({
    profile: 'narrow',
    seed,
    config: { activeMs: ACTIVE_MS, timers: { commandTimeoutMs: 10_000 }, limits: chance(random, 0.5) ? trimming : {} },
    ops,
    faults: [
      ...links.map(([from, to]) => ({ kind: 'permanentlyNarrowLink', atMs: 0, from, to, bytesPerMs })),
      ...crashes,
    ],
  });
}
