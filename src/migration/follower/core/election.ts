/**
 * How a stand-in answers the other voters: as a follower of Kafka 4 does.
 *
 * Invariants:
 * 1. The epoch never falls. Within an epoch, a vote and a leader are never forgotten or replaced.
 * 2. It votes for at most one candidate in an epoch, and not once the epoch has a leader. Kafka's file of a former
 *    leader need not name its vote for itself.
 * 3. It grants nothing to a candidate whose log is behind its own.
 * 4. It never accepts that it is the leader itself.
 */
import { must } from '../../../base/assert.ts';
import { ERROR_NUMBERS, type ErrorCode } from '../../../base/error.ts';
import type { NodeId, OffsetAndEpoch } from '../../../base/ids.ts';
import { type Uuid, ZERO_UUID } from '../../../base/uuid.ts';
import type { OwnVoter } from '../../../net/kafka/log/metadata-partition.ts';
import { LOG_TOPIC } from '../../../net/kafka/log/metadata-partition.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { ElectionRequest, KafkaQuorumState, Peer } from './events.ts';

export interface Elector {
  readonly self: OwnVoter;
  readonly state: KafkaQuorumState;
  readonly logEnd: OffsetAndEpoch;
  /** Its last fetch from the leader of its epoch has succeeded. */
  readonly hearsLeader: boolean;
}

export interface Decision {
  /** It must be durable before the response is sent. */
  readonly state: KafkaQuorumState;
  readonly error: ErrorCode;
  readonly isGranted: boolean;
}

/** The state after learning of an epoch, and maybe of its leader. The same object if nothing is new (invariant 1). */
export function withEpoch(state: KafkaQuorumState, epoch: number, leaderId: NodeId | null): KafkaQuorumState {
  if (epoch > state.epoch) return { epoch, leaderId, voted: null };
  return epoch === state.epoch && state.leaderId === null && leaderId !== null ? { ...state, leaderId } : state;
}

/** Why a request is not meant for this quorum; null: it is. */
export function requestError({ body }: ElectionRequest, clusterId: string | null): ErrorCode | null {
  if (body.clusterId !== null && body.clusterId !== clusterId) return 'INCONSISTENT_CLUSTER_ID';
  const [topic] = body.topics;
  const isForLog = topic?.topicName === LOG_TOPIC && topic.partitions[0]?.partitionIndex === 0;
  return isForLog && body.topics.length === 1 && topic.partitions.length === 1 ? null : 'INVALID_REQUEST';
}

/** For a request without a `requestError`. */
export function partitionOf<P>({ topics }: { readonly topics: readonly { readonly partitions: readonly P[] }[] }): P {
  return must(topics[0]?.partitions[0], 'the request was not checked');
}

/** For a request without a `requestError`. */
export function decide(elector: Elector, request: ElectionRequest): Decision {
  if (request.kind === 'Vote') return decideVote(elector, request.body.voterId, partitionOf(request.body));
  if (request.kind === 'EndQuorumEpoch') return decideLeader(elector, partitionOf(request.body));
  const partition = partitionOf(request.body);
  const decision = decideLeader(elector, partition);
  const isOtherVoter =
    decision.error === 'NONE' && !isMeant(elector.self, request.body.voterId, partition.voterDirectoryId);
  return isOtherVoter ? rejected(decision.state, 'INVALID_VOTER_KEY') : decision;
}

/** It names only a leader that is heard, so that followers do not keep sending each other to a dead one. */
export function electionResponse({ state, error, isGranted }: Decision, leader: Peer | null): ResponseFields<'Vote'> {
  const partition = {
    partitionIndex: 0,
    errorCode: ERROR_NUMBERS[error],
    leaderId: leader?.id ?? -1,
    leaderEpoch: state.epoch,
    voteGranted: isGranted,
  };
  return {
    errorCode: ERROR_NUMBERS.NONE,
    topics: [{ topicName: LOG_TOPIC, partitions: [partition] }],
    nodeEndpoints: leader === null ? [] : [{ nodeId: leader.id, ...leader.address }],
  };
}

interface Candidacy {
  readonly replicaEpoch: number;
  readonly replicaId: NodeId;
  readonly replicaDirectoryId: Uuid;
  readonly voterDirectoryId: Uuid;
  readonly lastOffsetEpoch: number;
  readonly lastOffset: number;
  readonly preVote: boolean;
}

/** `voterId`: the voter that the candidate means to ask. */
function decideVote(elector: Elector, voterId: NodeId, candidacy: Candidacy): Decision {
  const { self, logEnd } = elector;
  const { replicaEpoch, replicaId, replicaDirectoryId, lastOffsetEpoch, lastOffset, preVote } = candidacy;
  // A pre-vote is for the epoch after the one that it names.
  const isPossible = lastOffset >= 0 && lastOffsetEpoch >= 0 && lastOffsetEpoch < replicaEpoch + (preVote ? 1 : 0);
  if (!isPossible || replicaId < 0 || replicaId === self.id) return rejected(elector.state, 'INVALID_REQUEST');
  if (replicaEpoch < elector.state.epoch) return rejected(elector.state, 'FENCED_LEADER_EPOCH');
  const state = withEpoch(elector.state, replicaEpoch, null);
  if (!isMeant(self, voterId, candidacy.voterDirectoryId)) return rejected(state, 'INVALID_VOTER_KEY');

  const isUpToDate = lastOffsetEpoch === logEnd.epoch ? lastOffset >= logEnd.offset : lastOffsetEpoch > logEnd.epoch;
  const denied = rejected(state, 'NONE');
  if (!isUpToDate) return denied;
  if (preVote) {
    const hasLeader = elector.hearsLeader && state === elector.state && state.leaderId !== replicaId;
    return { ...denied, isGranted: !hasLeader };
  }
  if (state.leaderId !== null) return denied;
  const directoryId = replicaDirectoryId === ZERO_UUID ? null : replicaDirectoryId;
  const { voted } = state;
  if (voted === null)
    return { state: { ...state, voted: { id: replicaId, directoryId } }, error: 'NONE', isGranted: true };
  return { ...denied, isGranted: voted.id === replicaId && (voted.directoryId ?? directoryId) === directoryId };
}

/** For a leader that says that its epoch begins or ends. */
function decideLeader(
  { self, state }: Elector,
  { leaderId, leaderEpoch }: { readonly leaderId: NodeId; readonly leaderEpoch: number },
): Decision {
  if (leaderEpoch < state.epoch) return rejected(state, 'FENCED_LEADER_EPOCH');
  const next = withEpoch(state, leaderEpoch, leaderId);
  if (leaderId < 0 || leaderId === self.id || next.leaderId !== leaderId) return rejected(state, 'INVALID_REQUEST');
  return { state: next, error: 'NONE', isGranted: false };
}

/** Whether a request is for this voter. Old versions name no voter, and a static quorum names no directory. */
function isMeant(self: OwnVoter, voterId: NodeId, directoryId: Uuid): boolean {
  return voterId < 0 || (voterId === self.id && (directoryId === ZERO_UUID || directoryId === self.directoryId));
}

function rejected(state: KafkaQuorumState, error: ErrorCode): Decision {
  return { state, error, isGranted: false };
}
