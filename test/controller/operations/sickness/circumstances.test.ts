/** What the controller concludes from the registrations, heartbeats and fetches of brokers. */

import { describe, expect, test } from 'vitest';
import { circumstancesOf, type Memory } from '../../../../src/controller/operations/sickness/circumstances.ts';
import { OutsideSigns } from '../../../../src/controller/operations/sickness/outside-signs.ts';
import { RecentPast } from '../../../../src/controller/operations/sickness/recent-past.ts';
import type { Circumstances } from '../../../../src/controller/operations/sickness/views.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import type { MetadataRecord } from '../../../../src/metadata/records.ts';
import { registrationChange } from '../../../fixtures/records.ts';
import { report, sighting, unreachable } from './evidence.ts';
import { SickScene } from './scene.ts';

function around(scene: SickScene, memory: Partial<Memory> = {}, limitFactor = 1): Circumstances {
  return circumstancesOf(
    scene.context,
    { isSick: () => false, isSidelined: () => false, past: new RecentPast(0), ...memory },
    limitFactor,
    scene.nowMs,
  );
}

test('a broker is gone when it shuts down, has been allowed to stop, or has crashed', () => {
  const scene = new SickScene([], { size: 4 });
  const { context, nowMs } = scene;
  scene.beginShutdown(1);
  context.sessions.touch(2, nowMs).ended = true;
  scene.crash(3);
  expect([1, 2, 3, 4, 5].filter(around(scene).isRunning)).toEqual([4]);
  expect([1, 2, 3, 4, 5].filter((id) => around(scene).weigh(sighting(id), true) !== null)).toEqual([4]);
});

test('a fenced broker counts as running only if it is sick, has a session and wants to serve', () => {
  const scene = new SickScene();
  scene.silent.add(2);
  scene.pass(9_000);
  scene.context.sessions.touch(3, scene.nowMs).wantFence = true;
  expect([1, 2, 3].filter(around(scene).isRunning)).toEqual([1, 2, 3]);
  for (const id of [1, 2, 3]) scene.fence(id);
  expect([1, 2, 3].filter(around(scene).isRunning)).toEqual([]);
  expect([1, 2, 3].filter(around(scene, { isSick: () => true }).isRunning)).toEqual([1]);
});

test('only its own node is believed about a fenced broker, and only once that process has responded', () => {
  const scene = new SickScene();
  scene.fence(1);
  const { weigh, checksDisks } = around(scene);
  expect([weigh(unreachable(1), true), weigh(unreachable(1), false)]).toEqual([unreachable(1), null]);
  expect(weigh(sighting(1, { brokerEpoch: 5 }), true)).toBeNull();
  const reportWith = (hasResponded: boolean): WatchReport =>
    report(1, { brokers: [sighting(2), sighting(1, { hasResponded })] });
  expect([reportWith(true), reportWith(false), report(2)].map(checksDisks)).toEqual([true, false, true]);
});

test('a delay counts only from the unfencing on, unless the broker is sick', () => {
  const [scene, past] = [new SickScene(), new RecentPast(0)];
  past.noteArrival(1, scene.nowMs - 500);
  const seen = sighting(1, { waitingMs: 5_000, slowForMs: 6_000 });
  expect(around(scene, { past }).weigh(seen, false)).toMatchObject({ waitingMs: 500, slowForMs: 500 });
  expect(around(scene, { past, isSick: () => true }).weigh(seen, false)).toEqual(seen);
});

test('a new process gets a session to open its ports', () => {
  const { weigh } = around(new SickScene());
  expect(
    [8_999, 9_000].filter((waitingMs) => weigh(sighting(1, { waitingMs, hasResponded: false }), false) !== null),
  ).toEqual([9_000]);
});

test('an overload lengthens the limit for a hang, unless the broker is fenced for it', () => {
  const scene = new SickScene();
  for (const id of [1, 3]) scene.fence(id);
  const overloaded = around(scene, { isSidelined: (id) => id < 3 }, 5);
  expect([1, 2, 3].map(overloaded.ownStallMs)).toEqual([2_000, 10_000, 10_000]);
  expect([2, 3].map(overloaded.unreachableMs)).toEqual([2_600, 10_600]);
  expect(overloaded).toMatchObject({ stallMs: 10_000, blockedPortMs: 2_600 });
});

test.each([
  [699, [0, 0, 0, Infinity], false],
  [700, [700, 700, 0, Infinity], false],
  [2_999, [2_999, 2_999, 0, Infinity], false],
  [3_000, [3_000, 3_000, Infinity, Infinity], false],
  [9_000, [9_000, 9_000, Infinity, Infinity], true],
])(
  'after %i ms a new controller counts the silence of all brokers but one that may still look for it',
  (ms, lifelessMs, hasMissed) => {
    const scene = new SickScene([], { size: 4, isNew: true });
    const [{ sessions }, past] = [scene.context, new RecentPast(scene.nowMs)];
    sessions.inherit([1, 2, 3], scene.nowMs);
    sessions.touch(1, scene.nowMs);
    sessions.noteFetch(2, scene.nowMs);
    scene.fence(4);
    scene.nowMs += ms;
    expect([1, 2, 3, 4].map(around(scene, { past }).lifelessMs)).toEqual(lifelessMs);
    expect(around(scene, { past }).hasMissedSession(3)).toBe(hasMissed);
  },
);

describe('a broker that sends heartbeats but does not fetch', () => {
  function stalled(brokerSessionTimeoutMs = 9_000): {
    scene: SickScene;
    signs: OutsideSigns;
    beatAfter(ms: number): boolean;
  } {
    const scene = new SickScene([], { brokerSessionTimeoutMs });
    const signs = new OutsideSigns(scene.context);
    scene.context.sessions.noteFetch(1, scene.nowMs);
    const beatAfter = (ms: number): boolean => {
      scene.pass(ms);
      return signs.noteHeartbeat(scene.broker(1), scene.nowMs);
    };
    return { scene, signs, beatAfter };
  }

  test.each([
    [9_000, 9_000],
    [2_000, 5_000],
  ])('is noticed with a session of %i ms after %i ms, until it fetches again', (sessionMs, afterMs) => {
    const { scene, signs, beatAfter } = stalled(sessionMs);
    expect([beatAfter(afterMs - 1), beatAfter(1)]).toEqual([false, true]);
    scene.context.sessions.noteFetch(1, scene.nowMs);
    expect([signs.findings([], scene.nowMs), beatAfter(0)]).toEqual([[], false]);
  });

  test('is not noticed while it is fenced', () => {
    const { scene, beatAfter } = stalled();
    scene.fence(1);
    expect(beatAfter(9_000)).toBe(false);
  });

  test('is certain only after a second between two heartbeats', () => {
    const { scene, signs, beatAfter } = stalled();
    beatAfter(9_000);
    beatAfter(999);
    expect(signs.findings([], scene.nowMs + 5_000)).toMatchObject([{ isCertain: false }]);
    beatAfter(1);
    expect(signs.findings([], scene.nowMs)).toMatchObject([
      { isCertain: true, seen: [expect.stringContaining('for 10 s')] },
    ]);
  });

  test.each([
    [[], 'NOTHING'],
    [[30_000, 29_999], 'NOTHING'],
    [[30_000, 30_000], 'MOVES'],
  ])('and has kept probes waiting for %j ms permits %s', (waitsMs, mandate) => {
    const { scene, signs, beatAfter } = stalled();
    beatAfter(9_000);
    const reports = waitsMs.map((waitingMs, i) =>
      report(i + 2, { brokers: [sighting(1, { waitingMs }), sighting(2)] }),
    );
    expect(signs.findings(reports, scene.nowMs)).toMatchObject([{ mandate }]);
  });

  test.each<[string, MetadataRecord]>([
    ['shuts down', registrationChange({ inControlledShutdown: true })],
    ['is unregistered', { kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: 0 }],
  ])('has no symptom once it %s', (_, record) => {
    const { scene, signs, beatAfter } = stalled();
    beatAfter(9_000);
    scene.write(record);
    expect(signs.findings([], scene.nowMs)).toEqual([]);
  });
});
