/** The log lines for rejected clients. */
import { expect, test } from 'vitest';
import { RefusalLog } from '../../../src/server/kafka/refusal-log.ts';

test('limits and counts the log lines for a client that tries endless user names', () => {
  let nowMs = 0;
  const lines: string[] = [];
  const refusals = new RefusalLog(
    (_peer, message) => lines.push(message),
    () => nowMs,
  );
  const refuse = (message: string): void => refusals.note('10.0.0.1', '10.0.0.1:1', message, message);
  for (let at = 0; at < 1000; at++) refuse(`User:${at} failed to log in`);
  expect(lines).toHaveLength(10);
  nowMs = 1000;
  refuse('User:0 failed to log in');
  expect(lines).toHaveLength(10);
  refuse('x'.repeat(4000));
  expect(lines).toHaveLength(11);
  expect(lines[10]).toMatch(/^x{500}… \(and 990 earlier rejections that were not logged\)$/);
});
