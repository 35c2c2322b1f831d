/** How a node takes the news of an epoch or a leader. */
import { expect, test } from 'vitest';
import { epoch } from '../../src/base/ids.ts';
import type { Endpoint } from '../../src/raft/membership/voters.ts';
import { endpointsOf } from './cluster.ts';
import { bootstrap } from './one-raft.ts';
import { beginOf, hintOf, MOVED, position, preVoteOf } from './peer-messages.ts';
import { campaigning, following, OBSERVER, preVoting, Replica, voterOf } from './replica.ts';

test('epochs that others begin do not postpone its own election', () => {
  const waiting = preVoting().respond(2, 'Vote').respond(3, 'Vote');
  expect(waiting.runTo(20).receive(preVoteOf(2, 5)).timeOfRole('prospective')).toBe(30);
  expect(campaigning().runTo(100).receive(preVoteOf(2, 5)).timeOfRole('prospective')).toBe(150);
});

test('an observer that has become a voter campaigns in the next epoch without a leader', () => {
  const node = new Replica(OBSERVER);
  node.raft.snapshotReceived(position(9, 3), bootstrap([1, 2, 3]), 0);
  expect(node.receive(preVoteOf(2, 4)).timeOfRole('prospective')).toBe(150);
});

test('takes only the epoch from a response that names this node as the leader', () => {
  const node = following().respond(2, 'Fetch', { epoch: epoch(5), leader: hintOf(1) });
  expect(node.status).toMatchObject({ role: 'unattached', epoch: 5, leader: null });
});

test('follows a leader at the address in the response, or else at the recorded one', () => {
  const addressAfter = (endpoints: readonly Endpoint[]) =>
    preVoting()
      .respond(2, 'Vote', { leader: hintOf(3, endpoints) })
      .lastSent('Fetch', 3).endpoints;
  expect([addressAfter(MOVED), addressAfter([])]).toEqual([MOVED, endpointsOf(3)]);
});

test('takes the endpoints of its leader from a response only if there are more of them', () => {
  const both = [...MOVED, { name: 'CONTROLLER', host: 'elsewhere', port: 1 }];
  const node = following();
  expect(node.respond(2, 'Fetch', { leader: hintOf(2, MOVED) }).status.leader).toEqual(hintOf(2));
  expect(node.respond(2, 'Fetch', { leader: hintOf(2, both) }).status.leader).toEqual(hintOf(2, both));
});

test.each([
  [3, null],
  [4, 2],
])('stores a leader of epoch %i that has no address, and stays unattached', (inEpoch, leaderId) => {
  const node = new Replica({ state: { leaderId } }).receive(beginOf(4, inEpoch, { leaderEndpoints: [] }));
  expect(node.status.role).toBe('unattached');
  expect(node.emitted('persistState').at(-1)?.state).toMatchObject({ leaderEpoch: inEpoch, leaderId: 4 });
});

test('gives a leader without an address one election timeout, however often it hears of it', () => {
  const announcement = beginOf(4, 3, { leaderEndpoints: [] });
  const node = preVoting().respond(2, 'Vote').respond(3, 'Vote');
  const changes = node.emitted('roleChanged').length;
  expect(node.receive(announcement).emitted('roleChanged')).toHaveLength(changes + 1);
  expect(node.runTo(100, announcement).timeOfRole('prospective')).toBe(150);
});

test.each([
  ['is no voter', [1, 3]],
  ['has no address', [1, voterOf(2, { endpoints: [] }), 3]],
])('does not follow a stored leader that %s', (_name, voters) => {
  expect(following({ voters }).status.role).toBe('prospective');
});

test('returns to a leader that it had given up when a response names it', () => {
  const node = following(OBSERVER);
  node.timeOfRole('unattached');
  expect(node.respond(2, 'Fetch', { leader: hintOf(2) }).status.role).toBe('follower');
});
