/** Each request that reaches a controller. Only the deletions of topics change what another request depends on. */
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../../src/base/uuid.ts';
import { LOG_TOPIC } from '../../../../src/net/kafka/log/metadata-partition.ts';
import type { ApiName, RequestFields } from '../../../../src/net/kafka/wire/apis.ts';

/** What is read from a response. */
export interface Reading {
  /** The topics or resources that have an error code of their own. Left out: only the whole request has one. */
  readonly items?: readonly string[];
  /** The topics that the response lists, unless it hides them. */
  readonly listed?: readonly string[];
  /** Other fields whose values depend on the client's rights. */
  readonly fields?: readonly string[];
}

export interface KafkaRequest extends Reading {
  readonly api: ApiName;
  readonly body: RequestFields<ApiName>;
}

const timeoutMs = 30_000;
const validateOnly = true;
/** No cluster, topic or directory has this id. */
export const SOME_ID = 'kNKVMSSPSBCWNs_EbeSDVA' as Uuid;
/** Another cluster's, so that an allowed request has no effect. */
const clusterId = SOME_ID;
export const BROKER = { brokerId: 999, brokerEpoch: 1 } as const;
const VOTER = { clusterId, voterId: 999, voterDirectoryId: SOME_ID };
const NO_PARTITIONS = { clusterId, topics: [] };
/** The principal of the ACL that the requests add and remove. */
export const NOBODY = 'User:nobody';
export const ACL = {
  resourceType: 2,
  resourceName: 'a',
  principal: NOBODY,
  host: '*',
  operation: 3,
  permissionType: 3,
};
const NO_NAMES = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
export const ALL_ACLS = { ...NO_NAMES, resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };

export const TOPICS = ['alice-orders', 'payroll'] as const;
/** They are deleted by their names. */
export const DOOMED = ['alice-doomed', 'doomed'] as const;
/** It is deleted by its id. */
export const BY_ID = 'by-id';
/** Its replica is being moved. */
export const MOVING = 'pay-moving';
export const MISSING = ['alice-missing', 'missing'] as const;
export const NEW_TOPICS = ['alice-new', 'alice-tmp', 'new', 'new-tmp'] as const;
export const GROUPS = ['alice-group', 'other'] as const;
export const TOKEN_OWNER = 'alice-job';
/** The topics that exist and some that do not. */
export const NAMED_TOPICS: readonly string[] = [...TOPICS, ...MISSING];

/** Topics, the defaults of all brokers, client metrics and groups. */
export const RESOURCES = [
  ...NAMED_TOPICS.map((name) => [2, 'TOPIC', name] as const),
  [4, 'BROKER', ''] as const,
  [16, 'CLIENT_METRICS', 'all'] as const,
  ...GROUPS.map((name) => [32, 'GROUP', name] as const),
];
const resources = RESOURCES.map(([resourceType, , resourceName]) => resource(resourceType, resourceName));
const OF_RESOURCES = { items: resources.map(({ resourceName }) => resourceName) };

function resource(resourceType: number, resourceName: string) {
  return { resourceType, resourceName, configs: [], configurationKeys: null };
}

function request<A extends ApiName>(api: A, body: RequestFields<A>, reading: Reading = {}): KafkaRequest {
  return { api, body, ...reading };
}

export function creation(names: readonly string[], isDryRun = false): RequestFields<'CreateTopics'> {
  const topics = names.map((name) => ({ name, numPartitions: 1, replicationFactor: -1, assignments: [], configs: [] }));
  return { topics, validateOnly: isDryRun };
}

/** Brokers forward these. `doomedId`: that of the topic {@link BY_ID}. */
export function forwardable(doomedId: Uuid) {
  const doomed = [...DOOMED, ...MISSING];
  const token = { ownerPrincipalType: 'User', renewers: [], maxLifetimeMs: -1 };
  const quota = { entity: [{ entityType: 'user', entityName: 'a' }], ops: [] };
  const ofTopics = { items: NAMED_TOPICS };
  return {
    CreateTopics: request('CreateTopics', creation([...NEW_TOPICS, ...TOPICS], true), {
      items: [...NEW_TOPICS, ...TOPICS],
    }),
    CreateOneTopic: request('CreateTopics', creation(['new'], true), { fields: ['topicConfigErrorCode'] }),
    DeleteTopics: request(
      'DeleteTopics',
      { topics: doomed.map((name) => ({ name, topicId: ZERO_UUID })), timeoutMs },
      { items: doomed },
    ),
    DeleteTopicById: request('DeleteTopics', { topics: [{ topicId: doomedId }], timeoutMs }),
    DeleteUnknownId: request('DeleteTopics', { topics: [{ topicId: SOME_ID }], timeoutMs }),
    CreatePartitions: request(
      'CreatePartitions',
      { topics: NAMED_TOPICS.map((name) => ({ name, count: 2, assignments: null })), timeoutMs, validateOnly },
      ofTopics,
    ),
    AlterConfigs: request('AlterConfigs', { resources, validateOnly }, OF_RESOURCES),
    IncrementalAlterConfigs: request('IncrementalAlterConfigs', { resources, validateOnly }, OF_RESOURCES),
    ElectLeaders: request(
      'ElectLeaders',
      { topicPartitions: NAMED_TOPICS.map((topic) => ({ topic, partitions: [0] })) },
      ofTopics,
    ),
    AlterPartitionReassignments: request(
      'AlterPartitionReassignments',
      { topics: NAMED_TOPICS.map((name) => ({ name, partitions: [{ partitionIndex: 0 }] })) },
      ofTopics,
    ),
    ListPartitionReassignments: request('ListPartitionReassignments', {}, { listed: [MOVING] }),
    CreateAcls: request('CreateAcls', { creations: [ACL] }),
    DeleteAcls: request('DeleteAcls', { filters: [{ ...ALL_ACLS, principalFilter: NOBODY }] }),
    AlterClientQuotas: request('AlterClientQuotas', { entries: [quota], validateOnly }),
    AlterUserScramCredentials: request('AlterUserScramCredentials', {
      deletions: [{ name: 'nobody', mechanism: 1 }],
      upsertions: [],
    }),
    CreateDelegationToken: request('CreateDelegationToken', { ...token, ownerPrincipalName: TOKEN_OWNER }),
    CreateOwnToken: request('CreateDelegationToken', { ...token, ownerPrincipalName: null }),
    RenewDelegationToken: request('RenewDelegationToken', { hmac: new Uint8Array(64), renewPeriodMs: 1 }),
    ExpireDelegationToken: request('ExpireDelegationToken', { hmac: new Uint8Array(64), expiryTimePeriodMs: 1 }),
    UpdateFeatures: request('UpdateFeatures', {
      featureUpdates: [{ feature: 'unknown', maxVersionLevel: 1 }],
      validateOnly,
    }),
    UnregisterBroker: request('UnregisterBroker', BROKER),
    UnregisterController: request('UnregisterController', { controllerId: 999 }),
    DescribeQuorum: request('DescribeQuorum', {
      topics: [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }],
    }),
    AddRaftVoter: request('AddRaftVoter', { ...VOTER, timeoutMs, listeners: [] }),
    RemoveRaftVoter: request('RemoveRaftVoter', VOTER),
  };
}

/** Only controllers get these. */
export function onlyDirect(controllerId: number) {
  const logger = resource(8, `${controllerId}`);
  const log = { topicId: ONE_UUID, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] };
  const registration = { clusterId, incarnationId: SOME_ID, listeners: [], features: [], rack: null, logDirs: [] };
  const client = { requestPrincipal: Buffer.from('unreadable'), clientHostAddress: Uint8Array.of(127, 0, 0, 1) };
  const heartbeat = { ...BROKER, currentMetadataOffset: 0, wantFence: true, wantShutDown: false };
  return {
    DescribeConfigs: request('DescribeConfigs', { resources }, OF_RESOURCES),
    DescribeLoggers: request('DescribeConfigs', { resources: [logger] }),
    AlterLoggers: request('IncrementalAlterConfigs', { resources: [logger], validateOnly }),
    DescribeAcls: request('DescribeAcls', ALL_ACLS),
    DescribeControllers: request(
      'DescribeCluster',
      { endpointType: 2, includeClusterAuthorizedOperations: true },
      { fields: ['clusterAuthorizedOperations'] },
    ),
    BrokerRegistration: request('BrokerRegistration', { ...BROKER, ...registration }),
    BrokerHeartbeat: request('BrokerHeartbeat', heartbeat),
    AlterPartition: request('AlterPartition', { ...BROKER, topics: [] }),
    AssignReplicasToDirs: request('AssignReplicasToDirs', { ...BROKER, directories: [] }),
    AllocateProducerIds: request('AllocateProducerIds', BROKER),
    Envelope: request('Envelope', { ...client, requestData: new Uint8Array(8) }),
    Vote: request('Vote', NO_PARTITIONS),
    BeginQuorumEpoch: request('BeginQuorumEpoch', NO_PARTITIONS),
    EndQuorumEpoch: request('EndQuorumEpoch', NO_PARTITIONS),
    Fetch: request('Fetch', { clusterId, maxWaitMs: 0, minBytes: 0, topics: [log] }),
    FetchSnapshot: request('FetchSnapshot', NO_PARTITIONS),
  };
}

/** Quorate's controllers serve these too, but in Kafka only brokers do. `payrollId`: the id of that topic. */
export function ofBrokers(payrollId: Uuid) {
  const allowAutoTopicCreation = false;
  const named = NAMED_TOPICS.map((name) => ({ name, topicId: ZERO_UUID }));
  const all = { items: [], listed: [...TOPICS, MOVING] };
  const describe = (topics: RequestFields<'Metadata'>['topics'], reading: Reading = {}): KafkaRequest =>
    request('Metadata', { topics, allowAutoTopicCreation, includeTopicAuthorizedOperations: true }, reading);
  return {
    Metadata: describe(named, { items: NAMED_TOPICS }),
    MetadataOfAll: describe(null, all),
    MetadataById: describe([{ name: null, topicId: payrollId }], {
      listed: ['payroll'],
      fields: ['topicAuthorizedOperations'],
    }),
    MetadataOfUnknownId: describe([{ name: null, topicId: SOME_ID }]),
    DescribeTopicPartitions: request('DescribeTopicPartitions', { topics: named }, { items: NAMED_TOPICS }),
    DescribeAllPartitions: request('DescribeTopicPartitions', { topics: [] }, all),
    // With null for all users, Kafka sends no response to a denied client.
    DescribeUserScramCredentials: request('DescribeUserScramCredentials', { users: [] }),
    DescribeBrokers: request(
      'DescribeCluster',
      { endpointType: 1, includeClusterAuthorizedOperations: true },
      { fields: ['clusterAuthorizedOperations'] },
    ),
  };
}

export type RequestName = keyof (ReturnType<typeof forwardable> &
  ReturnType<typeof onlyDirect> &
  ReturnType<typeof ofBrokers>);
