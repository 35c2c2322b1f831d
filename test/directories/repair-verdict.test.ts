import { expect, test } from 'vitest';
import { epoch, offset } from '../../src/base/ids.ts';
import type { Uuid } from '../../src/base/uuid.ts';
import { repairRefusal } from '../../src/directories/repair-verdict.ts';
import type { VoterSet } from '../../src/raft/membership/voters.ts';
import type { QuorumDescription, ReplicaDescription } from '../../src/schema/descriptions.ts';
import { DIRECTORY_IDS, STATE_ALARM } from '../cli/fake-admin.ts';

const [, , OWN = '' as Uuid] = DIRECTORY_IDS;
const OTHER = 'tbxQsAZZS_mF1CNrPQw4cA' as Uuid;
const IDENTITY = { clusterId: 'c', nodeId: 3, directoryId: OWN };

function voter(id: number, logEndOffset: number | null, directoryId: Uuid | null = DIRECTORY_IDS[id - 1] ?? OTHER) {
  const times = { lastFetchTimestampMs: 0, lastCaughtUpTimestampMs: 0 };
  return {
    id,
    directoryId,
    endpoints: [],
    logEndOffset: logEndOffset === null ? null : offset(logEndOffset),
    ...times,
  };
}

function quorum(voters: readonly ReplicaDescription[], more: Partial<QuorumDescription> = {}): QuorumDescription {
  const rest = { observers: [], stateAlarm: null, ...more };
  return { clusterId: 'c', leaderId: 1, leaderEpoch: epoch(4), highWatermark: offset(100), voters, ...rest };
}

const SOUND = [voter(1, 105), voter(2, 100), voter(3, 40)];
const ALONE: VoterSet = [{ id: 3, directoryId: OWN, endpoints: [], kraftVersion: { min: 0, max: 1 } }];

test.each<[name: string, quorum: QuorumDescription]>([
  ['one of three voters if the others have caught up', quorum(SOUND)],
  ['one of five voters if three others have caught up', quorum([...SOUND, voter(4, 100), voter(5, null)])],
  [
    'a directory if the voter with its node id has another directory',
    quorum([voter(1, 100), voter(2, 100), voter(3, 100, OTHER)]),
  ],
  ['a controller that is not a voter', quorum([voter(1, 100), voter(2, 100)])],
  ["the voter whose state differs from the majority's", quorum(SOUND, { stateAlarm: STATE_ALARM })],
])('allows the repair of %s', (_name, described) => {
  expect(repairRefusal(IDENTITY, described, () => [])).toBeNull();
});

test.each<[name: string, quorum: QuorumDescription, why: string]>([
  ['the controllers belong to another cluster', quorum(SOUND, { clusterId: 'd' }), 'the leader belongs to cluster d'],
  ['this controller is the leader', quorum(SOUND, { leaderId: 3 }), 'controller 3 leads epoch 4'],
  [
    'the id of this directory is not recorded',
    quorum([voter(1, 100), voter(2, 100), voter(3, 100, null)]),
    'does not know the directory id of controller 3 yet',
  ],
  [
    "the leader's state is in doubt",
    quorum(SOUND, { stateAlarm: { ...STATE_ALARM, suspects: [1] } }),
    'the state of the leader, controller 1, may itself be wrong',
  ],
  [
    'it is unknown whose state is right',
    quorum(SOUND, { stateAlarm: { ...STATE_ALARM, hasMajority: false } }),
    'may itself be wrong',
  ],
  [
    'nothing has been committed in this epoch',
    quorum(SOUND, { highWatermark: null }),
    'has committed nothing in epoch 4 yet',
  ],
  [
    'another voter lags, so that only the leader might keep a committed record',
    quorum([voter(1, 105), voter(2, 99), voter(3, 100)]),
    '2 of 3 voters must have all committed data (up to offset 100), but only these have it: 1',
  ],
  ['another voter is not fetching', quorum([voter(1, 105), voter(2, null), voter(3, 100)]), 'only these have it: 1'],
  ['there are only two voters', quorum([voter(1, 100), voter(3, 100)]), '2 of 2 voters must have'],
])('refuses the repair if %s', (_name, described, why) => {
  expect(repairRefusal(IDENTITY, described, () => [])).toContain(why);
});

test('refuses the repair of a sole voter that the responding quorum does not know', () => {
  const strange = quorum([voter(1, 100), voter(2, 100)]);
  expect(repairRefusal(IDENTITY, strange, () => ALONE)).toContain('controller 3 is the only voter, and');
});

test('allows the repair of a former sole voter if the quorum has grown and knows it', () => {
  expect(repairRefusal(IDENTITY, quorum(SOUND), () => ALONE)).toBeNull();
});
