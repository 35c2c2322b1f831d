/** Large messages are read and written in steps, with the same result as in one. */
import { expect, test } from 'vitest';
import type { Pausing } from '../../../../src/base/collections/steps.ts';
import { converted } from '../../../../src/net/kafka/wire/coder.ts';
import {
  decodeRequestInSteps,
  decodeResponse,
  encodeRequest,
  encodeResponseInSteps,
} from '../../../../src/net/kafka/wire/frames.ts';

const NUMBERS = Array.from({ length: 9_001 }, (_, n) => n);
/** So the steps end within a topic, within a partition, and between topics. */
const TOPICS = [
  { name: 'wide', partitions: NUMBERS.map((partitionIndex) => ({ partitionIndex, replicas: [1, 2] })) },
  ...NUMBERS.map((n) => ({ name: `t${n}`, partitions: [] })),
];
const REQUEST = encodeRequest('AlterPartitionReassignments', 0, 7, 'a client', { timeoutMs: 5, topics: TOPICS });

function counted<T>(work: Pausing<T>): { readonly pauses: number; readonly result: T } {
  for (let pauses = 0; ; pauses++) {
    const step = work.next();
    if (step.done === true) return { pauses, result: step.value };
  }
}

test('reads a large request in steps, also within one of its items', () => {
  const { pauses, result } = counted(decodeRequestInSteps(REQUEST, null));
  expect(pauses).toBe(9);
  expect(result).toMatchObject({
    isWhole: true,
    request: { clientId: 'a client', body: { timeoutMs: 5, topics: TOPICS } },
  });
});

test('counts an item once against the limit, however many steps it takes', () => {
  const isWholeWith = (items: number): boolean =>
    counted(decodeRequestInSteps(REQUEST, { items, elements: 100_000, textBytes: 1e6 })).result.isWhole;
  expect([isWholeWith(TOPICS.length), isWholeWith(TOPICS.length - 1)]).toEqual([true, false]);
});

test('names the field of a large request that is cut off', () => {
  expect(() => counted(decodeRequestInSteps(REQUEST.subarray(0, -3), null))).toThrow('field topics[9001]');
});

test('writes a large response in steps, and converts each item once', () => {
  let conversions = 0;
  const responses = converted(TOPICS, ({ name, partitions }) => {
    conversions++;
    return {
      name,
      partitions: converted(partitions, ({ partitionIndex }) => ({ partitionIndex, errorCode: 0, errorMessage: null })),
    };
  });
  const fields = { errorCode: 0, errorMessage: null, responses };
  const { pauses, result } = counted(encodeResponseInSteps('AlterPartitionReassignments', 0, 7, fields));
  expect([pauses, conversions]).toEqual([4, TOPICS.length]);
  const { body } = decodeResponse('AlterPartitionReassignments', 0, result);
  expect(body.responses.map(({ name }) => name)).toEqual(TOPICS.map(({ name }) => name));
  expect(body.responses[0]?.partitions.map(({ partitionIndex }) => partitionIndex)).toEqual(NUMBERS);
});
