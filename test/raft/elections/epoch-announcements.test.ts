/** A follower gets BeginQuorumEpoch and EndQuorumEpoch. */
import { expect, test } from 'vitest';
import { beginOf, endOf, hintOf, keyFor, MOVED } from '../peer-messages.ts';
import { FIVE_VOTERS, following } from '../replica.ts';

test('takes a new address only from its own leader, and keeps it if the next announcement has none', () => {
  const node = following().receive(beginOf(2, 3, { leaderEndpoints: MOVED }));
  node.receive(beginOf(2, 3, { leaderEndpoints: [] }), beginOf(3, 3, { replica: keyFor(3, 9) }));
  expect(node.status.leader).toEqual(hintOf(2, MOVED));
});

test.each([
  [[1, 3, 4], 0],
  [[3, 1, 4], 37],
  [[3, 4, 1], 75],
  [[3, 4], 150],
])('with the successors %j, campaigns after %i ms', (successors, delayMs) => {
  const node = following(FIVE_VOTERS).receive(endOf(2, 3, successors));
  expect(node.raft.hasLeader).toBe(false);
  expect(node.timeOfRole('prospective')).toBe(delayMs);
});

test('ignores the end of an older epoch, and one from a node that does not lead', () => {
  const node = following();
  expect(node.call(endOf(2, 2, [1]))?.error).toBe('FENCED_LEADER_EPOCH');
  expect(node.receive(endOf(3, 3, [1])).raft.hasLeader).toBe(true);
});

test('campaigns at the end of an epoch that it did not know yet', () => {
  expect(following().receive(endOf(3, 5, [1])).status).toMatchObject({ role: 'prospective', epoch: 5 });
});

test('no late response makes it trust a leader that has ended its epoch', () => {
  const node = following().receive(endOf(2, 3)).step({ kind: 'responseArriving', from: 2 }).respond(2, 'Fetch');
  expect(node.timeOfRole('prospective')).toBe(150);
});
