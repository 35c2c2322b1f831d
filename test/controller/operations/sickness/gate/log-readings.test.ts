import { expect, test } from 'vitest';
import { LogReadings } from '../../../../../src/controller/operations/sickness/gate/log-readings.ts';
import { MAX_READ_TOPICS } from '../../../../../src/schema/commands/reports/log-reading.ts';
import { report } from '../evidence.ts';

function respond(readings: LogReadings, nodeId: number, orderId: number, plainTopics: readonly string[] = []): boolean {
  return readings.noteReport(report(nodeId, { logsRead: { orderId, plainTopics, isComplete: true } }));
}

test('repeats an order until its own result has come, and takes that once', () => {
  const readings = new LogReadings();
  readings.ask(1, new Set(['a']), 7, 1_500);
  expect([respond(readings, 1, 6), respond(readings, 2, 7)]).toEqual([false, false]);
  expect([readings.orderFor(1), readings.isPending(1_499), readings.isPending(1_500)]).toEqual([
    { orderId: 7, topics: ['a'] },
    true,
    false,
  ]);
  expect([respond(readings, 1, 7), respond(readings, 1, 7)]).toEqual([true, false]);
  expect([readings.orderFor(1), readings.isPending(0)]).toEqual([undefined, false]);
  expect(['a', 'b'].map((topic) => readings.producersOf(topic, 1, []))).toEqual(['IDEMPOTENT', 'UNREAD']);
});

test('remembers a producer without idempotence when the node reads again', () => {
  const readings = new LogReadings();
  readings.ask(1, new Set(['a', 'b']), 7, 0);
  respond(readings, 1, 7, ['a']);
  readings.forget(1);
  expect(['a', 'b'].map((topic) => readings.producersOf(topic, 1, []))).toEqual(['NOT_IDEMPOTENT', 'UNREAD']);
});

test('leaves the topics beyond the limit for the next order, and does not trust a result beyond it', () => {
  const names = Array.from({ length: MAX_READ_TOPICS + 1 }, (_, index) => `t${index}`);
  const last = `t${MAX_READ_TOPICS}`;
  const readings = new LogReadings();
  readings.ask(1, new Set(names), 7, 0);
  expect([readings.orderFor(1)?.topics?.length, readings.hasAsked(1, last)]).toEqual([MAX_READ_TOPICS, false]);
  readings.ask(2, null, 8, 0);
  respond(readings, 2, 8, names);
  expect(readings.producersOf(last, 2, [])).toBe('UNREAD');
});
