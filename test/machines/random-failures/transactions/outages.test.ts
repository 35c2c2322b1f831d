import { describe, expect, test } from 'vitest';
import type { SingleRecord } from '../../../../src/metadata/record-types.ts';
import { findOutages } from './outages.ts';

/** The records have only the fields that matter here. */
const record = (fields: object): SingleRecord => fields as SingleRecord;
const topicId = 'id';
const change = (leader: number | null, isr: readonly number[] | null = null): SingleRecord =>
  record({ kind: 'PartitionChange', topicId, partition: 2, leader, isr });
const broker = (brokerId: number, fenced: boolean | null, inControlledShutdown: true | null = null): SingleRecord =>
  record({ kind: 'BrokerRegistrationChange', brokerId, fenced, inControlledShutdown });
const START = [
  ...[1, 2, 3].map((id) => broker(id, false)),
  record({ kind: 'Topic', topicId, name: 'mixed' }),
  record({ kind: 'Partition', topicId, partition: 2, leader: 1, isr: [1, 2, 3] }),
];

/** The batches are a second apart. */
const outagesAfter = (...batches: readonly SingleRecord[][]): ReturnType<typeof findOutages> =>
  findOutages([START, ...batches].map((records, at) => ({ atMs: 1000 * at, epoch: 1, records })));

describe('the outages in a metadata log', () => {
  test('leave out a change from one leader to another', () => {
    expect(outagesAfter([change(2, [2, 3]), broker(1, true)])).toEqual([]);
  });

  test('last until the next leader, and name the replicas that could have led', () => {
    expect(outagesAfter([change(-1), broker(1, true)], [change(null, [2, 3])], [change(-1)], [change(2)])).toEqual([
      { partition: 'mixed-2', fromMs: 1000, toMs: 4000, isr: [1, 2, 3], candidates: [2, 3] },
    ]);
  });

  test.each<[string, SingleRecord]>([
    ['is fenced', broker(1, true)],
    ['shuts down', broker(1, null, true)],
    ['registers again', record({ kind: 'RegisterBroker', brokerId: 1, fenced: true, inControlledShutdown: false })],
  ])('have no candidate if the last in-sync replica %s', (_, end) => {
    expect(outagesAfter([change(null, [1])], [change(-1, []), end])).toEqual([
      { partition: 'mixed-2', fromMs: 2000, toMs: Number.POSITIVE_INFINITY, isr: [1], candidates: [] },
    ]);
  });

  test('keep a candidate that is fenced only later', () => {
    const outages = outagesAfter([change(null, [1])], [change(-1)], [broker(1, true)]);
    expect(outages.map(({ candidates }) => candidates)).toEqual([[1]]);
  });
});
