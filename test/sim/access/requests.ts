/** Draws requests of every kind. Most are valid, so that they write records if they are allowed. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import type { ReadonlyState } from '../../../src/metadata/readonly-state.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import {
  COMMANDS,
  type Command,
  type ConfigResource,
  type Consistency,
  type KeptCopy,
  type NewTopic,
  type RegisterBrokerCommand,
  type TopicSelector,
} from '../../../src/schema/commands/commands.ts';
import { heartbeatCommand, registerCommand } from '../../fixtures/records.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';
import { BROKER_IDS, GROUP, LARGE_TOPICS, SMALL_TOPICS, TOPICS } from './users.ts';

export type QuorumRequest =
  | { readonly kind: 'DescribeQuorum'; readonly consistency?: Consistency }
  | { readonly kind: 'ChangeVoters'; readonly change: VoterChange; readonly dryRun: boolean }
  | { readonly kind: 'TransferLeadership'; readonly to: NodeId | null; readonly dryRun: boolean };

export type Request = Command | QuorumRequest;
export type RequestOf<K extends Request['kind']> = Extract<Request, { readonly kind: K }>;

export const REQUEST_KINDS: readonly Request['kind'][] = [
  ...(Object.keys(COMMANDS) as Command['kind'][]),
  'DescribeQuorum',
  'ChangeVoters',
  'TransferLeadership',
];

/** What a request is drawn from. */
export interface Source {
  readonly random: Random;
  readonly clusterId: string;
  /** The ACLs that come and go. */
  readonly acls: readonly Acl[];
  /** The metadata of the controller that gets the request. It has the ids and epochs that requests must name. */
  readonly state: ReadonlyState;
  /** Removes the last controller from the voters, or adds it again. */
  readonly voterChange: VoterChange;
}

const NO_FILTER = {
  ...{ resourceType: null, resourceName: null, patternType: null },
  ...{ principal: null, host: null, operation: null, permissionType: null },
};
const FOR_REAL = { validateOnly: false };

const DRAW: { readonly [K in Request['kind']]: (source: Source) => Omit<RequestOf<K>, 'kind'> } = {
  AllocateProducerIds: broker,
  AlterClientQuotas: ({ random }) => ({
    entries: [
      { entity: [{ type: 'user', name: 'dave' }], changes: [{ key: 'producer_byte_rate', value: amount(random) }] },
    ],
    ...FOR_REAL,
  }),
  AlterConfigs: ({ random }) => ({ resources: configs(random), ...FOR_REAL }),
  AlterPartition: (source) => {
    const { partitions } = source.state;
    const { topicId, row } = firstPartition(source);
    if (row === null) return { ...broker(source), topics: [] };
    const leader = broker(source, partitions.leaderOf(row));
    const epochs = { leaderEpoch: partitions.leaderEpochOf(row), partitionEpoch: partitions.partitionEpochOf(row) };
    const others = partitions.replicasOf(row).filter((id) => id !== leader.brokerId && chance(source.random, 0.6));
    const newIsr = [leader, ...others.map((id) => broker(source, id))];
    const change = { partition: 0, ...epochs, newIsr, leaderRecoveryState: 'RECOVERED' } as const;
    return { ...leader, topics: [{ topicId, partitions: [change] }] };
  },
  AlterPartitionReassignments: ({ random }) => ({
    topics: some(random, SMALL_TOPICS).map((name) => ({
      name,
      partitions: [{ partition: 0, replicas: shuffled(random, BROKER_IDS).slice(1) }],
    })),
    allowReplicationFactorChange: true,
  }),
  AlterUserScramCredentials: ({ random }) => {
    const keys = { salt: random.bytes(16), storedKey: random.bytes(32), serverKey: random.bytes(32) };
    return { deletions: [], upsertions: [{ name: 'dave', mechanism: 'SCRAM-SHA-256', ...keys, iterations: 4096 }] };
  },
  AssignReplicasToDirs: (source) => {
    const sender = broker(source);
    const directoryId = pick(
      source.random,
      source.state.brokers.get(sender.brokerId)?.logDirs ?? [randomUuid(source.random)],
    );
    const topics = [{ topicId: firstPartition(source).topicId, partitions: [0] }];
    return { ...sender, directories: [{ directoryId, topics }] };
  },
  BrokerHeartbeat: (source) => heartbeat(source, pick(source.random, BROKER_IDS), chance(source.random, 0.15)),
  CancelMoveJob: (source) => ({ jobId: lastJobId(source), ...FOR_REAL }),
  CancelRestart: () => FOR_REAL,
  ChangeVoters: ({ random, voterChange }) => ({ change: voterChange, dryRun: chance(random, 0.3) }),
  CheckHealth: () => ({}),
  CreateAcls: ({ random, acls }) => ({ acls: [pick(random, acls)], ...FOR_REAL }),
  CreateDelegationToken: ({ random }) => ({
    ...{ owner: pick(random, [null, 'User:alice', 'User:dave']), renewers: ['User:alice', 'User:bob'] },
    ...{ maxLifetimeMs: null, ...FOR_REAL },
  }),
  CreatePartitions: ({ random, state }) => ({
    topics: some(random, SMALL_TOPICS).map((name) => ({
      name,
      count: (state.topics.byName(name)?.partitionCount ?? 1) + 1,
      assignments: null,
    })),
    ...FOR_REAL,
  }),
  CreateTopics: ({ random }) => ({ topics: some(random, TOPICS).map(newTopic), ...FOR_REAL }),
  DeleteAcls: ({ random, acls }) => ({ filters: [pick(random, acls)], ...FOR_REAL }),
  DeleteTopics: (source) => ({ topics: selectors(source, SMALL_TOPICS) }),
  DemoteBrokers: ({ random }) => ({ brokerIds: [pick(random, BROKER_IDS)], reason: '', force: true, ...FOR_REAL }),
  DescribeAcls: () => ({ filter: NO_FILTER }),
  DescribeBrokers: () => ({ brokerIds: null }),
  DescribeClientQuotas: () => ({ filter: { parts: [], strict: false } }),
  DescribeConfigs: ({ random }) => ({
    resources: configs(random).map(({ configs, ...resource }) => ({
      ...resource,
      names: configs.map(({ name }) => name),
    })),
  }),
  DescribeDelegationToken: () => ({ owners: null }),
  DescribeFeatures: () => ({}),
  DescribeLeaderships: () => ({ brokerIds: BROKER_IDS }),
  DescribeListeners: () => ({}),
  DescribeMoveJobs: () => ({}),
  DescribeQuorum: () => ({}),
  DescribeRestart: () => ({}),
  DescribeStopImpact: () => ({ brokerIds: BROKER_IDS, brokerMinInsyncReplicas: 1 }),
  DescribeTopics: (source) => ({ topics: chance(source.random, 0.5) ? null : selectors(source, TOPICS) }),
  DescribeUserScramCredentials: () => ({ users: null }),
  ElectLeaders: ({ random }) => ({
    electionType: pick(random, ['PREFERRED', 'PREFERRED', 'UNCLEAN'] as const),
    partitions: chance(random, 0.2) ? null : partitionsOf(random),
  }),
  ExpireDelegationToken: (source) => ({ token: token(source), periodMs: null, ...FOR_REAL }),
  Explain: ({ random }) => ({ brokerIds: BROKER_IDS, partitions: partitionsOf(random) }),
  IncrementalAlterConfigs: ({ random }) => ({ resources: configs(random), ...FOR_REAL }),
  ListConfigResources: () => ({ types: ['TOPIC', 'GROUP'] }),
  ListKeptTopics: () => ({}),
  ListPartitionReassignments: () => ({ topics: null }),
  ListTopics: () => ({}),
  PreviewChange: ({ random }) => ({
    change: { kind: 'IncrementalAlterConfigs', resources: configs(random).slice(0, 2), ...FOR_REAL },
  }),
  PromoteBrokers: () => ({ brokerIds: BROKER_IDS, ...FOR_REAL }),
  PurgeTopic: ({ random }) => ({ name: pick(random, TOPICS), topicId: null, ...FOR_REAL }),
  RecommissionBroker: () => ({ brokerId: 104, ...FOR_REAL }),
  RegisterBroker: (source) => registration(source, 104),
  RenewDelegationToken: (source) => ({ token: token(source), periodMs: null, ...FOR_REAL }),
  ReportNode: () => ({ nodeId: 101, hasBroker: true, isOverloaded: false, disks: [], brokers: [] }),
  RestoreTopic: ({ random }) => ({
    ...{ name: pick(random, TOPICS), topicId: null, newName: pick(random, TOPICS) },
    ...{ acceptedGaps: [], ...FOR_REAL },
  }),
  StartMoveJob: (source) => {
    const { name, row } = firstPartition(source);
    const from = row === null ? BROKER_IDS.slice(1) : source.state.partitions.replicasOf(row);
    const move = { topic: name, partition: 0, from, to: shuffled(source.random, BROKER_IDS).slice(1), bytes: 0 };
    const job = chance(source.random, 0.3)
      ? ({ type: 'DECOMMISSION', brokerIds: [104], moves: [] } as const)
      : ({ type: 'REBALANCE', brokerIds: [], moves: [move] } as const);
    return { ...job, reason: '', throttleBytesPerSecond: 0, ...FOR_REAL };
  },
  StartRestart: () => ({
    ...{ nodeIds: [101], byRack: false, checksAgain: false, ...FOR_REAL },
    terms: { acceptsAllTopics: true, acceptedTopics: [], assumedMinimum: 1 },
  }),
  ThrottleMoveJob: (source) => ({
    jobId: lastJobId(source),
    throttleBytesPerSecond: amount(source.random),
    ...FOR_REAL,
  }),
  TransferLeadership: ({ random }) => ({ to: null, dryRun: chance(random, 0.7) }),
  UnregisterBroker: () => ({ brokerId: 104 }),
  UpdateFeatures: () => ({
    updates: [{ feature: 'metadata.version', maxVersionLevel: 33, upgradeType: 'UPGRADE' }],
    ...FOR_REAL,
  }),
};

export function drawRequest(kind: Request['kind'], source: Source): Request {
  const isQuery = kind === 'DescribeQuorum' || (kind in COMMANDS && COMMANDS[kind as Command['kind']].isQuery);
  const isLocal = isQuery && chance(source.random, 0.5);
  return { kind, ...DRAW[kind](source), ...(isLocal && { consistency: 'local' }) } as Request;
}

export function newTopic(name: string): NewTopic {
  const partitions = LARGE_TOPICS.includes(name) ? 201 : 1;
  return { name, partitions, replicationFactor: 2, assignments: null, configs: [] };
}

export function registration({ random, clusterId }: Source, brokerId: number): RegisterBrokerCommand {
  const features = ['metadata.version', 'kraft.version', 'quorate.version'];
  return registerCommand({
    ...{ clusterId, brokerId, incarnationId: randomUuid(random), logDirs: [randomUuid(random), randomUuid(random)] },
    features: features.map((name) => ({ name, minVersion: 0, maxVersion: 99 })),
  });
}

/** The report of a node that keeps a deleted topic of each name. */
export function keptReport({ random }: Source, sessionId: Uuid, sequence: number): RequestOf<'ReportNode'> {
  const nodeId = 101;
  const partitions = [{ replicas: [nodeId], inSync: [nodeId], leader: nodeId, leaderEpoch: 0 }];
  const copies = TOPICS.map((name): KeptCopy => {
    const topic = { topicId: randomUuid(random), name, deletedMs: 0, configs: [], partitions };
    return { topic, state: 'KEPT', partitions: [0], bytes: 1, staged: null };
  });
  const kept = { sessionId, sequence, copies, isComplete: true, results: [], forgotten: [] };
  return { kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false, disks: [], brokers: [], kept };
}

export function heartbeat(source: Source, brokerId: number, wantFence: boolean): RequestOf<'BrokerHeartbeat'> {
  return heartbeatCommand({ ...broker(source, brokerId), metadataEndOffset: 2 ** 40, wantFence });
}

function broker(
  { random, state }: Source,
  brokerId = pick(random, BROKER_IDS),
): { brokerId: number; brokerEpoch: number } {
  return { brokerId, brokerEpoch: state.brokers.get(brokerId)?.brokerEpoch ?? 0 };
}

/** One to three of the items. */
function some<T>(random: Random, items: readonly T[]): readonly T[] {
  return shuffled(random, items).slice(0, between(random, 1, 3));
}

function amount(random: Random): number {
  return between(random, 50_000, 59_999);
}

function selectors({ random, state }: Source, names: readonly string[]): readonly TopicSelector[] {
  return some(random, names).map((name) =>
    chance(random, 0.6) ? { name } : { topicId: state.topics.byName(name)?.id ?? randomUuid(random) },
  );
}

function partitionsOf(random: Random): readonly { topic: string; partition: number }[] {
  return some(random, TOPICS).map((topic) => ({ topic, partition: 0 }));
}

/** Of one of the small topics. `row` null: it does not exist now. */
function firstPartition({ random, state }: Source): { name: string; topicId: Uuid; row: number | null } {
  const name = pick(random, SMALL_TOPICS);
  const topic = state.topics.byName(name);
  return { name, topicId: topic?.id ?? randomUuid(random), row: topic?.rowOf(0) ?? null };
}

function configs(
  random: Random,
): readonly (ConfigResource & { configs: { name: string; operation: 'SET'; value: string }[] })[] {
  const all: readonly [ConfigResource['resourceType'], string, string][] = [
    ['TOPIC', pick(random, TOPICS), 'retention.ms'],
    ['GROUP', GROUP, 'consumer.session.timeout.ms'],
    ['BROKER', '', 'log.retention.ms'],
    ['CLIENT_METRICS', 'all', 'interval.ms'],
  ];
  return some(random, all).map(([resourceType, resourceName, name]) => ({
    ...{ resourceType, resourceName },
    configs: [{ name, operation: 'SET', value: `${amount(random)}` }],
  }));
}

function token({ state }: Source): { tokenId: string } {
  return { tokenId: [...state.delegationTokens.values()].at(-1)?.tokenId ?? 'none' };
}

function lastJobId({ state }: Source): number {
  return Math.max(1, ...[...state.moveJobs.values()].map(({ jobId }) => jobId));
}
