import type { QuorateError } from '../../base/error.ts';
import type { Epoch, NodeId, OffsetAndEpoch } from '../../base/ids.ts';
import type { Address } from '../../config/address.ts';
import type { PeerProgram } from '../../net/kafka/peer-program.ts';
import type { ReplicaKey } from '../../raft/membership/voters.ts';
import type { ReplayedLog } from './kafka-replayer.ts';

export type { PeerProgram };

export interface KafkaVoter {
  readonly id: NodeId;
  readonly address: Address;
}

/** What a follower knows of Kafka's quorum. */
export interface FollowerStatus {
  /** null: no controller has reported it yet. */
  readonly clusterId: string | null;
  readonly epoch: Epoch;
  /** null: the last fetch from it has failed, or its epoch has ended. Never this node. */
  readonly leader: KafkaVoter | null;
  /** null: no leader has answered since the start. */
  readonly msSinceLeader: number | null;
  /** The voters of the log, or else those of the configuration. Empty: they are not known yet. */
  readonly voters: readonly KafkaVoter[];
  /** The voters are other ones than at the start. */
  readonly haveVotersChanged: boolean;
  /** False for a shadow, and for a stand-in that is not among the newest voters. Neither ever seals. */
  readonly isVoter: boolean;
  /** This node's vote in this epoch; left out: none. */
  readonly vote?: ReplicaKey;
  /** As a leader last reported it; null: no leader has reported one yet. */
  readonly highWatermark: number | null;
  /** The end of the records that this follower has. */
  readonly end: OffsetAndEpoch;
  /** Why the last attempt to follow failed, as a clause; null: it did not. */
  readonly problem: string | null;
}

/** A running follower: a shadow, or a stand-in. */
export interface FollowedQuorum {
  status(): FollowerStatus;
  /** The committed records, applied. The state is the live one, and a snapshot replaces it. null: none has arrived. */
  committed(): ReplayedLog | null;
}

/** Never called from within a call to the follower. */
export interface FollowerObserver {
  /** Committed records were applied, or the leader has changed. */
  changed(): void;
  /** It has stopped for good: another cluster, a shadow's missing right, a malformed batch, or a failed disk. */
  failed(error: QuorateError): void;
}
