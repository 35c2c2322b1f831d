/** The broker of node 2 has stored a leader of epoch 7. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { KafkaFetch } from '../../../../src/engine/driver/ports.ts';
import { QUORUM_STATE } from '../../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../../src/engine/storage/node-disk.ts';
import { isLeaderOfAnotherBroker, readLastLeader } from '../../../../src/node/supervisor/broker/last-leader.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { position } from '../../../raft/peer-messages.ts';

const dir = scratchForEachTest();

function afterStoring(leaderId: number | string): ReturnType<typeof readLastLeader> {
  const file = join(dir, QUORUM_STATE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `{"leaderId":${leaderId},"leaderEpoch":7,"votedId":-1,"data_version":0}`);
  return readLastLeader(new NodeDisk(dir), 2);
}

function fetchOf(brokerId: number | null, lastEpoch: number): KafkaFetch {
  return { brokerId, position: position(20, lastEpoch), knownEpoch: 7 };
}

test.each([
  ['another node', 1, 1],
  ['its own node', 2_147_483_645, 2],
  ['no leader', -1, undefined],
  ['damage', '?', undefined],
])('reads a file with %s', (_name, stored, leaderId) => {
  expect(afterStoring(stored)(fetchOf(2, 7))).toBe(leaderId);
});

test('knows no leader without the file', () => {
  expect(readLastLeader(new NodeDisk(dir), 2)(fetchOf(2, 7))).toBeUndefined();
});

test('ignores the fetches of other clients', () => {
  expect([fetchOf(3, 7), fetchOf(null, 0), fetchOf(2, 7)].map(afterStoring(1))).toEqual([undefined, undefined, 1]);
});

test('says nothing about records that the broker gets after its start', () => {
  expect([fetchOf(2, 6), fetchOf(2, 7)].map(afterStoring(1))).toEqual([undefined, undefined]);
});

test.each([
  ['the alias of another node', 2_147_483_646, true],
  ['the plain id of this node', 2, true],
  ['the alias of this node', 2_147_483_645, false],
  ['the plain id of another node', 1, false],
  ['no leader', -1, false],
])('tells whether a file with %s comes from a cloned disk', (_name, stored, isCloned) => {
  afterStoring(stored);
  expect(isLeaderOfAnotherBroker(new NodeDisk(dir), 2)).toBe(isCloned);
});
