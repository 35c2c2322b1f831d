/** The parts of its controller that the console may use. */
import type { Log } from '../../base/log.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { DriverInspection } from '../../engine/driver/inspection.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import type { RaftStatus } from '../../raft/status.ts';
import type { ControllerDescription } from '../../schema/descriptions.ts';
import type { AuditLog } from '../audit/audit-log.ts';
import type { ElectionHistory } from '../node/election-history.ts';
import type { NodeMetrics } from '../node/node-metrics.ts';
import type { AsOf } from './api.ts';

export interface ConsoleNode {
  readonly config: NodeConfig;
  readonly driver: { inspect(): DriverInspection };
  readonly service: ControllerService;
  readonly history: Pick<ElectionHistory, 'changes' | 'count' | 'watch'>;
  readonly audit: Pick<AuditLog, 'add' | 'describe'>;
  readonly metrics: Pick<NodeMetrics, 'survey' | 'samples' | 'snapshotMs'>;
  readonly log: Log;
  describe(): ControllerDescription;
  /** Settles when the controller has stopped. The console asks nothing after that. */
  readonly stopped: Promise<unknown>;
}

/**
 * The leader that this controller follows; null: none. Between failed elections, a controller follows the old leader
 * again, so one that has been silent for too long does not count.
 */
export function leaderOf({ config, driver }: Pick<ConsoleNode, 'config' | 'driver'>): RaftStatus['leader'] {
  const { raft, msSinceLeader } = driver.inspect();
  return (msSinceLeader ?? 0) > config.timers.fetchTimeoutMs ? null : raft.leader;
}

/** Which controller answers, and how old its state is. For responses from this node's current state. */
export function asOf(node: Pick<ConsoleNode, 'config' | 'driver'>): AsOf {
  const { raft, state, msSinceLeader } = node.driver.inspect();
  return {
    nodeId: node.config.nodeId,
    wallMs: Date.now(),
    epoch: raft.epoch,
    leaderId: leaderOf(node)?.id ?? null,
    appliedOffset: state.appliedEndOffset,
    msSinceLeader,
  };
}
