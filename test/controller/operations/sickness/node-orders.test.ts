/** What the reply to a report has a node probe and do. */

import { expect, test } from 'vitest';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { nodeOrders } from '../../../../src/controller/operations/sickness/node-orders.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { watchOrders } from '../../../../src/controller/operations/sickness/watch-orders.ts';
import {
  hurriedIntervalMs,
  reportIntervalMs,
  watchedBy,
} from '../../../../src/controller/operations/sickness/watch-plan.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import { startBroker } from '../../requests.ts';
import { activeWorld } from '../../world.ts';
import { append, closedBy, dependents, finding, orderLockOut, report } from './evidence.ts';
import { SickScene } from './scene.ts';

const idsOf = (brokers: readonly { brokerId: number }[] = []): number[] => brokers.map(({ brokerId }) => brokerId);
const locksOut = (scene: SickScene): boolean => nodeOrders(scene.decision, report(1)).lockOutEpoch !== undefined;
/** For each node, the brokers that it must disconnect from. */
const disconnections = (scene: SickScene): number[][] =>
  [1, 2, 3].map((id) => idsOf(nodeOrders(scene.decision, report(id)).disconnectFrom));

test('while all is well, a node only learns what to do when it is cut off, if the controller may act at all', () => {
  const { decision, endOffset } = new SickScene();
  expect(nodeOrders(decision, report(1))).toEqual({ end: null, cutOffAfterMs: 9_000, unfencedAtOffset: endOffset });
  expect(nodeOrders(new SickScene([], { fastFencing: false }).decision, report(1))).toEqual({ end: null });
});

test('a node whose broker is fenced gets no offset to ask the standby controllers about', () => {
  const scene = new SickScene();
  scene.fence(1);
  expect(nodeOrders(scene.decision, report(1)).unfencedAtOffset).toBeUndefined();
});

test.each<[Symptom, boolean]>([
  ['FROZEN', true],
  ['UNREACHABLE', false],
])('keeps the clients out of a fenced broker with %s only while that is a hang (%s)', (symptom, isLockedOut) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding(symptom));
  sick.noteSurvey(dependents());
  expect(locksOut(scene)).toBe(false);
  scene.fence(1);
  expect(locksOut(scene)).toBe(isLockedOut);
  sick.update(null, 1, scene.now);
  expect(locksOut(scene)).toBe(false);
});

test.each<[string, Partial<Dependents> | null, boolean[]]>([
  ['has not been asked yet', null, [false, true]],
  ['waits for a reading', closedBy('UNREAD'), [false, true]],
  ['is closed', closedBy('NOT_IDEMPOTENT'), [false, false]],
])('while the gate of a fenced broker %s, a lock-out begins, and goes on: %j', (_, found, expected) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding('FROZEN'));
  scene.fence(1);
  if (found !== null) sick.noteSurvey(dependents(found));
  const before = locksOut(scene);
  scene.store(report(1, { canLockOut: true, lockOutId: 1 }));
  expect([before, locksOut(scene)]).toEqual(expected);
});

test('passes on the orders of a case, beside another one that has none for the node', () => {
  const scene = new SickScene([], { size: 6 });
  scene.sideline(finding('UNREACHABLE', { brokerId: 4 })).readings.ask(5, new Set(['a']), 6, 0);
  const sick = scene.sideline(finding('UNREACHABLE'));
  sick.readings.ask(2, new Set(['t']), 7, 0);
  expect([locksOut(scene), nodeOrders(scene.decision, report(2)).readLogs]).toEqual([
    false,
    { orderId: 7, topics: ['t'] },
  ]);
  orderLockOut(sick, scene.nowMs);
  expect(locksOut(scene)).toBe(true);
});

test.each([
  ['briefly if the node has confirmed that', 250, [250, 599]],
  ['until they time out if the node has only confirmed an earlier lock-out', 249, [250, 599, 600, 29_999]],
])('after a fencing for their blocked port, locks the clients out %s', (_, confirmedMs, lockedOutMs) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding('UNREACHABLE', { blocked: 'CLIENTS' }));
  scene.fence(1);
  sick.removal.noteChange(scene.nowMs);
  sick.noteSurvey(dependents());
  sick.noteReport(report(1, { lockOutId: 1 }), scene.nowMs + confirmedMs);
  const locksOutAfter = (ms: number): boolean => {
    scene.nowMs = sick.removal.changedMs + ms;
    return locksOut(scene);
  };
  expect([249, 250, 599, 600, 29_999, 30_000].filter(locksOutAfter)).toEqual(lockedOutMs);
  sick.update(null, 1, scene.now);
  expect(locksOutAfter(250)).toBe(false);
});

test('locks no client out after a move from their blocked port without a fencing', () => {
  const scene = new SickScene();
  scene.sideline(finding('UNREACHABLE', { blocked: 'CLIENTS' })).removal.noteChange(scene.nowMs - 300);
  expect(locksOut(scene)).toBe(false);
});

test('lets clients in when the broker has applied the change, or the whole log if the change is not known', () => {
  const scene = new SickScene();
  const letInAt = (metadataEndOffset: number): unknown => {
    scene.context.sessions.touch(1, scene.nowMs).metadataEndOffset = metadataEndOffset;
    return nodeOrders({ ...scene.decision, nextOffset: 50 }, report(1, { lockOutId: 1 })).letIn;
  };
  expect(letInAt(0)).toEqual({ offset: 49, timeoutMs: 0 });
  scene.sideline(finding('UNREACHABLE')).removal.noteChangeOffset(40);
  expect([letInAt(40), letInAt(41)]).toEqual([
    { offset: 40, timeoutMs: 9_000 },
    { offset: 0, timeoutMs: 9_000 },
  ]);
});

test.each<[string, Finding, number[][]]>([
  ['all others disconnect from a blocked port', finding('UNREACHABLE', { peers: [2] }), [[], [1], [1]]],
  ['nobody disconnects from a hung broker', finding('FROZEN'), [[], [], []]],
  ['nobody disconnects without a mandate', finding('UNREACHABLE', { mandate: 'NOTHING' }), [[], [], []]],
])('for 5 s after a move, %s', (_, found, expected) => {
  const scene = new SickScene();
  scene.sideline(found).removal.noteChange(scene.nowMs);
  scene.fence(1);
  scene.pass(4_999);
  expect(disconnections(scene)).toEqual(expected);
  scene.pass(1);
  expect(disconnections(scene).flat()).toEqual([]);
});

test('nobody disconnects from a broker with a blocked port that is not fenced', () => {
  const scene = new SickScene();
  scene.sideline(finding('UNREACHABLE', { peers: [2] })).removal.noteChange(scene.nowMs);
  expect(disconnections(scene)).toEqual([[], [], []]);
});

test.each([
  [8, 1, [1, 2, 3, 4, 5, 6, 7, 8]],
  [9, 1, [1, 2, 3, 4, 5, 6, 7, 8, 9]],
  [10, 1, [7, 8, 9, 10, 1, 2, 3, 4, 5]],
  [12, 11, [7, 8, 9, 10, 11, 12, 1, 2, 3]],
  [3, 4, []],
])('of %i brokers in a ring, node %i probes %j', (size, nodeId, ids) => {
  expect(idsOf(watchedBy(new SickScene([], { size }).state.brokers, report(nodeId)))).toEqual(ids);
});

test('each node probes brokers in all racks, also if they are numbered rack by rack', () => {
  const { brokers } = new SickScene([], { size: 60, racks: 'a'.repeat(25) + 'b'.repeat(20) + 'c'.repeat(15) }).state;
  const reports = [report(99, { hasBroker: false }), ...brokers.all().map(({ brokerId }) => report(brokerId))];
  const racksSeen = reports.map((one) => new Set(watchedBy(brokers, one).map(({ rack }) => rack)).size);
  expect(new Set(racksSeen)).toEqual(new Set([3]));
});

test.each([
  [3, 1_000, 50],
  [50, 2_000, 100],
])('%i nodes report every %i ms, or every %i ms while they expect orders', (size, ...intervalsMs) => {
  const { brokers } = new SickScene([], { size }).state;
  expect([reportIntervalMs(brokers), hurriedIntervalMs(brokers)]).toEqual(intervalsMs);
});

test("keeps only the reports of the cluster's nodes, and gives orders only to those with brokers", () => {
  const scene = new SickScene();
  const decision = { ...scene.decision, isController: (id: number) => id === 8 };
  const reports = [report(1), report(7), report(8, { hasBroker: false }), report(9, { hasBroker: false })];
  expect(reports.filter((each) => 'letIn' in watchOrders(decision, { ...each, lockOutId: 1 }))).toEqual([report(1)]);
  expect(scene.sickness.reports.current(scene.nowMs)).toMatchObject([{ nodeId: 1 }, { nodeId: 8 }]);
});

test('has nothing probed if the setting is off', () => {
  const scene = new SickScene([], {
    sickBrokers: { enabled: false, reportOnly: false, stallMs: 2_000, endAfterMs: 0 },
  });
  expect(watchOrders(scene.decision, report(1))).toEqual({ isEnabled: false, watched: [], end: null });
});

test('a fenced broker is probed until its session ends, and then only by its own node or while it is sick', () => {
  const scene = new SickScene();
  scene.sideline(finding('DISK_HUNG'));
  for (const id of [1, 2]) scene.fence(id);
  const probedBy = (each: WatchReport): number[] => idsOf(watchOrders(scene.decision, each).watched);
  scene.nowMs += 8_999;
  expect(probedBy(report(3))).toEqual([1, 2, 3]);
  scene.nowMs += 1;
  expect([report(3), report(2, { hasBroker: false }), report(2)].map(probedBy)).toEqual([
    [1, 3],
    [1, 3],
    [1, 2, 3],
  ]);
});

test('a broker that has crashed is not probed', () => {
  const scene = new SickScene();
  scene.crash(1);
  scene.fence(1);
  expect(idsOf(watchOrders(scene.decision, report(3)).watched)).toEqual([2, 3]);
});

test('a node that sees a delay learns whether its broker shows life', () => {
  const scene = new SickScene();
  scene.silent.add(2);
  scene.pass(700);
  const reports = [report(1, { disks: [append(200)] }), report(2, { disks: [append(200)] }), report(3)];
  expect(reports.map((each) => watchOrders(scene.decision, each).showsLife)).toEqual([true, undefined, undefined]);
});

test('native brokers are not probed', () => {
  const world = activeWorld();
  startBroker(world, 1);
  expect(watchedBy(world.state.brokers, report(1))).toEqual([]);
});
