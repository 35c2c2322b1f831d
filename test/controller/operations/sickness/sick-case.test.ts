import { expect, test } from 'vitest';
import { noDependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { SickCase } from '../../../../src/controller/operations/sickness/sick-case.ts';
import { type Finding, observation } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { SickScene } from './scene.ts';

const HANG: Finding = { ...observation(1, 'FROZEN', 60_000, []), mandate: 'MOVES', hungMs: 60_000 };
const SAFE = { replicas: [2, 3], isFenced: true, wasFenced: true, complete: 0, limitFactor: 1, stillHangs: true };

test.each<[string, Partial<typeof SAFE>, boolean]>([
  ['ends a fenced broker that has hung for long', {}, true],
  ['ends no broker on a count from before its fencing', { wasFenced: false }, false],
  ['ends no broker that was unfenced after the count', { isFenced: false }, false],
  ['ends no broker that is still in an ISR', { replicas: [1] }, false],
  ['ends no broker with a complete replica', { complete: 1 }, false],
  ['ends no broker so soon while the nodes are overloaded', { limitFactor: 5 }, false],
  ['ends no broker that has woken up', { stillHangs: false }, false],
])('%s', (_, changes, isEnded) => {
  const { replicas, isFenced, wasFenced, complete, limitFactor, stillHangs } = { ...SAFE, ...changes };
  const scene = new SickScene([{ replicas }]);
  if (isFenced) scene.fence(1);
  const { context, now } = scene;
  const sick = new SickCase(context, 1, HANG, { stage: 'SIDELINED', stayWellMs: 5_000 }, now);
  sick.noteSurvey({ ...noDependents(wasFenced, 0), complete: { count: complete, example: '' } });
  sick.update(HANG, limitFactor, now);
  if (!stillHangs) sick.update(null, limitFactor, now);
  expect(sick.endOrder !== null).toBe(isEnded);
});
