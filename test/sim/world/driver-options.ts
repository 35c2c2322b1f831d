/** Converts a scenario's settings into the options of a node's driver. */

import type { NodeId } from '../../../src/base/ids.ts';
import type { TokenOptions } from '../../../src/controller/options.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import { controllerIds, type Scenario } from '../scenario.ts';
import { simEndpoint } from './network.ts';

/** Lifetimes are shorter than a run. The secrets contain the ids, which is good enough for a simulation. */
export const TOKENS: TokenOptions = {
  signToken: (tokenId) => new TextEncoder().encode(`of ${tokenId}`),
  tokenMaxLifetimeMs: 1_500,
  tokenExpiryTimeMs: 300,
  tokenExpiryCheckIntervalMs: 700,
  maxTokensPerOwner: 10_000,
};

export function driverOptions(scenario: Scenario, nodeId: NodeId): Omit<DriverOptions, 'incarnationId'> {
  const { timers, limits, moveJobs } = scenario.config;
  const ids = controllerIds(scenario.config);
  return {
    // Sickness is not in the records from which the oracles reason. `sickness/` has a world for it.
    sickBrokers: { enabled: false, reportOnly: false, stallMs: 900, endAfterMs: 0 },
    nodeId,
    endpoints: [simEndpoint(nodeId)],
    bootstrapVoters: ids.map((id) => ({ id, endpoints: [simEndpoint(id)] })),
    autoJoin: scenario.config.autoJoin,
    timers: {
      fetchTimeoutMs: timers.fetchTimeoutMs,
      fetchMaxWaitMs: timers.fetchTimeoutMs / 4,
      electionTimeoutMs: timers.electionTimeoutMs,
      electionJitterMs: timers.electionTimeoutMs,
      // Short, because no disk is lost and formatted again here (see test/sim/formation). Silent voters have no log
      // that must be kept.
      firstLeaderWaitMs: timers.electionTimeoutMs,
      brokerSessionTimeoutMs: timers.brokerSessionTimeoutMs,
      brokerHeartbeatIntervalMs: Math.floor(timers.brokerSessionTimeoutMs / 4),
      noOpIntervalMs: timers.noOpIntervalMs,
      flushBoundMs: 300,
      leaderImbalanceCheckIntervalMs: timers.leaderImbalanceMs,
      commandTimeoutMs: timers.commandTimeoutMs,
      moveWaitTimeoutMs: moveJobs.waitTimeoutMs,
    },
    limits: {
      maxBatchBytes: limits.maxBatchBytes,
      maxFetchBytes: limits.maxFetchBytes,
      maxUncommittedBytes: limits.maxUncommittedBatches * limits.maxBatchBytes,
      snapshotLogOffsets: limits.snapshotLogOffsets,
      followMessageBytes: limits.followMessageBytes,
      maxWaitingCommands: limits.maxWaitingCommands,
      maxFollowStreams: 100,
      maxMovesPerBroker: moveJobs.maxMovesPerBroker,
    },
    log: {
      segmentBytes: limits.segmentBytes,
      preallocateBytes: limits.preallocateBytes,
      tailCacheBytes: limits.tailCacheBytes,
      snapshotIntervalBytes: 20 * 1024 * 1024,
      snapshotIntervalRecords: limits.snapshotRecords,
      snapshotIntervalMs: limits.snapshotMs,
      retentionBytes: limits.retentionBytes,
      stateHashIntervalRecords: limits.stateHashRecords,
    },
    healing: {
      enabled: moveJobs.healingDelayMs !== null,
      delayMs: moveJobs.healingDelayMs ?? 1,
      throttleBytesPerSecond: moveJobs.healingBytesPerSecond,
    },
    tokens: TOKENS,
    defaults: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 },
  };
}
