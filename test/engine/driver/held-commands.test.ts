import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { SmallCluster } from './small-cluster.ts';

/** A cluster without its leader, and what the other two controllers answer to a command each. */
function leaderless(): { readonly small: SmallCluster; readonly answers: Map<number, CommandResult> } {
  const small = new SmallCluster([1, 2, 3], []);
  small.until('a leader', () => small.leader !== null);
  small.settled();
  const leader = must(small.leader, 'a leader');
  small.kill(leader);
  for (const id of small.nodes.keys()) small.driver(id).inbox.connectionLost(leader);
  const answers = new Map<number, CommandResult>();
  for (const id of small.nodes.keys())
    small
      .driver(id)
      .submit({ kind: 'CreateTopics', topics: [], validateOnly: false }, (result) => answers.set(id, result));
  return { small, answers };
}

test('a command sent during an election is executed by the winner or redirected to it', () => {
  const { small, answers } = leaderless();
  expect(answers.size).toBe(0);
  small.until('answers', () => answers.size === 2);
  const leader = must(small.leader, 'a new leader');
  expect(answers.get(leader)).toMatchObject({ kind: 'reply' });
  answers.delete(leader);
  expect([...answers.values()]).toMatchObject([{ failure: { code: 'NOT_CONTROLLER' }, leader: { id: leader } }]);
});

test('rejects commands after a short wait if the election does not end', () => {
  const { small, answers } = leaderless();
  const [first = 0, second = 0] = small.nodes.keys();
  small.kill(second);
  const begunMs = small.nowMs;
  small.until('an answer', () => answers.has(first));
  expect(answers.get(first)).toMatchObject({ failure: { code: 'NOT_CONTROLLER' }, leader: null });
  expect(small.nowMs - begunMs).toBeGreaterThan(100);
});
