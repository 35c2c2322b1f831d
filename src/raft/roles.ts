/**
 * The six roles, each with only the data it needs, and the legal transitions between them. Epoch, vote and known leader
 * are not here, because they are durable and outlive a role.
 *
 * Invariants:
 * 1. Roles change only as LEGAL_TRANSITIONS says. An observer is always unattached or a follower.
 */
import type { NodeId, Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { VoteTally } from './elections/vote-tally.ts';
import type { RoleName } from './events.ts';
import type { Endpoint, ReplicaKey } from './membership/voters.ts';
import type { ReadRounds } from './reads/read-rounds.ts';
import type { ParkedFetch, ParkedReadOffset, ParkedRequests } from './replication/parked-requests.ts';
import type { ReplicaTable } from './replication/replica-progress.ts';
import type { UncommittedTail } from './replication/uncommitted-tail.ts';
import type { RoleChangeReason } from './role-change-reason.ts';

export type Role = Unattached | Prospective | Candidate | Follower | Leader | Resigned;

/** Has no leader to fetch from. Looks for one; a voter campaigns after a while. */
export interface Unattached {
  readonly kind: 'unattached';
  /** When to pre-vote; infinite for an observer. */
  electionDeadlineMs: number;
  /** When to ask the next node for the leader. */
  discoverAtMs: number;
}

/** Asks whether it would be elected, without disturbing the others. */
export interface Prospective {
  readonly kind: 'prospective';
  readonly tally: VoteTally;
  /** Until then a voter that denies is asked again, because it may not know yet that the leader is gone. */
  readonly asksAgainUntilMs: number;
  readonly deadlineMs: number;
}

/** Campaigns in an epoch that it began. */
export interface Candidate {
  readonly kind: 'candidate';
  readonly tally: VoteTally;
  /** Infinite until its own vote is durable, so that a slow disk does not make it begin one epoch after the other. */
  deadlineMs: number;
  /**
   * The version of the quorum state with its own vote. Once that is durable, the vote counts and the others are asked.
   */
  readonly ownVoteVersion: number;
  /** It can no longer win, and its deadline was moved forward because of that. */
  noticedLoss: boolean;
}

/** Fetches from the leader of its epoch. */
export interface Follower {
  readonly kind: 'follower';
  readonly leaderId: NodeId;
  leaderEndpoints: readonly Endpoint[];
  /** Without a response for a fetch timeout from then on, the leader counts as dead. */
  silentSinceMs: number;
  /** How long after that it campaigns. Random, so that the followers of one leader do not campaign together. */
  readonly electionJitterMs: number;
  /**
   * When to campaign for another reason: a broken connection, the end of the epoch or a lost round. Infinite: never.
   */
  electionDeadlineMs: number;
  /** This other reason, or null. */
  campaignReason: RoleChangeReason | null;
  /** There was a sign that the leader is gone, and it has not answered since. */
  leaderLost: boolean;
  /** The leader itself ended the epoch. No later response from it changes that. */
  epochEnded: boolean;
  /** The leader has answered a fetch since this role began. */
  hasFetched: boolean;
  /** When to fetch again after a failure. */
  retryAtMs: number;
  /** The newest round of reads that the leader named to this node; 0: none. */
  readRound: number;
  /** The snapshot that is being received, or null. There are no fetches until it is complete. */
  receiving: ReceivedSnapshot | null;
}

/** A snapshot that a follower is receiving. */
export interface ReceivedSnapshot {
  readonly id: OffsetAndEpoch;
  /** The position to request next; null while the driver still processes the last part. */
  nextPosition: number | null;
}

/** Appends and replicates. */
export interface Leader {
  readonly kind: 'leader';
  /** The end of the log when it was elected, which is the first offset of its epoch. */
  readonly epochStartOffset: Offset;
  /** null until a record of its own epoch is committed. */
  highWatermark: Offset | null;
  readonly replicas: ReplicaTable;
  readonly parked: ParkedRequests<ParkedFetch>;
  readonly tail: UncommittedTail;
  readonly reads: ReadRounds;
  readonly readOffsets: ParkedRequests<ParkedReadOffset>;
  /** Voters that fetched since the check-quorum timer was last set. */
  readonly heardOf: Set<NodeId>;
  /** When that was. */
  majorityHeardMs: number;
  announceAtMs: number;
  /** Until then, all voters count as fetching. So the leader need not wake up only to announce itself. */
  allFetchUntilMs: number;
  /** The log has a former address of this node, which others may still use. */
  readonly hasMoved: boolean;
  /** The address at which each voter was last reached, also this node. */
  readonly reachedAt: Map<NodeId, string>;
  /** When the new address of a voter may be tried again. */
  readonly probeAtMs: Map<NodeId, number>;
  /** Leadership is being handed over, so new records are rejected. null: it is not. */
  handOver: HandOver | null;
}

/**
 * To a voter, or (null) to the one with the longest log. At the deadline it happens even if not everything is
 * committed.
 */
export interface HandOver {
  readonly deadlineMs: number;
  readonly to: NodeId | null;
}

/** A leader that has resigned. It notifies the voters until all of them have acknowledged. */
export interface Resigned {
  readonly kind: 'resigned';
  readonly preferredCandidates: readonly ReplicaKey[];
  /** Voters that have not acknowledged, and when to notify each of them (again). */
  readonly notifyAtMs: Map<NodeId, number>;
  /** When to give up: it then campaigns, or finishes stopping. */
  readonly deadlineMs: number;
  readonly stopping: boolean;
}

/** The possible next roles of each role. */
export const LEGAL_TRANSITIONS: Readonly<Record<RoleName, readonly RoleName[]>> = {
  unattached: ['unattached', 'prospective', 'follower'],
  prospective: ['unattached', 'candidate', 'follower'],
  candidate: ['unattached', 'prospective', 'follower', 'leader'],
  follower: ['unattached', 'prospective', 'follower'],
  leader: ['unattached', 'follower', 'resigned'],
  resigned: ['unattached', 'prospective', 'follower'],
};

/** Roles that only a voter can be in. */
export const VOTERS_ONLY: ReadonlySet<RoleName> = new Set<RoleName>(['prospective', 'candidate', 'leader', 'resigned']);
