import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Violation } from '../oracles/oracle.ts';
import { Ledger } from './ledger.ts';
import { drawPlan, type Plan, WAIT_MS } from './plan.ts';
import { runFormation } from './run-formation.ts';

/** Two of three disks are lost. The third controller has the log. */
const PLAN: Plan = {
  seed: 1,
  voters: 3,
  knownDirectories: false,
  firstStartsMs: [0, 50, 100],
  leadersLost: 0,
  emptied: [1, 2],
  sameDirectoryIds: false,
  startsMs: [3000, 3100, 3000 + WAIT_MS / 2],
};

test('if two of three disks are lost and the third node returns in time, no leader is elected', () => {
  const world = runFormation(PLAN);
  expect(world.violation).toBeNull();
  expect(world.counters.get('end.standstill')).toBe(1);
});

test('if two of three disks are lost and the third node returns too late, a new cluster forms', () => {
  const world = runFormation({ ...PLAN, startsMs: [3000, 3100, 3000 + 3 * WAIT_MS] });
  expect(world.violation).toBeNull();
  expect(world.counters.get('end.anewBesideTheLog')).toBe(1);
});

test('nothing is lost if one of three disks is reformatted with its old directory id', () => {
  const minority = { ...PLAN, knownDirectories: true, emptied: [2], sameDirectoryIds: true };
  expect(runFormation(minority).violation).toBeNull();
});

test('the same seed generates the same formation events', () => {
  const [one, other] = [runFormation(drawPlan(3)), runFormation(drawPlan(3))];
  expect(one.timeline.trace.hash()).toBe(other.timeline.trace.hash());
  expect(one.violation).toBeNull();
});

test('reports a leader that lacks acknowledged records, unless no node could have warned it (F1)', () => {
  const ledger = (): Ledger => {
    const made = new Ledger(PLAN);
    made.acknowledge(101);
    made.disksLost(5_000);
    made.lives.push({ node: 1, fromMs: 6_000, toMs: null });
    return made;
  };
  const beside = ledger();
  beside.lives.push({ node: 3, fromMs: 6_000, toMs: 7_000 });
  expect(() => beside.leads(1, new Set(), 20_000)).toThrow(Violation);
  expect(() => ledger().leads(1, new Set(), 6_000 + WAIT_MS / 2)).toThrow('it has not waited');
  const alone = ledger();
  alone.leads(1, new Set(), 6_000 + WAIT_MS);
  expect(alone.isFormedAgain).toBe(true);
});

test('every planted formation bug applies to the current source', () => {
  const folder = join('test', 'sim', 'formation');
  const patches = readdirSync(folder).filter((name) => name.endsWith('.patch'));
  expect(patches.length).toBeGreaterThan(0);
  for (const patch of patches) {
    const { stderr } = spawnSync('git', ['apply', '--check', join(folder, patch)], { encoding: 'utf8' });
    expect(stderr, patch).toBe('');
  }
});
