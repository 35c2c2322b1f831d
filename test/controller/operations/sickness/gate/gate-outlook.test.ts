/** What operators and nodes learn about the gate before a broker fails. */
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../../src/base/lossless-topics.ts';
import { nodeOrders } from '../../../../../src/controller/operations/sickness/node-orders.ts';
import type { LogReading } from '../../../../../src/schema/commands/reports/log-reading.ts';
import { report } from '../evidence.ts';
import { SickScene, type SickSceneOptions } from '../scene.ts';

const IDEMPOTENT: LogReading = { plainTopics: [], isComplete: true };
const PLAIN: LogReading = { plainTopics: ['t'], isComplete: true };
const UNREADABLE: LogReading = { plainTopics: [], isComplete: false };

/** Broker 1 leads t-0. All nodes have reported. */
function reporting(partition = {}, options: SickSceneOptions = {}): SickScene {
  const scene = new SickScene([partition], options);
  scene.store(...[1, 2, 3].map((id) => report(id, { canLockOut: true })));
  return scene;
}

/** Returns in how many steps. */
function work({ sickness: { outlook }, decision }: SickScene): number {
  let steps = 0;
  for (; Number.isFinite(outlook.dueMs); steps++) outlook.tick(decision);
  return steps;
}

/** Asks as an operator does. `readings`: of the nodes from 1 on. Returns the reasons for each broker. */
function closersAfter(scene: SickScene, ...readings: readonly LogReading[]): readonly string[] {
  const { sickness } = scene;
  sickness.describeGate(1, scene.now);
  for (const [index, reading] of readings.entries()) {
    const { orderId } = nodeOrders(scene.decision, report(index + 1)).readLogs ?? expect.unreachable('no order');
    sickness.noteReport(report(index + 1, { canLockOut: true, logsRead: { orderId, ...reading } }), scene.now);
  }
  work(scene);
  return [1, 2, 3].map((id) => {
    const { isReading, closers } = sickness.describeGate(id, scene.now) ?? expect.unreachable('it acts');
    return isReading ? 'reading' : closers.map(({ closer, topics }) => `${closer} ${topics}`).join();
  });
}

test.each<[string, LogReading[], string]>([
  ['idempotent producers', [IDEMPOTENT, IDEMPOTENT, IDEMPOTENT], ''],
  ['a producer without idempotence in any log', [IDEMPOTENT, IDEMPOTENT, PLAIN], 'NOT_IDEMPOTENT t'],
  ['one log that can be read', [UNREADABLE, UNREADABLE, IDEMPOTENT], ''],
  ['no such log', [UNREADABLE, UNREADABLE, UNREADABLE], 'UNREAD t'],
])("says what the leader's gate does with %s", (_, readings, closers) => {
  expect(closersAfter(reporting(), ...readings)).toEqual([closers, '', '']);
});

test('names both brokers of a partition that would be left with one replica', () => {
  const scene = reporting({ isr: [1, 3] }, { minInsyncReplicas: 1 });
  expect(closersAfter(scene, IDEMPOTENT, IDEMPOTENT, IDEMPOTENT)).toEqual(['ONE_REPLICA t', '', 'ONE_REPLICA t']);
});

test('stops waiting for a node that does not respond', () => {
  const scene = reporting();
  expect(closersAfter(scene)).toEqual(['reading', 'reading', 'reading']);
  scene.pass(5_000);
  expect(closersAfter(scene)).toEqual(['UNREAD t', '', '']);
});

test('follows a changed config at once, and has the logs read again only after 30 s', () => {
  const scene = reporting();
  closersAfter(scene, PLAIN, PLAIN, PLAIN);
  scene.setConfig(EARLY_FAILOVER_TOPICS, 't');
  expect(closersAfter(scene)).toEqual(['', '', '']);
  const areOrdered = [29_999, 1].map((ms) => {
    scene.pass(ms);
    closersAfter(scene);
    return nodeOrders(scene.decision, report(1)).readLogs !== undefined;
  });
  expect(areOrdered).toEqual([false, true]);
});

test('while nobody asks, no log is read, and the partitions are passed over in steps, once for a change', () => {
  const scene = new SickScene([{}, {}, {}], { maxScanRowsPerStep: 100 });
  const stepsAfter = (ms: number): number => {
    scene.pass(ms);
    expect(nodeOrders(scene.decision, report(1)).readLogs).toBeUndefined();
    return work(scene);
  };
  expect(stepsAfter(0)).toBeGreaterThan(2);
  scene.addTopic('new', []);
  expect([1_999, 1, 60_000].map((ms) => stepsAfter(ms) > 0)).toEqual([false, true, false]);
});

test('permits a node to act early when it is cut off only if nothing but producers could close its gate', () => {
  const permitted = (scene: SickScene): readonly unknown[] => {
    nodeOrders(scene.decision, report(1));
    work(scene);
    return [1, 2, 3].map((id) => nodeOrders(scene.decision, report(id)).earlyCutOff);
  };
  const early = { afterMs: 3_000, topics: [] };
  expect(permitted(reporting({ isr: [1, 3] }, { minInsyncReplicas: 1 }))).toEqual([undefined, early, undefined]);
  const scene = reporting();
  scene.setConfig(EARLY_FAILOVER_TOPICS, 'a,b*');
  const named = { ...early, topics: ['a', 'b*'] };
  expect(permitted(scene)).toEqual([named, named, named]);
  scene.setConfig(LOSSLESS_TOPICS, 't');
  expect(nodeOrders(scene.decision, report(1)).earlyCutOff).toBeUndefined();
  expect(permitted(scene)).toEqual([undefined, named, named]);
});

test('has no verdict where the controller does not act', () => {
  const scene = reporting({}, { fastFencing: false });
  expect(scene.sickness.describeGate(1, scene.now)).toBeNull();
});
