import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { partitionWithoutAnyone } from '../../../src/controller/partitions/filled-elrs.ts';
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
  ['nobody has every record for sure: is named', {}, 't-0'],
  ['an eligible replica: is none', { elr: [2] }, null],
  ['a last leader: is none', { lastKnownElr: [1] }, null],
  ['a replica in sync: is none', { isr: [1], leader: 1 }, null],
])('partition without anyone: %s', (_what, content, found) => {
  const state = new MetadataState();
  state.apply({ kind: 'FeatureLevel', name: 'eligible.leader.replicas.version', level: 1 }, 0);
  state.apply({ kind: 'Topic', name: 't', topicId: ONE_UUID }, 1);
  state.apply({ ...PARTITION, ...content }, 2);
  expect(partitionWithoutAnyone(state)).toBe(found);
});
