import { expect, test } from 'vitest';
import { type RaftOptionsInput, resolveRaftOptions } from '../../src/raft/options.ts';
import { keyFor } from './peer-messages.ts';

const IDENTITY = { clusterId: 'c', self: keyFor(1), endpoints: [] };

test.each<[string, Partial<RaftOptionsInput>, Partial<RaftOptionsInput>]>([
  ['lingerMs', { lingerMs: 0 }, { lingerMs: Number.POSITIVE_INFINITY }],
  ['clusterId', { clusterId: 'x' }, { clusterId: '' }],
  ['self.id', { self: keyFor(0, 1) }, { self: keyFor(-1, 1) }],
  ['self.id', { self: keyFor(2, 1) }, { self: keyFor(1.5, 1) }],
  ['checkQuorumTimeoutMs', { checkQuorumTimeoutMs: 101 }, { checkQuorumTimeoutMs: 100 }],
  ['requestTimeoutMs', { requestTimeoutMs: 101 }, { requestTimeoutMs: 100 }],
  ['lostRoundDelayMaxMs', { lostRoundDelayMaxMs: 30 }, { lostRoundDelayMaxMs: 29 }],
  ['maxUncommittedBytes', { maxBatchBytes: 9, maxUncommittedBytes: 9 }, { maxBatchBytes: 9, maxUncommittedBytes: 8 }],
])('checks %s, and accepts %j but not %j', (name, valid, invalid) => {
  expect(resolveRaftOptions({ ...IDENTITY, ...valid })).toMatchObject(valid);
  expect(() => resolveRaftOptions({ ...IDENTITY, ...invalid })).toThrow(name);
});
