/** What the controller remembers of a broker, and for how long. */

import { expect, test } from 'vitest';
import { RecentPast } from '../../../../src/controller/operations/sickness/recent-past.ts';
import { Relapses } from '../../../../src/controller/operations/sickness/relapses.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { finding, report, sighting, unreachable } from './evidence.ts';

test.each<['mayHavePaused' | 'wasFetchOverdue' | 'wasLockedOut', string, (past: RecentPast) => void]>([
  ['mayHavePaused', 'a loss', (past) => past.noteFindings([finding('LOST')], 1_000)],
  ['mayHavePaused', 'a frozen JVM', (past) => past.noteFindings([finding('FROZEN')], 1_000)],
  ['wasFetchOverdue', 'an overdue fetch', (past) => past.noteOverdueFetch(1, 1_000)],
  ['wasLockedOut', 'a lock-out', (past) => past.noteReport(report(1, { lockOutId: 0 }), 1_000)],
])('%s holds for 1.5 s after %s', (fact, _, note) => {
  const past = new RecentPast(0);
  past.noteReport(report(1), 1_000);
  past.noteFindings([finding('UNREACHABLE')], 1_000);
  expect(past[fact](1, 1_000)).toBe(false);
  note(past);
  expect([past[fact](1, 2_499), past[fact](1, 2_500)]).toEqual([true, false]);
});

test('a broker is prompt when its own node has seen no delay of it for 5 s', () => {
  const past = new RecentPast(0);
  const prompt = report(1, { brokers: [unreachable(2), sighting(1)] });
  past.noteReport(prompt, 0);
  expect(past.hasStayedPrompt(1, 0)).toBe(true);
  past.noteReport(report(1, { brokers: [sighting(1, { slowForMs: 1 })] }), 1_000);
  past.noteReport(prompt, 2_000);
  expect([past.hasStayedPrompt(1, 5_999), past.hasStayedPrompt(1, 6_000)]).toEqual([false, true]);
  past.noteReport({ ...prompt, hasBroker: false }, 7_000);
  expect(past.hasStayedPrompt(1, 7_000)).toBe(false);
});

test.each<[Symptom, Partial<Finding>, boolean]>([
  ['DISK_HUNG', { forMs: 4_999 }, true],
  ['DISK_HUNG', { forMs: 5_000 }, false],
  ['FROZEN', { mandate: 'NOTHING' }, false],
  ['UNREACHABLE', {}, true],
  ['UNREACHABLE', { blocked: null }, false],
])('decides whether %s with %j is a new stall for a second (%s)', (symptom, fields, isNew) => {
  const past = new RecentPast(0);
  past.noteFindings([finding(symptom, fields)], 1_000);
  expect([past.hasNewStall(1_999), past.hasNewStall(2_000)]).toEqual([isNew, false]);
});

test('each relapse makes a broker wait longer, until it has been well for a quarter of an hour', () => {
  const relapses = new Relapses();
  const waitsMs = [0, 1, 2, 3, 19, 20].map((minute) => {
    const waitMs = relapses.stayWellMs(1, minute * 60_000);
    relapses.noteReturn(1, minute * 60_000);
    return waitMs;
  });
  expect(waitsMs).toEqual([5_000, 30_000, 60_000, 120_000, 5_000, 30_000]);
});

test('a broker that looks lost in the first reports to a new controller has not paused', () => {
  const past = new RecentPast(5_000);
  const hasPaused = [5_999, 6_000].map((nowMs) => {
    past.noteFindings([finding('LOST')], nowMs);
    return past.mayHavePaused(1, nowMs);
  });
  expect(hasPaused).toEqual([false, true]);
});
