/** What a node reports about itself, and where the leader is. */
import { type NodeId, type Offset, offset } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { RaftStatus } from '../../raft/status.ts';
import type { FinalizedFeatures, LeaderAddress, NodeStatus } from '../../schema/descriptions.ts';
import type { Machine } from './machine.ts';

/** The identity of a node, which never changes. */
export interface NodeIdentity {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly directoryId: Uuid;
}

export function nodeStatus(
  { clusterId, nodeId, directoryId }: NodeIdentity,
  raft: RaftStatus,
  machine: Machine,
  diskIsFull: boolean,
): NodeStatus {
  const { role, epoch, highWatermark, logEndOffset } = raft;
  return {
    clusterId,
    nodeId,
    directoryId,
    role,
    epoch,
    leader: leaderOf(raft),
    active: machine.active.active,
    highWatermark,
    logEndOffset,
    stableOffset: stableOffsetOf(machine),
    appliedOffset: offset(machine.state.appliedEndOffset),
    ...(diskIsFull ? { diskIsFull } : {}),
  };
}

export function leaderOf({ leader, epoch }: RaftStatus): LeaderAddress | null {
  return leader === null ? null : { id: leader.id, epoch, endpoints: leader.endpoints ?? [] };
}

/** The end of the committed records outside of an open transaction. */
export function stableOffsetOf({ active, standby }: Machine): Offset {
  return active.active ? active.stableOffset : standby.stableOffset;
}

export function featuresOf({ state: { features, appliedEndOffset } }: Machine): FinalizedFeatures {
  return { levels: features.all(), endOffset: offset(appliedEndOffset) };
}
