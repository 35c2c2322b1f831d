/** The log lines for rejected clients. */
import { beforeEach, expect, test } from 'vitest';
import { RefusalLog } from '../../../src/server/kafka/refusal-log.ts';

let nowMs: number;
let lines: string[];
let refusals: RefusalLog;

beforeEach(() => {
  nowMs = 0;
  lines = [];
  refusals = new RefusalLog(
    (_peer, message) => lines.push(message),
    () => nowMs,
  );
});

function refuse(message: string, address = '10.0.0.1'): void {
  refusals.note(address, `${address}:1`, message, message);
}

test('logs ten lines an hour for a client that tries endless user names, and counts the rest', () => {
  for (; nowMs < 1_000_000; nowMs += 1000) refuse(`User:${nowMs} failed to log in`);
  expect(lines).toHaveLength(10);
  refuse('of another client', '10.0.0.2');
  expect(lines.at(-1)).toBe('of another client (and 990 earlier rejections that were not logged)');
  nowMs = 3_600_000;
  refuse('User:0 failed to log in');
  refuse('an hour later');
  expect(lines.slice(11)).toEqual(['an hour later']);
});

test('logs ten lines a second for all addresses together', () => {
  for (let at = 0; at < 100; at++) refuse('refused', `10.0.1.${at}`);
  expect(lines).toHaveLength(10);
});

test('remembers and logs only the beginning of a long message', () => {
  for (const end of ['a', 'b']) refuse('x'.repeat(4000) + end);
  expect(lines).toEqual([`${'x'.repeat(500)}…`]);
});
