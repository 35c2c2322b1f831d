/**
 * The inputs and outputs of consensus. Events contain everything that the core knows about the outside. The driver
 * carries out effects in the given order. The core itself holds messages back until the state behind them is durable.
 * So a driver that runs effects in order and reports completions truthfully cannot break safety.
 */
import type { Epoch, NodeId, Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';
import type { LostRecords } from './identity/lost-records.ts';
import type { OtherHistory } from './identity/other-history.ts';
import type { Endpoint, ReplicaKey } from './membership/voters.ts';
import type { RaftRequest, RaftResponse, RequestHead, StoredBatch } from './messages.ts';
import type { ControlRecord } from './records.ts';
import type { RoleChangeReason } from './role-change-reason.ts';

/** Identifies the request to answer. The driver chooses it, and the core does not interpret it. */
export type ReplyTo = number & { readonly __brand: 'ReplyTo' };
/** Identifies one of our requests until it is answered. Void after any change of role or epoch. */
export type CorrelationId = number & { readonly __brand: 'CorrelationId' };

/** A broker or a controller of Kafka is in this epoch. It may be stuck there. */
export interface EpochSeen {
  readonly kind: 'epochSeen';
  readonly id: NodeId;
  readonly epoch: Epoch;
  /** It asks for votes, with this cluster's id and with a log from before the migration. */
  readonly isLeftOver: boolean;
}

export type RaftEvent =
  /** Time has reached `status().nextDeadlineMs`. Early or late ticks do no harm. */
  | { readonly kind: 'tick' }
  /** The head of the request names the sender, and the core checks it. */
  | { readonly kind: 'request'; readonly replyTo: ReplyTo; readonly request: RaftRequest }
  /** The sender is gone: a parked request with this id must not be answered. */
  | { readonly kind: 'requestCancelled'; readonly replyTo: ReplyTo }
  | {
      readonly kind: 'response';
      readonly from: NodeId;
      readonly correlationId: CorrelationId;
      readonly response: RaftResponse;
    }
  /** More bytes of an incomplete response have arrived from this node. */
  | { readonly kind: 'responseArriving'; readonly from: NodeId }
  /** The sender of this fetch reports that it is still receiving the response. */
  | { readonly kind: 'responseInTransit'; readonly fetch: RequestHead }
  /** One of our requests got no response: the connection was lost or could not be made, or the transport timed out. */
  | { readonly kind: 'requestFailed'; readonly to: NodeId; readonly correlationId: CorrelationId }
  /**
   * The connection to a node broke and one quick reconnect failed. This is a hint that the node is dead, not a proof.
   */
  | { readonly kind: 'connectionLost'; readonly to: NodeId }
  /** The state of `persistState` with this version is durable. */
  | { readonly kind: 'statePersisted'; readonly version: number }
  /** All appended batches below `endOffset` are durable. Ignored if `generation` is not the current one. */
  | { readonly kind: 'persisted'; readonly generation: number; readonly endOffset: Offset }
  /**
   * The driver's turn ends: answer parked fetches with what was appended during the turn. `partitions`: how many the
   * metadata has now. Left out: none.
   */
  | { readonly kind: 'turnEnd'; readonly partitions?: number }
  | EpochSeen
  /** The checksums show that this leader's log has another record at the position of this node's last one. */
  | { readonly kind: 'logsDiffer'; readonly leaderId: NodeId }
  /** The leader must step down for this reason, such as a failed apply, a slow flush or an operator's request. */
  | { readonly kind: 'resign'; readonly reason: RoleChangeReason }
  /** Stop gracefully, after handing over leadership. The effects end with `shutdownComplete`. */
  | { readonly kind: 'shutdown' };

/** The content of the quorum-state file (data_version 1, KRaft's names). */
export interface QuorumState {
  readonly leaderId: NodeId | null;
  readonly leaderEpoch: Epoch;
  readonly votedId: NodeId | null;
  readonly votedDirectoryId: Uuid | null;
}

/** A batch to append. The storage encodes it and adds the header and checksums. */
export type BatchToAppend = {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly epoch: Epoch;
} & (
  | { readonly kind: 'control'; readonly records: readonly ControlRecord[] }
  /** What the leader got from {@link Raft.append}, unchanged. */
  | { readonly kind: 'draft'; readonly draft: BatchDraft }
  /** A batch that a follower fetched. */
  | { readonly kind: 'stored'; readonly batch: StoredBatch }
);

/** A batch of metadata records that has no offset yet. */
export interface BatchDraft {
  /** The encoded records. */
  readonly payload: Uint8Array;
  /** The number of offsets that the records take. A bulk record takes many. */
  readonly offsetSpan: number;
  /** The number of records in the payload. */
  readonly recordCount: number;
  /** Whether the batch belongs to a metadata transaction, including its markers. */
  readonly transactional: boolean;
}

export type RaftEffect =
  /**
   * Write, flush and rename the quorum-state file, then report `statePersisted`. Later versions replace earlier ones.
   */
  | { readonly kind: 'persistState'; readonly version: number; readonly state: QuorumState }
  /** Append to the log in memory and on disk; report `persisted` after the flush. */
  | { readonly kind: 'append'; readonly batch: BatchToAppend }
  /** Truncate the log to `endOffset`. From now on, only flushes of this generation count. */
  | { readonly kind: 'truncate'; readonly endOffset: Offset; readonly generation: number }
  | {
      readonly kind: 'request';
      readonly to: NodeId;
      readonly endpoints: readonly Endpoint[];
      readonly correlationId: CorrelationId;
      readonly request: RaftRequest;
    }
  | { readonly kind: 'respond'; readonly replyTo: ReplyTo; readonly response: RaftResponse }
  /**
   * The role, epoch or known leader changed. Epoch and leader are those after this change, because one event may cause
   * several.
   */
  | {
      readonly kind: 'roleChanged';
      readonly from: RoleName;
      readonly to: RoleName;
      readonly epoch: Epoch;
      readonly leaderId: NodeId | null;
      readonly reason: RoleChangeReason;
    }
  /** After this round began, a majority still knew of no newer leader. This confirms all earlier rounds too. */
  | { readonly kind: 'readsConfirmed'; readonly round: number }
  /**
   * The response to {@link Raft.askReadOffset}: earlier reads may be answered from this offset on. null: there is no
   * response.
   */
  | { readonly kind: 'readOffset'; readonly offset: Offset | null }
  /** Everything before this offset is committed. Never decreases. */
  | { readonly kind: 'highWatermark'; readonly offset: Offset }
  /**
   * The leader's log no longer has the records that come next here, so it offers this snapshot. Request it with
   * `Raft.fetchSnapshotFrom`, starting where an earlier transfer of the same snapshot stopped.
   */
  | { readonly kind: 'receiveSnapshot'; readonly snapshotId: OffsetAndEpoch }
  /** A part of that snapshot. Request the next one when this one has been processed. */
  | {
      readonly kind: 'snapshotBytes';
      readonly snapshotId: OffsetAndEpoch;
      readonly position: number;
      readonly sizeBytes: number;
      readonly bytes: Uint8Array;
    }
  /** A request from another cluster or voter was rejected. To be logged once per peer. */
  | { readonly kind: 'refusedReplica'; readonly replica: ReplicaKey; readonly clusterId: string; readonly why: string }
  /** This follower now requests at most `maxBytes` with one fetch. To be logged. */
  | {
      readonly kind: 'fetchSizeReduced';
      readonly leaderId: NodeId;
      readonly cause: 'timeout' | 'slow-link';
      readonly maxBytes: number;
    }
  /** The timeouts are now this many times as long as usual. To be logged. */
  | { readonly kind: 'timeoutsChanged'; readonly factor: number }
  /** No leader can be elected, and this will not change by itself. To be logged once. */
  | { readonly kind: 'standstill'; readonly why: string }
  /**
   * Leaders have refused this process for this long, because another process runs as the same replica. This one must
   * stop.
   */
  | { readonly kind: 'anotherProcess'; readonly leaderId: NodeId; readonly refusedForMs: number }
  /** This node no longer takes part in the quorum. To be logged, and stored for its next start. */
  | { readonly kind: 'heldBack'; readonly lost: LostRecords }
  /** A broker is refused, and was not reported until now. */
  | { readonly kind: 'otherHistory'; readonly history: OtherHistory }
  /** A replica has restarted with less than it had acknowledged. To be logged. */
  | {
      readonly kind: 'logShrank';
      readonly id: NodeId;
      readonly acknowledgedOffset: Offset;
      readonly logEndOffset: Offset;
    }
  | { readonly kind: 'shutdownComplete' };

/**
 * A node's role in the quorum, as in KRaft. `prospective`: it asks for pre-votes. `resigned`: it has stopped leading.
 */
export type RoleName = 'unattached' | 'prospective' | 'candidate' | 'follower' | 'leader' | 'resigned';
