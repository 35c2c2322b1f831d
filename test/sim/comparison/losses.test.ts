import { expect, test } from 'vitest';
import type { Outcome } from '../sickness/messages.ts';
import { type PlannedTopic, SHAPES, topicOf } from '../sickness/topics.ts';
import { extraHarm } from './losses.ts';

const ACKS_1 = topicOf('acks1', SHAPES[0]);
const NOT_NAMED = { earlyTopics: [], readFault: null };
const ALL_NAMED = { earlyTopics: ['*'], readFault: null };

function runOf(topic: PlannedTopic, parts: Partial<Outcome> = {}): ReadonlyMap<string, Outcome> {
  return new Map([['one-0', { topic, lost: [], stranded: [], storedTwice: [], returnsMs: [], ...parts }]]);
}

function sentAt(sentMs: number): Outcome['lost'] {
  return [{ sentMs, storedMs: [sentMs] }];
}

test.each(['lost', 'stranded', 'storedTwice'] as const)(
  'a message that is %s counts unless the twin does the same to that very message',
  (harm) => {
    const topic = topicOf('acksAll', SHAPES[0]);
    const on = runOf(topic, { [harm]: sentAt(100) });
    expect(extraHarm(harm, NOT_NAMED, on, runOf(topic, { [harm]: sentAt(200) }))).toContain(
      'from 100 ms, 1 messages of one-0',
    );
    expect(extraHarm(harm, NOT_NAMED, on, on)).toBeNull();
  },
);

test('a return may cost the messages in flight only if the twin has a return too', () => {
  const twin = runOf(ACKS_1, { returnsMs: [9_000] });
  const on = runOf(ACKS_1, { lost: sentAt(4_900), returnsMs: [5_000] });
  expect(extraHarm('lost', NOT_NAMED, on, twin)).toBeNull();
  expect(extraHarm('lost', NOT_NAMED, on, runOf(ACKS_1))).not.toBeNull();
  expect(extraHarm('lost', NOT_NAMED, runOf(ACKS_1, { lost: sentAt(4_000), returnsMs: [5_000] }), twin)).not.toBeNull();
  expect(
    extraHarm('lost', NOT_NAMED, runOf(ACKS_1, { lost: sentAt(4_900), returnsMs: [2_000, 5_000] }), twin),
  ).not.toBeNull();
});

test('naming a topic excuses its losses, but not if it is lossless or they have acks=all', () => {
  const check = (topic: PlannedTopic): string | null =>
    extraHarm('lost', ALL_NAMED, runOf(topic, { lost: sentAt(100) }), runOf(topic));
  expect(check(ACKS_1)).toBeNull();
  expect(check({ ...ACKS_1, isLossless: true })).not.toBeNull();
  expect(check(topicOf('acksAll', SHAPES[0]))).not.toBeNull();
});
