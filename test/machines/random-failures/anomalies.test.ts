import { describe, expect, test } from 'vitest';
import { findAnomalies } from './anomalies.ts';
import type { History, Send, Untimed } from './history.ts';
import { progressOf, progressProblems } from './progress.ts';

type Events = readonly Untimed[];

const timed = (events: Events): History => events.map((event, atMs) => ({ ...event, atMs }));
const partition = 'topic-0';
const send = (id: number, more: Partial<Send> = {}): Untimed => ({
  kind: 'send',
  client: 'default',
  id,
  partition,
  transaction: null,
  copyOf: null,
  ...more,
});
const ack = (id: number, offset: number | null): Untimed => ({ kind: 'ack', id, offset });
const read = (id: number, offset: number, client = 'member-1'): Untimed => ({
  kind: 'read',
  client,
  partition,
  offset,
  id,
});
const logged = (id: number, offset: number): Untimed => ({ kind: 'logged', partition, offset, id });
/** The log has these messages from offset 0 on, and the group has read them. */
const log = (...ids: number[]): Events => ids.flatMap((id, offset) => [read(id, offset), logged(id, offset)]);

/** Messages 1 and 2, acknowledged at offsets 0 and 1. */
const TRANSACTION = [send(1, { transaction: 7 }), send(2, { transaction: 7 }), ack(1, 0), ack(2, 1)];
const UNKNOWN: Events = [...TRANSACTION, { kind: 'commit', transaction: 7 }];
const COMMITTED: Events = [...UNKNOWN, { kind: 'committed', transaction: 7 }];
const BEGIN: Untimed = { kind: 'begin', client: 'default', transaction: 7, transactionalId: 'writer', group: 'group' };
const stored = (offset: number): Untimed => ({ kind: 'stored', group: 'group', offset });
const WRONG_OFFSET = 'offset disagrees with its transaction';
const ORIGINAL = send(1, { client: 'committer' });
const copy = (id: number): Untimed => send(id, { client: 'copier', copyOf: 1 });

describe('the checker of histories', () => {
  test.each<[string, Events]>([
    ['acknowledged messages in their order', [send(1), send(2), ack(1, 0), ack(2, 1), ...log(1, 2)]],
    ['an acknowledgement without an offset', [send(1), ack(1, null), ...log(1)]],
    ['a message without an outcome that is missing', [send(1), send(2), ack(2, 0), ...log(2)]],
    ['a message without an outcome that arrives late', [send(1), send(2), ack(2, 0), ...log(2, 1)]],
    ['two producers in any order', [send(1), send(2, { client: 'tuned' }), ack(1, 1), ack(2, 0), ...log(2, 1)]],
    ['a committed transaction', [...COMMITTED, ...log(1, 2)]],
    ['an aborted transaction that nobody reads', TRANSACTION],
    ['a commit without an outcome that succeeded', [...UNKNOWN, ...log(1, 2)]],
    ['a commit without an outcome that failed', UNKNOWN],
    ['the offset of a committed transaction', [BEGIN, ...COMMITTED, ...log(1, 2), stored(7)]],
    ['an aborted transaction without an offset', [BEGIN, ...TRANSACTION]],
    ['a commit without an outcome that has its messages and its offset', [BEGIN, ...UNKNOWN, ...log(1, 2), stored(7)]],
    ['a commit without an outcome that has neither', [BEGIN, ...UNKNOWN]],
    ['a message that both members read', [send(1), ...log(1), read(1, 0, 'member-2')]],
    ['a second read after a seek', [send(1), ...log(1), { kind: 'seek', client: 'member-1', partition }, read(1, 0)]],
    ['one copy, and one that failed', [ORIGINAL, copy(2), copy(3), ...log(1, 3)]],
  ])('accepts %s', (_, history) => {
    expect(findAnomalies(timed(history))).toEqual([]);
  });

  test.each<[string, Events, Record<string, string[]>]>([
    ['a lost message', [send(1), ack(1, 0)], { lost: ['message 1 of topic-0 was acknowledged'] }],
    ['a message that is lost after a read', [send(1), read(1, 0)], { lost: ['message 1 of topic-0 was read'] }],
    [
      'a lost transaction',
      COMMITTED,
      { lost: ['message 1 of topic-0 was committed', 'message 2 of topic-0 was committed'] },
    ],
    [
      'a commit without an outcome that is lost after a read',
      [...UNKNOWN, read(1, 0)],
      { lost: ['message 1 of topic-0 was read'] },
    ],
    ['a doubled message', [send(1), ...log(1, 1)], { doubled: ['message 1 is at topic-0@0 and topic-0@1'] }],
    [
      'a message that is not where it was acknowledged',
      [send(1), ack(1, 5), ...log(1)],
      { doubled: ['message 1 is at topic-0@5 and topic-0@0'] },
    ],
    [
      'reordered messages',
      [send(1), send(2), ack(1, 1), ack(2, 0), ...log(2, 1)],
      { reordered: ['message 1 at topic-0@1 is behind message 2 of the same producer'] },
    ],
    [
      'an aborted transaction in the log',
      [...TRANSACTION, ...log(1, 2)],
      { 'aborted but read': ['message 1 at topic-0@0', 'message 2 at topic-0@1'] },
    ],
    [
      'an aborted message that only a member reads',
      [...TRANSACTION, read(2, 1)],
      { 'aborted but read': ['message 2 at topic-0@1'] },
    ],
    [
      'a torn transaction without an outcome',
      [...UNKNOWN, ...log(1)],
      { 'torn transaction': ['the log has 1 of the 2 messages of transaction 7'] },
    ],
    [
      'a message in the place of an aborted one',
      [...TRANSACTION, send(3), ...log(3)],
      { 'two messages at one offset': ['topic-0@0 has the messages 1 and 3'] },
    ],
    [
      'a transaction that hangs',
      [{ kind: 'hanging', partition, transactionalId: 'writer', writtenMs: 0 }],
      { 'hanging transaction': ['topic-0 has an open transaction of writer'] },
    ],
    [
      'a lost offset',
      [BEGIN, ...COMMITTED, ...log(1, 2)],
      { [WRONG_OFFSET]: ['transaction 7 was committed, but its group has no offset'] },
    ],
    [
      'a changed offset',
      [BEGIN, ...COMMITTED, ...log(1, 2), stored(8)],
      { [WRONG_OFFSET]: ['transaction 7 was committed, but its group has the offset 8'] },
    ],
    [
      'the offset of an aborted transaction',
      [BEGIN, ...TRANSACTION, stored(7)],
      { [WRONG_OFFSET]: ['transaction 7 was aborted, but its group has the offset 7'] },
    ],
    [
      'an offset without its messages',
      [BEGIN, ...UNKNOWN, stored(7)],
      { [WRONG_OFFSET]: ['transaction 7 has no messages in the log, but its group has the offset 7'] },
    ],
    [
      'messages without their offset',
      [BEGIN, ...UNKNOWN, ...log(1, 2)],
      { [WRONG_OFFSET]: ['transaction 7 has messages in the log, but its group has no offset'] },
    ],
    ['a message that nobody sent', log(1), { 'never sent': ['message 1 at topic-0@0'] }],
    [
      'a message in another partition',
      [send(1, { partition: 'topic-1' }), ...log(1)],
      { 'never sent': ['message 1 at topic-0@0'] },
    ],
    [
      'a message that no member reads',
      [send(1), read(1, 0, 'copier'), logged(1, 0)],
      { 'skipped by the group': ['message 1 at topic-0@0'] },
    ],
    [
      'a second read without a seek',
      [send(1), ...log(1), read(1, 0)],
      { 'consumer went back': ['member-1 read topic-0@0 after 0'] },
    ],
    ['a missing copy', [ORIGINAL, ...log(1)], { 'not copied exactly once': ['message 1 at topic-0@0 has 0 copies'] }],
    [
      'two copies',
      [ORIGINAL, copy(2), copy(3), ...log(1, 2, 3)],
      { 'not copied exactly once': ['message 1 at topic-0@0 has 2 copies'] },
    ],
  ])('finds %s', (_, history, expected) => {
    expect(
      Object.fromEntries(findAnomalies(timed(history)).map(({ kind, cases }) => [kind, cases.map(({ text }) => text)])),
    ).toEqual(expected);
  });
});

describe('the progress of a run', () => {
  test('names each client that did too little, and each outcome that is too rare', () => {
    const progress = progressOf(timed([...COMMITTED, send(3, { client: 'tuned' }), ...log(1, 2)]));
    expect(progress).toMatchObject({ sent: 3, transactions: { committed: 1, aborted: 0, unknown: 0 } });
    expect(progressProblems(progress, 0.04)).toEqual([
      'too little progress: 0 messages read by member-2, but the run needs 2',
      'too little progress: 0 messages of tuned acknowledged, but the run needs 2',
      'too little progress: 0 messages of committer acknowledged, but the run needs 2',
      'too little progress: 0 messages of copier acknowledged, but the run needs 2',
      'too little progress: 0 transactions aborted, but the run needs 1',
    ]);
  });
});
