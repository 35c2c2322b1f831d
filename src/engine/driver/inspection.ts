/** What a driver shows to operators, the simulator's checks, tests and metrics. */

import { type Offset, offset } from '../../base/ids.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Raft } from '../../raft/raft.ts';
import type { RaftLoad, RaftStatus } from '../../raft/status.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import type { ReadonlyLog } from '../storage/log/log.ts';
import type { SnapshotFile } from '../storage/snapshot-files.ts';
import type { DriverContext } from './context.ts';
import type { Machine } from './machine.ts';

interface Dependencies
  extends Pick<DriverContext, 'clusterId' | 'directoryId' | 'leader' | 'options' | 'stableOffset'> {
  readonly raft: Pick<Raft, 'status'>;
  readonly machine: () => Pick<Machine, 'active' | 'state'>;
}

/** A read-only view of a node. `state` and `log` are the live ones, so they change between turns. */
export interface DriverInspection {
  readonly raft: RaftStatus;
  readonly state: ReadonlyState;
  readonly log: ReadonlyLog;
  readonly stableOffset: Offset;
  readonly active: boolean;
  /** 0: this node leads; null: it has not heard of a leader since it started. */
  readonly msSinceLeader: number | null;
  /** The newest complete snapshot on this node's disk. */
  readonly snapshot: SnapshotFile | null;
}

/** How much is waiting in each part of a node. */
export interface DriverLoad extends RaftLoad {
  readonly commands: number;
  readonly replies: number;
  /** Queries that wait for a response from the state. */
  readonly reads: number;
  readonly streams: number;
  readonly undoEntries: number;
}

export function nodeStatus(context: Dependencies, diskIsFull: boolean): NodeStatus {
  const { clusterId, directoryId, options, raft, machine, leader, stableOffset } = context;
  const { role, epoch, highWatermark, logEndOffset } = raft.status();
  const { active, state } = machine();
  return {
    clusterId,
    nodeId: options.nodeId,
    directoryId,
    role,
    epoch,
    leader: leader(),
    active: active.active,
    highWatermark,
    logEndOffset,
    stableOffset: stableOffset(),
    appliedOffset: offset(state.appliedEndOffset),
    ...(diskIsFull ? { diskIsFull } : {}),
  };
}
