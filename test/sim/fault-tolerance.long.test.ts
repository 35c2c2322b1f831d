import { expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { type Damage, FaultTolerance } from './fault-tolerance.ts';
import { run } from './run.ts';
import { type Fault, type Scenario, scenarioSchema } from './scenario.ts';

const LOG = '__cluster_metadata-0/00000000000000000000.log';

function damageOf(is: { there: boolean; provable: boolean }): Damage {
  return { code: 'CORRUPT', path: LOG, isThere: () => is.there, isProvable: () => is.provable };
}

function scenarioWith(faults: Fault[]): Scenario {
  const ops = Array.from({ length: 20 }, (_, k) => ({
    kind: 'createTopic' as const,
    atMs: 1200 + 40 * k,
    name: `topic-${k}`,
    partitions: 1,
    replicationFactor: 1,
  }));
  return scenarioSchema.parse({ profile: 'lite', seed: 11, config: { activeMs: 4000 }, ops, faults });
}

test('requires progress only while a majority of the voters is undamaged', () => {
  const tolerance = new FaultTolerance();
  tolerance.damaged(1, damageOf({ there: true, provable: true }));
  expect(tolerance.whyNoProgress([1, 2, 3], [1, 2, 3])).toBeNull();
  expect(tolerance.whyNoProgress([1, 2], [1, 2, 3])).toContain('1 of 3');
  tolerance.damaged(2, damageOf({ there: true, provable: true }));
  expect(tolerance.whyNoProgress([1, 2, 3], [1, 2, 3])).toContain('1 of 3');
});

test('expects a node to refuse to start while its damage is present and detectable', () => {
  const is = { there: true, provable: true };
  const tolerance = new FaultTolerance();
  tolerance.damaged(1, damageOf(is));
  expect(tolerance.atStart(1)).toBe('must stop');
  expect(tolerance.atStart(2)).toBe('go');
  is.provable = false;
  expect(tolerance.atStart(1)).toBe('never');
  is.there = false;
  expect(tolerance.atStart(1)).toBe('go');
  expect(tolerance.isDamaged(1)).toBe(false);
});

test("accepts a node's stop only with the right error code, file and position", () => {
  const tolerance = new FaultTolerance();
  tolerance.damaged(1, damageOf({ there: true, provable: true }));
  expect(tolerance.excuses(1, new QuorateError('CORRUPT', `${LOG} is corrupt at byte 7: x`))).toBe(true);
  expect(tolerance.excuses(1, new QuorateError('CORRUPT', `${LOG} is corrupt`))).toBe(false);
  expect(tolerance.excuses(1, new QuorateError('STORAGE_STATE', `${LOG} at byte 7`))).toBe(false);
  expect(tolerance.excuses(1, new Error(`${LOG} is corrupt at byte 7`))).toBe(false);
  expect(tolerance.excuses(2, new QuorateError('CORRUPT', `${LOG} is corrupt at byte 7: x`))).toBe(false);
});

test.each(['flip', 'zero', 'misdirect'] as const)(
  'a voter with a corrupt log (%s) stops at its restart while the others continue',
  (how) => {
    const corruption: Fault = {
      kind: 'rot',
      atMs: 3000,
      node: 2,
      file: 'log',
      how,
      place: 0.5,
      restarts: true,
      downMs: 50,
    };
    const { world, violation } = run(scenarioWith([corruption]));
    expect(violation).toBeNull();
    expect(world.counters.get(`rot.log.${how}`)).toBe(1);
    expect(world.counters.get('damage.foundAtStart')).toBeGreaterThan(0);
  },
);

test("two voters reject each other's disks and continue once they have their own back", () => {
  const { world, violation } = run(scenarioWith([{ kind: 'swapDisks', atMs: 2500, a: 1, b: 3, downMs: 300 }]));
  expect(violation).toBeNull();
  expect(world.counters.get('damage.foundForeign')).toBe(2);
});

test('a node rejects a wiped disk, and no progress is required if two of three are wiped', () => {
  const wipes = [1, 2].map((node): Fault => ({ kind: 'wipe', atMs: 2000 + node, node, downMs: 10 }));
  const { world, violation } = run(scenarioWith(wipes));
  expect(violation).toBeNull();
  expect(world.counters.get('damage.foundAtStart')).toBeGreaterThanOrEqual(2);
  expect(world.nodes.get(1)?.isUp).toBe(false);
});

/** Controllers 2 and 3 are copied. One of them is a follower. */
const copies = (downMs: number | null): Fault[] =>
  [2, 3].map((node) => ({ kind: 'copyDirectory', atMs: 1500, node, startsAfterMs: 0, downMs }));

test('a process on a copied directory gives up while the original runs, and the original never does', () => {
  const { world, violation } = run(scenarioWith(copies(null)));
  expect(violation).toBeNull();
  expect(world.counters.get('copy.started')).toBe(2);
  expect(world.counters.get('copy.gaveUp')).toBeGreaterThan(0);
  expect(world.counters.get('copy.served')).toBe(0);
});

test('a process on a copied directory takes over as the replica while the original is down', () => {
  const { world, violation } = run(scenarioWith(copies(900)));
  expect(violation).toBeNull();
  const { counters } = world;
  expect(counters.get('copy.gaveUp')).toBe(0);
  expect(counters.get('copy.served') + counters.get('copy.elected')).toBe(2);
});
