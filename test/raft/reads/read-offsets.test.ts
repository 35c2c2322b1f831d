import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { ReadOffsetResponse } from '../../../src/raft/messages.ts';
import { beginOf, hintOf, readOffsetOf } from '../peer-messages.ts';
import { elected, following, leading } from '../replica.ts';

test('only the leader of the epoch gives out read offsets', () => {
  expect(following().call(readOffsetOf(3, 3))?.error).toBe('NOT_LEADER_OR_FOLLOWER');
  expect(leading().call(readOffsetOf(3, 3))?.error).toBe('FENCED_LEADER_EPOCH');
});

test('a newer request of a replica replaces its older one, even at the limit', () => {
  const node = leading({ options: { maxParkedFetches: 1 } }).receive(readOffsetOf(2));
  const older = node.lastReplyTo;
  expect(node.call(readOffsetOf(2))).toBeUndefined();
  expect(node.responseTo(older)?.error).toBe('REQUEST_TIMED_OUT');
});

test('never sends an offset that no majority has confirmed', () => {
  for (const node of [elected(), leading()])
    expect(node.receive(readOffsetOf(2)).runTo(300).responseTo()).toMatchObject({
      error: 'REQUEST_TIMED_OUT',
      readOffset: null,
    });
});

test('does not respond to a caller that is gone', () => {
  const node = leading().receive(readOffsetOf(2));
  expect(node.step({ kind: 'requestCancelled', replyTo: node.lastReplyTo }).runTo(300).responseTo()).toBeUndefined();
});

test.each<[Partial<ReadOffsetResponse>, number | null]>([
  [{}, 5],
  [{ error: 'OVERLOADED' }, null],
  [{ epoch: epoch(2) }, null],
  [{ epoch: epoch(4), leader: hintOf(3) }, null],
])('from a response with %j, a follower takes the offset %s', (fields, expected) => {
  const node = following();
  node.raft.askReadOffset(0);
  expect(node.respond(2, 'ReadOffset', { readOffset: offset(5), ...fields }).emitted('readOffset')).toMatchObject([
    { offset: expected },
  ]);
});

test('waiting reads fail when the leader changes', () => {
  const node = following();
  node.raft.askReadOffset(0);
  expect(node.receive(beginOf(3, 4)).emitted('readOffset')).toMatchObject([{ offset: null }]);
});
