import { expect, test } from 'vitest';
import { release, reserve } from '../../../../src/controller/topics/reserved-names.ts';
import { named } from '../../requests.ts';
import { deletedTopic, KeptTerm, stagedAs } from './kept-term.ts';

const ORDERS = deletedTopic('orders');
const RESERVATION = { newTopicId: named('copy'), name: 'copy', brokerIds: [1, 2] };
const RELEASED = { records: [release(named('copy'))] };

function tickAfter(term: KeptTerm, ms: number): unknown {
  term.nowMs += ms;
  return term.context.restores.tick(term.now);
}

test('is due twice a second, but only while there is a restore or a reserved name', () => {
  const term = new KeptTerm();
  const { restores } = term.context;
  expect(restores.dueMs).toBe(Number.POSITIVE_INFINITY);
  restores.ask(ORDERS.topicId, term.nowMs);
  expect(restores.dueMs).toBe(term.nowMs + 500);
  tickAfter(term, 500);
  expect(restores.dueMs).toBe(term.nowMs + 500);
  restores.end(ORDERS.topicId);
  term.write(reserve(RESERVATION));
  tickAfter(term, 500);
  expect(restores.dueMs).toBe(term.nowMs + 500);
  term.write(release(RESERVATION.newTopicId));
  tickAfter(term, 500);
  expect(restores.dueMs).toBe(Number.POSITIVE_INFINITY);
});

test('gives up an inspection 20 seconds after the last command of its client', () => {
  const term = new KeptTerm();
  term.context.restores.ask(ORDERS.topicId, term.nowMs - 5_000);
  term.context.restores.ask(ORDERS.topicId, term.nowMs);
  tickAfter(term, 20_000);
  expect(term.reportCopy(1, ORDERS).inspect).toHaveLength(1);
  tickAfter(term, 1);
  expect(term.report(1).inspect).toEqual([]);
});

test('releases an abandoned name only after later reports show that nothing is staged', () => {
  const term = new KeptTerm();
  term.write(reserve(RESERVATION));
  term.reportFromAll();
  expect(tickAfter(term, 0)).toBeNull();
  expect(tickAfter(term, 500)).toBeNull();
  term.report(1);
  term.reportCopy(2, ORDERS, stagedAs('copy', true));
  expect(tickAfter(term, 500)).toBeNull();
  term.reportCopy(2, ORDERS);
  expect(tickAfter(term, 500)).toMatchObject(RELEASED);
});

test('releases a name without reports only when all its brokers have been fenced for 20 seconds', () => {
  const term = new KeptTerm();
  term.write(reserve(RESERVATION));
  term.fence(1);
  expect([tickAfter(term, 0), tickAfter(term, 60_000)]).toEqual([null, null]);
  term.fence(2);
  expect(tickAfter(term, 20_000)).toBeNull();
  expect(tickAfter(term, 1)).toMatchObject(RELEASED);
});
