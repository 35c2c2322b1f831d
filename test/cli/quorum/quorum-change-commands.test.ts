import { expect, test } from 'vitest';
import { failure, QuorateError } from '../../../src/base/error.ts';
import { offset } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import { FakeAdmin, QUORUM, runOn } from '../fake-admin.ts';
import { goldenTranscripts } from '../golden-transcripts.ts';

const ON = ['--bootstrap-server', 'localhost:9090'];
const NEW_DIRECTORY = 'AbCdEfGhIjKlMnOpQrStUg' as Uuid;
const OLD_DIRECTORY = 'ZbCdEfGhIjKlMnOpQrStUg' as Uuid;
const NOW_MS = 1_700_000_000_000;

/** Voters 1, 2 and 3; controller 4 follows, and so does 3 on a new disk. */
function adminWithObservers(): FakeAdmin {
  const admin = new FakeAdmin();
  const observer = (id: number, directoryId: Uuid): (typeof QUORUM)['voters'][number] => ({
    id,
    directoryId,
    endpoints: [{ name: 'QUORATE', host: 'localhost', port: 19_090 + id }],
    logEndOffset: offset(120),
    lastFetchTimestampMs: NOW_MS,
    lastCaughtUpTimestampMs: NOW_MS,
  });
  admin.quorum = { ...QUORUM, observers: [observer(4, NEW_DIRECTORY), observer(3, NEW_DIRECTORY)] };
  return admin;
}

test('remove-controller removes a voter whose directory id was never recorded', async () => {
  const admin = adminWithObservers();
  const voters = admin.quorum.voters.map((voter) => (voter.id === 3 ? { ...voter, directoryId: null } : voter));
  admin.quorum = { ...admin.quorum, voters };
  const { exitCode, out } = await runOn(admin, 'quorum remove-controller --controller-id 3');
  expect([exitCode, out]).toEqual([0, 'Controller 3 with directory not known yet is no longer a voter.\n']);
  expect(admin.changes).toMatchObject([{ kind: 'remove', id: 3 }]);
});

test.each([['--dry-run'], []])(
  'repeating replace-controller does not replace the live voter with a stale directory %j',
  async (...flags) => {
    const admin = adminWithObservers();
    const observers = admin.quorum.observers.map((one) => ({ ...one, lastFetchTimestampMs: NOW_MS - 45_000 }));
    admin.quorum = { ...admin.quorum, observers };
    const { exitCode, err } = await runOn(admin, 'quorum replace-controller --controller-id 3', ...flags);
    expect(exitCode).toBe(5);
    expect(err).toContain(`${NEW_DIRECTORY}, which would replace it, last answered 44997 ms earlier`);
    expect(admin.changes).toEqual([]);
  },
);

test('replace-controller chooses the directory that is fetching now over a stale one', async () => {
  const admin = adminWithObservers();
  const [four, three] = admin.quorum.observers;
  if (four === undefined || three === undefined) throw new Error('two observers');
  const gone = { ...three, directoryId: OLD_DIRECTORY, lastFetchTimestampMs: NOW_MS - 45_000 };
  admin.quorum = { ...admin.quorum, observers: [four, gone, three] };
  await runOn(admin, 'quorum replace-controller --controller-id 3');
  expect(admin.changes).toMatchObject([{ kind: 'remove' }, { kind: 'add', voter: { directoryId: NEW_DIRECTORY } }]);
});

test.each([
  [3, 0, ['remove', 'add']],
  [Number.POSITIVE_INFINITY, 124, []],
])('replace-controller keeps the old voter while the new one lags for %d polls', async (looks, code, kinds) => {
  const admin = adminWithObservers();
  const { quorum } = admin;
  const observers = quorum.observers.map((one) => ({
    ...one,
    logEndOffset: offset(9),
    lastCaughtUpTimestampMs: null,
  }));
  let asked = 0;
  admin.describeQuorum = async () => {
    expect(admin.changes).toEqual([]);
    return asked++ < looks ? { ...quorum, observers } : quorum;
  };
  const { exitCode, err } = await runOn(admin, 'quorum replace-controller --controller-id 3');
  expect([exitCode, admin.changes.map(({ kind }) => kind), asked > 3]).toEqual([code, kinds, true]);
  expect(err.includes('is 111 records behind; try again once it has caught up. Nothing was changed')).toBe(code !== 0);
});

test('replace-controller says what it has already done if its second step fails', async () => {
  const admin = adminWithObservers();
  admin.changeVoters = async (change: VoterChange) => {
    if (change.kind === 'add') throw new QuorateError('REQUEST_TIMED_OUT', 'it is 5 records behind');
  };
  const { err, exitCode } = await runOn(admin, 'quorum replace-controller --controller-id 3');
  expect(err).toContain(
    'controller 3 was removed, but the next step failed: it is 5 records behind; continue with quorum add-controller',
  );
  expect(exitCode).not.toBe(0);
});

test('exits with 5 if a change is rejected as unsafe', async () => {
  const admin = adminWithObservers();
  admin.changeVoters = async () => {
    const { code, message } = failure('UNSAFE_VOTER_CHANGE', 'of the 2 voters there would be, 2 are needed');
    throw new QuorateError(code, message);
  };
  expect((await runOn(admin, 'quorum remove-controller --controller-id 1')).exitCode).toBe(5);
});

goldenTranscripts(
  'test/cli/golden/quorum-changes.txt',
  () => '{none}',
  () => {
    const admin = adminWithObservers();
    const { transferLeadership } = admin;
    admin.transferLeadership = async (to, options) => {
      if (to === 1)
        throw new QuorateError('INELIGIBLE_REPLICA', 'node 1 is 12 records behind: wait until it has caught up');
      if (to === 9) throw new QuorateError('VOTER_NOT_FOUND', 'node 9 is not a voter');
      return transferLeadership.call(admin, to, options);
    };
    return { openAdmin: async () => admin, asked: admin.changes };
  },
  ON,
);
