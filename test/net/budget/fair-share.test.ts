import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { type Account, ConnectionBudget } from '../../../src/net/budget/connection-budget.ts';
import { givingWay, type Holder, type Rank } from '../../../src/net/budget/fair-share.ts';

/** Connections of one owner. Those of an earlier call have been idle for longer. */
function connections(owner: string, count: number, rank: Rank = 'client'): readonly Holder[] {
  const hasPrincipal = owner.startsWith('User:');
  return Array.from({ length: count }, () => ({ owner, hasPrincipal, rank, activeMs: nowMs++ }));
}
let nowMs = 0;

const addresses = (count: number): readonly Holder[] =>
  Array.from({ length: count }, (_, index) => connections(`10.0.0.${index}`, 1, 'new')).flat();

test.each([
  [
    'a user, although another one has been idle for longer',
    [connections('User:alice', 3), connections('User:bob', 97)],
    'User:bob',
  ],
  ['a user, although many new clients wait', [addresses(30), connections('User:bob', 70)], 'User:bob'],
  ['an address', [connections('10.0.0.1', 3), connections('10.0.0.2', 97)], '10.0.0.2'],
  [
    'the oldest of many addresses, although a user has more than each',
    [connections('User:alice', 10), addresses(90)],
    '10.0.0.0',
  ],
  [
    'a user, although the brokers have more',
    [connections('User:broker', 50, 'member'), connections('User:bob', 30), addresses(20)],
    'User:bob',
  ],
  [
    'the brokers, if they have more than half',
    [connections('User:bob', 49), connections('User:broker', 51, 'member')],
    'User:broker',
  ],
])('closes a connection of %s', (_who, groups, owner) => {
  expect(givingWay(groups.flat())[0]?.owner).toBe(owner);
});

test('frees the memory of the user who has the most, although another one has the largest connection', () => {
  const budget = new ConnectionBudget({ maxConnections: 1000, maxBytes: 10_000 });
  const holding = (principal: string, bytes: number): Account => {
    const account = budget.open(new Socket());
    account.notePrincipal(principal);
    account.hold(bytes);
    return account;
  };
  const alice = holding('User:alice', 3000);
  const ofBob = Array.from({ length: 200 }, () => holding('User:bob', 100));
  expect(alice.isOpen).toBe(true);
  expect(ofBob.filter(({ isOpen }) => isOpen).length).toBeLessThanOrEqual(70);
});
