/** The findings of a healthy cluster, and parts for others. */

import { epoch, offset } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { HealthFindings } from '../../../src/client/health/health-verdict.ts';
import type { SurveyedController } from '../../../src/client/health/survey.ts';
import type { BrokerDescription, CheckHealthReply } from '../../../src/schema/commands/commands.ts';
import type { ListenerVerdict } from '../../../src/schema/commands/listener-checks.ts';
import type {
  ControllerDescription,
  ElectionHistory,
  QuorumDescription,
  ReplicaDescription,
} from '../../../src/schema/descriptions.ts';
import { DIRECTORY_IDS } from '../../cli/fake-admin.ts';
import { brokerDescription, controllerDescription } from '../../fixtures/descriptions.ts';

export const NOW = 1_700_000_000_000;
export const END = 1000;

export function directoryOf(id: number): Uuid {
  return DIRECTORY_IDS[(id - 1) % DIRECTORY_IDS.length] as Uuid;
}

/** A replica that fetched and was caught up the given number of milliseconds ago; null: never in this epoch. */
export function replica(
  id: number,
  lag: number,
  fetchedAgo: number | null,
  caughtUpAgo = fetchedAgo,
): ReplicaDescription {
  return {
    id,
    directoryId: directoryOf(id),
    endpoints: [],
    logEndOffset: fetchedAgo === null ? null : offset(END - lag),
    lastFetchTimestampMs: fetchedAgo === null ? null : NOW - fetchedAgo,
    lastCaughtUpTimestampMs: caughtUpAgo === null ? null : NOW - caughtUpAgo,
  };
}

export function quorum(
  followers: readonly ReplicaDescription[],
  observers: readonly ReplicaDescription[] = [],
): QuorumDescription {
  const voters = [replica(1, 0, 0), ...followers];
  const rest = { voters, observers, stateAlarm: null };
  return { clusterId: 'c', leaderId: 1, leaderEpoch: epoch(4), highWatermark: offset(END), ...rest };
}

export function responses(
  id: number,
  logEndOffset = END,
  bounds: ControllerDescription['bounds'] = [],
): SurveyedController {
  const status = controllerDescription(END, {
    nodeId: id,
    directoryId: directoryOf(id),
    role: id === 1 ? 'leader' : 'follower',
    epoch: epoch(4),
    active: id === 1,
    logEndOffset: offset(logEndOffset),
    bounds,
  });
  return { address: `host${id}:9090`, id, status };
}

/** The same controller with some of its status overridden. */
export function on(controller: SurveyedController, more: Partial<ControllerDescription>): SurveyedController {
  if (typeof controller.status === 'string') throw new Error('it does not answer');
  return { ...controller, status: { ...controller.status, ...more } };
}

export function isSilent(id: number): SurveyedController {
  return { address: `host${id}:9090`, id, status: 'connection refused' };
}

export function broker(brokerId: number, more: Partial<BrokerDescription> = {}): BrokerDescription {
  return brokerDescription({ brokerId, ...more });
}

export function counts(offline: number, underReplicated: number, underMinIsr: number): CheckHealthReply {
  return {
    kind: 'CheckHealth',
    partitions: 500,
    offlinePartitions: offline,
    underReplicatedPartitions: underReplicated,
    underMinIsrPartitions: underMinIsr,
    failedDirectories: [],
  };
}

export function clockOf(nodeId: number, aheadMs: number): ElectionHistory {
  return { nodeId, wallMs: NOW + aheadMs, changes: [] };
}

export function gaveUp(agoMs: number, cause: string): ElectionHistory {
  const roles = { from: 'leader', to: 'resigned' } as const;
  const change = {
    wallMs: NOW - agoMs,
    epoch: epoch(3),
    ...roles,
    leaderId: null,
    cause,
    reason: 'no flush for 300 ms',
  };
  return { nodeId: 2, wallMs: NOW, changes: [change] };
}

export function listener(nodeId: number, more: Partial<ListenerVerdict> = {}): ListenerVerdict {
  const found = { hasWorked: true, detail: null, failingForMs: 0, isIdentified: false, certificate: null };
  return {
    nodeId,
    role: 'BROKER',
    name: 'CLIENTS',
    address: `host${nodeId}:9092`,
    state: 'WORKING',
    ...found,
    ...more,
  };
}

export const WELL: HealthFindings = {
  controllers: [1, 2, 3].map((id) => responses(id)),
  quorum: quorum([replica(2, 0, 40), replica(3, 1, 90, 400)]),
  proposal: { tookMs: 3, counts: counts(0, 0, 0) },
  brokers: [broker(101), broker(102)],
  histories: [],
};

export const NO_LEADER = { quorum: 'nobody knows one', proposal: null, brokers: null } as const;

export const QUIET = quorum([replica(2, 0, 40), replica(3, 0, 40)]);

export const TWO_OF_THREE = quorum([replica(2, 0, 40), replica(3, 7, 5_200)]);
