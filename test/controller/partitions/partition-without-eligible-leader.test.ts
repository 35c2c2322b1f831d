import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { partitionWithoutEligibleLeader } from '../../../src/controller/partitions/filled-elrs.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { partitionRecord } from '../../fixtures/records.ts';

const PARTITION: PartitionRecord = partitionRecord({
  replicas: [1, 2],
  directories: [ONE_UUID, ONE_UUID],
  isr: [],
  leader: -1,
  leaderEpoch: 3,
  partitionEpoch: 5,
});

test.each([
  ['reports a partition that has no replica known to be complete', {}, 't-0'],
  ['does not report a partition that has an eligible leader replica', { elr: [2] }, null],
  ['does not report a partition that has a last known leader', { lastKnownElr: [1] }, null],
  ['does not report a partition that has an in-sync replica', { isr: [1], leader: 1 }, null],
])('%s', (_what, content, found) => {
  const state = new MetadataState();
  state.apply({ kind: 'FeatureLevel', name: 'eligible.leader.replicas.version', level: 1 }, 0);
  state.apply({ kind: 'Topic', name: 't', topicId: ONE_UUID }, 1);
  state.apply({ ...PARTITION, ...content }, 2);
  expect(partitionWithoutEligibleLeader(state)).toBe(found);
});
