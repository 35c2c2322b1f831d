/** Descriptions of a controller, its quorum and its past, and the results of commands. */

import type { Failure } from '../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { BoundUse } from '../base/limiter.ts';
import type { RoleName } from '../raft/events.ts';
import type { Command, Replies } from './commands/commands.ts';
import {
  absentAs,
  bool,
  double,
  epoch,
  int32,
  nodeId,
  offset,
  onlyTrue,
  optional,
  repeated,
  repeatedMessage,
  string,
  stringEnum,
  uint64,
  uuid,
} from './fields.ts';
import { message } from './message.ts';
import type { ValueOf } from './shape.ts';
import { endpoints, leaderAddress } from './shared.ts';

/** The result of a command: its reply, or why there is none. */
export type CommandResult<K extends Command['kind'] = Command['kind']> =
  | { readonly kind: 'reply'; readonly reply: Replies[K] }
  | {
      readonly kind: 'failed';
      readonly failure: Failure;
      /** With NOT_CONTROLLER: the address of the active controller, if this node knows it. */
      readonly leader: LeaderAddress | null;
    };

export interface LeaderAddress extends ValueOf<typeof leaderAddress> {}

/** The client that sends a request, as far as it is known. */
export interface Origin {
  /** `User:name`. */
  readonly principal: string | null;
  /** host:port. */
  readonly address: string | null;
}

export interface FinalizedFeatures {
  /** In ascending order of name. */
  readonly levels: readonly (readonly [name: string, level: number])[];
  /** The end offset of the log that they are based on. */
  readonly endOffset: Offset;
}

/** Why this node has not executed a request, with the address of the active controller, if known. */
export type FailureHere = Failure & { readonly leader: LeaderAddress | null };

export const leadershipTransfer = message({ to: [1, nodeId] });
/** The new leader. */
export interface LeadershipTransfer extends ValueOf<typeof leadershipTransfer> {}

const role = stringEnum<RoleName>(['unattached', 'prospective', 'candidate', 'follower', 'leader', 'resigned']);

export const controllerDescription = message({
  clusterId: [1, string],
  nodeId: [2, nodeId],
  directoryId: [3, uuid],
  role: [4, role],
  epoch: [5, epoch],
  /** The leader that this node knows, which may be itself. */
  leader: [6, optional(leaderAddress)],
  /** This node is the active controller: it leads, and has applied everything before its epoch. */
  active: [7, bool],
  highWatermark: [8, optional(offset)],
  logEndOffset: [9, offset],
  /** The end of the committed records outside of an open transaction, which brokers may see. */
  stableOffset: [10, offset],
  appliedOffset: [11, offset],
  /** All its limits; empty: its release does not report them. */
  bounds: [
    12,
    repeated(message<BoundUse>({ name: [1, string], inUse: [2, uint64], limit: [3, uint64], refused: [4, uint64] })),
  ],
  /** 99th percentile of the duration of the last flushes of the log, milliseconds; null: not reported. */
  flushP99Ms: [13, optional(double)],
  /** It can neither write nor vote until there is free space. */
  diskIsFull: [14, absentAs(undefined, onlyTrue)],
  /** After a restore: the brokers that came to this process with metadata that is newer than the restored one. */
  brokersWithNewerMetadata: [15, repeated(nodeId)],
});
/** A controller's description of itself. */
export interface ControllerDescription extends ValueOf<typeof controllerDescription> {}
export interface NodeStatus extends Omit<ControllerDescription, 'bounds' | 'flushP99Ms' | 'brokersWithNewerMetadata'> {}

const roleChange = message({
  /** Wall clock of that node, milliseconds. */
  wallMs: [1, uint64],
  /** The epoch after the change; `to` and `leaderId` are also those after it. */
  epoch: [2, epoch],
  /** null: the process started. */
  from: [3, optional(role)],
  to: [4, role],
  leaderId: [5, optional(nodeId)],
  /** One of {@link ROLE_CHANGE_CAUSES}; a node of a later release may know others. */
  cause: [6, string],
  /** An explanation of the cause for operators, with details. */
  reason: [7, string],
});
/** A change of role, epoch or known leader on a node. */
export interface RoleChange extends ValueOf<typeof roleChange> {}

export const electionHistory = message({
  nodeId: [1, nodeId],
  /** Its wall clock when it answered, milliseconds: used to compare the clocks of nodes. */
  wallMs: [2, uint64],
  /** Oldest first. The number is limited, and the oldest are dropped. A change that is repeated within an epoch is listed once. */
  changes: [3, repeated(roleChange)],
});
/** The roles and leaders that a node remembers, also from before restarts. */
export interface ElectionHistory extends ValueOf<typeof electionHistory> {}

const replica = message({
  id: [1, nodeId],
  directoryId: [2, optional(uuid)],
  endpoints: [3, endpoints],
  /** null: it has not fetched yet in this epoch, or the node that answers is not the leader. */
  logEndOffset: [4, optional(offset)],
  /** Wall clock, milliseconds; the leader's own are "now". null: unknown. */
  lastFetchTimestampMs: [5, optional(uint64)],
  lastCaughtUpTimestampMs: [6, optional(uint64)],
});
export interface ReplicaDescription extends ValueOf<typeof replica> {}

/** Its types are in `state-alarm.ts`. */
export const stateAlarm = message({
  offset: [1, offset],
  /** One group for each different state, the one with most voters first. */
  groups: [
    2,
    repeatedMessage({ hash: [1, string], members: [2, repeatedMessage({ id: [1, nodeId], directoryId: [2, uuid] })] }),
  ],
  /** A majority of the voters has the same state. Otherwise it is not known which state is right. */
  hasMajority: [3, bool],
  /** Controllers with another state than the majority; without a majority, all that were compared. */
  suspects: [4, repeated(nodeId)],
});

export const quorumDescription = message({
  clusterId: [1, string],
  /** −1: the node knows no leader; only with consistency `local`. */
  leaderId: [2, int32],
  leaderEpoch: [3, epoch],
  highWatermark: [4, optional(offset)],
  voters: [5, repeated(replica)],
  observers: [6, repeated(replica)],
  /** Controllers have different states, which must never happen; null: they agree, as far as they have been compared. */
  stateAlarm: [7, optional(stateAlarm)],
});
export interface QuorumDescription extends ValueOf<typeof quorumDescription> {}

/** A request to follow the metadata. */
export interface FollowRequest {
  /** The end of the follower's log, and the epoch of its last record; null: it is empty. */
  readonly position: OffsetAndEpoch | null;
  /** The name of the follower, for logs. */
  readonly followerName: string;
}
