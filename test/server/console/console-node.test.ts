import { expect, test } from 'vitest';
import { type ConsoleNode, leaderOf } from '../../../src/server/console/console-node.ts';

const leader = { id: 3 };

test.each([
  [400, 1, leader],
  [401, 1, null],
  [800, 2, leader],
  [801, 2, null],
])('after a silence of %i ms with timeouts times %i, the leader is %o', (msSinceLeader, timeoutFactor, expected) => {
  const driver = { inspect: () => ({ raft: { leader, timeoutFactor }, msSinceLeader }) };
  const node = { config: { timers: { fetchTimeoutMs: 400 } }, driver } as unknown as ConsoleNode;
  expect(leaderOf(node)).toBe(expected);
});
