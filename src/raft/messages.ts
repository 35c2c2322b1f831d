/**
 * The messages between controllers. Requests and responses are unions tagged by `kind`; a response has the kind of its
 * request. At the leader they do not contain the bytes of the log or of snapshots. Such a response names a range, and
 * the driver adds the stored bytes. The driver also checks and decodes them when they arrive.
 */
import type { ErrorCode } from '../base/error.ts';
import type { Epoch, NodeId, Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';
import type { Endpoint, ReplicaKey } from './membership/voters.ts';
import type { ControlRecord } from './records.ts';

export type RaftRequest =
  | VoteRequest
  | BeginQuorumEpochRequest
  | EndQuorumEpochRequest
  | FetchRequest
  | FetchSnapshotRequest
  | ReadOffsetRequest;
export type RaftResponse =
  | VoteResponse
  | BeginQuorumEpochResponse
  | EndQuorumEpochResponse
  | FetchResponse
  | FetchSnapshotResponse
  | ReadOffsetResponse;

/**
 * The sender and the intended receiver of every request. Nodes of other clusters are rejected before the core changes
 * anything.
 */
export interface RequestHead {
  readonly clusterId: string;
  /** The sender. */
  readonly replica: { readonly id: NodeId; readonly directoryId: Uuid };
  /** The sender's process: a new id at each start. null: a former release does not send it. */
  readonly incarnationId: Uuid | null;
  /** The sender's epoch. A candidate sends the epoch it campaigns for, a pre-vote the current one. */
  readonly epoch: Epoch;
}

/** Asks for a vote, or (preVote) whether the receiver would vote for the sender. */
export interface VoteRequest extends RequestHead {
  readonly kind: 'Vote';
  readonly preVote: boolean;
  /** The voter as the candidate knows it. A null directory is not checked. */
  readonly voter: ReplicaKey;
  /** The end of the candidate's log and the epoch of its last record. */
  readonly lastOffset: Offset;
  readonly lastOffsetEpoch: Epoch;
  /**
   * The sender's own endpoints: a voter that does not vote for it may need its vote. Empty: a former release does not
   * send them.
   */
  readonly endpoints: readonly Endpoint[];
}

/** The leader announces itself. */
export interface BeginQuorumEpochRequest extends RequestHead {
  readonly kind: 'BeginQuorumEpoch';
  readonly voter: ReplicaKey;
  readonly leaderEndpoints: readonly Endpoint[];
}

/** The leader resigns and names the voters that should campaign, best first. */
export interface EndQuorumEpochRequest extends RequestHead {
  readonly kind: 'EndQuorumEpoch';
  readonly preferredCandidates: readonly ReplicaKey[];
}

/**
 * Pulls from the leader. `fetchOffset` is the next offset that the replica wants. For a voter it also acknowledges
 * everything before: it is the end of what the voter has flushed.
 */
export interface FetchRequest extends RequestHead {
  readonly kind: 'Fetch';
  readonly fetchOffset: Offset;
  /** The epoch of the replica's last record before `fetchOffset`; 0 for an empty log. */
  readonly lastFetchedEpoch: Epoch;
  /** The high watermark that the replica knows, or null. A higher one at the leader wakes a parked fetch. */
  readonly highWatermark: Offset | null;
  readonly maxBytes: number;
  readonly maxWaitMs: number;
  /** The newest round of reads that this leader named in a response; 0: none. See {@link FetchResponse.readRound}. */
  readonly readRound: number;
  /** The sender's own endpoints, so that the leader can record a voter that has moved. */
  readonly endpoints: readonly Endpoint[];
  /** The `host:port` that this request was sent to. Empty: a former release does not send it. */
  readonly sentTo: string;
  /** The sender is not a voter, and wants to become one as soon as it has caught up. */
  readonly joins: boolean;
  /** Opaque to consensus: hashes of the sender's state, which the leader compares. Usually empty. */
  readonly stateHashes: readonly StateHash[];
  /**
   * Voters with their directories, from a committed record in the sender's log. If the leader has never heard of one of
   * them, it has another log. Empty: there are none, or they were sent before.
   */
  readonly committedVoters: readonly ReplicaKey[];
  /** Opaque to consensus: the highest metadata.version that the sender can read; 0: not sent. */
  readonly newestMetadataVersion: number;
  /** Opaque to consensus: the highest quorate.version that the sender can read. */
  readonly newestQuorateVersion: number;
}

/** The hash of a replica's state at an offset where every replica takes one. */
export interface StateHash {
  readonly offset: Offset;
  /** Hashes of different versions cannot be compared. */
  readonly version: number;
  readonly hash: string;
}

/** Pulls a part of the file of a snapshot that the leader named in its response to a fetch. */
export interface FetchSnapshotRequest extends RequestHead {
  readonly kind: 'FetchSnapshot';
  readonly snapshotId: OffsetAndEpoch;
  /** The position in the file to start at. The sender has everything before. */
  readonly position: number;
  readonly maxBytes: number;
}

/**
 * Asks the leader up to which offset the sender must have applied the log to answer the reads it has received so far.
 */
export interface ReadOffsetRequest extends RequestHead {
  readonly kind: 'ReadOffset';
}

/** What every response says about the quorum, as its sender sees it. */
export interface ResponseHead {
  readonly error: ErrorCode;
  readonly epoch: Epoch;
  readonly leader: LeaderHint | null;
}

/** The leader of `epoch` and its endpoints, as far as the sender knows them. */
export interface LeaderHint {
  readonly id: NodeId;
  readonly endpoints: readonly Endpoint[];
}

export interface VoteResponse extends ResponseHead {
  readonly kind: 'Vote';
  readonly preVote: boolean;
  readonly voteGranted: boolean;
}

export interface BeginQuorumEpochResponse extends ResponseHead {
  readonly kind: 'BeginQuorumEpoch';
}

export interface EndQuorumEpochResponse extends ResponseHead {
  readonly kind: 'EndQuorumEpoch';
}

export interface FetchResponse extends ResponseHead {
  readonly kind: 'Fetch';
  /** null: not known yet in this epoch. */
  readonly highWatermark: Offset | null;
  readonly logStartOffset: Offset;
  /** The leader's newest round of reads; 0: none. The follower sends it back in its next fetch. */
  readonly readRound: number;
  readonly content: FetchContent;
}

/** The content of a response without records or bytes. */
export const NOTHING = { kind: 'none' } as const;

/** The three responses to a fetch. With an error it is `none`. */
export type FetchContent =
  | { readonly kind: 'none' }
  | {
      /**
       * At the leader: the driver sends stored batches from `fetchOffset` to `endOffset`, whole batches, about
       * maxBytes.
       */
      readonly kind: 'records';
      readonly fetchOffset: Offset;
      readonly endOffset: Offset;
      readonly maxBytes: number;
    }
  | {
      /**
       * The same at the follower: batches that the driver has checked (length, checksums) and decoded as far as needed.
       */
      readonly kind: 'batches';
      readonly batches: readonly StoredBatch[];
    }
  | { readonly kind: 'diverging'; readonly endOffset: OffsetAndEpoch }
  | { readonly kind: 'snapshot'; readonly snapshotId: OffsetAndEpoch };

export interface FetchSnapshotResponse extends ResponseHead {
  readonly kind: 'FetchSnapshot';
  readonly content: SnapshotContent;
}

/** The response to a fetch of a snapshot. With an error it is `none`. */
export type SnapshotContent =
  | { readonly kind: 'none' }
  | {
      /**
       * At the leader: the driver sends bytes of the file from `position` on, about maxBytes, or says that it has no
       * such file.
       */
      readonly kind: 'slice';
      readonly snapshotId: OffsetAndEpoch;
      readonly position: number;
      readonly maxBytes: number;
    }
  | {
      /** The same at the follower. */
      readonly kind: 'bytes';
      readonly snapshotId: OffsetAndEpoch;
      readonly position: number;
      /** The size of the whole file. */
      readonly sizeBytes: number;
      readonly bytes: Uint8Array;
    };

export interface ReadOffsetResponse extends ResponseHead {
  readonly kind: 'ReadOffset';
  /** Everything that was acknowledged before the request arrived is below this offset. null: with an error. */
  readonly readOffset: Offset | null;
}

/** A batch from the leader. Its bytes are opaque to consensus, except for control records. */
export interface StoredBatch {
  readonly baseOffset: Offset;
  /** Exclusive. */
  readonly endOffset: Offset;
  readonly epoch: Epoch;
  /** The control records in it, or null for a batch of metadata records. */
  readonly control: readonly ControlRecord[] | null;
  /** The whole batch, as the leader stored it. */
  readonly bytes: Uint8Array;
}
