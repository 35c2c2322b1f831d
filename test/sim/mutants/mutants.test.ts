import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readMutants } from './mutant.ts';

const mutants = readMutants();

test('every planted bug has a description, and a third are modelled on published bugs', () => {
  expect(mutants.length).toBeGreaterThanOrEqual(60);
  for (const { name, area, killers } of mutants) {
    expect(area, name).toMatch(/^(votes|voters|reads|log|disk|snapshots|time|controller|driver|client|kafka)$/);
    for (const id of killers) expect(id, name).toMatch(/^[RMCLX](\d+|\*)$/);
  }
  const modelled = mutants.filter(({ after }) => after !== null);
  expect(modelled.length).toBeGreaterThanOrEqual(Math.max(25, mutants.length / 3));
  for (const { name, after } of modelled) expect(after, name).toMatch(/^[^,:].*, https:\/\/\S+$/);
});

test('every planted bug applies to the current source', () => {
  const stale = mutants.flatMap(({ name, path }) => {
    const { status, stderr } = spawnSync('git', ['apply', '--check', path], { encoding: 'utf8' });
    return status === 0 ? [] : [`${name}: ${stderr}`];
  });
  expect(stale).toEqual([]);
});
