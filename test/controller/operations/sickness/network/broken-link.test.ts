/** What becomes of each partition at a broken link. Broker 1 is the end that is blamed. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../../src/base/lossless-topics.ts';
import { cureSteps } from '../../../../../src/controller/operations/sickness/sick-changes.ts';
import { TRANSACTIONS_TOPIC } from '../../../../../src/metadata/partitions/transaction-log.ts';
import { append, finding, report, sighting, unreachable } from '../evidence.ts';
import { SickScene } from '../scene.ts';

/** The first broker cannot connect to the second. */
type Failure = readonly [from: number, to: number];

const IDS = [1, 2, 3, 4, 5];

function cutBetween(one: number, other: number): readonly Failure[] {
  return [
    [one, other],
    [other, one],
  ];
}

function reaches(failures: readonly Failure[], fromId: number, toId: number): boolean {
  return !failures.some(([from, to]) => from === fromId && to === toId);
}

function cure(scene: SickScene, failures: readonly Failure[] = cutBetween(1, 2)): void {
  scene.setConfig(EARLY_FAILOVER_TOPICS, '*');
  const sick = scene.sideline(finding('LINK_BROKEN'));
  for (const { brokerId: nodeId } of scene.state.brokers.all()) {
    const brokers = IDS.map((id) => (reaches(failures, nodeId, id) ? sighting(id) : unreachable(id)));
    scene.store(report(nodeId, { brokers, canLockOut: true }));
  }
  scene.write(...[...cureSteps(scene.decision, sick)].flat());
}

describe('between brokers 1 and 2', () => {
  test('each end keeps its leadership, and drops the other end in a new leader epoch', () => {
    const scene = new SickScene([{}, { replicas: [2, 1, 3] }]);
    cure(scene);
    expect(scene.layout).toEqual(['1: 1,3', '2: 2,3']);
    expect(scene.state.partitions.leaderEpochOf(0)).toBe(1);
    expect(scene.state.partitions.leaderEpochOf(1)).toBe(1);
  });

  test.each([
    ['whose leader reaches both ends', { replicas: [3, 1, 2] }],
    ['in which the other end is not in sync', { isr: [1, 3] }],
    ['that would fall below its minimum', { isr: [1, 2] }],
    ['without a leader', { leader: -1, isr: [1] }],
  ])('a partition %s does not change', (_, partition) => {
    const scene = new SickScene([partition]);
    cure(scene);
    expect(scene.state.partitions.partitionEpochOf(0)).toBe(0);
  });

  test('a follower that can connect to its leader stays, although the leader cannot connect to it', () => {
    const scene = new SickScene([{}, { replicas: [2, 1, 3] }]);
    cure(scene, [[2, 1]]);
    expect(scene.layout).toEqual(['1: 1,3', '2: 1,2,3']);
  });

  test('a partition stays as it is if no probe shows the links of its third replica', () => {
    const scene = new SickScene([{}]);
    const sick = scene.sideline(finding('LINK_BROKEN'));
    scene.store(report(1, { brokers: [unreachable(2)] }));
    scene.store(report(2, { brokers: [unreachable(1)] }));
    scene.store(report(3, { brokers: [] }));
    expect([...cureSteps(scene.decision, sick)].flat()).toEqual([]);
  });

  test('a coordinator of transactions moves to a replica that reaches both ends, while other leaders stay', () => {
    const scene = new SickScene([{}]);
    scene.addTopic(TRANSACTIONS_TOPIC, [{}, { replicas: [2, 1, 3] }]);
    cure(scene);
    expect(scene.layout).toEqual(['1: 1,3', '3: 1,2,3', '3: 1,2,3']);
  });

  test('a coordinator of transactions only drops a follower if no replica reaches both ends', () => {
    const scene = new SickScene();
    scene.addTopic(TRANSACTIONS_TOPIC, [{}]);
    cure(scene, [...cutBetween(1, 2), ...cutBetween(3, 2)]);
    expect(scene.layout).toEqual(['1: 1,3']);
  });

  test('a partition that needs all three replicas moves to the one that reaches both ends', () => {
    const scene = new SickScene([{}, { replicas: [2, 1, 3] }], { minInsyncReplicas: 3 });
    cure(scene);
    expect(scene.layout).toEqual(['3: 1,2,3', '3: 1,2,3']);
  });

  test('a lossless topic never moves, also if only a move would help', () => {
    const scene = new SickScene([{}, { replicas: [2, 1, 3] }], { minInsyncReplicas: 3 });
    scene.setConfig(LOSSLESS_TOPICS, 't');
    cure(scene);
    expect(scene.layout).toEqual(['1: 1,2,3', '2: 1,2,3']);
  });

  test('a lossless topic drops a follower like any other', () => {
    const scene = new SickScene([{}]);
    scene.setConfig(LOSSLESS_TOPICS, 't');
    cure(scene);
    expect(scene.layout).toEqual(['1: 1,3']);
  });

  test('no leadership moves to a broker with a symptom', () => {
    const scene = new SickScene([{}], { minInsyncReplicas: 3, size: 6 });
    scene.examine(report(3, { disks: [append(0, { slowForMs: 5_000 })] }));
    cure(scene);
    expect(scene.layout).toEqual(['1: 1,2,3']);
  });

  test('only a move of a leadership starts the time in which connections are reset', () => {
    const dropping = new SickScene([{}]);
    cure(dropping);
    expect(dropping.caseOf(1).removal.changedMs).toBe(Number.NEGATIVE_INFINITY);
    const moving = new SickScene([{}], { minInsyncReplicas: 3 });
    cure(moving);
    expect(moving.caseOf(1).removal.changedMs).toBe(moving.nowMs);
  });
});

test('no leadership moves across the cut, although the other side has enough replicas', () => {
  const scene = new SickScene([{}]);
  cure(scene, [...cutBetween(1, 2), ...cutBetween(1, 3)]);
  expect(scene.layout).toEqual(['1: 1,2,3']);
});

test('a partition that waits only because of a link between two other brokers is left to their case', () => {
  const scene = new SickScene([{ replicas: [3, 4, 1] }], { size: 4 });
  cure(scene, [...cutBetween(1, 2), ...cutBetween(3, 4)]);
  expect(scene.layout).toEqual(['3: 1,3,4']);
});

describe('for any placement, ISR, minimum and failures', () => {
  const PAIRS = IDS.flatMap((from) => IDS.filter((to) => to !== from).map((to): Failure => [from, to]));
  const anyCase = fc.shuffledSubarray(IDS, { minLength: 2 }).chain((replicas) =>
    fc.record({
      replicas: fc.constant(replicas),
      isr: fc.shuffledSubarray(replicas, { minLength: 2 }),
      minimum: fc.integer({ min: 1, max: replicas.length }),
      failures: fc.subarray(PAIRS, { maxLength: 10 }),
      topic: fc.constantFrom('orders', TRANSACTIONS_TOPIC),
    }),
  );

  test('a partition changes only if that makes it take acks=all, and its new leader has reached the old one', async () => {
    let moves = 0;
    const property = fc.property(anyCase, ({ replicas, isr, minimum, failures, topic }) => {
      const scene = new SickScene([], { size: IDS.length, minInsyncReplicas: minimum });
      const { partitions } = scene.state;
      const takesWrites = (): boolean => {
        const inSync = partitions.isrOf(0);
        return inSync.length >= minimum && inSync.every((id) => reaches(failures, id, partitions.leaderOf(0)));
      };
      scene.addTopic(topic, [{ replicas, isr, leader: isr[0] ?? 0 }]);
      const oldLeader = partitions.leaderOf(0);
      const tookWrites = takesWrites();
      cure(scene, failures);
      if (partitions.partitionEpochOf(0) === 0) return;
      expect(tookWrites).toBe(false);
      expect(takesWrites()).toBe(true);
      expect(reaches(failures, partitions.leaderOf(0), oldLeader)).toBe(true);
      expect(isr).toEqual(expect.arrayContaining([...partitions.isrOf(0)]));
      expect(partitions.leaderEpochOf(0)).toBe(1);
      if (partitions.leaderOf(0) !== oldLeader) moves++;
    });
    await fc.assert(property, { numRuns: 1_000 });
    expect(moves).toBeGreaterThan(0);
  });
});
