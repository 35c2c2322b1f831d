import { expect, test } from 'vitest';
import { BrokerSessions } from '../../../src/controller/brokers/broker-sessions.ts';

const FENCING = { cause: 'session-expired', reason: 'it was silent', sinceMs: 0 } as const;
const ALL = (): boolean => true;

/** Sessions of 900 ms, from a term that began at 100. */
function inherited(...brokerIds: readonly number[]): BrokerSessions {
  const sessions = new BrokerSessions(900);
  sessions.inherit(brokerIds, 100);
  return sessions;
}

test('counts the session of an unknown broker from the start of the term, and stores nothing for it', () => {
  const sessions = inherited();
  sessions.extend(1, 5_000);
  sessions.noteFencing(1, FENCING, 200);
  expect([sessions.endMs(1), sessions.get(1)]).toEqual([1_000, undefined]);
});

test('a new registration does not hide the older session of another broker', () => {
  const sessions = inherited(1, 2);
  sessions.begin(1, { monotonicMs: 500, wallMs: 0 });
  expect(sessions.nextSilent(ALL)).toEqual({ brokerId: 2, dueMs: 1_000 });
});

test('an extension lasts only until the next heartbeat', () => {
  const sessions = inherited(1, 2);
  for (const brokerId of [1, 2]) sessions.extend(brokerId, 5_000);
  expect(sessions.nextSilent(ALL)).toEqual({ brokerId: 1, dueMs: 5_000 });
  sessions.touch(2, 1_100);
  expect(sessions.nextSilent(ALL)).toEqual({ brokerId: 2, dueMs: 2_000 });
});

test('a fencing that was not written is due again a second later', () => {
  const sessions = inherited(1);
  sessions.noteFencing(1, FENCING, 1_000);
  expect(sessions.nextSilent(ALL)).toEqual({ brokerId: 1, dueMs: 2_000 });
});

test('forgets the sessions and fetches of unregistered brokers', () => {
  const sessions = inherited(1, 2);
  for (const brokerId of [1, 2]) sessions.noteFetch(brokerId, 200);
  sessions.prune((brokerId) => brokerId === 2);
  expect([1, 2].map((id) => [sessions.isLive(id, 200), sessions.fetchedMs(id)])).toEqual([
    [false, null],
    [true, 200],
  ]);
});
