/** Read-only views of consensus. */

import type { Epoch, NodeId, Offset } from '../base/ids.ts';
import type { BoundUse } from '../base/limiter.ts';
import type { Uuid } from '../base/uuid.ts';
import type { Core } from './core.ts';
import type { RoleName } from './events.ts';
import { type Endpoint, type ReplicaKey, type Voter, type VoterSet, voterWithId } from './membership/voters.ts';
import type { LeaderHint } from './messages.ts';
import type { ReplicaProgress } from './replication/replica-progress.ts';
import type { Leader } from './roles.ts';

/** The state of this node. Cheap to get. */
export interface RaftStatus {
  readonly role: RoleName;
  readonly epoch: Epoch;
  /** The leader of this epoch, as far as this node knows; null: there is none, or it is in doubt. */
  readonly leader: LeaderHint | null;
  /** The candidate that this node voted for in this epoch, or null. */
  readonly votedId: NodeId | null;
  readonly votedDirectoryId: Uuid | null;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /** The epoch of the last record. */
  readonly logEndEpoch: Epoch;
  readonly durableEndOffset: Offset;
  /** null: not known. A leader knows it only after a record of its own epoch is committed. */
  readonly highWatermark: Offset | null;
  /** At the leader: the first offset of its epoch. null in other roles. */
  readonly epochStartOffset: Offset | null;
  readonly voters: VoterSet;
  /** Voters that an operator removed. */
  readonly removedVoters: readonly ReplicaKey[];
  /** The offset of the record with the current voters; −1: from formatting, null: there is none. */
  readonly votersOffset: number | null;
  readonly isVoter: boolean;
  readonly kraftVersion: number;
  /** The generation of the log: only flushes of this generation count. */
  readonly generation: number;
  /** The timeouts are this many times as long as usual. */
  readonly timeoutFactor: number;
  /** When to send `tick` at the latest; infinite: never. */
  readonly nextDeadlineMs: number;
}

/** A replica in the response to DescribeQuorum. */
export interface ReplicaDescription {
  readonly id: NodeId;
  readonly directoryId: Uuid | null;
  /** null: nothing heard in this epoch. */
  readonly logEndOffset: Offset | null;
  readonly msSinceLastFetch: number | null;
  readonly msSinceCaughtUp: number | null;
  readonly endpoints: readonly Endpoint[];
}

/** The leader, the voters and the observers, and how far each is. Only a leader knows their progress. */
export interface QuorumDescription {
  readonly leaderId: NodeId | null;
  readonly leaderEpoch: Epoch;
  readonly highWatermark: Offset | null;
  readonly voters: readonly ReplicaDescription[];
  readonly observers: readonly ReplicaDescription[];
}

export function statusOf(core: Core, nextDeadlineMs: number): RaftStatus {
  const { role, log } = core;
  return {
    role: role.kind,
    epoch: core.epoch,
    leader: leaderForClients(core),
    votedId: core.quorumState.votedId,
    votedDirectoryId: core.quorumState.votedDirectoryId,
    logStartOffset: log.start,
    logEndOffset: log.end,
    logEndEpoch: log.lastEpoch,
    durableEndOffset: log.durableEnd,
    highWatermark: role.kind === 'leader' ? role.highWatermark : core.highWatermark,
    epochStartOffset: role.kind === 'leader' ? role.epochStartOffset : null,
    voters: core.voters,
    removedVoters: log.history.removed,
    votersOffset: log.history.votersOffset,
    isVoter: core.isVoter,
    kraftVersion: log.history.kraftVersion,
    generation: log.generation,
    timeoutFactor: core.timeouts.factor,
    nextDeadlineMs,
  };
}

/** A leader names its recorded endpoints, because nobody may have reached it at the configured ones. */
function leaderForClients(core: Core): LeaderHint | null {
  const own = core.role.kind === 'leader' ? voterWithId(core.voters, core.options.self.id) : undefined;
  const isRecorded = own !== undefined && core.log.history.kraftVersion >= 1;
  return isRecorded ? { id: own.id, endpoints: own.endpoints } : core.responseHead('NONE').leader;
}

/** How much is waiting in consensus. */
export interface RaftLoad {
  /** Requests of this node that have no response yet. */
  readonly requests: number;
  /** Messages that wait for a write of the quorum state. */
  readonly held: number;
  /** Fetches that wait at the leader. */
  readonly parked: number;
  /** Requests for a read offset that wait at the leader. */
  readonly readOffsets: number;
  /** At the leader: bytes of records that are not committed yet. */
  readonly uncommittedBytes: number;
}

export function loadOf({ role, pending, outbox }: Core): RaftLoad {
  const leader = role.kind === 'leader' ? role : null;
  return {
    requests: pending.size,
    held: outbox.held,
    parked: leader?.parked.size ?? 0,
    readOffsets: leader?.readOffsets.size ?? 0,
    uncommittedBytes: leader?.tail.bytes ?? 0,
  };
}

export function limitUses({ role, limiters, voters }: Core, nowMs: number): readonly BoundUse[] {
  const leader = role.kind === 'leader' ? role : null;
  return [
    limiters.parkedFetches.use(leader?.parked.size ?? 0),
    limiters.observers.use(leader?.replicas.countObservers(voters, nowMs) ?? 0),
    limiters.readOffsets.use(leader?.readOffsets.size ?? 0),
  ];
}

export function describeQuorum(core: Core, nowMs: number): QuorumDescription {
  const { role } = core;
  const leader = role.kind === 'leader' ? role : null;
  return {
    leaderId: core.responseHead('NONE').leader?.id ?? null,
    leaderEpoch: core.epoch,
    highWatermark: leader === null ? core.highWatermark : leader.highWatermark,
    voters: core.voters.map((voter) => describeVoter(core, leader, voter, nowMs)),
    observers: leader?.replicas.observers(core.voters, nowMs).map((replica) => describe(replica, nowMs)) ?? [],
  };
}

function describeVoter(core: Core, leader: Leader | null, voter: Voter, nowMs: number): ReplicaDescription {
  const { id, directoryId, endpoints } = voter;
  if (id === core.options.self.id) {
    const msSince = leader === null ? null : 0;
    return {
      id,
      directoryId,
      logEndOffset: core.log.end,
      msSinceLastFetch: msSince,
      msSinceCaughtUp: msSince,
      endpoints,
    };
  }
  const progress = leader?.replicas.ofVoter(voter);
  if (progress !== undefined) return { ...describe(progress, nowMs), directoryId, endpoints };
  return { id, directoryId, logEndOffset: null, msSinceLastFetch: null, msSinceCaughtUp: null, endpoints };
}

function describe(replica: ReplicaProgress, nowMs: number): ReplicaDescription {
  const { id, directoryId, endpoints, endOffset, lastFetchMs, lastCaughtUpMs } = replica;
  return {
    id,
    directoryId,
    logEndOffset: endOffset,
    msSinceLastFetch: nowMs - lastFetchMs,
    msSinceCaughtUp: lastCaughtUpMs === null ? null : nowMs - lastCaughtUpMs,
    endpoints,
  };
}
