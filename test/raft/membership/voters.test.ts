import { expect, test } from 'vitest';
import { areAllRecorded, isReachable, peerAddressOf, sameEndpoints } from '../../../src/raft/membership/voters.ts';
import { keyFor } from '../peer-messages.ts';

const PEER = { name: 'QUORATE', host: 'a', port: 1 };
const KAFKA = { name: 'CONTROLLER', host: 'a', port: 2 };

test('a node is reachable if it has endpoints, each with a host and a port', () => {
  const lists = [[PEER, KAFKA], [], [PEER, { ...KAFKA, host: '' }], [PEER, { ...KAFKA, port: 0 }]];
  expect(lists.map((each) => isReachable(each))).toEqual([true, false, false, false]);
});

test('controllers connect only to the listener QUORATE', () => {
  expect([peerAddressOf([KAFKA, PEER]), peerAddressOf([KAFKA])]).toEqual(['a:1', '']);
});

test('compares every field of every endpoint, in any order', () => {
  const changes = [{}, { name: 'OTHER' }, { host: 'b' }, { port: 3 }];
  expect(changes.map((change) => sameEndpoints([PEER, KAFKA], [{ ...KAFKA, ...change }, PEER]))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test('the voters are recorded when there are some, and each has a directory', () => {
  const sets = [[keyFor(1), keyFor(2)], [], [keyFor(1), { id: 2, directoryId: null }]];
  expect(sets.map((each) => areAllRecorded(each))).toEqual([true, false, false]);
});
