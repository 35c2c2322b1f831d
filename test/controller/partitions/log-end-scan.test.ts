/** The scan of `log-end-elections.ts` on its own: when it runs, whom it asks, and how long it waits. */
import { describe, expect, test } from 'vitest';
import { LogEndElections } from '../../../src/controller/partitions/log-end-elections.ts';
import { TRANSACTIONS_TOPIC } from '../../../src/metadata/partitions/transaction-log.ts';
import { partitionChange } from '../../fixtures/records.ts';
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
  times,
  UNCLEAN,
} from './scene.ts';

const NEVER = Number.POSITIVE_INFINITY;

class ScannedScene extends Scene {
  readonly scan = new LogEndElections(this.context, 0);

  /** Does one unit of the scan, and returns whether it has written anything. */
  tick(atMs = this.scan.dueMs): boolean {
    this.nowMs = atMs;
    const outcome = this.scan.tick(this.context);
    if (outcome?.kind === 'records') this.apply(...outcome.records);
    return outcome !== null;
  }

  /** Scans whenever that is due, and returns when the first partition of the topic gets a leader. */
  electionMs(name = 't', ends: LogEnds = {}): number {
    while (this.scan.dueMs < 200_000) {
      this.tick();
      if (this.partition(name).leader >= 0) return this.nowMs;
      if (this.respond(ends).some((id) => id in ends)) this.scan.noteChange(this.nowMs);
    }
    return NEVER;
  }
}

test.each<[Given, Fields, number]>([
  [{}, {}, NEVER],
  [{}, LEADERLESS, 0],
  [{ fenced: [1] }, {}, 0],
  [{ isNative: true }, LEADERLESS, NEVER],
])('with %j and %j, the first scan is due at %d', (given, fields, dueMs) => {
  expect(new ScannedScene(given, fields).scan.dueMs).toBe(dueMs);
});

test('keeps the reports of a partition without a leader, and drops them when it is gone', () => {
  const scene = new ScannedScene({ fenced: [1, 2, 3] }, LEADERLESS).report({ 2: 5 });
  for (const atMs of [0, 10, 20]) expect(scene.tick(atMs)).toBe(false);
  expect([scene.context.logEnds.isEmpty, scene.scan.dueMs]).toEqual([false, NEVER]);
  scene.remove('t').scan.noteChange(100);
  expect(scene.scan.dueMs).toBe(100);
  scene.tick();
  expect(scene.context.logEnds.isEmpty).toBe(true);
});

describe('a leader in doubt', () => {
  test.each<[Given, number, number]>([
    [{}, 1, 5_500],
    [{}, 2, NEVER],
    [{ fenced: [1] }, 1, NEVER],
    [{ isNative: true }, 1, NEVER],
  ])('with %j and a last heartbeat of broker %i at 1 s is looked for at %d ms', (given, brokerId, dueMs) => {
    const scene = new ScannedScene(given, {});
    scene.context.sessions.touch(brokerId, 1_000);
    scene.tick(1_000);
    expect(scene.scan.dueMs).toBe(dueMs);
  });

  test.each<[Given, Fields, number, number[]]>([
    [{ options: UNCLEAN }, { isr: [1] }, 4_499, []],
    [{ options: UNCLEAN }, { isr: [1] }, 4_500, [2, 3]],
    [{}, { isr: [1] }, 4_500, []],
    [{ fenced: [1, 3] }, { isr: [1] }, 0, [2]],
    [{ fenced: [1] }, { replicas: [1, 0] }, 0, []],
    [{ fenced: [0], options: UNCLEAN }, { replicas: [0, 2], isr: [0] }, 0, [2]],
  ])('with %j and %j stays after %i ms of silence, and %j are asked', (given, fields, silentMs, asked) => {
    const scene = new ScannedScene(given, fields).register(0);
    scene.context.sessions.touch(1, 1_000);
    expect(scene.tick(1_000 + silentMs)).toBe(false);
    expect(scene.respond()).toEqual(asked);
  });

  test('is looked at once a second, and a scan that has begun goes on if it returns', () => {
    const scene = new ScannedScene({ options: { maxScanRowsPerStep: 4 } }, {}, {});
    scene.context.sessions.touch(1, 0);
    const dues = [1, 2, 3].map(() => {
      scene.tick();
      return scene.nowMs;
    });
    scene.context.sessions.touch(1, scene.nowMs);
    expect([...dues, scene.scan.dueMs]).toEqual([4_500, 4_510, 5_510, 5_520]);
  });
});

test.each<[boolean, Given, Fields, LogEnds]>([
  [true, { fenced: [1] }, LEADERLESS, {}],
  [true, { fenced: [1] }, { isr: [1] }, { 2: 5 }],
  [true, { fenced: [1, 2] }, RESTORED, {}],
  [false, { fenced: [1, 2] }, LEADERLESS, {}],
  [false, { fenced: [1, 2] }, { isr: [1] }, {}],
  [false, { fenced: [1] }, { isr: [1] }, { 2: 5, 3: NO_LOGIN }],
])('lets an operator wait up to 3 s for reports that matter (%s for %j, %j, %j)', (waits, given, fields, ends) => {
  const scene = new ScannedScene(given, fields).report(ends);
  const isReady = scene.scan.refresh(0);
  const seen = [isReady()];
  for (const atMs of [0, 2_999, 3_000]) {
    scene.tick(atMs);
    seen.push(isReady());
  }
  expect(seen).toEqual([false, !waits, !waits, true]);
});

test('scans again for an operator who asks in the middle of a scan', () => {
  const scene = new ScannedScene({ options: { maxScanRowsPerStep: 1 } }, {}, {});
  scene.tick(0);
  const isReady = scene.scan.refresh(5);
  while (!isReady()) scene.tick();
  expect(scene.nowMs).toBe(30);
});

test('goes on with the next partition after a full batch', () => {
  const options = { ...UNCLEAN, maxBatchOffsets: 8 };
  const scene = new ScannedScene({ fenced: [1, 2], options }, ...times(10, LEADERLESS));
  scene.tick();
  expect([scene.state.partitions.leaderless, scene.scan.dueMs]).toEqual([2, 10]);
  scene.tick();
  expect(scene.state.partitions.leaderless).toBe(0);
});

test('returns when a failed request may be repeated', () => {
  const scene = new ScannedScene({ fenced: [1] }, LEADERLESS).report({ 2: 5, 3: TIMED_OUT });
  scene.tick();
  expect(scene.scan.dueMs).toBe(100);
});

test.each<[Given, Fields, LogEnds, number, number]>([
  [{ fenced: [1], options: UNCLEAN }, LEADERLESS, { 2: 5, 3: 7 }, 3, 10],
  [{ fenced: [1], options: UNCLEAN }, LEADERLESS, { 3: 7 }, 2, 3_000],
  [{ fenced: [1] }, LEADERLESS, { 2: 5, 3: 7 }, -1, NEVER],
  [{ options: UNCLEAN }, RESTORED, { 2: 5, 3: 7 }, -1, NEVER],
  [{}, RESTORED, { 1: 5, 2: 7, 3: 5 }, 2, 10],
  [{ hasElr: true }, CRASHED, { 1: 5, 2: 7, 3: 5 }, 2, 10],
  [{ hasElr: true }, CRASHED, { 1: 5, 2: 7 }, 2, 15_000],
])('with %j, %j and the log ends %j, elects %i at %d ms', (given, fields, ends, leader, atMs) => {
  const scene = new ScannedScene(given, fields);
  expect([scene.electionMs('t', ends), scene.partition().leader]).toEqual([atMs, leader]);
});

test('does not elect a replica by a report from before the wait for the longest log', () => {
  const scene = new ScannedScene({ hasElr: true }, CRASHED).report({ 1: 5, 2: 6, 3: 9 });
  expect([scene.electionMs('t', { 1: 5, 2: 6 }), scene.partition().leader]).toEqual([15_000, 2]);
});

describe('the transaction log', () => {
  /** Broker 4 has the only replica of another topic, and is fenced. */
  function deferred(fields = LEADERLESS): ScannedScene {
    const scene = new ScannedScene({ hasElr: true, fenced: [4] }, { replicas: [4], leader: -1 });
    return scene.add(TRANSACTIONS_TOPIC, fields);
  }

  test('waits 15 s for another topic, with no scan in between', () => {
    const scene = deferred();
    scene.tick();
    expect(scene.scan.dueMs).toBe(15_000);
    expect([scene.tick(14_999), scene.tick(15_000)]).toEqual([false, true]);
  });

  test('does not wait if no other topic lacks a leader', () => {
    expect(deferred().remove('t').electionMs(TRANSACTIONS_TOPIC)).toBe(0);
  });

  test('begins its wait again after a time in which it could not have a leader', () => {
    const scene = deferred();
    scene.tick(0);
    scene.register(1, { fenced: true }).tick(1_000);
    scene.register(1).tick(2_000);
    expect(scene.electionMs(TRANSACTIONS_TOPIC)).toBe(17_000);
  });

  test('begins its wait again after it has had a leader', () => {
    const scene = deferred();
    scene.tick(0);
    for (const leader of [1, -1]) scene.apply(partitionChange({ topicId: scene.topic(TRANSACTIONS_TOPIC).id, leader }));
    scene.tick(2_000);
    expect(scene.electionMs(TRANSACTIONS_TOPIC)).toBe(17_000);
  });

  test('waits no longer because one of its own partitions compares logs', () => {
    const scene = deferred();
    scene.tick(0);
    scene.add(TRANSACTIONS_TOPIC, CRASHED).tick(10_000);
    expect(scene.electionMs(TRANSACTIONS_TOPIC)).toBe(15_000);
  });

  test('waits up to a minute more while other topics compare logs, and looks once a second', () => {
    const scene = deferred();
    scene.tick(0);
    scene.add('u', CRASHED).tick(10_000);
    scene.tick(15_000);
    expect(scene.scan.dueMs).toBe(16_000);
    scene.add('u', CRASHED).tick(70_500);
    expect(scene.electionMs(TRANSACTIONS_TOPIC)).toBe(75_000);
  });
});
