/** How one case changes from examination to examination. Each case begins at 10 s. */

import { describe, expect, test } from 'vitest';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { endAfterMs, SickCase, type Treatment } from '../../../../src/controller/operations/sickness/sick-case.ts';
import type { StepBackReason } from '../../../../src/controller/operations/sickness/step-back.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { resolveControllerOptions } from '../../../../src/controller/options.ts';
import type { Now } from '../../../../src/controller/outcome.ts';
import { bringToRest, dependents, finding, ONE_PARTITION } from './evidence.ts';
import { SickScene } from './scene.ts';

const SIDELINED: Treatment = { stage: 'SIDELINED', stayWellMs: 5_000 };
const REPORTED: Treatment = { stage: 'REPORTED', restraint: 'TOO_MANY' };
const at = (monotonicMs: number): Now => ({ monotonicMs, wallMs: 1_000_000.5 + monotonicMs });

function newCase(symptom: Symptom, treatment = SIDELINED, isFenced = false): SickCase {
  const scene = new SickScene([], { size: 1 });
  if (isFenced) scene.fence(1);
  return new SickCase(scene.context, 0, finding(symptom), treatment, at(10_000));
}

function rest(sick: SickCase, found: Partial<Dependents> = {}): void {
  bringToRest(sick, 10_000, dependents(found));
}

test('a case dates from the start of its symptom', () => {
  expect(newCase('FROZEN')).toMatchObject({
    sinceMs: 7_000,
    sinceTimestampMs: 1_007_000,
    noticedMs: 10_000,
    hasSymptom: true,
    isEnded: false,
    isPromoted: false,
  });
});

test('a reported case permits nothing, ignores a promotion, and is over after a quiet second', () => {
  const sick = newCase('LOST', REPORTED);
  sick.notePromotion();
  sick.update(finding('LOST'), 1, at(10_000));
  expect(sick).toMatchObject({ mandate: 'NOTHING', mustStayFenced: false, isAtRest: true, isPromoted: false });
  sick.update(null, 1, at(11_000));
  expect([sick.treatment, sick.isOver(10_999), sick.isOver(11_000)]).toEqual([REPORTED, false, true]);
});

test('a broker recovers after a quiet second, and returns when it has stayed well', () => {
  const sick = newCase('UNREACHABLE');
  sick.update(null, 1, at(10_999));
  expect(sick).toMatchObject({ stage: 'SIDELINED', mandate: 'NOTHING', hasSymptom: true });
  sick.update(null, 1, at(11_000));
  expect(sick).toMatchObject({ stage: 'RECOVERING', hasSymptom: false, mustStayFenced: true });
  expect([sick.isOver(14_999), sick.isOver(15_000)]).toEqual([false, true]);
});

test('a hint delays the return of a recovering broker, and any certain symptom sidelines it again', () => {
  const sick = newCase('FROZEN', { stage: 'RECOVERING', stayWellMs: 5_000 });
  sick.update(finding('UNREACHABLE', { isCertain: false }), 1, at(12_000));
  expect([sick.stage, sick.hasSymptom, sick.mustStayFenced, sick.isOver(16_999)]).toEqual([
    'RECOVERING',
    false,
    false,
    false,
  ]);
  sick.update(finding('UNREACHABLE'), 1, at(12_000));
  expect(sick).toMatchObject({ stage: 'SIDELINED', mandate: 'MOVES' });
});

test.each<[Symptom, Symptom]>([
  ['UNREACHABLE', 'LINK_SLOW'],
  ['LOST', 'UNREACHABLE'],
  ['FROZEN', 'LOST'],
  ['DISK_HUNG', 'FROZEN'],
])('%s replaces %s at once, because it explains more', (next, first) => {
  const sick = newCase(first);
  sick.update(finding(next), 1, at(10_000));
  expect(sick.finding.symptom).toBe(next);
});

test.each<[Symptom, Symptom]>([
  ['LINK_BROKEN', 'UNREACHABLE'],
  ['FROZEN', 'DISK_HUNG'],
])('%s replaces %s only after 2 s, in which nothing moves', (next, first) => {
  const sick = newCase(first);
  for (const ms of [11_000, 12_999]) sick.update(finding(next), 1, at(ms));
  expect([sick.finding.symptom, sick.mandate]).toEqual([first, 'NOTHING']);
  sick.update(finding(next), 1, at(13_000));
  expect(sick.finding.symptom).toBe(next);
});

test.each<[string, Symptom, Partial<Dependents>, boolean]>([
  ['that is down stays fenced although it is needed', 'FROZEN', { needing: ONE_PARTITION }, true],
  ['that is not needed stays fenced', 'UNREACHABLE', {}, true],
  ['that serves a partition in need may return', 'UNREACHABLE', { needing: ONE_PARTITION }, false],
  ['with a slow disk may return', 'DISK_SLOW', {}, false],
  ['with a slow link may return', 'LINK_SLOW', {}, false],
  ['at a broken link may return', 'LINK_BROKEN', {}, false],
])('a broker %s', (_, symptom, found, staysFenced) => {
  const sick = newCase(symptom);
  rest(sick, found);
  expect(sick.mustStayFenced).toBe(staysFenced);
});

test.each<[string, Partial<Finding>, Partial<Finding> | null, boolean]>([
  ['the same finding needs no survey', {}, {}, true],
  ['another symptom needs a survey', {}, { symptom: 'DISK_HUNG' }, false],
  ['another mandate needs a survey', {}, { mandate: 'MOVES' }, false],
  ['a broker that goes down needs a survey', { isDown: false }, {}, false],
  ['the end of the last hint at a pause needs a survey', { isCertain: false }, null, false],
])('%s', (_, before, after, isAtRest) => {
  const sick = newCase('FROZEN');
  sick.update(finding('FROZEN', before), 1, at(10_000));
  rest(sick);
  sick.update(after && finding('FROZEN', after), 1, at(10_000));
  expect(sick.isAtRest).toBe(isAtRest);
});

test('the order to end a broker holds from 30 s of a hang until it wakes up, and is remembered', () => {
  const sick = newCase('FROZEN', SIDELINED, true);
  rest(sick, { wasFenced: true });
  sick.update(finding('FROZEN', { hungMs: 29_999 }), 1, at(10_000));
  expect([sick.endOrder, sick.isEnded]).toEqual([null, false]);
  sick.update(finding('FROZEN', { hungMs: 30_000 }), 1, at(10_001));
  expect(sick.endOrder).toEqual({ brokerEpoch: 0, reason: 'it has hung for 30 s' });
  sick.update(null, 1, at(10_002));
  expect([sick.endOrder, sick.isEnded]).toEqual([null, true]);
});

test('a broker may hang for a long session, unless the setting says otherwise', () => {
  const options = resolveControllerOptions({ clusterId: 'test', brokerSessionTimeoutMs: 45_000 });
  expect(endAfterMs(options)).toBe(45_000);
  expect(endAfterMs({ ...options, sickBrokers: { ...options.sickBrokers, endAfterMs: 1 } })).toBe(1);
});

describe('the controller', () => {
  const HELD = { symptom: 'UNREACHABLE' as Symptom, isFenced: true, found: {}, lasts: true, forMs: 15_000 };
  test.each<[string, Partial<typeof HELD>, StepBackReason | null]>([
    ['gives up on a port that stays blocked during a fencing of 15 s', {}, 'NO_RELIEF'],
    ['does not give up earlier', { forMs: 14_999 }, null],
    ['does not give up on a symptom that no fencing causes', { symptom: 'LINK_BROKEN' }, null],
    ['does not give up without a fencing', { isFenced: false }, null],
    ['does not give up on a fencing that it does not hold', { found: { needing: ONE_PARTITION } }, null],
    ['does not give up on a symptom that is gone', { lasts: false }, null],
  ])('%s', (_, changes, reason) => {
    const { symptom, isFenced, found, lasts, forMs } = { ...HELD, ...changes };
    const sick = newCase(symptom, SIDELINED, isFenced);
    rest(sick, found);
    for (const ms of [10_000, 10_000 + forMs]) sick.update(lasts ? finding(symptom) : null, 1, at(ms));
    expect(sick.stepBackReason).toBe(reason);
  });

  test('takes a measure three times, and again after the promotion of a broker that stands still', () => {
    const sick = newCase('FROZEN');
    const tryFencing = (): StepBackReason | null => {
      sick.stepBack.giveUpIfRepeated('fencing', sick.finding);
      sick.stepBack.noteMeasure('fencing', sick.finding);
      return sick.stepBackReason;
    };
    expect(Array.from({ length: 4 }, tryFencing)).toEqual([null, null, null, 'REPEATED']);
    sick.notePromotion();
    expect(tryFencing()).toBeNull();
  });

  test('leaves a running broker alone at once when it is promoted', () => {
    const sick = newCase('UNREACHABLE');
    rest(sick);
    sick.notePromotion();
    expect(sick).toMatchObject({
      isPromoted: true,
      stepBackReason: 'PROMOTED',
      mandate: 'NOTHING',
      mustStayFenced: false,
      isAtRest: false,
    });
  });

  test('still acts on a relapse of a broker that was promoted while it recovered', () => {
    const sick = newCase('UNREACHABLE', { stage: 'RECOVERING', stayWellMs: 5_000 });
    sick.notePromotion();
    sick.update(finding('UNREACHABLE'), 1, at(10_000));
    expect(sick.mandate).toBe('MOVES');
  });
});
