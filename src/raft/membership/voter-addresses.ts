/**
 * Decides which endpoints of a voter the leader records. Nodes and brokers find the voters through the log, so a typo
 * there can end the quorum. KRaft records whatever a voter reports (KAFKA-20661).
 *
 * Invariants:
 * 1. A recorded address is replaced only by one at which another voter has reached the node in this epoch. The leader
 *    calls a follower there. For the leader's own address, a follower's fetch says where it was sent.
 * 2. Elections and fetches never wait for that record: they try all addresses in `locations.ts`. So a cluster whose
 *    addresses have all changed still forms.
 *
 * Two leaders cannot get that evidence for their own address, and go without: a sole voter, which needs nobody for its
 * quorum, and one with a follower of a former release.
 */
import type { Core } from '../core.ts';
import type { BeginQuorumEpochResponse, FetchRequest } from '../messages.ts';
import type { PendingRequest } from '../pending-requests.ts';
import type { Leader } from '../roles.ts';
import { type Endpoint, isReachable, peerAddressOf, type Voter } from './voters.ts';

/** The `reported` endpoints if they may be recorded (invariant 1), and otherwise the recorded ones. */
export function provenEndpoints(leader: Leader, voter: Voter, reported: readonly Endpoint[]): readonly Endpoint[] {
  return isReachable(reported) && !needsProof(leader, voter, reported) ? reported : voter.endpoints;
}

function needsProof(leader: Leader, voter: Voter, reported: readonly Endpoint[]): boolean {
  const [recorded, address] = [peerAddressOf(voter.endpoints), peerAddressOf(reported)];
  return recorded !== '' && address !== recorded && address !== leader.reachedAt.get(voter.id);
}

/** Notes whether a voter's fetch has reached the leader at the address of its configuration. */
export function noteLeaderReached({ options }: Core, leader: Leader, { sentTo }: FetchRequest): void {
  const address = peerAddressOf(options.endpoints);
  if (sentTo === address || sentTo === '') leader.reachedAt.set(options.self.id, address);
}

/** Announces the leader at a new address of a voter. Only that replica accepts the request, in every release. */
export function maybeProbeAddress(core: Core, leader: Leader, voter: Voter, fetch: FetchRequest): void {
  if (!isReachable(fetch.endpoints) || !needsProof(leader, voter, fetch.endpoints)) return;
  if (core.pending.isWaitingFor(voter.id) || core.nowMs < (leader.probeAtMs.get(voter.id) ?? core.nowMs)) return;
  leader.probeAtMs.set(voter.id, core.nowMs + core.options.beginQuorumEpochIntervalMs);
  core.sendTo(voter.id, fetch.endpoints, {
    ...core.requestHead(),
    kind: 'BeginQuorumEpoch',
    voter: fetch.replica,
    leaderEndpoints: core.options.endpoints,
  });
}

export function noteVoterReached(leader: Leader, sent: PendingRequest, { error }: BeginQuorumEpochResponse): void {
  if (error === 'NONE') leader.reachedAt.set(sent.to, peerAddressOf(sent.endpoints));
}
