/** Descriptions of a controller, its quorum and its past, and the results of commands. */

import type { Failure } from '../base/error.ts';
import type { Epoch, Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { BoundUse } from '../base/limiter.ts';
import type { Uuid } from '../base/uuid.ts';
import type { RoleName } from '../raft/events.ts';
import { type LostRecords, WITNESSES } from '../raft/identity/lost-records.ts';
import type { OtherHistory } from '../raft/identity/other-history.ts';
import type { Endpoint } from '../raft/membership/voters.ts';
import type { Command, Replies } from './commands/commands.ts';
import {
  absentAs,
  bool,
  double,
  epoch,
  int32,
  nodeId,
  nodeIdOrNone,
  offset,
  onlyTrue,
  optional,
  repeated,
  repeatedMessage,
  string,
  stringEnum,
  uint64,
  uuid,
  wrappedList,
} from './fields.ts';
import { type LimitUse, limitUses } from './machine-limits.ts';
import { message } from './message.ts';
import { endpoints, type LeaderAddress, leaderAddress } from './shared.ts';
import type { StateAlarm } from './state-alarm.ts';

export type { LeaderAddress };

/** The result of a command: its reply, or why there is none. */
export type CommandResult<K extends Command['kind'] = Command['kind']> =
  | { readonly kind: 'reply'; readonly reply: Replies[K] }
  | {
      readonly kind: 'failed';
      readonly failure: Failure;
      /** With NOT_CONTROLLER: the address of the active controller, if this node knows it. */
      readonly leader: LeaderAddress | null;
    };

/** The client that sends a request, as far as it is known. */
export interface Origin {
  /** `User:name`. */
  readonly principal: string | null;
  /** host:port. */
  readonly address: string | null;
  /** The user of the operating system, as the client names it. It is only a hint for logs. */
  readonly systemUser?: string;
}

export interface FinalizedFeatures {
  /** In ascending order of name. */
  readonly levels: readonly (readonly [name: string, level: number])[];
  /** The end offset of the log that they are based on. */
  readonly endOffset: Offset;
}

/** Why this node has not executed a request, with the address of the active controller, if known. */
export type FailureHere = Failure & { readonly leader: LeaderAddress | null };

/** The result of a transfer of leadership. */
export interface LeadershipTransfer {
  /** The id of the new leader. */
  readonly to: number;
}

export const leadershipTransfer = message<LeadershipTransfer>({ to: [1, nodeId] });

const role = stringEnum<RoleName>(['unattached', 'prospective', 'candidate', 'follower', 'leader', 'resigned']);

/** A controller's role in the quorum, and the state of its log. */
export interface NodeStatus {
  /** Empty: a shadow that was not given it. */
  readonly clusterId: string;
  /** −1: a shadow. */
  readonly nodeId: number;
  /** The id that its data directory got when it was formatted. */
  readonly directoryId: Uuid;
  readonly role: RoleName;
  /** The newest epoch of the quorum that it knows. */
  readonly epoch: Epoch;
  /** The leader that this node knows, which may be itself; null: it knows no leader. */
  readonly leader: LeaderAddress | null;
  /** This node is the active controller: it leads, and has applied everything before its epoch. */
  readonly active: boolean;
  /** The end of the committed records; null: not known yet. */
  readonly highWatermark: Offset | null;
  /** The end of its log, including records that are not committed yet. */
  readonly logEndOffset: Offset;
  /** The end of the committed records outside of an open transaction, which brokers may see. */
  readonly stableOffset: Offset;
  /** The end of the records that it has applied to its state. */
  readonly appliedOffset: Offset;
  /** It can neither write nor vote until there is free space. */
  readonly diskIsFull?: true;
  /** Why it is held back: it neither votes nor copies the log until an operator acts. */
  readonly lostRecords?: LostRecords;
  /** Files that were removed from its directory, until it has written their content again. */
  readonly missingFiles?: readonly string[];
  /**
   * It is a shadow or a stand-in, and no member of a quorum of Quorate's. Epoch, leader and offsets are those of
   * Kafka's controllers.
   */
  readonly followsKafka?: true;
}

/** A controller's description of itself. */
export interface ControllerDescription extends NodeStatus {
  /** All its limits and their use; empty: its release does not report them. */
  readonly bounds: readonly BoundUse[];
  /** The 99th percentile of the duration of the last flushes of the log; null: not reported. */
  readonly flushP99Ms: number | null;
  /** After a restore: the brokers that came to this process with newer metadata than the restored one. */
  readonly brokersWithNewerMetadata: readonly number[];
  /** The brokers that it refuses because their metadata has another history. Left out if none has asked for 15 s. */
  readonly otherHistories?: readonly OtherHistory[];
  /** Why its last scheduled backup has failed. Left out if that has succeeded, or if it saves none. */
  readonly backupProblem?: string;
  /** Why the Kafka broker that this node runs does not serve. Left out if it serves, or if the node runs none. */
  readonly brokerProblem?: string;
  /** Why its requests to the leader fail, as a predicate. Left out if they do not. */
  readonly peerProblem?: string;
  /** Which of its Java plug-ins fail, and why. Left out if none does. */
  readonly pluginProblem?: string;
  /** The limits of its machine that the node is near. Left out: none is known. */
  readonly nearLimits?: readonly LimitUse[];
  /** A line for each setting by which Kafka's controller would keep more clients out. Left out if there is none. */
  readonly unobeyedSettings?: readonly string[];
  /** The release of Quorate that it runs. Left out: 0.9.0 or older. */
  readonly release?: string;
}

export const lostRecords = message<LostRecords>({
  witness: [1, stringEnum(WITNESSES)],
  witnessId: [2, nodeId],
  leaderId: [3, nodeId],
  startOffset: [4, uint64],
  endOffset: [5, uint64],
  epoch: [6, uint64],
});

const otherHistory = message<OtherHistory>({
  brokerId: [1, nodeId],
  brokerKind: [2, stringEnum<OtherHistory['brokerKind']>(['kafka', 'native'])],
  endOffset: [3, uint64],
  epoch: [4, uint64],
});

export const controllerDescription = message<ControllerDescription>({
  clusterId: [1, string],
  nodeId: [2, nodeIdOrNone],
  directoryId: [3, uuid],
  role: [4, role],
  epoch: [5, epoch],
  leader: [6, optional(leaderAddress)],
  active: [7, bool],
  highWatermark: [8, optional(offset)],
  logEndOffset: [9, offset],
  stableOffset: [10, offset],
  appliedOffset: [11, offset],
  bounds: [
    12,
    repeated(message<BoundUse>({ name: [1, string], inUse: [2, uint64], limit: [3, uint64], refused: [4, uint64] })),
  ],
  flushP99Ms: [13, optional(double)],
  diskIsFull: [14, absentAs(undefined, onlyTrue)],
  brokersWithNewerMetadata: [15, repeated(nodeId)],
  followsKafka: [16, absentAs(undefined, onlyTrue)],
  backupProblem: [17, absentAs(undefined, string)],
  brokerProblem: [18, absentAs(undefined, string)],
  nearLimits: [19, limitUses],
  pluginProblem: [20, absentAs(undefined, string)],
  unobeyedSettings: [21, absentAs(undefined, wrappedList(string))],
  release: [22, absentAs(undefined, string)],
  peerProblem: [30, absentAs(undefined, string)],
  lostRecords: [40, absentAs(undefined, lostRecords)],
  missingFiles: [41, absentAs(undefined, wrappedList(string))],
  otherHistories: [42, absentAs(undefined, wrappedList(otherHistory))],
});

/** A change of role, epoch or known leader on a node. */
export interface RoleChange {
  /** The time by that node's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** The epoch after the change. */
  readonly epoch: Epoch;
  /** null: the process started. */
  readonly from: RoleName | null;
  readonly to: RoleName;
  /** The leader after the change; null: the node knew no leader. */
  readonly leaderId: number | null;
  /** A fixed name for the cause, such as "fetch-timeout", for programs. Later releases may add names. */
  readonly cause: string;
  /** The cause with its details, for operators. */
  readonly reason: string;
}

const roleChange = message<RoleChange>({
  wallMs: [1, uint64],
  epoch: [2, epoch],
  from: [3, optional(role)],
  to: [4, role],
  leaderId: [5, optional(nodeId)],
  cause: [6, string],
  reason: [7, string],
});

/** The roles and leaders that a node remembers, also from before restarts. */
export interface ElectionHistory {
  /** The controller that responds. */
  readonly nodeId: number;
  /**
   * The time of the response by that node's clock, in milliseconds since 1970. Use it to compare the clocks of nodes.
   */
  readonly wallMs: number;
  /**
   * Oldest first. The number is limited, and the oldest are dropped. A change that is repeated within an epoch is
   * listed once.
   */
  readonly changes: readonly RoleChange[];
}

export const electionHistory = message<ElectionHistory>({
  nodeId: [1, nodeId],
  wallMs: [2, uint64],
  changes: [3, repeated(roleChange)],
});

/** A voter or an observer of the metadata log. */
export interface ReplicaDescription {
  readonly id: number;
  /** The id of its data directory; null: not known. */
  readonly directoryId: Uuid | null;
  readonly endpoints: readonly Endpoint[];
  /** null: it has not fetched yet in this epoch, or the node that answers is not the leader. */
  readonly logEndOffset: Offset | null;
  /**
   * When it last fetched, in milliseconds since 1970; null: unknown. For the leader, it is the time of the response.
   */
  readonly lastFetchTimestampMs: number | null;
  /** When it last had the leader's whole log, in the same form. */
  readonly lastCaughtUpTimestampMs: number | null;
}

const replica = message<ReplicaDescription>({
  id: [1, nodeId],
  directoryId: [2, optional(uuid)],
  endpoints: [3, endpoints],
  logEndOffset: [4, optional(offset)],
  lastFetchTimestampMs: [5, optional(uint64)],
  lastCaughtUpTimestampMs: [6, optional(uint64)],
});

export const stateAlarm = message<StateAlarm>({
  offset: [1, offset],
  groups: [
    2,
    repeatedMessage({ hash: [1, string], members: [2, repeatedMessage({ id: [1, nodeId], directoryId: [2, uuid] })] }),
  ],
  hasMajority: [3, bool],
  suspects: [4, repeated(nodeId)],
});

/** The leader and the members of the quorum. */
export interface QuorumDescription {
  readonly clusterId: string;
  /** −1: the node knows no leader, which is possible only with consistency `local`. */
  readonly leaderId: number;
  readonly leaderEpoch: Epoch;
  /** The end of the committed records; null: not known yet. */
  readonly highWatermark: Offset | null;
  readonly voters: readonly ReplicaDescription[];
  /** The nodes that copy the log, but do not vote. */
  readonly observers: readonly ReplicaDescription[];
  /**
   * Controllers have different states, which must never happen; null: they agree, as far as they have been compared.
   */
  readonly stateAlarm: StateAlarm | null;
  /** A shadow or a stand-in reports this quorum of Kafka's controllers. Its observers include the brokers. */
  readonly ledByKafka?: true;
  /** The voters that an operator has recently removed. Left out if there are none. */
  readonly removedVoterIds?: readonly number[];
}

export const quorumDescription = message<QuorumDescription>({
  clusterId: [1, string],
  leaderId: [2, int32],
  leaderEpoch: [3, epoch],
  highWatermark: [4, optional(offset)],
  voters: [5, repeated(replica)],
  observers: [6, repeated(replica)],
  stateAlarm: [7, optional(stateAlarm)],
  ledByKafka: [8, absentAs(undefined, onlyTrue)],
  removedVoterIds: [9, absentAs(undefined, wrappedList(int32))],
});

/** A request to follow the metadata. */
export interface FollowRequest {
  /** The end of the follower's log, and the epoch of its last record; null: it is empty. */
  readonly position: OffsetAndEpoch | null;
  /** The name of the follower, for logs. */
  readonly followerName: string;
  /**
   * The follower is this broker. Give it only with a position that a controller of this cluster has sent. If the leader
   * lacks that position, health reports that the broker has another history.
   */
  readonly brokerId?: number | undefined;
}
