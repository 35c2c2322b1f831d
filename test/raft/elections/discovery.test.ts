import { expect, test } from 'vitest';
import { hasOtherBootstrapServers } from '../../../src/raft/elections/discovery.ts';
import type { RestoredLog } from '../../../src/raft/log-view.ts';
import type { FetchResponse } from '../../../src/raft/messages.ts';
import { endpointsOf } from '../cluster.ts';
import { bootstrap } from '../one-raft.ts';
import { hintOf, keyFor, MOVED } from '../peer-messages.ts';
import { coreOf, following, NEVER, OBSERVER, Replica, voterOf } from '../replica.ts';

test('an observer that knows no address asks nobody, and sleeps', () => {
  const node = new Replica({ voters: [voterOf(2, { endpoints: [] })] });
  expect([node.sent('Fetch'), node.raft.nextDeadlineMs]).toEqual([[], NEVER]);
});

test('only an observer asks to join, and it confirms no read while it looks for the leader', () => {
  const options = { autoJoin: true };
  expect(new Replica({ ...OBSERVER, options }).lastSent('Fetch').request).toMatchObject({ joins: true, readRound: 0 });
  expect(following({ options }).lastSent('Fetch').request).toMatchObject({ joins: false });
});

test('sends the committed voters only until the leader has served it', () => {
  const requests = following()
    .respond(2, 'Fetch')
    .sent('Fetch')
    .map(({ request }) => request);
  expect(requests).toMatchObject([{ committedVoters: [keyFor(1), keyFor(2), keyFor(3)] }, { committedVoters: [] }]);
});

test('only a bootstrap server without an id and with an unrecorded address needs a discovery', () => {
  const peers = [hintOf(-1, MOVED), hintOf(-1, endpointsOf(2)), hintOf(0, MOVED)];
  expect(peers.map((peer) => hasOtherBootstrapServers(coreOf({ options: { bootstrapPeers: [peer] } })))).toEqual([
    true,
    false,
    false,
  ]);
});

test.each<[string, Partial<FetchResponse>, Partial<RestoredLog>, boolean]>([
  ['is held back by a second leader that accepts its voters', { leader: hintOf(2) }, {}, true],
  ['is not held back by a hint', { leader: hintOf(2), error: 'NOT_LEADER_OR_FOLLOWER' }, {}, false],
  ['is not held back by a response without a leader', {}, {}, false],
  [
    'is not held back if it had no voters to compare',
    { leader: hintOf(2) },
    { controlRecords: bootstrap([2, 3]) },
    false,
  ],
])('a node that looks for the leader of its epoch %s', (_name, response, log, isHeldBack) => {
  const node = new Replica({ ...OBSERVER, log, state: { leaderId: 4 } }).respond(2, 'Fetch', response);
  expect(node.raft.lostRecords !== null).toBe(isHeldBack);
});
