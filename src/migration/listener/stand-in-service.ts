/** What the usual handlers of Kafka's requests see of a stand-in: a controller that never leads. */
import { type Failure, failure } from '../../base/error.ts';
import { offset } from '../../base/ids.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { Turns } from '../../server/kafka/turns.ts';
import type { FollowedQuorum } from '../follower/ports.ts';

export interface StandInIdentity {
  readonly nodeId: number;
  readonly clusterId: string;
  /** The listener on which Kafka's controllers reach each other. */
  readonly listenerName: string;
}

const NOT_LEADING: Failure = failure('NOT_CONTROLLER', "this node is a stand-in; ask the leader of Kafka's quorum");

export function standInService(quorum: FollowedQuorum, identity: StandInIdentity, turns: Turns): ControllerService {
  const { nodeId, clusterId } = identity;
  const refuse = (done: (result: Failure & { readonly leader: null }) => void): void =>
    turns.defer(() => done({ ...NOT_LEADING, leader: null }));
  const committedOffset = () => quorum.committed()?.end.offset ?? offset(0);
  return {
    submit: (_command, done) => turns.defer(() => done({ kind: 'failed', failure: NOT_LEADING, leader: null })),
    describeQuorum: (done, consistency) =>
      consistency === 'local' ? turns.defer(() => done(knownQuorum(quorum, identity))) : refuse(done),
    changeVoters: (_change, _dryRun, done) => refuse(done),
    transferLeadership: (_to, _dryRun, done) => refuse(done),
    follow: (_request, sink) => {
      turns.defer(() => sink.failed(NOT_LEADING));
      return { resume: () => {}, cancel: () => {} };
    },
    noteEvidence: () => {},
    status: () => {
      const { epoch, leader, end } = quorum.status();
      return {
        ...{ clusterId, nodeId, directoryId: ZERO_UUID, epoch, active: false, highWatermark: null },
        role: leader === null ? 'unattached' : 'follower',
        leader: leader && { id: leader.id, epoch, endpoints: [{ name: identity.listenerName, ...leader.address }] },
        logEndOffset: end.offset,
        stableOffset: committedOffset(),
        appliedOffset: committedOffset(),
      };
    },
    finalizedFeatures: () => ({ levels: quorum.committed()?.state.features.all() ?? [], endOffset: committedOffset() }),
  };
}

function knownQuorum(quorum: FollowedQuorum, { clusterId, listenerName }: StandInIdentity): QuorumDescription {
  const { epoch, leader, voters } = quorum.status();
  const unknown = { directoryId: null, logEndOffset: null, lastFetchTimestampMs: null, lastCaughtUpTimestampMs: null };
  return {
    clusterId,
    leaderId: leader?.id ?? -1,
    leaderEpoch: epoch,
    highWatermark: null,
    voters: voters.map(({ id, address }) => ({ id, endpoints: [{ name: listenerName, ...address }], ...unknown })),
    observers: [],
    stateAlarm: null,
  };
}
