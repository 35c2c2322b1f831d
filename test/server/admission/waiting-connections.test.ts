import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { MAX_WAITING, type MayWait, WaitingConnections } from '../../../src/server/admission/waiting-connections.ts';

test('closes the oldest connection of the address with the most when too many wait', () => {
  const waiting = new WaitingConnections<MayWait>();
  const closed: string[] = [];
  const add = (address: string, name: string): void =>
    waiting.add({ address, account: { close: () => void closed.push(name) } }, new Socket(), () => {}, 0);
  add('10.0.0.1', 'first broker');
  for (let count = 0; count < MAX_WAITING; count++) add('10.0.0.2', `client ${count}`);
  add('10.0.0.3', 'second broker');
  expect(closed).toEqual(['client 0', 'client 1']);
  expect([1, 2, 3].map(() => waiting.takeNext().connection.address)).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
});
