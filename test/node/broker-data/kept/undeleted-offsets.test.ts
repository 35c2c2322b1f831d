import { expect, test } from 'vitest';
import { type Uuid, uuidToBytes, ZERO_UUID } from '../../../../src/base/uuid.ts';
import { BatchWriter, HEADER_BYTES } from '../../../../src/net/kafka/log/batch.ts';
import { findUndeletedOffsets } from '../../../../src/node/broker-data/kept/undeleted-offsets.ts';
import { deleted, NEW_ID, newDirectory, OLD_ID, writeFolder } from './broker-folders.ts';

const LENGTH_AT = 8;
/** A group's commit for the topic with this id; null: a tombstone. */
type Entry = readonly [groupId: string, topicId: Uuid | null, topic?: string];

/** The committed offset is also its place in the log. The checksum is wrong. */
function batchOf([groupId, topicId, topic = 'orders']: Entry, baseOffset: number): Buffer {
  const zeros = (count: number): number[] => Array(count).fill(0);
  const text = (value: string): number[] => [0, value.length, ...Buffer.from(value)];
  const sized = (bytes: readonly number[]): number[] => [(2 * bytes.length) | 0x80, bytes.length >> 6, ...bytes];
  const key = [0, 1, ...text(groupId), ...text(topic), ...zeros(4)];
  const value = topicId && [
    0,
    4,
    ...zeros(7),
    baseOffset,
    ...zeros(4),
    1,
    ...zeros(8),
    1,
    0,
    16,
    ...uuidToBytes(topicId),
  ];
  const record = sized([...zeros(3), ...sized(key), ...(value === null ? [1] : sized(value)), 0]);
  const writer = new BatchWriter({ baseOffset, epoch: 4, appendTimeMs: 0, control: false });
  writer.add(() => undefined);
  const bytes = Buffer.from([...writer.finish().subarray(0, HEADER_BYTES), ...record]);
  bytes.writeInt32BE(bytes.length - LENGTH_AT - 4, LENGTH_AT);
  return bytes;
}

/** Takes the records before the mark of the deletion, and those after it. */
function find(before: readonly Entry[], after: readonly Entry[]): readonly string[] {
  const dir = newDirectory();
  writeFolder(dir, '__consumer_offsets-0', { segments: [[...before, ...after].map(batchOf)] });
  const marks = { offsets: [before.length], transactions: [] };
  const { offsets, isInDoubt } = findUndeletedOffsets([dir], deleted('orders'), marks);
  return [...offsets.map(({ groupId, offset }) => `${groupId} ${offset}`), ...(isInDoubt ? ['doubt'] : [])];
}

const OWN: Entry = ['a', OLD_ID];
const WITHOUT_ID: Entry = ['b', ZERO_UUID];
const TOMBSTONE: Entry = ['a', null];

test('finds the last offset of each group that has no tombstone', () => {
  expect(find([OWN, WITHOUT_ID], [OWN, ['a', null, 'other']])).toEqual(['a 2', 'b 1']);
});

test('leaves out an offset that was deleted earlier, and one of an earlier topic', () => {
  expect(find([OWN, TOMBSTONE, ['b', NEW_ID]], [])).toEqual([]);
});

test('takes nothing from a coordinator that has written its tombstones', () => {
  expect(find([OWN], [TOMBSTONE, WITHOUT_ID])).toEqual([]);
});

test('doubts an offset that a later topic may have written or replaced', () => {
  expect([find([], [WITHOUT_ID]), find([OWN], [['a', NEW_ID]])]).toEqual([['doubt'], ['doubt']]);
});

test('decodes no batch that lacks the name of the topic', () => {
  const dir = newDirectory();
  const undecodable = batchOf(['b', OLD_ID, 'other'], 1).fill(0xff, HEADER_BYTES);
  writeFolder(dir, '__consumer_offsets-0', { segments: [[batchOf(OWN, 0), undecodable]] });
  const { offsets } = findUndeletedOffsets([dir], deleted('orders'), { offsets: [2], transactions: [] });
  expect(offsets.map(({ groupId }) => groupId)).toEqual(['a']);
});
