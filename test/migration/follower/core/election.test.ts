/** The promises of a stand-in's vote. It is node 1. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../../src/base/uuid.ts';
import { type Decision, decide, withEpoch } from '../../../../src/migration/follower/core/election.ts';
import type { KafkaQuorumState } from '../../../../src/migration/follower/core/events.ts';
import { beginRequest, uuidOf, voteRequest } from './kafka-messages.ts';

const ELECTOR = {
  self: { id: 1, directoryId: uuidOf(1) },
  logEnd: { offset: offset(10), epoch: epoch(3) },
  hearsLeader: false,
};
const UNDECIDED: KafkaQuorumState = { epoch: 5, leaderId: null, voted: null };
const CANDIDACY = { replicaId: 2, replicaEpoch: 5, lastOffset: 10, lastOffsetEpoch: 3, replicaDirectoryId: uuidOf(2) };

function vote(state: KafkaQuorumState, fields: Partial<typeof CANDIDACY> = {}): Decision {
  return decide({ ...ELECTOR, state }, { kind: 'Vote', id: 1, body: voteRequest({ ...CANDIDACY, ...fields }) });
}

test('does not take the leader of an older epoch for that of its own', () => {
  expect(withEpoch(UNDECIDED, 4, 2)).toBe(UNDECIDED);
});

test('keeps its vote when it learns who has won', () => {
  expect(withEpoch(vote(UNDECIDED).state, 5, 3)).toMatchObject({ leaderId: 3, voted: { id: 2 } });
});

test('gives its vote again only to the same candidate, also in a quorum without directory ids', () => {
  const { state } = vote(UNDECIDED, { replicaDirectoryId: ZERO_UUID });
  expect(vote(state, { replicaDirectoryId: ZERO_UUID }).isGranted).toBe(true);
  expect(vote(state, { replicaId: 3, replicaDirectoryId: ZERO_UUID }).isGranted).toBe(false);
});

test('does not give its vote again to the same id on another disk', () => {
  expect(vote(vote(UNDECIDED).state, { replicaDirectoryId: uuidOf(9) }).isGranted).toBe(false);
});

test.each([
  ['a shorter log of the same epoch', { lastOffset: 9 }, false],
  ['a longer log of an older epoch', { lastOffset: 99, lastOffsetEpoch: 2 }, false],
  ['a shorter log of a newer epoch', { lastOffset: 9, lastOffsetEpoch: 4 }, true],
])('compares its log with %s', (_name, fields, isGranted) => {
  expect(vote(UNDECIDED, fields).isGranted).toBe(isGranted);
});

test('never accepts itself as the leader', () => {
  const request = { kind: 'BeginQuorumEpoch', id: 1, body: beginRequest(1, 5) } as const;
  expect(decide({ ...ELECTOR, state: UNDECIDED }, request)).toMatchObject({
    error: 'INVALID_REQUEST',
    state: UNDECIDED,
  });
});
