/** The background task, tick by tick. Broker 1 is sick. */

import { describe, expect, test, vi } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../src/base/lossless-topics.ts';
import { nodeOrders } from '../../../../src/controller/operations/sickness/node-orders.ts';
import type { SickCase } from '../../../../src/controller/operations/sickness/sick-case.ts';
import { Sidelining } from '../../../../src/controller/operations/sickness/sidelining.ts';
import type { Measure } from '../../../../src/controller/operations/sickness/step-back.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import type { PartitionRecord } from '../../../../src/metadata/records.ts';
import { partitionChange, registrationChange } from '../../../fixtures/records.ts';
import { append, finding, orderLockOut, report, sighting, unreachable } from './evidence.ts';
import { SickScene, type SickSceneOptions } from './scene.ts';

interface Running {
  readonly scene: SickScene;
  readonly sick: SickCase;
  /** Does the work that is due, and returns the time until the next survey. */
  work(): number;
}

/** The finding stays until the test changes it, because no examination is ever due. No log need be read. */
function running(
  found: Finding,
  partitions: readonly Partial<PartitionRecord>[],
  options: SickSceneOptions = {},
): Running {
  const scene = new SickScene(partitions, options);
  scene.setConfig(EARLY_FAILOVER_TOPICS, '*');
  const sick = scene.sideline(found);
  vi.spyOn(scene.sickness, 'dueMs', 'get').mockReturnValue(Number.POSITIVE_INFINITY);
  const task = new Sidelining(scene.context);
  const work = (): number => {
    const outcome = task.tick(scene.decision);
    if (outcome?.kind === 'records') scene.write(...outcome.records);
    else for (const batch of outcome?.steps ?? []) scene.write(...batch);
    return task.dueMs - scene.nowMs;
  };
  return { scene, sick, work };
}

function workAfter({ scene, work }: Running, ms: number): number {
  scene.pass(ms);
  return work();
}

/** Node 1 reports what it has done on its orders. Returns these. */
function obey({ scene, sick }: Running, id = 1): readonly string[] {
  const { readLogs, lockOutEpoch } = nodeOrders(scene.decision, report(1));
  const logsRead = readLogs && { orderId: readLogs.orderId, plainTopics: [], isComplete: true };
  sick.noteReport(report(1, { lockOutId: lockOutEpoch === undefined ? undefined : id, logsRead }), scene.nowMs);
  return [...(lockOutEpoch === undefined ? [] : ['lock out']), ...(readLogs === undefined ? [] : ['read'])];
}

const FOLLOWS = { replicas: [2, 1, 3] };
const ONLY_COPY = { replicas: [1] };

test('examines the reports when that is due, and surveys no broker that is only reported', () => {
  const scene = new SickScene();
  const task = new Sidelining(scene.context);
  scene.examine(report(1, { disks: [append(0, { slowForMs: 5_000 })] }));
  for (const [ms, dueInMs] of [
    [249, 1],
    [1, 250],
  ] as const) {
    scene.pass(ms);
    expect([task.tick(scene.decision), task.dueMs - scene.nowMs]).toEqual([null, dueInMs]);
  }
  expect(scene.caseOf(1).dependents).toBeNull();
});

test('does nothing to the next process of a sidelined broker', () => {
  const { scene, work } = running(finding('LOST'), []);
  scene.register(1, 50);
  expect([work(), scene.broker(1).fenced]).toEqual([Number.POSITIVE_INFINITY, false]);
});

test('reads, locks out, reads again, fences, and then rests', () => {
  const run = running(finding('FROZEN'), [{}]);
  const { scene, sick } = run;
  scene.setConfig(EARLY_FAILOVER_TOPICS, 'other');
  for (const orders of [['read'], ['lock out'], ['lock out', 'read']])
    expect([run.work(), scene.layout, obey(run)]).toEqual([100, ['1: 1,2,3'], orders]);
  run.work();
  expect([scene.layout, scene.broker(1).fenced]).toEqual([['2: 2,3'], true]);
  expect([workAfter(run, 100), sick.isAtRest, sick.removal.isLockingOut]).toEqual([1_000, true, false]);
});

test('waits for another lock-out if clients got in meanwhile', () => {
  const run = running(finding('FROZEN'), [{}]);
  run.work();
  for (const lockOutId of [1, 2]) obey(run, lockOutId);
  workAfter(run, 100);
  expect([run.sick.removal.isLockingOut, run.scene.layout]).toEqual([true, ['1: 1,2,3']]);
});

test('orders a failed lock-out again, and does not step back for it', () => {
  const run = running(finding('FROZEN'), [{}]);
  for (let tries = 0; tries < 5; tries++) {
    workAfter(run, 1_000);
    expect(run.sick.removal.isLockingOut).toBe(true);
    workAfter(run, 2_000);
    expect(run.sick.removal.isLockingOut).toBe(false);
  }
});

test('locks the clients out as soon as the node is able to', () => {
  const run = running(finding('FROZEN'), [{}]);
  for (const canLockOut of [false, true]) {
    run.scene.store(report(1, { canLockOut }));
    workAfter(run, 1_000);
    expect(run.sick.removal.isLockingOut).toBe(canLockOut);
  }
});

test('surveys many partitions in steps, and fences the broker in a transaction', () => {
  const run = running(finding('LOST'), [FOLLOWS, FOLLOWS, FOLLOWS], { maxScanRowsPerStep: 100 });
  expect([0, 2, 2, 2].map((ms) => workAfter(run, ms))).toEqual([2, 2, 2, 100]);
  expect(run.scene.layout).toEqual(['2: 2,3', '2: 2,3', '2: 2,3']);
});

test('has nothing to write if a partition has come to need the broker during the survey', () => {
  const scene = new SickScene([FOLLOWS], { maxScanRowsPerStep: 100 });
  const task = new Sidelining(scene.context);
  scene.sideline(finding('UNREACHABLE'));
  task.tick(scene.decision);
  scene.write(partitionChange({ isr: [2, 1] }));
  scene.pass(2);
  expect(task.tick(scene.decision)).toBeNull();
});

test('surveys again, and keeps the lock-out, if evidence comes during a survey', () => {
  const run = running(finding('UNREACHABLE'), [ONLY_COPY], { maxScanRowsPerStep: 100 });
  const { removal } = run.sick;
  orderLockOut(run.sick, 0);
  run.work();
  removal.advance({ kind: 'newEvidence' });
  expect([workAfter(run, 2), run.sick.isAtRest, removal.isLockingOut]).toEqual([2, false, true]);
  expect([workAfter(run, 2), run.sick.isAtRest, removal.isLockingOut]).toEqual([998, true, false]);
});

test.each<[string, Partial<WatchReport>, number | null]>([
  ['clients need not wait for a change after a new lock-out', { canLockOut: true }, 0],
  ['an inherited lock-out may belong to any change', { canLockOut: true, lockOutId: 1 }, null],
])('%s', (_, fields, changeOffset) => {
  const { scene, sick, work } = running(finding('UNREACHABLE'), [{}]);
  scene.store(report(1, fields));
  work();
  expect(sick.removal.changeOffset).toBe(changeOffset);
});

test('clients wait for a fencing or a lost leadership that other work has written, but for no later record', () => {
  const run = running(finding('FROZEN'), [ONLY_COPY]);
  const { scene, sick } = run;
  for (const record of [registrationChange({ fenced: true }), partitionChange({ leader: -1 })]) {
    const offset = scene.endOffset;
    scene.write(record);
    workAfter(run, 1_000);
    scene.setConfig(LOSSLESS_TOPICS, 'other');
    workAfter(run, 1_000);
    expect(sick.removal.changeOffset).toBe(offset);
  }
});

describe('a measure', () => {
  const MEASURES: readonly Measure[] = ['lockOut', 'fencing', 'cure'];
  interface Circumstances {
    readonly symptom?: Symptom;
    readonly isFenced?: true;
  }
  const STEPS: [string, Measure[], Partial<PartitionRecord>[], Circumstances][] = [
    ['a lock-out that has taken effect', ['lockOut'], [{}], {}],
    ['a lock-out after the fencing', [], [{}], { isFenced: true }],
    ['a fencing', ['fencing'], [FOLLOWS], {}],
    ['a cure at a broken link', ['cure'], [FOLLOWS], { symptom: 'LINK_BROKEN' }],
    ['a move of a leadership', [], [{}, ONLY_COPY], {}],
    ['a rest', [], [ONLY_COPY], {}],
  ];

  test.each(STEPS)(
    'is counted by %s, and refused the fourth time, if it is one of %j',
    (_, counted, partitions, { symptom = 'UNREACHABLE', isFenced }) => {
      const stepAfter = (tries: number, measure: Measure): SickCase => {
        const { scene, sick, work } = running(finding(symptom), partitions);
        scene.store(report(1, { canLockOut: true, brokers: [unreachable(2), sighting(3)] }));
        scene.store(report(2, { brokers: [sighting(3)] }));
        if (isFenced) scene.fence(1);
        for (let i = 0; i < tries; i++) sick.stepBack.noteMeasure(measure, sick.finding);
        work();
        // The node repeats the id of its lock-out in each report.
        if (counted.includes('lockOut'))
          for (const nowMs of [0, 100]) sick.noteReport(report(1, { lockOutId: 1 }), nowMs);
        return sick;
      };
      for (const measure of MEASURES) {
        const [third, fourth] = [stepAfter(2, measure), stepAfter(3, measure)];
        third.stepBack.giveUpIfRepeated(measure, third.finding);
        const reason = counted.includes(measure) ? 'REPEATED' : null;
        expect([third.stepBackReason, fourth.stepBackReason], measure).toEqual([reason, reason]);
      }
    },
  );
});

test.each([
  ['unfences a broker that has woken up, once', {}, 999, false],
  ['unfences no broker that is out of contact', {}, 1_000, true],
  ['unfences no broker that wants to stay fenced', { wantFence: true }, 0, true],
  ['unfences no broker without a directory', { lacksDirectory: true }, 0, true],
  ['unfences no broker that it has not fenced', { fencing: null }, 0, true],
])('%s', (_, session, silentForMs, staysFenced) => {
  const { scene, sick, work } = running(finding('FROZEN'), []);
  work();
  Object.assign(scene.context.sessions.touch(1, scene.nowMs), session);
  scene.nowMs += silentForMs;
  sick.update(null, 1, scene.now);
  work();
  const { endOffset } = scene;
  sick.removal.advance({ kind: 'newEvidence' });
  work();
  expect([scene.broker(1).fenced, scene.endOffset]).toEqual([staysFenced, endOffset]);
});
