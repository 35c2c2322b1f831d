/** What a follower of Kafka's quorum begins with, what happens to it, and what it wants done. */

import type { Failure } from '../../../base/error.ts';
import type { NodeId, OffsetAndEpoch } from '../../../base/ids.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { CheckedBatch } from '../../../net/kafka/log/checked-batch.ts';
import type { OwnVoter } from '../../../net/kafka/log/metadata-partition.ts';
import type {
  ElectionApiName,
  RequestBody,
  RequestFields,
  ResponseBody,
  ResponseFields,
} from '../../../net/kafka/wire/apis.ts';

export interface PeerAddress {
  readonly host: string;
  readonly port: number;
}

export interface Peer {
  readonly id: NodeId;
  readonly address: PeerAddress;
}

/** What a voter must remember across a restart. */
export interface KafkaQuorumState {
  readonly epoch: number;
  /** The leader of this epoch, even if it is gone; null: none is known. */
  readonly leaderId: NodeId | null;
  /** The vote in this epoch. A static quorum knows no directory ids. */
  readonly voted: { readonly id: NodeId; readonly directoryId: Uuid | null } | null;
}

export interface KafkaSnapshot {
  readonly id: OffsetAndEpoch;
  readonly batches: readonly CheckedBatch[];
}

/** What is on a voter's disk. All of it is flushed. */
export interface StoredVoter {
  readonly quorumState: KafkaQuorumState;
  readonly snapshot: KafkaSnapshot | null;
  /** The log after the snapshot. */
  readonly batches: readonly CheckedBatch[];
}

export interface FollowerLimits {
  /** How long the leader may hold a fetch. */
  readonly fetchWaitMs: number;
  /** How long a response may take. Kafka's followers wait as long before they campaign. */
  readonly requestTimeoutMs: number;
  /** For one response with records or with a part of a snapshot. */
  readonly fetchBytes: number;
  /** The pause after a fetch that failed. It doubles up to `fetchWaitMs` while no leader is found. */
  readonly backoffMs: number;
  /** How long the leader must outlive an uncommitted batch before a stand-in keeps it. */
  readonly uncommittedDelayMs: number;
  /** The pause between two probes of a voter while there is no leader. With a leader it is ten times as long. */
  readonly probeIntervalMs: number;
  /** How long Kafka's voters get to elect a leader before a majority of stand-ins takes over. */
  readonly electionTimeoutMs: number;
}

export const FOLLOWER_LIMITS: FollowerLimits = {
  fetchWaitMs: 500,
  requestTimeoutMs: 2000,
  fetchBytes: 1024 * 1024,
  backoffMs: 20,
  uncommittedDelayMs: 100,
  probeIntervalMs: 200,
  electionTimeoutMs: 10_000,
};

export interface FollowerConfig {
  /** null: a shadow. */
  readonly self: OwnVoter | null;
  readonly clusterId: string | null;
  readonly bootstrapServers: readonly PeerAddress[];
  /** They count as long as the log names no voters. */
  readonly voters: readonly Peer[];
  /** The listener on which voters are reached; null: their first. */
  readonly listenerName: string | null;
  readonly limits: FollowerLimits;
}

/** Why there is no response. See `LinkFailure`. */
export type NoResponse = 'closed' | 'silent' | 'rejected' | 'quorate';
/** What runs at an address, or why that is not known. */
export type ProbeResult = 'kafka' | 'standIn' | NoResponse;

/** A request of another voter. `id` is chosen by the caller, and returns in the effect `respond`. */
export type ElectionRequest = {
  readonly [A in ElectionApiName]: { readonly kind: A; readonly id: number; readonly body: RequestBody<A> };
}[ElectionApiName];

export type FollowerEvent =
  /** The start, or the time `wakeAtMs` has come. */
  | { readonly kind: 'tick' }
  | { readonly kind: 'fetched'; readonly id: number; readonly body: ResponseBody<'Fetch'> }
  | { readonly kind: 'snapshotFetched'; readonly id: number; readonly body: ResponseBody<'FetchSnapshot'> }
  | { readonly kind: 'fetchFailed'; readonly id: number; readonly failure: NoResponse; readonly message: string }
  | { readonly kind: 'probed'; readonly id: number; readonly result: ProbeResult }
  /** The oldest write that was not yet durable is durable now. */
  | { readonly kind: 'written' }
  /** A controller has described the quorum. */
  | { readonly kind: 'votersLearned'; readonly voters: readonly Peer[] }
  /** A rolling hand-back has made this node a stand-in, or is still under way. */
  | { readonly kind: 'kafkaAwaited' }
  | { readonly kind: 'clusterIdLearned'; readonly clusterId: string }
  | ElectionRequest;

/** A change of a stand-in's files. Changes are made in order, and `written` follows each. */
export type FileChange =
  | { readonly kind: 'quorumState'; readonly state: KafkaQuorumState }
  | { readonly kind: 'append'; readonly batches: readonly CheckedBatch[] }
  | { readonly kind: 'truncate'; readonly endOffset: number }
  /** The snapshot replaces the whole log. */
  | { readonly kind: 'install'; readonly snapshot: KafkaSnapshot };

export type FollowerEffect =
  | { readonly kind: 'fetch'; readonly id: number; readonly to: PeerAddress; readonly body: RequestFields<'Fetch'> }
  | {
      readonly kind: 'fetchSnapshot';
      readonly id: number;
      readonly to: PeerAddress;
      readonly body: RequestFields<'FetchSnapshot'>;
    }
  | { readonly kind: 'probe'; readonly id: number; readonly to: PeerAddress }
  | { readonly kind: 'write'; readonly change: FileChange }
  /** The response to a vote has all fields of the other two. */
  | { readonly kind: 'respond'; readonly id: number; readonly body: ResponseFields<'Vote'> }
  /** The committed state begins again with this snapshot. */
  | { readonly kind: 'load'; readonly snapshot: KafkaSnapshot }
  /** The next committed batches. */
  | { readonly kind: 'commit'; readonly batches: readonly CheckedBatch[] }
  /** The follower cannot go on, and must get no further event. */
  | { readonly kind: 'fail'; readonly failure: Failure };
