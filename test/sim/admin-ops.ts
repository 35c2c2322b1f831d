/** Converts operations besides creating and deleting topics into commands. */

import { ELR_FEATURE, METADATA_VERSION } from '../../src/metadata/features.ts';
import type { MetadataState } from '../../src/metadata/metadata-state.ts';
import { partitionOf, type Topic } from '../../src/metadata/topics.ts';
import type { Command } from '../../src/schema/commands/commands.ts';
import { type ASKED, adminOpSchemas, TRIED } from './admin-op-schema.ts';
import { cancelJobCommand, pauseCommand, startJobCommand, throttleJobCommand } from './move-ops.ts';
import { allPartitions } from './oracles/oracle.ts';
import type { ClientOp } from './scenario.ts';
import { TOKENS } from './world/driver-options.ts';

export type AdminOpKind = (typeof adminOpSchemas)[number]['shape']['kind']['value'];
export type AdminOp = Extract<ClientOp, { kind: AdminOpKind }>;
type AdminOpOf<K extends AdminOpKind> = Extract<ClientOp, { kind: K }>;

export function isAdminOp(op: ClientOp): op is AdminOp {
  return adminOpSchemas.some(({ shape }) => shape.kind.value === op.kind);
}

/** `state` is the committed state. null: there is nothing to which the operation applies. */
export function adminOpCommand(op: AdminOp, state: MetadataState): Command | null {
  switch (op.kind) {
    case 'alterSetting':
      return settingCommand(op);
    case 'alterOtherSetting':
      return otherSettingCommand(op);
    case 'alterAcl':
      return aclCommand(op);
    case 'alterQuota': {
      const { limit: key, value, isTried: validateOnly } = op;
      const entity = op.entity.map(({ type, name }) => ({ type, name: validateOnly && type !== 'ip' ? TRIED : name }));
      return { kind: 'AlterClientQuotas', entries: [{ entity, changes: [{ key, value }] }], validateOnly };
    }
    case 'alterPassword':
      return passwordCommand(op);
    case 'token':
      return tokenCommand(op, state);
    case 'setLevels':
      return levelsCommand(op);
    case 'setFeature': {
      const upgradeType = op.isDowngrade ? 'SAFE_DOWNGRADE' : 'UPGRADE';
      const update = { feature: op.feature, maxVersionLevel: op.level, upgradeType } as const;
      return { kind: 'UpdateFeatures', updates: [update], validateOnly: false };
    }
    case 'movePartition':
      return moveCommand(op, state);
    case 'designateLeader':
      return designation(op, state);
    case 'startMoveJob':
      return startJobCommand(op, state);
    case 'cancelMoveJob':
      return cancelJobCommand(state);
    case 'throttleMoveJob':
      return throttleJobCommand(op, state);
    case 'recommissionBroker':
      return { kind: 'RecommissionBroker', brokerId: op.brokerId, validateOnly: false };
    case 'demoteBrokers':
      return { kind: 'DemoteBrokers', brokerIds: op.brokerIds, reason: '', force: op.force, validateOnly: false };
    case 'promoteBrokers':
      return { kind: 'PromoteBrokers', brokerIds: op.brokerIds, validateOnly: false };
    case 'pauseHealing':
      return pauseCommand(op);
    case 'describeMoveJobs':
      return { kind: 'DescribeMoveJobs' };
    case 'describeStopImpact':
      return { kind: 'DescribeStopImpact', brokerIds: op.brokerIds, brokerMinInsyncReplicas: 0 };
    case 'ask':
      return query(op.about);
  }
}

function settingCommand({ topic, setting, value }: AdminOpOf<'alterSetting'>): Command {
  const resource =
    topic === null
      ? ({ resourceType: 'BROKER', resourceName: '' } as const)
      : ({ resourceType: 'TOPIC', resourceName: topic } as const);
  const change = { name: setting, operation: value === null ? 'DELETE' : 'SET', value } as const;
  return { kind: 'IncrementalAlterConfigs', resources: [{ ...resource, configs: [change] }], validateOnly: false };
}

function otherSettingCommand(op: AdminOpOf<'alterOtherSetting'>): Command {
  const { resourceType, resourceName, setting: name, operation, value, isTried: validateOnly } = op;
  const resource = { resourceType, resourceName };
  if (operation === 'REPLACE')
    return { kind: 'AlterConfigs', resources: [{ ...resource, configs: [{ name, value }] }], validateOnly };
  const configs = [{ name, operation, value: operation === 'DELETE' ? null : value }];
  return { kind: 'IncrementalAlterConfigs', resources: [{ ...resource, configs }], validateOnly };
}

function aclCommand(op: AdminOpOf<'alterAcl'>): Command {
  const { topic, isPrefix, denies, isRemoved, host, operation, means, isTried: validateOnly } = op;
  const principal = validateOnly && !isRemoved ? `User:${TRIED}` : op.principal;
  const about = { resourceType: 'TOPIC', resourceName: topic, principal } as const;
  const patternType = isPrefix ? 'PREFIXED' : 'LITERAL';
  if (isRemoved) {
    const any = { host: null, operation, permissionType: null } as const;
    const filters = {
      applying: { ...about, ...any, patternType: 'MATCH' },
      named: { ...about, ...any, patternType },
      ofHost: { ...any, resourceType: null, resourceName: null, patternType: null, principal: null, host },
    } as const;
    return { kind: 'DeleteAcls', filters: [filters[means]], validateOnly };
  }
  const permissionType = denies ? 'DENY' : 'ALLOW';
  const acls = (operation === null ? (['READ', 'WRITE'] as const) : [operation]).map(
    (each) => ({ ...about, patternType, host, operation: each, permissionType }) as const,
  );
  return { kind: 'CreateAcls', acls, validateOnly };
}

const KEY_BYTES = { 'SCRAM-SHA-256': 32, 'SCRAM-SHA-512': 64 } as const;

function passwordCommand({ user: name, mechanism, iterations, atMs }: AdminOpOf<'alterPassword'>): Command {
  if (iterations === null)
    return { kind: 'AlterUserScramCredentials', deletions: [{ name, mechanism }], upsertions: [] };
  // Each password has different bytes.
  const bytes = (count: number): Uint8Array => new Uint8Array(count).fill(Math.floor(atMs) % 251);
  const [salt, key] = [bytes(16), bytes(KEY_BYTES[mechanism])];
  const credential = { name, mechanism, salt, storedKey: key, serverKey: key, iterations };
  return { kind: 'AlterUserScramCredentials', deletions: [], upsertions: [credential] };
}

/** Requests both levels in the same direction. If one would have to go the other way, nothing changes. */
function levelsCommand({ metadataVersion, elr, isDowngrade, isSafe, isTried }: AdminOpOf<'setLevels'>): Command {
  const upgradeType = !isDowngrade ? 'UPGRADE' : isSafe ? 'SAFE_DOWNGRADE' : 'UNSAFE_DOWNGRADE';
  const updates = [
    { feature: METADATA_VERSION, maxVersionLevel: metadataVersion, upgradeType },
    { feature: ELR_FEATURE, maxVersionLevel: elr ? 1 : 0, upgradeType },
  ] as const;
  return { kind: 'UpdateFeatures', updates, validateOnly: isTried };
}

/** Uses the partition at `place` among all. To cancel a move, uses the one at `place` among those being moved. */
function moveCommand(
  { place, replicas, isCancelled }: AdminOpOf<'movePartition'>,
  state: MetadataState,
): Command | null {
  const moving = (row: number): boolean => state.partitions.isLive(row);
  const found = at(place, isCancelled ? [...state.partitions.rowsWithExtras()].filter(moving) : allRows(state), state);
  if (found === null) return null;
  const partition = { partition: partitionOf(found.topic, found.row), replicas: isCancelled ? null : replicas };
  return {
    kind: 'AlterPartitionReassignments',
    topics: [{ name: found.topic.name, partitions: [partition] }],
    allowReplicationFactorChange: true,
  };
}

function designation({ place, leader }: AdminOpOf<'designateLeader'>, state: MetadataState): Command | null {
  const rows = allRows(state);
  const leaderless = rows.filter((row) => state.partitions.leaderOf(row) < 0);
  const found = at(place, leaderless.length > 0 ? leaderless : rows, state);
  if (found === null) return null;
  const replicas = state.partitions.replicasOf(found.row);
  const partition = {
    topic: found.topic.name,
    partition: partitionOf(found.topic, found.row),
    leader: replicas[Math.floor(leader * replicas.length)] ?? -1,
  };
  return { kind: 'ElectLeaders', electionType: 'DESIGNATED', partitions: [partition] };
}

function at(place: number, rows: readonly number[], state: MetadataState): { topic: Topic; row: number } | null {
  const row = rows[Math.floor(place * rows.length)];
  const topic = row === undefined ? undefined : state.topics.byNumber(state.partitions.topicNumberOf(row));
  return row === undefined || topic === undefined ? null : { topic, row };
}

/** The resources whose settings are read. The broker with an empty name stands for the defaults of all brokers. */
const DESCRIBED = [
  { resourceType: 'BROKER', resourceName: '', names: null },
  { resourceType: 'GROUP', resourceName: 'group-1', names: null },
  { resourceType: 'CLIENT_METRICS', resourceName: 'metrics-1', names: null },
] as const;

function query(about: (typeof ASKED)[number]): Command {
  switch (about) {
    case 'DescribeAcls': {
      const any = { resourceType: null, resourceName: null, patternType: null, principal: null, host: null } as const;
      return { kind: about, filter: { ...any, operation: null, permissionType: null } };
    }
    case 'DescribeClientQuotas':
      return { kind: about, filter: { parts: [], strict: false } };
    case 'DescribeConfigs':
      return { kind: about, resources: DESCRIBED };
    case 'DescribeDelegationToken':
      return { kind: about, owners: null };
    case 'DescribeUserScramCredentials':
      return { kind: about, users: null };
    case 'ListPartitionReassignments':
      return { kind: about, topics: null };
    case 'Explain':
      return { kind: about, brokerIds: [101], partitions: [{ topic: 'topic-0', partition: 0 }] };
    case 'CheckHealth':
    case 'DescribeFeatures':
      return { kind: about };
  }
}

function allRows(state: MetadataState): number[] {
  return allPartitions(state).map(({ row }) => row);
}

/** `state` is the committed state. Eve has no right to renew tokens, and must be rejected. */
function tokenCommand({ what, who, place, byHmac, periodMs }: AdminOpOf<'token'>, state: MetadataState): Command {
  if (what === 'create') {
    const [owner, renewers] = [who, ['User:bob']];
    return { kind: 'CreateDelegationToken', owner, renewers, maxLifetimeMs: periodMs, validateOnly: false };
  }
  const tokens = [...state.delegationTokens.values()];
  const tokenId = tokens[Math.floor(place * tokens.length)]?.tokenId ?? 'nowhere';
  const token = byHmac && TOKENS.signToken !== null ? { hmac: TOKENS.signToken(tokenId) } : { tokenId };
  const kind = what === 'renew' ? 'RenewDelegationToken' : 'ExpireDelegationToken';
  return { kind, token, periodMs, validateOnly: false };
}
