/** What an operator reads about a sick broker, and when it is logged. */

import { expect, test } from 'vitest';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import type { Restraint, SickCase } from '../../../../src/controller/operations/sickness/sick-case.ts';
import { SicknessNotices } from '../../../../src/controller/operations/sickness/sickness-notices.ts';
import { storyOf } from '../../../../src/controller/operations/sickness/story.ts';
import type { Finding } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { Sickness } from '../../../../src/schema/commands/commands.ts';
import { bringToRest, closedBy, dependents, finding, ONE_PARTITION, orderLockOut } from './evidence.ts';
import { SickScene } from './scene.ts';

type Change = (sick: SickCase, scene: SickScene) => void;
const DEMOTE = 'quorate brokers demote 1';
const unchanged: Change = () => {};
const fenced: Change = (_, scene) => scene.fence(1);
const moved: Change = ({ removal }, { nowMs }) => removal.noteChange(nowMs);
const lockingOut: Change = (sick, { nowMs }) => orderLockOut(sick, nowMs);
const readingFailed: Change = (sick, { nowMs }) => bringToRest(sick, nowMs, dependents(closedBy('UNREAD')));
const wokenUp: Change = (sick, { now }) => sick.update(null, 1, now);
const recovering: Change = (sick) => sick.treat({ stage: 'RECOVERING', stayWellMs: 5_000 });
const promoted: Change = (sick) => sick.notePromotion();

/** `counts` null: no survey has ended. */
function storyWith(found: Finding, counts: Partial<Dependents> | null, ...changes: Change[]): Sickness {
  const scene = new SickScene();
  const sick = scene.sideline(found);
  if (counts !== null) sick.noteSurvey(dependents(counts));
  for (const change of changes) change(sick, scene);
  return storyOf(scene.context, sick);
}

test.each<[string, Finding, Partial<Dependents> | null, Change, RegExp]>([
  [
    'the work has just begun',
    finding('FROZEN'),
    null,
    unchanged,
    /^The controller is moving .* Its node kills it when .* 30 s/,
  ],
  ['the broker is out', finding('LOST'), {}, fenced, /out of leaderships and ISRs, and keeps it fenced\.$/],
  [
    'a fenced broker leads what nobody else can',
    finding('LOST'),
    { withoutSuccessor: ONE_PARTITION },
    fenced,
    /fenced\. The broker still leads partition t-0, which no other .* its session ends/,
  ],
  [
    'lossless topics stay',
    finding('UNREACHABLE'),
    closedBy('LOSSLESS'),
    moved,
    /^The controller has moved .* It is not fenced\. Partitions wait .* quorate.lossless.topics names the topic 't'\.$/,
  ],
  [
    'a partition needs the broker',
    finding('UNREACHABLE'),
    { needing: ONE_PARTITION },
    moved,
    /^The controller has moved .* needed by partition t-0/,
  ],
  [
    'brokers may reach it',
    finding('UNREACHABLE', { mayServeBrokers: true }),
    {},
    unchanged,
    /other brokers may still reach it/,
  ],
  ['no log could be read', finding('FROZEN'), null, readingFailed, /^Partitions wait .* No node has read the logs/],
  [
    'nothing is unread while the nodes read',
    finding('FROZEN'),
    closedBy('UNREAD'),
    unchanged,
    /^It is not fenced\. Its/,
  ],
  ['a lock-out is missing', finding('FROZEN'), { needing: ONE_PARTITION }, unchanged, /cannot lock its clients out/],
  ['it is not fenced during a lock-out', finding('FROZEN'), {}, lockingOut, /It is not fenced\. Its node kills it/],
  ['it is not fenced after a move', finding('FROZEN'), {}, moved, /It is not fenced\./],
  [
    'the last copy keeps it alive',
    finding('FROZEN'),
    { complete: ONE_PARTITION },
    fenced,
    /only complete copy of partition t-0/,
  ],
  ['a pause is over', finding('FROZEN'), {}, wokenUp, /^The symptom is gone.* 5 s\.$/],
  ['a broker recovers despite a hint', finding('FROZEN'), {}, recovering, /^The symptom is gone/],
  ['the controller has stepped back', finding('UNREACHABLE'), {}, promoted, /stepped back, because an operator/],
])('says that %s', (_, found, counts, change, words) => {
  expect(storyWith(found, counts, change).done).toMatch(words);
});

test('says that the symptom is gone, also after a step back', () => {
  expect(storyWith(finding('UNREACHABLE'), {}, promoted, recovering).done).toMatch(/^The symptom is gone/);
});

test('mentions the order to end the broker', () => {
  const lasting: Change = (sick, { now }) => sick.update(finding('FROZEN', { hungMs: 30_000 }), 1, now);
  expect(storyWith(finding('FROZEN'), { wasFenced: true }, fenced, lasting).done).toContain(
    'has ordered its node to kill its process',
  );
});

test.each<[Restraint, boolean]>([
  ['SHOWS_LIFE', true],
  ['ONLY_SLOW', true],
  ['TOO_MANY', false],
])('advises a demotion for %s only if the load may be the cause (%s)', (restraint, isAdvised) => {
  const { done, remedy } = storyWith(finding('FROZEN'), null, (sick) => sick.treat({ stage: 'REPORTED', restraint }));
  expect(done).toContain('does not act');
  expect(remedy.includes(DEMOTE)).toBe(isAdvised);
});

test('advises the demotion of a sidelined broker only if it keeps leaderships that could move', () => {
  const blocked = finding('UNREACHABLE');
  expect(storyWith(blocked, closedBy('LOSSLESS')).remedy).toContain(DEMOTE);
  expect(storyWith(blocked, {}, promoted, (_, scene) => scene.addTopic('led', [{}])).remedy).toContain(DEMOTE);
  expect(storyWith(blocked, {}).remedy).not.toContain(DEMOTE);
  expect(storyWith(blocked, {}, promoted).remedy).not.toContain(DEMOTE);
});

test('suspects the limit of connections only if a broker shows life but does not respond', () => {
  const all = [finding('FROZEN', { mandate: 'NOTHING' }), finding('FROZEN'), finding('DISK_SLOW')];
  expect(all.map((found) => storyWith(found, {}).remedy.includes('max.connections'))).toEqual([true, false, false]);
});

test('logs each chapter once, when the controller has done what it can', () => {
  const [scene, notices] = [new SickScene(), new SicknessNotices()];
  const sick = scene.sideline(finding('FROZEN'));
  const loggedAfter = (...changes: Change[]): number => {
    for (const change of changes) change(sick, scene);
    bringToRest(sick, scene.nowMs);
    return notices.take(scene.context).length;
  };
  expect(notices.take(scene.context)).toEqual([]);
  expect([loggedAfter(), loggedAfter(), loggedAfter(wokenUp, fenced)]).toEqual([1, 0, 0]);
  for (let i = 0; i < 3; i++) sick.stepBack.noteMeasure('fencing', sick.finding);
  expect(loggedAfter(() => sick.stepBack.giveUpIfRepeated('fencing', sick.finding))).toBe(1);
  expect(loggedAfter(promoted)).toBe(0);
  expect(loggedAfter(recovering)).toBe(1);
  for (const restraint of ['TOO_MANY', 'ONLY_BROKER'] as const)
    expect(loggedAfter(() => sick.treat({ stage: 'REPORTED', restraint }))).toBe(1);
  expect(loggedAfter(() => scene.register(1, 50))).toBe(0);
});

test('logs the start of a recovery, although nothing else has changed', () => {
  const [scene, notices] = [new SickScene(), new SicknessNotices()];
  const sick = scene.sideline(finding('UNREACHABLE'));
  bringToRest(sick, scene.nowMs);
  notices.take(scene.context);
  recovering(sick, scene);
  expect(notices.take(scene.context)).toMatchObject([{ brokerId: 1, sickness: { stage: 'RECOVERING' } }]);
});
