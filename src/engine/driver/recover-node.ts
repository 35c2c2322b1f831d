/**
 * Opens a node's directory at its start: reads the node's identity, its vote, the end of its log and its newest
 * snapshot.
 */

import { QuorateError } from '../../base/error.ts';
import { compareOffsetAndEpoch, type Epoch, type OffsetAndEpoch } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type ControllerOptions, MAX_CHANGES_PER_BROKER, resolveControllerOptions } from '../../controller/options.ts';
import { NO_POLICIES } from '../../controller/topics/policies.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { type RaftOptions, resolveRaftOptions } from '../../raft/options.ts';
import type { RestoredLog } from '../../raft/raft.ts';
import { readCommittedMark, shortLogProblem } from '../storage/committed-mark.ts';
import type { Disk } from '../storage/disk.ts';
import { readFormatted } from '../storage/format.ts';
import { LOG_DIRECTORY, snapshotPath } from '../storage/layout.ts';
import { MetadataLog } from '../storage/log/log.ts';
import type { LogEvents } from '../storage/log/log-writer.ts';
import { recoverLostRecords } from '../storage/lost-records-file.ts';
import {
  loadQuorumState,
  type QuorumStateEvents,
  QuorumStateFile,
  quorumStateProblem,
} from '../storage/quorum-state-file.ts';
import { listSnapshots, type SnapshotFile } from '../storage/snapshot-files.ts';
import { type DriverOptions, type DriverPorts, MIN_DISCONNECT_TIMEOUT_MS } from './options.ts';
import { loadState } from './snapshots/state-loading.ts';

/**
 * Limits for what one step decides, applies and encodes, and for one batch of a standby: small enough that even code
 * that runs for the first time stays within a few milliseconds.
 */
const STEP_OFFSETS = 4_000;
export const STEP_SCAN_ROWS = 250_000;

/** See {@link RaftOptions.lingerMs}. A commit takes at most this much longer when the fastest follower stalls. */
const LINGER_MS = 5;

const SHORT_LOG_ADVICE =
  'If the other controllers have a leader, run quorate storage repair. If not, restore the metadata from the brokers or from a backup (quorate snapshot restore, docs/disaster.md)';

/** A node as read from its directory. */
export interface RecoveredNode {
  readonly clusterId: string;
  readonly directoryId: Uuid;
  /** See {@link readFormatted}. */
  readonly adoptedEpoch: Epoch;
  readonly log: MetadataLog;
  readonly quorumState: QuorumStateFile;
  readonly restored: RestoredLog;
  readonly raftOptions: RaftOptions;
  readonly controllerOptions: ControllerOptions;
  /** The complete snapshots, oldest first. */
  readonly snapshots: readonly SnapshotFile[];
}

/**
 * Throws STORAGE_STATE for a directory that is not formatted or belongs to another node, CORRUPT for bad bytes. Loads
 * the state from the newest snapshot, if there is one.
 */
export function recoverNode(
  ports: DriverPorts,
  options: DriverOptions,
  state: MetadataState,
  events: LogEvents & QuorumStateEvents,
): RecoveredNode {
  const { disk, observer } = ports;
  const { metaProperties, bootstrapRecords, adoptedEpoch } = readFormatted(disk);
  const { clusterId, nodeId, directoryId } = metaProperties;
  if (nodeId !== options.nodeId) {
    throw new QuorateError(
      'STORAGE_STATE',
      `the directory belongs to node ${nodeId} (meta.properties), but this node is configured as ${options.nodeId}: correct the node id, or use this node's own directory`,
    );
  }
  const { log, report } = MetadataLog.recover(disk, { ...options.log, ...events });
  observer.log('info', 'log-recovered', { ...report });
  const { recovered } = log;
  const { latestSnapshotId } = recovered;
  if (latestSnapshotId !== null) loadState(disk, latestSnapshotId, state);
  const quorumState = loadQuorumState(disk);
  const problem = quorumStateProblem(quorumState, recovered.epochs.at(-1)?.epoch ?? null);
  if (quorumState === null || problem !== null) {
    throw new QuorateError('CORRUPT', `${problem}. Restore this node from the others (quorate storage repair)`);
  }
  const committedMark = readCommittedMark(disk);
  const lost = shortLogProblem(committedMark, recovered.logEndOffset);
  if (lost !== null)
    throw new QuorateError('CORRUPT', `${LOG_DIRECTORY} has lost records: ${lost}. ${SHORT_LOG_ADVICE}`);
  return {
    clusterId,
    directoryId,
    adoptedEpoch,
    log,
    quorumState: new QuorumStateFile(disk, events, quorumState),
    restored: {
      quorumState,
      ...recovered,
      committedMark,
      lostRecords: recoverLostRecords(disk, (level, event, detail) => observer.log(level, event, detail)),
      // While the log is complete it serves every controller, and snapshots are only for brokers.
      latestSnapshotId: recovered.logStartOffset > 0 ? latestSnapshotId : null,
      // A snapshot holds only what was committed.
      committedOffset: latestSnapshotId?.offset ?? null,
    },
    snapshots: snapshotFiles(disk, latestSnapshotId),
    raftOptions: raftOptions(options, clusterId, directoryId),
    controllerOptions: resolveControllerOptions({
      clusterId,
      bootstrapRecords,
      maxBatchOffsets: STEP_OFFSETS,
      maxScanRowsPerStep: STEP_SCAN_ROWS,
      brokerSessionTimeoutMs: options.timers.brokerSessionTimeoutMs,
      brokerHeartbeatIntervalMs: options.timers.brokerHeartbeatIntervalMs,
      fastFencing: options.timers.fastFencing ?? true,
      brokerDisconnectTimeoutMs:
        options.timers.brokerDisconnectTimeoutMs ??
        Math.max(MIN_DISCONNECT_TIMEOUT_MS, Math.ceil(options.timers.brokerSessionTimeoutMs / 3)),
      noOpIntervalMs: options.timers.noOpIntervalMs,
      autoLeaderRebalance: options.timers.leaderImbalanceCheckIntervalMs > 0,
      leaderImbalanceCheckIntervalMs: Math.max(1, options.timers.leaderImbalanceCheckIntervalMs),
      leaderReturnDelayMs: options.timers.leaderReturnDelayMs ?? 5_000,
      moveWaitTimeoutMs: options.timers.moveWaitTimeoutMs ?? 300_000,
      maxMovesPerBroker: options.limits.maxMovesPerBroker ?? 5,
      maxChangesPerBroker: options.limits.maxChangesPerBroker ?? MAX_CHANGES_PER_BROKER,
      groupSettings: options.groupSettings ?? new Map(),
      topicDefaults: options.topicDefaults ?? new Map(),
      listenerNames: options.endpoints.map(({ name }) => name.toUpperCase()),
      quotaBurstSeconds: Math.ceil(
        ((options.limits.quotaWindows ?? 11) * (options.timers.quotaWindowMs ?? 1000)) / 1000,
      ),
      // Leaves space for the one record by which a batch may exceed the limit, and for the native encoding of the same
      // records.
      maxBatchBytes: Math.floor((options.limits.maxBatchBytes * 3) / 4),
      defaultPartitions: options.defaults.partitions,
      defaultReplicationFactor: options.defaults.replicationFactor,
      minInsyncReplicas: options.defaults.minInsyncReplicas,
      uncleanLeaderElection: options.defaults.uncleanLeaderElection ?? false,
      deleteTopicEnable: options.defaults.deleteTopicEnable ?? true,
      remoteStorageEnable: options.defaults.remoteStorageEnable ?? false,
      policies: options.policies ?? NO_POLICIES,
      ...(options.healing === undefined ? {} : { healing: options.healing }),
      ...(options.sickBrokers === undefined ? {} : { sickBrokers: options.sickBrokers }),
      maxKafkaPartitionsPerRequest: options.limits.maxPartitionsPerRequest ?? 10_000,
      requestsLogEnds: ports.replicaLogs !== undefined,
      requestsDisks: ports.replicaLogs !== undefined,
      ...options.tokens,
    }),
  };
}

/** All snapshots up to the newest valid one. Newer ones are damaged, and are left alone for an investigation. */
function snapshotFiles(disk: Disk, newest: OffsetAndEpoch | null): SnapshotFile[] {
  if (newest === null) return [];
  return listSnapshots(disk)
    .filter((id) => id.offset > 0 && compareOffsetAndEpoch(id, newest) <= 0)
    .map((id) => ({ id, sizeBytes: disk.size(snapshotPath(id)) ?? 0 }));
}

function raftOptions(options: DriverOptions, clusterId: string, directoryId: Uuid): RaftOptions {
  const { timers, limits } = options;
  return resolveRaftOptions({
    clusterId,
    self: { id: options.nodeId, directoryId },
    incarnationId: options.incarnationId,
    endpoints: options.endpoints,
    bootstrapPeers: options.bootstrapVoters.filter((voter) => voter.id !== options.nodeId),
    autoJoin: options.autoJoin,
    fetchTimeoutMs: timers.fetchTimeoutMs,
    fetchMaxWaitMs: timers.fetchMaxWaitMs,
    lingerMs: LINGER_MS,
    electionTimeoutMs: timers.electionTimeoutMs,
    electionJitterMs: timers.electionJitterMs,
    ...(timers.firstLeaderWaitMs === undefined ? {} : { firstLeaderWaitMs: timers.firstLeaderWaitMs }),
    maxBatchBytes: limits.maxBatchBytes,
    maxFetchBytes: limits.maxFetchBytes,
    maxUncommittedBytes: limits.maxUncommittedBytes,
  });
}
