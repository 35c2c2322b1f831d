/** The commands that change partitions: ISR changes, reassignments and elections. */
import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../../src/controller/outcome.ts';
import { alterPartition } from '../../../src/controller/partitions/alter-partition.ts';
import { alterPartitionReassignments } from '../../../src/controller/partitions/alter-partition-reassignments.ts';
import { electLeaders } from '../../../src/controller/partitions/elect-leaders.ts';
import { totalOffsetSpan } from '../../../src/metadata/records.ts';
import type { ElectionType, ElectLeadersCommand } from '../../../src/schema/commands/commands.ts';
import { type Fields, type Given, LEADERLESS, Scene, times } from './scene.ts';

function changeIsr(scene: Scene, indexes: readonly number[], isr: readonly number[] = [2]): Outcome {
  const { leader, topicId, leaderRecoveryState } = scene.partition();
  const newIsr = isr.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
  const partitions = indexes.map((partition) => ({
    partition,
    leaderEpoch: 0,
    partitionEpoch: 0,
    newIsr,
    leaderRecoveryState,
  }));
  const { brokerId, brokerEpoch } = scene.broker(leader);
  return alterPartition(scene.context, {
    kind: 'AlterPartition',
    brokerId,
    brokerEpoch,
    topics: [{ topicId, partitions }],
  });
}

function reassign(scene: Scene, indexes: readonly number[], replicas: readonly number[] | null = [2, 3, 4]): Outcome {
  const topics = [{ name: 't', partitions: indexes.map((partition) => ({ partition, replicas })) }];
  return alterPartitionReassignments(scene.context, {
    kind: 'AlterPartitionReassignments',
    topics,
    allowReplicationFactorChange: true,
  });
}

function elect(scene: Scene, indexes: readonly number[], electionType: ElectionType = 'PREFERRED'): Outcome {
  const partitions = indexes.map((partition) => ({ topic: 't', partition }));
  return electLeaders(scene.context, { kind: 'ElectLeaders', electionType, partitions });
}

/** 0 is a pause. */
function batchSizes(outcome: Outcome): readonly number[] {
  if (outcome.kind === 'failed') return expect.unreachable(outcome.failure.message);
  return (outcome.kind === 'records' ? [outcome.records] : [...outcome.steps]).map(totalOffsetSpan);
}

const upTo = (count: number): number[] => [...Array(count).keys()];

describe.each([
  ['an ISR change', changeIsr],
  ['a reassignment', reassign],
  ['an election', elect],
])('%s', (_, decide) => {
  test('changes a partition once if the request names it twice', () => {
    const scene = new Scene({}, { leader: 2 });
    expect(JSON.stringify(scene.perform(decide(scene, [0, 0])))).toMatch(/INVALID_REQUEST.* twice/);
    expect(scene.partition().partitionEpoch).toBe(1);
  });

  test('fills its batches, and pauses once in 500 partitions even if most do not exist', () => {
    const scene = new Scene({ options: { maxBatchOffsets: 8 } }, ...times(20, { leader: 2 }));
    expect(batchSizes(decide(scene, upTo(500)))).toEqual([8, 8, 0, 4]);
  });
});

describe('an ISR change', () => {
  test.each<[Given, Fields, number[], RegExp]>([
    [{ unregistered: [2] }, { isr: [1] }, [1, 2], /INELIGIBLE_REPLICA.*it is not registered/],
    [{ stopping: [2] }, { isr: [1] }, [1, 2], /INELIGIBLE_REPLICA.*it is shutting down/],
    [{}, { isr: [1], leaderRecoveryState: 'RECOVERING' }, [1], /"leaderRecoveryState":"RECOVERING"/],
    [{ failedDisk: [1] }, {}, [1], /NEW_LEADER_ELECTED.* to no broker/],
    [
      {},
      { replicas: [1, 0], isr: [1], addingReplicas: [0], removingReplicas: [1] },
      [1, 0],
      /NEW_LEADER_ELECTED.* to broker 0/,
    ],
  ])('with %j of %j to %j has the result %s', (given, fields, isr, result) => {
    const scene = new Scene(given, fields).register(0);
    expect(JSON.stringify(scene.perform(changeIsr(scene, [0], isr)))).toMatch(result);
  });

  test('of partitions in any order is one bulk record', () => {
    expect(changeIsr(new Scene({}, ...times(4)), [2, 3, 0, 1], [1])).toMatchObject({
      records: [{ kind: 'PartitionChanges' }],
    });
  });
});

describe('a reassignment', () => {
  test('lists the added replicas in ascending order, and notes that a client has placed them', () => {
    const scene = new Scene({}, { replicas: [1] });
    scene.perform(reassign(scene, [0], [4, 2]));
    expect(scene.partition()).toMatchObject({ replicas: [4, 2, 1], addingReplicas: [2, 4] });
    expect([2, 3, 4].filter((id) => scene.otherMovers.hasPlaced(id))).toEqual([2, 4]);
  });

  test('back to the old replicas keeps the added one while no other is in sync', () => {
    const scene = new Scene({}, { leader: 3, isr: [3], addingReplicas: [3], removingReplicas: [3] });
    scene.perform(changeIsr(scene, [0], [3]));
    expect(scene.partition()).toMatchObject({ replicas: [1, 2, 3], leader: 3 });
  });

  test('is cancelled without an unclean election while the complete replica is away', () => {
    const scene = new Scene({ fenced: [1] }, { ...LEADERLESS, addingReplicas: [3] });
    scene.perform(reassign(scene, [0], null));
    expect(scene.partition()).toMatchObject({ replicas: [1, 2], leader: -1, isr: [1] });
  });
});

describe('an election', () => {
  test.each<[ElectionType, Given, Fields, number, string]>([
    ['UNCLEAN', { isNative: true, fenced: [1] }, LEADERLESS, 2, '"failure":null'],
    ['UNCLEAN', { fenced: [0], options: { requestsLogEnds: false } }, { replicas: [0, 1] }, 1, '"failure":null'],
    ['UNCLEAN', {}, { replicas: [0, 1] }, 0, 'needs no election: broker 0 leads'],
    ['PREFERRED', { sick: [1] }, { leader: 2, isr: [2] }, 2, 'not in the ISR (2)'],
    ['PREFERRED', {}, { ...LEADERLESS, leaderRecoveryState: 'RECOVERING' }, -1, 'must wait until the logs'],
  ])('of the type %s with %j and %j ends with the leader %i', (type, given, fields, leader, result) => {
    const scene = new Scene(given, fields).register(0);
    expect(JSON.stringify(scene.perform(elect(scene, [0], type)))).toContain(result);
    expect(scene.partition().leader).toBe(leader);
  });

  test.each<[string, ElectLeadersCommand['partitions']]>([
    ['all partitions of topics that grew in turn', null],
    ['partitions in any order', [1, 0].flatMap((partition) => ['u', 't'].map((topic) => ({ topic, partition })))],
  ])('for %s is one bulk record', (_, partitions) => {
    const scene = new Scene();
    for (const name of 'tutu') scene.add(name, { leader: 2 });
    expect(electLeaders(scene.context, { kind: 'ElectLeaders', electionType: 'PREFERRED', partitions })).toMatchObject({
      records: [{ kind: 'PartitionChanges', partitions: Int32Array.of(0, 1, 0, 1) }],
    });
  });
});
