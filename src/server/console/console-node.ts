/** The parts of its controller, shadow or stand-in that the console may use. */
import type { Log } from '../../base/log.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { DriverInspection } from '../../engine/driver/inspection.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import type { RaftStatus } from '../../raft/status.ts';
import type { ControllerDescription } from '../../schema/descriptions.ts';
import type { AuditLog } from '../audit/audit-log.ts';
import type { ElectionHistory } from '../runtime/election-history.ts';
import type { NodeMetrics } from '../runtime/node-metrics.ts';
import type { AsOf, KafkaFollowerKind } from './api.ts';

/** What every node knows that follows a quorum, with or without a log of its own. */
export interface NodeInspection extends Pick<DriverInspection, 'state' | 'stableOffset' | 'msSinceLeader'> {
  readonly raft: Pick<RaftStatus, 'role' | 'epoch' | 'leader' | 'highWatermark' | 'logEndOffset'> & {
    readonly voters: readonly { readonly id: number }[];
    /** Left out: the node never lengthens its timeouts. */
    readonly timeoutFactor?: number;
  };
}

export interface ConsoleNode {
  readonly config: NodeConfig;
  /** Left out: it is a controller. */
  readonly followsKafkaAs?: KafkaFollowerKind;
  readonly driver: { inspect(): NodeInspection };
  readonly service: ControllerService;
  readonly history: Pick<ElectionHistory, 'changes' | 'count' | 'watch'>;
  readonly metrics: Pick<NodeMetrics, 'survey' | 'samples'>;
  readonly log: Log;
  describe(): ControllerDescription;
  /** Settles when the controller has stopped. The console asks nothing after that. */
  readonly stopped: Promise<unknown>;
}

/** A controller also has a log, snapshots and an audit log. */
export interface ControllerNode extends ConsoleNode {
  readonly driver: { inspect(): DriverInspection; topicName(topicId: Uuid): string | null };
  readonly audit: Pick<AuditLog, 'add' | 'describe'>;
  readonly metrics: Pick<NodeMetrics, 'survey' | 'samples' | 'snapshotMs'>;
}

/**
 * The leader that this controller follows; null: none. Between failed elections, a controller follows the old leader
 * again, so one that has been silent for too long does not count.
 */
export function leaderOf({
  config,
  driver,
  followsKafkaAs,
}: Pick<ConsoleNode, 'config' | 'driver' | 'followsKafkaAs'>): RaftStatus['leader'] {
  const { raft, msSinceLeader } = driver.inspect();
  // A follower of Kafka's has its own timeout.
  if (followsKafkaAs !== undefined) return raft.leader;
  const timeoutMs = (raft.timeoutFactor ?? 1) * config.timers.fetchTimeoutMs;
  return (msSinceLeader ?? 0) > timeoutMs ? null : raft.leader;
}

/** Which controller answers, and how old its state is. For responses from this node's current state. */
export function asOf(node: Pick<ConsoleNode, 'config' | 'driver' | 'followsKafkaAs'>): AsOf {
  const { raft, state, msSinceLeader } = node.driver.inspect();
  return {
    nodeId: node.config.nodeId,
    wallMs: Date.now(),
    epoch: raft.epoch,
    leaderId: leaderOf(node)?.id ?? null,
    appliedOffset: state.appliedEndOffset,
    msSinceLeader,
    ...(node.followsKafkaAs !== undefined && { followsKafkaAs: node.followsKafkaAs }),
  };
}
