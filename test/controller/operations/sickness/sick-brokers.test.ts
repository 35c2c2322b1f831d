/** Which brokers get a case, when the reports are examined, and how a case ends. */

import { describe, expect, test, vi } from 'vitest';
import type { Restraint, Treatment } from '../../../../src/controller/operations/sickness/sick-case.ts';
import { isOnLinks, type Mandate, type Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import { append, bringToRest, finding, report, sighting, unreachable } from './evidence.ts';
import { SickScene, type SickSceneOptions } from './scene.ts';

const NEVER = Number.POSITIVE_INFINITY;
const SETTINGS = { enabled: true, reportOnly: false, stallMs: 2_000, endAfterMs: 0 };
const hung = (nodeId: number, forMs = 3_000): WatchReport => report(nodeId, { disks: [append(forMs)] });
const slowDisk = (nodeId: number): WatchReport => report(nodeId, { disks: [append(0, { slowForMs: 5_000 })] });
const missing = (brokerId: number): WatchReport => report(2, { brokers: [unreachable(brokerId)] });

/** For example "1 SIDELINED", or "2 TOO_MANY" for a case that is only reported. */
function casesOf({ sickness }: SickScene): string[] {
  return [...sickness.cases.values()].map(
    ({ brokerId, treatment }) =>
      `${brokerId} ${treatment.stage === 'REPORTED' ? treatment.restraint : treatment.stage}`,
  );
}

function examineAfter(scene: SickScene, ms: number, ...reports: WatchReport[]): string[] {
  scene.pass(ms);
  scene.examine(...reports);
  return casesOf(scene);
}

describe('the limit', () => {
  test.each<[string, SickSceneOptions, WatchReport[], string[]]>([
    ['lets one of two brokers be sidelined', { size: 2 }, [hung(1)], ['1 SIDELINED']],
    ['lets two of six be sidelined', { size: 6 }, [hung(1), hung(2)], ['1 SIDELINED', '2 SIDELINED']],
    ['is exceeded by two of five', { size: 5 }, [hung(1), hung(2)], ['1 TOO_MANY', '2 TOO_MANY']],
    ['spares the only broker', { size: 1 }, [hung(1)], ['1 ONLY_BROKER']],
    ['does not matter for a slow broker', {}, [slowDisk(1)], ['1 ONLY_SLOW']],
  ])('%s', (_, options, reports, cases) => {
    expect(examineAfter(new SickScene([], options), 0, ...reports)).toEqual(cases);
  });

  test('counts a hint at another broker only while it lasts', () => {
    const scene = new SickScene();
    expect(examineAfter(scene, 0, hung(1), hung(2, 1_000))).toEqual(['1 TOO_MANY']);
    expect(scene.sickness.sidelinedIds).toEqual([]);
    expect(examineAfter(scene, 0, report(2))).toEqual(['1 SIDELINED']);
    expect(examineAfter(scene, 0, hung(2))).toEqual(['1 SIDELINED', '2 TOO_MANY']);
  });

  test('holds for 2 s after a common fault', () => {
    const scene = new SickScene();
    scene.examine(hung(1), hung(2));
    expect(examineAfter(scene, 1_999, hung(1), report(2))).toEqual(['1 TOO_MANY']);
    expect(examineAfter(scene, 1)).toEqual(['1 SIDELINED']);
    expect(scene.caseOf(1).noticedMs).toBe(scene.nowMs - 2_000);
  });

  test.each([
    [3, ['2 TOO_MANY'], []],
    [6, ['2 SIDELINED'], ['1 RECOVERING']],
  ])('of %i brokers releases a recovering one early only if another needs its place', (size, meanwhile, kept) => {
    const scene = new SickScene([], { size });
    scene.sideline(finding('UNREACHABLE'));
    expect(examineAfter(scene, 999, hung(2))).toEqual(['1 SIDELINED', ...meanwhile]);
    expect(examineAfter(scene, 1)).toEqual([...kept, '2 SIDELINED']);
  });

  test('does not count a reported symptom that has just gone', () => {
    const scene = new SickScene();
    scene.examine(slowDisk(1));
    expect(examineAfter(scene, 0, report(1), hung(2))).toEqual(['1 ONLY_SLOW', '2 SIDELINED']);
  });

  test('releases only a recovering broker when the cluster shrinks', () => {
    const scene = new SickScene([], { size: 6 });
    scene.examine(hung(1), hung(2));
    scene.examine(hung(3));
    scene.beginShutdown(6);
    expect(examineAfter(scene, 0, report(3))).toEqual(['1 SIDELINED', '2 SIDELINED', '3 TOO_MANY']);
    expect(examineAfter(scene, 1_000, report(2))).toEqual(['1 SIDELINED']);
  });

  test.each([
    [
      'counts a fenced broker that hangs, if this controller has yet to hear from it',
      false,
      hung(1),
      ['1 TOO_MANY', '2 TOO_MANY'],
    ],
    ['does not count one whose session has expired', true, hung(1), ['1 SIDELINED', '2 ONLY_BROKER']],
    ['does not count one that is only slow', false, slowDisk(1), ['1 ONLY_SLOW', '2 ONLY_BROKER']],
  ])('%s', (_, wasHeard, own, cases) => {
    const scene = new SickScene([], { size: 2, isNew: !wasHeard });
    scene.fence(1);
    scene.silent.add(1);
    expect(examineAfter(scene, 9_000, { ...own, brokers: [sighting(1)] }, hung(2))).toEqual(cases);
  });
});

test.each<[Restraint, SickSceneOptions]>([
  ['REPORT_ONLY', { sickBrokers: { ...SETTINGS, reportOnly: true } }],
  ['NO_FAST_FENCING', { fastFencing: false }],
])('with %s a symptom affects nothing else', (restraint, options) => {
  const scene = new SickScene([], options);
  expect(examineAfter(scene, 0, hung(1))).toEqual([`1 ${restraint}`]);
  expect([scene.sickness.showsSymptom(1), scene.sickness.expectsOrders(scene.nowMs)]).toEqual([false, false]);
});

describe('an examination', () => {
  test('is not due while all is well, and is due four times a second while a broker is sick', () => {
    const { sickness, now, nowMs } = new SickScene();
    for (const each of [report(1), hung(1, 200), report(1)]) sickness.noteReport(each, now);
    sickness.notePromotion(1, nowMs);
    expect(sickness.dueMs).toBe(NEVER);
    sickness.noteReport(hung(1), now);
    expect([sickness.of(1), sickness.dueMs]).toEqual([null, nowMs + 25]);
    sickness.noteReport(hung(1), { ...now, monotonicMs: nowMs + 25 });
    expect([sickness.of(1)?.symptom, sickness.dueMs]).toEqual(['DISK_HUNG', nowMs + 275]);
  });

  test('by a new controller waits for all reports, while a broker that is locked out stays fenced', () => {
    const scene = new SickScene([], { isNew: true });
    const { sickness, now, nowMs } = scene;
    sickness.noteReport(report(1, { lockOutId: 1 }), now);
    expect([sickness.dueMs, sickness.isHeldFenced(1), sickness.isHeldFenced(2)]).toEqual([nowMs + 300, true, false]);
    expect([599, 600].map((ms) => sickness.expectsOrders(nowMs + ms))).toEqual([true, false]);
    examineAfter(scene, 300, hung(2));
    expect([sickness.isHeldFenced(1), sickness.isHeldFenced(2)]).toEqual([false, true]);
  });

  test.each<[string, WatchReport[], number]>([
    ['follows a report without a delay if that broker is sidelined for a hang', [hung(1)], 1],
    ['does not follow it for another symptom', [missing(1)], 0],
    ['does not follow it for a hang that is only reported', [hung(1), hung(2)], 0],
  ])('%s', (_, reports, examinations) => {
    const scene = new SickScene();
    scene.examine(...reports);
    scene.pass(100);
    const examine = vi.spyOn(scene.sickness, 'examine');
    scene.sickness.noteReport(report(1), scene.now);
    expect(examine).toHaveBeenCalledTimes(examinations);
    expect(scene.sickness.dueMs).toBe(scene.nowMs + 150);
  });

  test('forgets what a node could do when its report has expired', () => {
    const scene = new SickScene();
    scene.store(report(1, { canLockOut: true }));
    examineAfter(scene, 3_000);
    expect(scene.sickness.reports.canLockOut(1)).toBe(false);
  });

  test('remembers that a broker has just been silent', () => {
    const scene = new SickScene();
    scene.nowMs += 700;
    scene.examine();
    examineAfter(scene, 1_499, missing(1));
    expect(scene.caseOf(1).mandate).toBe('AFTER_LOCK_OUT');
    examineAfter(scene, 1);
    expect(scene.caseOf(1).mandate).toBe('MOVES');
  });
});

test('nodes expect orders from the first hint until all cases are at rest', () => {
  const scene = new SickScene([], { size: 6 });
  const { sickness } = scene;
  scene.examine(hung(1, 1_000));
  expect(sickness.expectsOrders(scene.nowMs)).toBe(true);
  examineAfter(scene, 5_000, hung(1, 6_000), slowDisk(2));
  expect([sickness.expectsOrders(scene.nowMs), sickness.hangs(1), sickness.hangs(2)]).toEqual([true, true, false]);
  bringToRest(scene.caseOf(1), scene.nowMs);
  expect(sickness.expectsOrders(scene.nowMs)).toBe(false);
});

test('only new evidence from a node with a broker makes a survey due', () => {
  const scene = new SickScene();
  const { removal, readings } = scene.sideline(finding('UNREACHABLE'));
  removal.advance({ kind: 'lockOutOrdered', nowMs: scene.nowMs });
  readings.ask(2, null, 7, 0);
  removal.advance({ kind: 'surveyBegan', nowMs: scene.nowMs });
  for (const each of [
    report(1),
    report(2, { hasBroker: false, logsRead: { orderId: 7, plainTopics: [], isComplete: true } }),
  ])
    scene.sickness.noteReport(each, scene.now);
  expect(removal).toMatchObject({ surveyDueMs: scene.nowMs + 1_000, lockedOutMs: -NEVER });
  scene.sickness.noteReport(report(1, { lockOutId: 1 }), scene.now);
  expect(removal).toMatchObject({ surveyDueMs: 0, lockedOutMs: scene.nowMs });
});

describe('stalled fetches', () => {
  function stalledFor(ms: number, enabled = true): SickScene {
    const scene = new SickScene([], { sickBrokers: { ...SETTINGS, enabled } });
    scene.context.sessions.noteFetch(1, scene.nowMs - ms);
    scene.sickness.noteHeartbeat(scene.broker(1), scene.nowMs);
    return scene;
  }

  test('are examined at once, unless the setting is off', () => {
    const dueInMs = [stalledFor(9_000), stalledFor(0), stalledFor(9_000, false)].map(
      ({ sickness, nowMs }) => sickness.dueMs - nowMs,
    );
    expect(dueInMs).toEqual([0, NEVER, NEVER]);
  });

  test.each<[string, WatchReport, string]>([
    ['count more than a hint', hung(1, 1_000), '1 SHOWS_LIFE'],
    ['count less than a slow disk', slowDisk(1), '1 ONLY_SLOW'],
    ['count less than a hang', hung(1), '1 SIDELINED'],
  ])('%s', (_, own, verdict) => {
    expect(examineAfter(stalledFor(9_000), 1_000, own)).toEqual([verdict]);
  });

  test('count more than a hang once the broker has long responded to nobody', () => {
    const scene = stalledFor(9_000);
    examineAfter(scene, 1_000, { ...hung(1), brokers: [sighting(1, { waitingMs: 30_000 })] });
    expect(scene.caseOf(1).finding).toMatchObject({ symptom: 'METADATA_STALLED', mandate: 'MOVES' });
  });

  test('are forgotten at a promotion', () => {
    const scene = stalledFor(9_000);
    scene.sickness.notePromotion(1, scene.nowMs);
    expect(examineAfter(scene, 1_000)).toEqual([]);
  });
});

describe('during a lock-out', () => {
  function lockOut(scene: SickScene, ...reports: WatchReport[]): void {
    scene.store(...reports);
    scene.sickness.noteReport(report(1, { lockOutId: 1 }), scene.now);
    scene.examine(...reports);
  }

  test.each([0, 700])('failed probes start no case, after a silence of %i ms', (ms) => {
    const scene = new SickScene();
    scene.nowMs += ms;
    lockOut(scene, missing(1));
    expect(casesOf(scene)).toEqual([]);
  });

  test.each<[string, Symptom, WatchReport, Mandate, boolean]>([
    ['failed probes keep a broken link as it was', 'LINK_BROKEN', missing(1), 'MOVES', true],
    ['failed probes do not prolong a hang', 'FROZEN', missing(1), 'NOTHING', false],
    ['a hint does not end a symptom on the links', 'UNREACHABLE', hung(1, 1_000), 'MOVES', true],
    ['a hang replaces a symptom on the links', 'UNREACHABLE', hung(1), 'AFTER_LOCK_OUT', true],
  ])('%s', (_, symptom, seen, mandate, hasSymptom) => {
    const scene = new SickScene();
    const sick = scene.sideline(finding(symptom));
    lockOut(scene, seen);
    expect(sick).toMatchObject({ mandate, hasSymptom });
  });

  test('failed probes cause no relapse', () => {
    const scene = new SickScene();
    scene.sideline(finding('UNREACHABLE'));
    examineAfter(scene, 1_000);
    lockOut(scene, missing(1));
    expect(casesOf(scene)).toEqual(['1 RECOVERING']);
  });

  test('only the symptoms that need the probes of other nodes are in doubt', () => {
    const all = ['UNREACHABLE', 'LINK_BROKEN', 'LINK_SLOW', 'DISK_SLOW', 'FROZEN'] as const;
    expect(all.filter((symptom) => isOnLinks(finding(symptom)))).toEqual(['UNREACHABLE', 'LINK_BROKEN', 'LINK_SLOW']);
  });
});

test.each<[string, WatchReport, Mandate]>([
  ['a hang needs a lock-out at first', hung(1, 29_999), 'AFTER_LOCK_OUT'],
  ['a hang of half a minute needs none', hung(1, 30_000), 'MOVES'],
])('%s', (_, own, mandate) => {
  const scene = new SickScene();
  scene.examine({ ...own, brokers: [sighting(1)] });
  expect(scene.caseOf(1).finding.mandate).toBe(mandate);
});

describe('the end of a case', () => {
  test.each<[string, (scene: SickScene) => void, Symptom[]]>([
    ['a new registration', (scene) => scene.register(1, 50), []],
    ['a shutdown', (scene) => scene.beginShutdown(1), ['DISK_HUNG']],
    ['the end of the session', (scene) => scene.fence(1), ['DISK_HUNG', 'FROZEN']],
  ])('comes with %s, unless the symptom can outlast that', (_, end, lasting) => {
    const outlasts = (symptom: Symptom): boolean => {
      const scene = new SickScene();
      scene.nowMs += 9_000;
      scene.sideline(finding(symptom));
      end(scene);
      scene.examine();
      return scene.sickness.cases.has(1);
    };
    expect((['DISK_HUNG', 'FROZEN', 'LOST'] as const).filter(outlasts)).toEqual(lasting);
  });

  test('for a stopped broker waits until its disk works, and is no recovery', () => {
    const scene = new SickScene();
    scene.examine(hung(1));
    scene.beginShutdown(1);
    expect(examineAfter(scene, 5_000, hung(1))).toEqual(['1 SIDELINED']);
    expect([examineAfter(scene, 5_000), scene.sickness.takeRecoveries()]).toEqual([[], []]);
  });

  test.each<[string, Symptom, { autoLeaderRebalance: boolean; isPromoted?: true }, number[]]>([
    ['returns the leaderships of the broker', 'UNREACHABLE', { autoLeaderRebalance: true }, [1]],
    ['returns those of both ends of a link', 'LINK_BROKEN', { autoLeaderRebalance: true }, [1, 2]],
    ['returns none if the balancing is off', 'UNREACHABLE', { autoLeaderRebalance: false }, []],
    [
      'returns them after a promotion all the same',
      'UNREACHABLE',
      { autoLeaderRebalance: false, isPromoted: true },
      [1],
    ],
  ])('%s', (_, symptom, { autoLeaderRebalance, isPromoted }, ready) => {
    const scene = new SickScene([], { autoLeaderRebalance });
    scene.sideline(finding(symptom));
    if (isPromoted) scene.sickness.notePromotion(1, scene.nowMs);
    expect(examineAfter(scene, 5_000)).toEqual([]);
    expect([scene.sickness.takeRecoveries(), scene.sickness.takeRecoveries()]).toEqual([[1], []]);
    expect([1, 2, 3].filter((id) => scene.context.returns.isReady(id, scene.nowMs))).toEqual(ready);
  });

  test('that was only reported lets the returns of other brokers go on', () => {
    const scene = new SickScene();
    const { returns } = scene.context;
    returns.notePromotion(2, scene.nowMs);
    returns.beginSearch(scene.nowMs);
    scene.examine(slowDisk(1));
    examineAfter(scene, 1_000, report(1));
    expect([returns.dueMs < NEVER, returns.isReady(1, scene.nowMs)]).toEqual([true, false]);
  });

  test('makes the next one longer, unless an operator has promoted the broker', () => {
    const scene = new SickScene();
    const relapse = (): Treatment => {
      expect(examineAfter(scene, 5_000)).toEqual([]);
      scene.examine(hung(1));
      return scene.caseOf(1).treatment;
    };
    expect([relapse(), relapse()]).toMatchObject([{ stayWellMs: 5_000 }, { stayWellMs: 30_000 }]);
    scene.sickness.notePromotion(1, scene.nowMs);
    expect(scene.sickness.dueMs).toBe(scene.nowMs + 25);
    expect(relapse()).toMatchObject({ stayWellMs: 5_000 });
  });
});
