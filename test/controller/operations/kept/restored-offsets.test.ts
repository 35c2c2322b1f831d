import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import { groupOffsets, restoredPartitions } from '../../../../src/controller/operations/kept/restored-offsets.ts';
import type { GroupOffset } from '../../../../src/schema/commands/kept-topics.ts';

/** Each offset comes from another node. The partitions 0 and 1 end at 10. */
function restored(...reported: readonly Partial<GroupOffset>[]): readonly GroupOffset[] {
  const usual = { groupId: 'a', partition: 0, offset: 1, metadata: '', committedMs: 0 };
  const facts = reported.map((fields) => ({ offsets: [{ ...usual, ...fields }], producers: [], transactions: [] }));
  return groupOffsets(
    facts,
    [0, 1].map((partition) => ({ partition, endOffset: 10 })),
  );
}

test.each([
  [
    "is later in the coordinator's log, although the group went back",
    { offset: 2, logOffset: 8 },
    { offset: 5, logOffset: 7 },
  ],
  ['is higher, if nodes of release 0.6.0 have read both', { offset: 5 }, { offset: 2 }],
])('takes the offset that %s', (_, newer, older) => {
  expect(restored(newer, older)).toMatchObject([newer]);
  expect(restored(older, newer)).toMatchObject([newer]);
});

test('sets no offset behind the end of a partition, or for a partition that is not restored', () => {
  expect(restored({ offset: 11 }, { partition: 2 })).toMatchObject([{ partition: 0, offset: 10 }]);
});

test('sorts the offsets by group, and then by partition', () => {
  const sorted = ['a', 'b'].flatMap((groupId) => [0, 1].map((partition) => ({ groupId, partition })));
  expect(restored(...sorted.toReversed())).toMatchObject(sorted);
});

test('describes the restored partitions in their order, by the logs in the ISR', () => {
  const log = {
    directoryId: ONE_UUID,
    startOffset: 2,
    endOffset: 9,
    isInSync: true,
    markerEpoch: 4,
    committedProducerIds: [],
  };
  const staged = [
    { ...log, partition: 1 },
    { ...log, partition: 0 },
    { ...log, partition: 0, endOffset: 5, isInSync: false },
  ];
  expect(restoredPartitions(staged, [1])).toEqual([
    { partition: 0, startOffset: 2, endOffset: 9, lastEpoch: 4, isExpiring: false },
    { partition: 1, startOffset: 2, endOffset: 9, lastEpoch: 4, isExpiring: true },
  ]);
});
