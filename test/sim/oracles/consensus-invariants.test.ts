import { test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { QUORUM_STATE } from '../../../src/engine/storage/layout.ts';
import { breaks, Fixture, fetch, node, vote, voteRequest } from './fixture.ts';
import { HeldFetches } from './held-fetches.ts';
import { NewerEpochs } from './newer-epochs.ts';
import { QuorumStateFiles } from './quorum-state-files.ts';

/** Node 1 has voted for 2 in epoch 3, and replaces its vote file by one with `votedId`. */
function replaceVoteFile(votedId: number, isFlushed: boolean): void {
  const witness = new Fixture();
  witness.saveEpoch(1, 3, 2);
  const from = `${QUORUM_STATE}.tmp`;
  const file = witness.disk(1).names.create(from);
  file.write(0, new TextEncoder().encode(JSON.stringify({ leaderEpoch: 3, votedId })));
  if (isFlushed) file.flushed(file.mark());
  const view = () => node(1, { epoch: epoch(3), votedId: 2 });
  new QuorumStateFiles({ witness, view }).diskOp(1, { kind: 'rename', from, to: QUORUM_STATE });
}

test('the vote file may only be replaced by a durable one that keeps the vote', () => {
  replaceVoteFile(2, true);
  breaks('R29', () => replaceVoteFile(2, false));
  breaks('R29', () => replaceVoteFile(-1, true));
  breaks('R29', () => replaceVoteFile(3, true));
});

/** A candidate of epoch 1 gets a response of epoch 2, and is in `epochAfter` then. */
function hearNewerEpoch(epochAfter: number): void {
  const view = () => node(1, { role: 'candidate' });
  const oracle = new NewerEpochs({ view, now: () => 0, clusterId: '', mayHaveStopped: () => false });
  const asked = voteRequest(1, 1);
  oracle.request(1, 2, asked);
  oracle.responseArrived(1, asked, vote(2, false));
  oracle.afterEvent(node(1, { epoch: epoch(epochAfter) }));
}

test('a candidate must adopt the newer epoch of a response', () => {
  hearNewerEpoch(2);
  breaks('R30', () => hearNewerEpoch(1));
});

/** A leader has had records for an open fetch for `heldMs`. `parked` fetches still wait in consensus. */
function holdFetch(heldMs: number, parked: number): void {
  let nowMs = 0;
  const oracle = new HeldFetches({ now: () => nowMs, turnMs: 0 });
  const idle = node(1, { role: 'leader', logEndOffset: offset(5) });
  const leader = { ...idle, load: () => ({ ...idle.load(), parked }) };
  oracle.started(leader);
  oracle.arrived(1, fetch(2, 4));
  oracle.afterEvent(leader);
  nowMs = heldMs;
  oracle.afterEvent(leader);
}

test('a leader may hold a fetch with records only briefly, but may take long to read them', () => {
  holdFetch(5, 1);
  holdFetch(100, 0);
  breaks('L14', () => holdFetch(10, 1));
});
