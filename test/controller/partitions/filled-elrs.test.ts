import { expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/controller/batch-builder.ts';
import { dropElrs, partitionWithoutEligibleLeader } from '../../../src/controller/partitions/filled-elrs.ts';
import type { MetadataRecord, PartitionChangeRecord } from '../../../src/metadata/records.ts';
import { partitionChange } from '../../fixtures/records.ts';
import { CRASHED, type Fields, LEADERLESS, RESTORED, Scene, times } from './scene.ts';

const WITH_ELR = { isr: [1], elr: [2] };

function batchesOf({ context }: Scene): readonly (readonly MetadataRecord[])[] {
  return [...dropElrs(context, new BatchBuilder(context.options))];
}

test.each<[Fields, Partial<PartitionChangeRecord>[]]>([
  [{ addingReplicas: [3] }, []],
  [RESTORED, []],
  [WITH_ELR, [{ elr: [] }]],
  [{ ...CRASHED, elr: [2, 3] }, [{ isr: [2], elr: [], lastKnownElr: [] }]],
  [CRASHED, [{ isr: [1], lastKnownElr: [], leaderRecoveryState: 'RECOVERING' }]],
  [{ ...CRASHED, leaderRecoveryState: 'RECOVERING' }, [{ isr: [1], lastKnownElr: [] }]],
])('turning ELR off changes %j by %j', (fields, changes) => {
  const scene = new Scene({ hasElr: true }, fields);
  expect(batchesOf(scene).flat()).toEqual(
    changes.map((change) => partitionChange({ topicId: scene.topic().id, ...change })),
  );
});

test('turning ELR off reaches every live partition, in several batches', () => {
  const scene = new Scene({ options: { maxBatchOffsets: 8 } }, ...times(3, WITH_ELR)).add('u', ...times(10, WITH_ELR));
  expect(batchesOf(scene.remove('t')).map(({ length }) => length)).toEqual([8, 2]);
});

test('turning ELR off pauses after the rows of each step, also if they need no change', () => {
  expect(batchesOf(new Scene({ options: { maxScanRowsPerStep: 8 } }, ...times(6)))).toEqual([[], [], []]);
});

test('a partition that has an ISR, or is deleted, does not lack an eligible leader', () => {
  const scene = new Scene({}, {}, LEADERLESS).add('u', { leader: -1, isr: [] });
  expect(partitionWithoutEligibleLeader(scene.state)).toBe('u-0');
  expect(partitionWithoutEligibleLeader(scene.remove('u').state)).toBeNull();
});
