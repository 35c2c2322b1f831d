/** What a survey finds in the partitions of broker 1, and the records that take them from it. */

import { describe, expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../src/base/lossless-topics.ts';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { removalSteps, unfencingSteps } from '../../../../src/controller/operations/sickness/sick-changes.ts';
import { SickReplicas } from '../../../../src/controller/operations/sickness/sick-replicas.ts';
import { survey } from '../../../../src/controller/operations/sickness/survey.ts';
import type { Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { type PartitionRecord, totalOffsetSpan } from '../../../../src/metadata/records.ts';
import { append, closedBy, finding, ONE_PARTITION, report, sighting, unreachable } from './evidence.ts';
import { SickScene, type SickSceneOptions } from './scene.ts';

const FOLLOWS = { replicas: [2, 1, 3] };
const OFFLINE = { leader: -1, isr: [1] };

function surveyOf(scene: SickScene): Dependents {
  const steps = survey(scene.decision, scene.caseOf(1));
  for (let next = steps.next(); ; next = steps.next()) if (next.done === true) return next.value;
}

/** No log need be read, and the node cannot lock clients out. */
function sceneWith(
  symptom: Symptom,
  partitions: readonly Partial<PartitionRecord>[],
  options: SickSceneOptions = {},
): SickScene {
  const scene = new SickScene(partitions, options);
  scene.setConfig(EARLY_FAILOVER_TOPICS, '*');
  scene.sideline(finding(symptom));
  scene.store(report(1, { canLockOut: false }));
  return scene;
}

/** Returns the sizes of the batches that it has written. */
function take(scene: SickScene, step: 'fence' | 'move'): number[] {
  const batches = [...removalSteps(scene.decision, scene.broker(1), scene.caseOf(1), step)];
  scene.write(...batches.flat());
  return batches.map((batch) => totalOffsetSpan(batch));
}

test.each<[Partial<PartitionRecord>, string[]]>([
  [FOLLOWS, []],
  [{}, []],
  [{ ...FOLLOWS, isr: [2, 1] }, ['needing', 'complete']],
  [{ ...FOLLOWS, isr: [2] }, ['needing']],
  [{ ...FOLLOWS, isr: [2], elr: [1] }, ['needing', 'complete']],
  [{ ...FOLLOWS, isr: [2], elr: [3] }, ['needing']],
  [{ replicas: [1] }, ['needing', 'complete', 'withoutSuccessor']],
])('counts the partition %j as %j', (partition, kinds) => {
  const scene = sceneWith('LOST', [partition, partition]);
  const found = surveyOf(scene);
  for (const kind of ['needing', 'complete', 'withoutSuccessor'] as const)
    expect(found[kind], kind).toEqual(kinds.includes(kind) ? { count: 2, example: 't-0' } : { count: 0, example: '' });
});

test('counts a leadership as movable only if its gate is open', () => {
  const scene = sceneWith('LOST', [{}, FOLLOWS]);
  scene.addTopic('other', [{}]);
  scene.setConfig(LOSSLESS_TOPICS, 't');
  const { movable, closed } = surveyOf(scene);
  expect([movable, closed.list]).toEqual([1, closedBy('LOSSLESS').closed.list]);
});

test('puts a demoted successor last, and takes none with a symptom', () => {
  const scene = new SickScene([{ replicas: [1, 2, 3, 4, 5] }], { size: 6 });
  scene.write({ kind: 'BrokerDemotion', brokerId: 3, demotion: { by: 'OPERATOR', reason: '', sinceTimestampMs: 0 } });
  scene.examine(report(4, { disks: [append(0, { slowForMs: 5_000 })] }));
  scene.sideline(finding('UNREACHABLE'));
  expect(new SickReplicas(scene.decision, 1).successorsAt(0)).toEqual([2, 5, 3]);
});

test('does not count on a sidelined broker that has just woken up', () => {
  const scene = sceneWith('FROZEN', [{ isr: [1, 2] }]);
  scene.caseOf(1).update(null, 1, scene.now);
  expect(surveyOf(scene)).toMatchObject({ needing: ONE_PARTITION, movable: 1 });
});

test('a fencing takes the broker out wherever another leads, and repeats the ISRs that it is not in', () => {
  const scene = sceneWith('LOST', [
    { isr: [1, 2] },
    FOLLOWS,
    { ...FOLLOWS, isr: [2, 3] },
    { isr: [1] },
    OFFLINE,
    { leader: -1, isr: [2] },
    { replicas: [0, 1], isr: [0] },
  ]);
  const { endOffset, nowMs, state, context } = scene;
  expect(take(scene, 'fence')).toEqual([5]);
  expect(scene.layout).toEqual(['2: 2', '2: 2,3', '2: 2,3', '1: 1', '-1: 1', '-1: 2', '0: 0']);
  expect(scene.layout.map((_, row) => state.partitions.partitionEpochOf(row))).toEqual([1, 1, 1, 0, 0, 0, 1]);
  expect(scene.broker(1).fenced).toBe(true);
  expect(scene.caseOf(1).removal).toMatchObject({ changedMs: nowMs, changeOffset: endOffset });
  expect(context.sessions.get(1)?.fencing).toMatchObject({ cause: 'sick', sinceMs: nowMs - 3_000 });
  expect([context.departures.dueMs, context.departures.isInHeadStart(1)]).toEqual([nowMs + 500, false]);
});

test('a move changes only leaderships, and leaves the broker in an ISR that needs it', () => {
  const scene = sceneWith('UNREACHABLE', [{}, { isr: [1, 2] }, FOLLOWS, { ...FOLLOWS, isr: [2, 3] }]);
  expect(take(scene, 'move')).toEqual([2]);
  expect(scene.layout).toEqual(['2: 2,3', '2: 1,2', '2: 1,2,3', '2: 2,3']);
});

test('a move from a fenced broker takes it out of the ISRs too, but not where it leads a lossless topic', () => {
  const scene = sceneWith('UNREACHABLE', [{ isr: [1, 2] }, FOLLOWS]);
  scene.addTopic('lossless', [{}]);
  scene.setConfig(LOSSLESS_TOPICS, 'lossless');
  scene.fence(1);
  take(scene, 'move');
  expect(scene.layout).toEqual(['2: 2', '2: 2,3', '1: 1,2,3']);
});

test('writes nothing if a partition has come to need the broker', () => {
  expect(take(sceneWith('UNREACHABLE', [{ isr: [1, 2] }]), 'fence')).toEqual([]);
});

describe('while brokers 1 and 2 cannot connect to each other', () => {
  function cutWith(symptom: Symptom): SickScene {
    const scene = sceneWith(symptom, [{}, FOLLOWS, { replicas: [3, 1, 2] }, { isr: [1, 2] }]);
    scene.store(
      report(1, { brokers: [unreachable(2), sighting(3)] }),
      report(2, { brokers: [unreachable(1), sighting(3)] }),
    );
    return scene;
  }

  test('a survey counts the partitions that a change would help, and no leadership to move', () => {
    const found = surveyOf(cutWith('LINK_BROKEN'));
    expect([found.curable, found.movable]).toEqual([2, 0]);
  });

  test('no partition counts as curable for another symptom than a broken link', () => {
    expect(surveyOf(cutWith('UNREACHABLE')).curable).toBe(0);
  });
});

test('the delays from before an unfencing do not count against the broker', () => {
  const scene = new SickScene();
  scene.fence(1);
  for (const batch of unfencingSteps(scene.decision, scene.broker(1))) scene.write(...batch);
  scene.examine(report(2, { brokers: [unreachable(1)] }));
  expect([scene.broker(1).fenced, scene.sickness.of(1)]).toEqual([false, null]);
});
