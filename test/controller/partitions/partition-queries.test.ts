/** The queries that scan partitions: their order, their limits and their steps. */
import { describe, expect, test } from 'vitest';
import { describeStopImpact } from '../../../src/controller/partitions/describe-stop-impact.ts';
import { listPartitionReassignments } from '../../../src/controller/partitions/list-partition-reassignments.ts';
import { type QuerySteps, runToEnd } from '../../../src/controller/query-steps.ts';
import type { ListPartitionReassignmentsCommand } from '../../../src/schema/commands/commands.ts';
import { Scene, times } from './scene.ts';

const pausesOf = (steps: QuerySteps): number => [...steps].filter((part) => part === null).length;

describe('the list of reassignments', () => {
  const MOVING = { addingReplicas: [3] };
  const list = ({ context }: Scene, topics: ListPartitionReassignmentsCommand['topics'] = null): QuerySteps =>
    listPartitionReassignments(context, { kind: 'ListPartitionReassignments', topics });

  test('has each named partition that is moving once, in ascending order', () => {
    const scene = new Scene({}, MOVING, MOVING, MOVING, {});
    expect(runToEnd(list(scene, [{ name: 't', partitions: [9, 3, 2, 0, 2] }]))).toMatchObject({
      topics: [{ name: 't', partitions: [{ partition: 0 }, { partition: 2 }] }],
    });
  });

  test('has no deleted topic', () => {
    expect(runToEnd(list(new Scene({}, MOVING).add('u', MOVING).remove('t')))).toMatchObject({
      topics: [{ name: 'u' }],
    });
  });

  test.each([
    [100, { code: 'MESSAGE_TOO_LARGE' }],
    [150, { topics: [{}] }],
  ])('counts a name of 100 letters and each partition once against a limit of %i bytes', (maxResponseBytes, result) => {
    const name = 'n'.repeat(100);
    const scene = new Scene({ options: { maxResponseBytes } }).add(name, ...times(3, MOVING));
    expect(runToEnd(list(scene, Array(5).fill({ name, partitions: [0, 1, 2] })))).toMatchObject(result);
  });

  test('pauses while it searches, and more often if it also describes', () => {
    const named = [{ name: 't', partitions: [0, 1, 2, 3, 4, 5, 6, 7] }];
    const given = { options: { maxScanRowsPerStep: 4_000 } };
    expect([{}, MOVING].map((fields) => pausesOf(list(new Scene(given, ...times(8, fields)), named)))).toEqual([1, 3]);
  });
});

describe('the impact of a stop', () => {
  const SINGLE = { replicas: [1] };
  const NOTHING_LASTING = { withoutSpare: 0, losingSeveral: 0 };
  const impact = ({ context }: Scene, ...brokerIds: number[]): QuerySteps =>
    describeStopImpact(context, { kind: 'DescribeStopImpact', brokerIds, brokerMinInsyncReplicas: 0 });

  test('lists live topics and their partitions in ascending order', () => {
    const scene = new Scene({}, SINGLE, SINGLE).add('z', SINGLE).add('a', SINGLE).remove('t');
    // The next partition gets a row of the deleted topic.
    scene.state.releaseStable(scene.context.nextOffset);
    expect(runToEnd(impact(scene.add('z', SINGLE), 1))).toMatchObject({
      topics: [{ name: 'a' }, { name: 'z', offline: { examples: [0, 1] } }],
    });
  });

  test('leaves out partitions that are harmed by other brokers, also beside one on the stopping broker', () => {
    const scene = new Scene({ stopping: [2] }, { replicas: [2] }, { replicas: [1, 3] });
    expect(runToEnd(impact(scene, 0, 1))).toMatchObject({ topics: [] });
  });

  test('is not lasting if the remaining replica only has to catch up', () => {
    const result = runToEnd(impact(new Scene({}, { isr: [1, 2] }, { replicas: [1, 4] }), 1, 2));
    expect(result).toMatchObject({ topics: [{ offline: { count: 1, withoutSpare: 0 } }] });
    expect(result).toHaveProperty('lastingOffline', NOTHING_LASTING);
  });

  test('counts only the replicas that a partition has when broker 0 stops', () => {
    const scene = new Scene({ stopping: [2] }, { replicas: [0] }, { replicas: [2] }).register(0);
    expect(runToEnd(impact(scene, 0))).toMatchObject({ offlinePartitions: 1, lastingOffline: { withoutSpare: 1 } });
  });

  test('is found in steps', () => {
    expect(pausesOf(impact(new Scene({ options: { maxScanRowsPerStep: 32 } }, ...times(5)), 1))).toBe(2);
  });
});
