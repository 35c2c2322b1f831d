/** Two processes that run as one replica. */
import { expect, test } from 'vitest';
import { fetchOf, processOf } from '../peer-messages.ts';
import { following, leading } from '../replica.ts';

const FIRST = fetchOf(2, 6, { ...processOf('first'), maxWaitMs: 100 });
const SECOND = fetchOf(2, 6, processOf('second'));

test('serves a release without incarnation ids beside another process', () => {
  expect(leading().receive(FIRST).call(fetchOf(2, 6))?.error).toBe('NONE');
});

test('serves the next process as soon as the connection of the first breaks, and forgets the overlap', () => {
  const node = leading().runTo(900, FIRST, SECOND);
  expect(node.responseTo()?.error).toBe('DUPLICATE_INCARNATION');
  node.receive(FIRST).step({ kind: 'requestCancelled', replyTo: node.lastReplyTo });
  expect(node.call(SECOND)?.error).toBe('NONE');
  expect(node.runTo(1000, FIRST).emitted('refusedReplica')).toEqual([]);
});

test('a process that is served between its refusals does not stop', () => {
  const node = following();
  for (let nowMs = 0; nowMs < 2000; nowMs += 200)
    node
      .runTo(nowMs)
      .respond(2, 'Fetch', { error: 'DUPLICATE_INCARNATION' })
      .runTo(nowMs + 20)
      .respond(2, 'Fetch');
  expect(node.emitted('anotherProcess')).toEqual([]);
});
