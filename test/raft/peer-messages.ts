/** What the other nodes send to the node of `replica.ts`. Unless a test says otherwise, their logs equal its log. */

import { epoch, type NodeId, type OffsetAndEpoch, offset } from '../../src/base/ids.ts';
import type { Endpoint } from '../../src/raft/membership/voters.ts';
import type {
  BeginQuorumEpochRequest,
  FetchRequest,
  LeaderHint,
  RaftRequest,
  RequestHead,
  VoteRequest,
} from '../../src/raft/messages.ts';
import type { SelfKey } from '../../src/raft/options.ts';
import { endpointsOf } from './cluster.ts';
import { directoryOf, fetchRequest, voteRequest } from './one-raft.ts';

/** An address that is in no voter set. */
export const MOVED: readonly Endpoint[] = [{ name: 'QUORATE', host: 'elsewhere', port: 9999 }];

export function position(end: number, lastEpoch: number): OffsetAndEpoch {
  return { offset: offset(end), epoch: epoch(lastEpoch) };
}

export function keyFor(id: NodeId, disk: number = id): SelfKey {
  return { id, directoryId: directoryOf(disk) };
}

/** The incarnation id of one of two processes that run as the same replica. */
export function processOf(which: 'first' | 'second'): Pick<RequestHead, 'incarnationId'> {
  return { incarnationId: directoryOf(which === 'first' ? 7 : 8) };
}

export function headOf(from: NodeId, inEpoch: number): RequestHead {
  return { clusterId: 'c', replica: keyFor(from), incarnationId: null, epoch: epoch(inEpoch) };
}

export function hintOf(id: NodeId, endpoints: readonly Endpoint[] = endpointsOf(id)): LeaderHint {
  return { id, endpoints };
}

export function voteOf(from: NodeId, inEpoch: number, fields: Partial<VoteRequest> = {}): VoteRequest {
  return voteRequest(from, inEpoch, { lastOffset: offset(5), lastOffsetEpoch: epoch(2), ...fields });
}

export function preVoteOf(from: NodeId, inEpoch: number, fields: Partial<VoteRequest> = {}): VoteRequest {
  return voteOf(from, inEpoch, { preVote: true, ...fields });
}

export function beginOf(from: NodeId, inEpoch: number, fields: Partial<BeginQuorumEpochRequest> = {}): RaftRequest {
  return {
    ...headOf(from, inEpoch),
    kind: 'BeginQuorumEpoch',
    voter: keyFor(1),
    leaderEndpoints: endpointsOf(from),
    ...fields,
  };
}

export function endOf(from: NodeId, inEpoch: number, successors: readonly NodeId[] = []): RaftRequest {
  return { ...headOf(from, inEpoch), kind: 'EndQuorumEpoch', preferredCandidates: successors.map((id) => keyFor(id)) };
}

/** A fetch that does not wait, for the leader of epoch 4. That epoch begins at offset 5. */
export function fetchOf(from: NodeId, end: number, fields: Partial<FetchRequest> = {}): FetchRequest {
  const place = { fetchOffset: offset(end), lastFetchedEpoch: epoch(end > 5 ? 4 : 2), highWatermark: offset(end) };
  return fetchRequest(from, { epoch: epoch(4), ...place, maxWaitMs: 0, ...fields });
}

export function readOffsetOf(from: NodeId, inEpoch = 4): RaftRequest {
  return { ...headOf(from, inEpoch), kind: 'ReadOffset' };
}
