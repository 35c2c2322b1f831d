import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import {
  designateLeader,
  type RestoreVerdict,
  restoreVerdict,
  uncleanLeader,
  undeferredElection,
} from '../../../src/controller/partitions/log-end-choice.ts';
import { awaitedLogs } from '../../../src/controller/partitions/longest-log.ts';
import { logFrom, logTo } from '../../fixtures/reported-logs.ts';
import {
  CRASHED,
  type Fields,
  type Given,
  LEADERLESS,
  type LogEnds,
  NO_LOGIN,
  RESTORED,
  Scene,
  TIMED_OUT,
} from './scene.ts';

/** The restore has listed broker 3 in case the partition was moved there. */
const WITH_EXTRA: Fields = { ...RESTORED, removingReplicas: [3] };
const NOTHING_NEWER = { ...NO_LOGIN, knowsNothingNewer: true } as const;

test.each<[string, Given, Fields, LogEnds, number | null]>([
  ['the first available replica without reports', { fenced: [1] }, { ...LEADERLESS, removingReplicas: [2] }, {}, 2],
  ['the most complete replica', { fenced: [1] }, LEADERLESS, { 1: 9, 2: 5, 3: 7 }, 3],
  ['the first available replica while its log is unknown', { fenced: [1] }, LEADERLESS, { 3: 7 }, 2],
  ['no log with messages that the first replica has deleted', { fenced: [1] }, LEADERLESS, { 2: logFrom(5), 3: 7 }, 2],
  ['an added replica with messages if no other is left', { fenced: [1, 2] }, WITH_EXTRA, { 3: 1 }, 3],
  ['a member of the old ISR after a restore', { fenced: [1] }, { ...RESTORED, lastKnownElr: [1, 3] }, {}, 3],
  ['a replica that was out of sync if no other is left', { fenced: [1, 2] }, RESTORED, {}, 3],
  ['no empty replica that a restore has added', { fenced: [1, 2] }, WITH_EXTRA, { 3: 0 }, null],
  ['a longer log than that of the last leader', { hasElr: true }, CRASHED, { 1: 5, 2: 6 }, 2],
  ['no longer log that is unavailable', { hasElr: true, fenced: [2] }, CRASHED, { 1: 5, 2: 6 }, 1],
  ['the last leader while its log is unknown', { hasElr: true }, CRASHED, { 2: 6 }, 1],
  ['no later epoch with the same length', { hasElr: true }, CRASHED, { 1: 5, 2: logTo(5, 1) }, 1],
  ['no longer log of an earlier epoch', { hasElr: true }, CRASHED, { 1: logTo(5, 1), 2: 9 }, 1],
])('an unclean election takes %s', (_, given, fields, ends, leader) => {
  const scene = new Scene(given, fields).report(ends);
  expect(uncleanLeader(scene.context, 't', scene.partition(), scene.logs())).toBe(leader);
});

test('an ordinary election counts only if it finds a leader, which may be broker 0', () => {
  const scene = new Scene({ fenced: [1] }, { replicas: [1, 0] });
  expect(undeferredElection(scene.context, 't', scene.partition(), (id) => id === 0)?.leader).toBe(0);
  expect(undeferredElection(scene.context, 't', scene.partition(), () => false)).toBeNull();
});

const elect = (leader: number): RestoreVerdict => ({ kind: 'elect', leader });
const waitFor = (...brokerIds: number[]): RestoreVerdict => ({ kind: 'wait', brokerIds });

test.each<[string, Given, LogEnds, RestoreVerdict]>([
  ['gets its old leader if the old ISR knows nothing newer', {}, { 1: NOTHING_NEWER, 2: NOTHING_NEWER }, elect(1)],
  ['waits if that leader is fenced', { fenced: [1] }, { 1: NOTHING_NEWER, 2: NOTHING_NEWER }, waitFor(1, 2, 3)],
  ['waits if one of the old ISR may know more', {}, { 1: NOTHING_NEWER, 2: NO_LOGIN }, waitFor(1, 2, 3)],
  ['waits if one of the old ISR is unregistered', { unregistered: [2] }, { 1: NOTHING_NEWER }, waitFor(1, 2, 3)],
  ['keeps its old leader if that log was emptied', { unregistered: [4] }, { 1: logFrom(5), 2: 7, 3: 0 }, elect(1)],
  ['waits for an added replica', {}, { 1: 5, 2: 7 }, waitFor(3)],
  ['does not wait for an added replica that is unregistered', { unregistered: [3] }, { 1: 5, 2: 7 }, elect(2)],
  ['waits for the most complete replica', { fenced: [2] }, { 1: 5, 2: 7, 3: 0 }, waitFor(2)],
  ['may have been moved if an old replica is empty', {}, { 1: 0, 2: 7, 3: 0 }, { kind: 'maybe-moved' }],
  [
    'may have been moved to a broker that has replaced a listed one',
    { unregistered: [3] },
    { 1: 0, 2: 7 },
    { kind: 'maybe-moved' },
  ],
  ['cannot have been moved if it lists every broker', { unregistered: [4] }, { 1: 0, 2: 7, 3: 0 }, elect(2)],
])('a restored partition %s', (_, given, ends, verdict) => {
  const scene = new Scene(given, WITH_EXTRA).report(ends);
  expect(restoreVerdict(scene.context, scene.partition(), scene.logs())).toEqual(verdict);
});

test.each<[string, Fields, LogEnds, number, number[]]>([
  ['drops an added replica that is empty', WITH_EXTRA, { 2: 0, 3: 0 }, 1, [1, 2]],
  ['drops an added replica that is silent', WITH_EXTRA, {}, 1, [1, 2]],
  ['keeps an added replica that has messages', WITH_EXTRA, { 3: 1 }, 1, [1, 2, 3]],
  ['keeps a silent member of the old ISR', { ...WITH_EXTRA, lastKnownElr: [1, 3] }, {}, 1, [1, 2, 3]],
  ['keeps the leader even if it is empty', WITH_EXTRA, { 3: 0 }, 3, [1, 2, 3]],
  ['drops nothing without a restore', { ...LEADERLESS, removingReplicas: [3] }, { 3: 0 }, 2, [1, 2, 3]],
])('a designated election %s', (_, fields, ends, leader, replicas) => {
  const scene = new Scene({}, fields).report(ends);
  scene.apply(must(designateLeader(scene.context, 't', scene.partition(), leader, scene.logs()), 'it elects'));
  expect(scene.partition()).toMatchObject({ leader, isr: [leader], replicas, removingReplicas: replicas.slice(2) });
});

describe('the wait for the longest log', () => {
  /** The wait has begun at 1 s, and broker 2 is the only other replica. */
  function waiting(given: Given, ends: LogEnds): Scene {
    const scene = new Scene({ hasElr: true, ...given }, { ...CRASHED, replicas: [1, 2] }).report(ends);
    scene.context.logEnds.tryBeginWait(scene.partition(), scene.broker(1), 1_000);
    return scene;
  }

  function endsAt(scene: Scene, nowMs: number): readonly number[] {
    const last = must(scene.logs()[0], 'it has replicas');
    return awaitedLogs(scene.context, scene.partition(), last, scene.logs(), nowMs).map(({ untilMs }) => untilMs);
  }

  test.each<[Given, LogEnds]>([
    [{}, { 1: 5 }],
    [{}, { 1: 5, 2: TIMED_OUT }],
    [{ fenced: [2] }, { 1: 5, 2: 6 }],
  ])('lasts 15 s with %j and %j', (given, ends) => {
    expect([15_999, 16_000].map((nowMs) => endsAt(waiting(given, ends), nowMs))).toEqual([[16_000], []]);
  });

  test.each<[Given, LogEnds]>([
    [{}, { 1: NO_LOGIN }],
    [{}, { 1: 5, 2: NO_LOGIN }],
    [{}, { 1: 5, 2: 6 }],
    [{ fenced: [2] }, { 1: 5, 2: 5 }],
    [{ unregistered: [2] }, { 1: 5 }],
    [{ failedDisk: [2] }, { 1: 5 }],
  ])('is not needed with %j and %j', (given, ends) => {
    expect(endsAt(waiting(given, ends), 1_000)).toEqual([]);
  });

  test.each([
    [{}, 10_000, 16_000],
    [{ wantFence: true }, 2_000, 16_000],
    [{ wantFence: true }, 10_000, 19_000],
    [{ startingSinceMs: 0 }, 10_000, 19_000],
    [{ wantFence: true }, 58_000, 61_000],
  ])('for a broker with %j and a heartbeat at %i ms ends at %i ms', (session, nowMs, untilMs) => {
    const scene = waiting({ fenced: [2] }, { 1: 5 });
    Object.assign(scene.context.sessions.touch(2, nowMs), session);
    expect(endsAt(scene, nowMs)).toEqual([untilMs]);
  });
});
