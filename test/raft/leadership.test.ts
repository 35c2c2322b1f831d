import { expect, test } from 'vitest';
import { epoch } from '../../src/base/ids.ts';
import { endpointsOf } from './cluster.ts';
import { directoryOf, draft } from './one-raft.ts';
import { fetchOf, hintOf, keyFor, MOVED } from './peer-messages.ts';
import { elected, FIVE_VOTERS, following, leading, NEVER, outcomeOf, type Replica, voterOf } from './replica.ts';

test('accepts records only as a leader whose first record is committed', () => {
  expect(outcomeOf(following().raft.append(draft(1), 0))).toMatch(/^NOT_CONTROLLER.*does not lead/);
  expect(outcomeOf(elected().raft.append(draft(1), 0))).toMatch(/^NOT_CONTROLLER.*committed yet/);
});

test.each([0, -1, 1.5])('stops at a batch that spans %d offsets', (span) => {
  expect(() => leading().raft.append(draft(1, span), 0)).toThrow('cannot span');
});

test('fills the limit of uncommitted bytes exactly', () => {
  const { raft } = leading({ options: { maxBatchBytes: 10, maxUncommittedBytes: 20 } });
  expect([10, 10, 1].map((bytes) => raft.append(draft(bytes), 0).kind)).toEqual(['appended', 'appended', 'refused']);
});

test('writes its own directory into the voters, unless the quorum is static', () => {
  const voters = [voterOf(1, { directoryId: null }), 2, 3];
  const recorded = [1, 0].map((kraftVersion) => elected({ voters, kraftVersion }).status.voters[0]?.directoryId);
  expect(recorded).toEqual([directoryOf(1), null]);
});

test.each<[string, number, (node: Replica) => unknown, boolean]>([
  ['when it fetches', 1, () => {}, true],
  ['not in a static quorum', 0, () => {}, false],
  ['not while it stops', 1, (node) => node.step({ kind: 'shutdown' }), false],
  ['not while it hands over', 1, (node) => node.raft.transferLeadership(2, false, 0), false],
])('records the directory of a voter %s', (_name, kraftVersion, prepare, isRecorded) => {
  const node = elected({ voters: [1, 2, voterOf(3, { directoryId: null })], kraftVersion });
  prepare(node.flush().receive(fetchOf(2, 6)).write());
  expect(node.receive(fetchOf(3, 6)).status.voters[2]?.directoryId).toBe(isRecorded ? directoryOf(3) : null);
});

test.each([
  [[2], 'resigned'],
  [[2, 3], 'leader'],
])('one of five voters that hears from %j ends up as %s', (ids, role) => {
  expect(leading(FIVE_VOTERS).runTo(600, ...ids.map((id) => fetchOf(id, 6))).status.role).toBe(role);
});

test('a leader that is removing itself does not count itself as part of a majority', () => {
  const node = leading();
  node.raft.changeVoters({ kind: 'remove', ...keyFor(1) }, false, 0);
  expect(node.runTo(600, fetchOf(2, 6)).status.role).toBe('resigned');
});

test('a sole voter confirms a read at once, and a follower never', () => {
  const node = leading({ voters: [1] });
  const round = node.raft.beginRead(0);
  expect(node.emitted('readsConfirmed')).toMatchObject([{ round }]);
  expect(following().raft.beginRead(0)).toBe(NEVER);
});

test('announces itself every 200 ms to a voter that does not fetch, one request at a time', () => {
  expect(elected().fail(3, 'BeginQuorumEpoch').timeOfNext('BeginQuorumEpoch', 3)).toBe(200);
  expect(elected().timeOfNext('BeginQuorumEpoch', 3)).toBe(400);
});

test('steps down when the response to its announcement has a newer epoch', () => {
  expect(elected().respond(2, 'BeginQuorumEpoch', { epoch: epoch(5) }).status).toMatchObject({
    role: 'unattached',
    epoch: 5,
  });
});

test.each([
  ['a sole voter that has moved', [1], MOVED, [0, 4]],
  ['a sole voter that has stayed', [1], endpointsOf(1), []],
  ['one of several voters', [1, 2, 3], MOVED, [2, 3]],
])('%s announces itself only to those that depend on it', (_name, voters, endpoints, receivers) => {
  const node = elected({ voters, options: { endpoints, bootstrapPeers: [-1, 0, 1, 4].map((id) => hintOf(id)) } });
  expect(node.sent('BeginQuorumEpoch').map(({ to }) => to)).toEqual(receivers);
  expect(node.raft.nextDeadlineMs).toBe(receivers.length > 0 ? 200 : NEVER);
});

test('a sole voter that has moved stops announcing itself to an observer that fetches', () => {
  const node = leading({ voters: [1], options: { endpoints: MOVED, bootstrapPeers: [hintOf(4), hintOf(5)] } });
  node.respond(4, 'BeginQuorumEpoch').fail(5, 'BeginQuorumEpoch').runTo(200, fetchOf(4, 8));
  expect(node.sent('BeginQuorumEpoch').map(({ to }) => to)).toEqual([4, 5, 5]);
});
