import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { stored } from '../one-raft.ts';
import { position, preVoteOf } from '../peer-messages.ts';
import { following, type Replica } from '../replica.ts';

const ONE_RECORD = { content: { kind: 'batches', batches: [stored(5, 6, 3)] } } as const;

test('takes neither records nor a resignation from a response of an older epoch', () => {
  expect(following().respond(2, 'Fetch', { ...ONE_RECORD, epoch: epoch(2) }).raft.logEndOffset).toBe(5);
  expect(following().respond(2, 'Fetch', { error: 'NOT_LEADER_OR_FOLLOWER', epoch: epoch(2) }).raft.hasLeader).toBe(
    true,
  );
});

test('ignores a divergence that would truncate nothing', () => {
  const node = following().respond(2, 'Fetch', { content: { kind: 'diverging', endOffset: position(5, 2) } });
  expect([node.emitted('truncate'), node.timeOfNext('Fetch')]).toEqual([[], 20]);
});

test('remembers the first high watermark of a leader, even beyond its own log', () => {
  const node = following();
  for (const highWatermark of [null, offset(50), offset(60)]) node.respond(2, 'Fetch', { highWatermark });
  expect(node.raft.firstLeaderHighWatermark).toBe(50);
});

test('does not doubt its leader when the connection to another node breaks', () => {
  expect(following().step({ kind: 'connectionLost', to: 3 }).raft.hasLeader).toBe(true);
});

test.each<[string, (node: Replica) => Replica]>([
  ['a response', (node) => node.respond(2, 'Fetch')],
  ['a part of a response', (node) => node.step({ kind: 'responseArriving', from: 2 })],
])('trusts its leader again after %s on a new connection', (_name, hear) => {
  const node = hear(following().step({ kind: 'connectionLost', to: 2 }));
  expect(node.raft.hasLeader).toBe(true);
  expect(node.receive(preVoteOf(3, 3, { lastOffset: offset(4) })).timeOfRole('prospective')).toBe(400);
});

test('confirms reads during a slow flush', () => {
  const node = following().respond(2, 'Fetch', ONE_RECORD).runTo(100).respond(2, 'Fetch', { readRound: 7 });
  expect(node.runTo(200).lastSent('Fetch').request).toMatchObject({ fetchOffset: 5, readRound: 7 });
});

test('stops repeating its fetch when a flush has hung for 30 s', () => {
  const node = following({ options: { fetchTimeoutMs: 60_000 } }).respond(2, 'Fetch', ONE_RECORD);
  expect(node.runTo(15_000).respond(2, 'Fetch').runTo(40_000).sent('Fetch')).toHaveLength(2);
});
