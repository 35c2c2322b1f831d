import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { SmallCluster } from './small-cluster.ts';

/** A cluster without its leader, and what the other two controllers answer to a command each. */
function leaderless(): { readonly small: SmallCluster; readonly responses: Map<number, CommandResult> } {
  const small = new SmallCluster([1, 2, 3], []);
  small.until('a leader', () => small.leader !== null);
  small.settled();
  const leader = must(small.leader, 'a leader');
  small.kill(leader);
  for (const id of small.nodes.keys()) small.driver(id).inbox.connectionLost(leader);
  const responses = new Map<number, CommandResult>();
  for (const id of small.nodes.keys())
    small
      .driver(id)
      .submit({ kind: 'CreateTopics', topics: [], validateOnly: false }, (result) => responses.set(id, result));
  return { small, responses };
}

test('a command sent during an election is executed by the winner or redirected to it', () => {
  const { small, responses } = leaderless();
  expect(responses.size).toBe(0);
  small.until('answers', () => responses.size === 2);
  const leader = must(small.leader, 'a new leader');
  expect(responses.get(leader)).toMatchObject({ kind: 'reply' });
  responses.delete(leader);
  expect([...responses.values()]).toMatchObject([{ failure: { code: 'NOT_CONTROLLER' }, leader: { id: leader } }]);
});

test('rejects commands after a short wait if the election does not end', () => {
  const { small, responses } = leaderless();
  const [first = 0, second = 0] = small.nodes.keys();
  small.kill(second);
  const begunMs = small.nowMs;
  small.until('an answer', () => responses.has(first));
  expect(responses.get(first)).toMatchObject({ failure: { code: 'NOT_CONTROLLER' }, leader: null });
  expect(small.nowMs - begunMs).toBeGreaterThan(100);
});
