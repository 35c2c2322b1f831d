import type { BrokerEvidence, FetchEvidence } from '../../base/brokers/broker-evidence.ts';
import type { Failure } from '../../base/error.ts';
import type { NodeId, Offset, OffsetAndEpoch } from '../../base/ids.ts';
import type { Client } from '../../controller/access/client.ts';
import type { DiskRequest, DiskResult, SpaceResult } from '../../controller/effects.ts';
import type { LogEndRequest } from '../../controller/partitions/log-end-reports.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { LogEndResult } from '../../metadata/partitions/log-end.ts';
import type { VoterChange } from '../../raft/membership/voter-changes.ts';
import type { Command, Consistency, Reply } from '../../schema/commands/commands.ts';
import type {
  CommandResult,
  FailureHere,
  FinalizedFeatures,
  FollowRequest,
  LeaderAddress,
  LeadershipTransfer,
  NodeStatus,
  Origin,
  QuorumDescription,
} from '../../schema/descriptions.ts';

// --- below: what the driver needs -----------------------------------------------------------------------------------

/** Asks Kafka's brokers where the logs of their replicas end, and how much space they have. */
export interface ReplicaLogs {
  /** Calls back exactly once, later, with one result for each partition of the request. */
  requestLogEnds(request: LogEndRequest, done: (results: readonly LogEndResult[]) => void): void;
  /** Calls back exactly once, later. */
  requestDisks(request: DiskRequest, done: (result: DiskResult) => void): void;
  /** Asks only for the free space. Calls back exactly once, later. */
  requestSpace(broker: BrokerRegistration, done: (result: SpaceResult) => void): void;
}

/** Timers and turns. */
export interface Scheduler {
  /** Calls back once, at or after `atMonotonicMs`; a later call replaces an earlier one. Infinity: never. */
  wakeAt(atMonotonicMs: number, callback: () => void): void;
  /** Calls back soon, after the events that are already queued (the end of a turn). */
  defer(callback: () => void): void;
}

// --- above: what the driver offers ----------------------------------------------------------------------------------

/** Takes a long response part by part, each as a reply with some of the items. The reply itself is the last part. */
export interface ReplyParts {
  /** The response starts, or starts again: earlier parts are void. */
  begin(): void;
  add(part: Reply): void;
}

/** The sender of a request. */
export interface Sender extends Origin {
  /** Its rights are checked when the request is decided. null: it may do everything. */
  readonly client: Client | null;
}

/** The sender of what the node requests for its own purposes. */
export const THIS_NODE: Sender = { principal: null, address: null, client: null };

/** A Fetch in Kafka's protocol. */
export interface KafkaFetch {
  /** null: the client is not a broker, so its position proves nothing. */
  readonly brokerId: number | null;
  readonly position: OffsetAndEpoch;
  /** The newest epoch of the quorum that the client knows. */
  readonly knownEpoch: number;
  /** The leader that has sent the client its last record. A node knows that only of its own broker. */
  readonly sentBy?: number | undefined;
}

/** What a node offers. A request without a sender is one of the node itself. */
export interface ControllerService {
  /**
   * Runs a command on the active controller. Any controller answers a query if it leads or follows, or if the client
   * accepts what this node has applied (`local`). Calls back exactly once, never from within the call. `parts`: takes
   * the parts of a long response; without it, the reply has all of it.
   */
  submit(command: Command, done: (result: CommandResult) => void, sender?: Sender, parts?: ReplyParts): void;
  /**
   * The quorum as the leader sees it, confirmed by a majority like every read. Other nodes answer NOT_CONTROLLER. With
   * `local`, any node answers at once with what it knows.
   */
  describeQuorum(done: DescribeQuorumDone, consistency?: Consistency, sender?: Sender): void;
  /**
   * Adds or removes a voter, at the active controller. Calls back once that is committed, or (`dryRun`) if it would be
   * allowed.
   */
  changeVoters(change: VoterChange, dryRun: boolean, done: QuorumChangeDone, sender?: Sender): void;
  /**
   * Hands leadership to a voter, or (null) to the one with the longest log. Calls back when that has begun, or
   * (`dryRun`) if it would be allowed.
   */
  transferLeadership(to: NodeId | null, dryRun: boolean, done: LeadershipTransferDone, sender?: Sender): void;
  /** Follows the stable records from a position. Works on any controller. */
  follow(request: LocalFollowRequest, sink: FollowSink): FollowHandle;
  /** Takes an observation about a broker's process. Works on any controller. */
  noteEvidence(evidence: BrokerEvidence | FetchEvidence): void;
  status(): NodeStatus;
  /** The features as of the last record that this node has applied. */
  finalizedFeatures(): FinalizedFeatures;
}

/** The service as the listeners see it: they cannot request anything without naming its sender. */
export interface ServiceForClients extends Pick<ControllerService, 'noteEvidence' | 'status' | 'finalizedFeatures'> {
  submit(command: Command, done: (result: CommandResult) => void, sender: Sender, parts?: ReplyParts): void;
  describeQuorum(done: DescribeQuorumDone, consistency: Consistency | undefined, sender: Sender): void;
  changeVoters(change: VoterChange, dryRun: boolean, done: QuorumChangeDone, sender: Sender): void;
  transferLeadership(to: NodeId | null, dryRun: boolean, done: LeadershipTransferDone, sender: Sender): void;
  follow(request: LocalFollowRequest & Pick<Sender, 'client'>, sink: FollowSink): FollowHandle;
}

export interface LocalFollowRequest extends FollowRequest {
  /** The stream ends with this client's right. null or left out: it may read everything. */
  readonly client?: Client | null;
  /** If the newest snapshot ends below this offset, a follower without a position waits for a new one. */
  readonly minSnapshotOffset?: number;
}

export type DescribeQuorumDone = (result: QuorumDescription | FailureHere) => void;

/** null: it succeeded. */
export type QuorumChangeDone = (result: FailureHere | null) => void;

export type LeadershipTransferDone = (result: LeadershipTransfer | FailureHere) => void;

/** Receives what a follower is sent, in order: at most one snapshot (begin, chunks, end), then batches without end. */
export interface FollowSink {
  /**
   * Each function returns whether more may follow at once. After false, nothing follows until `FollowHandle.resume`.
   * After `snapshotBegin`, everything that the follower had before is void.
   */
  snapshotBegin(id: OffsetAndEpoch, sizeBytes: number): boolean;
  snapshotChunk(bytes: Uint8Array): boolean;
  snapshotEnd(): boolean;
  /**
   * Whole stored batches, all stable. Each starts where the last one ended; the first may begin below the requested
   * position if that is inside a batch. `stableEndOffset` is the stable offset now. When the follower has caught up
   * without knowing it yet, there is one call without batches.
   */
  batches(batches: readonly Uint8Array[], stableEndOffset: Offset, leader: LeaderAddress | null): boolean;
  /**
   * The stream has ended: the position does not exist in this log, the client has no right, the node is stopping, or a
   * read failed.
   */
  failed(failure: Failure): void;
}

export interface FollowHandle {
  resume(): void;
  cancel(): void;
}
