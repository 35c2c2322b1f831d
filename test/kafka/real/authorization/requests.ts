/** Each request that reaches a controller. If it is allowed, it changes nothing that another one depends on. */
import { QuorateError } from '../../../../src/base/error.ts';
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../../src/base/uuid.ts';
import { LOG_TOPIC } from '../../../../src/net/kafka/log/metadata-partition.ts';
import type { ApiName, RequestFields } from '../../../../src/net/kafka/wire/apis.ts';
import { asKafkaClient, USERS, type User } from './staff.ts';

type Case = { readonly [A in ApiName]: readonly [A, RequestFields<A>] }[ApiName];

const timeoutMs = 30_000;
const validateOnly = true;
const SOME_ID = 'kNKVMSSPSBCWNs_EbeSDVA' as Uuid;
/** Another cluster's, so that an allowed request has no effect. */
const clusterId = SOME_ID;
const BROKER = { brokerId: 999, brokerEpoch: 1 };
const VOTER = { clusterId, voterId: 999, voterDirectoryId: SOME_ID };
const NO_PARTITIONS = { clusterId, topics: [] };
const ACL = { resourceType: 2, resourceName: 'a', principal: 'User:a', host: '*', operation: 3, permissionType: 3 };
const NO_NAMES = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
const FILTER = { ...NO_NAMES, resourceTypeFilter: 1, operation: 1, permissionType: 1 };
const TOPICS = ['alice-orders', 'payroll'];
/** Two topics, the defaults of all brokers, client metrics and two groups. */
const RESOURCES = (
  [
    [2, 'alice-orders'],
    [2, 'payroll'],
    [4, ''],
    [16, 'all'],
    [32, 'alice-group'],
    [32, 'other'],
  ] as const
).map(([resourceType, resourceName]) => ({ resourceType, resourceName, configs: [], configurationKeys: null }));

export function creation(names: readonly string[], isDryRun = false): RequestFields<'CreateTopics'> {
  const topics = names.map((name) => ({ name, numPartitions: 1, replicationFactor: -1, assignments: [], configs: [] }));
  return { topics, validateOnly: isDryRun };
}

/** Brokers forward these. `doomedId`: that of a topic that may be deleted. */
function forwardable(doomedId: Uuid): readonly Case[] {
  const doomed = ['alice-doomed', 'doomed', 'alice-missing', 'missing'].map((name) => ({ name, topicId: ZERO_UUID }));
  const token = { ownerPrincipalType: 'User', renewers: [], maxLifetimeMs: -1 };
  const quota = { entity: [{ entityType: 'user', entityName: 'a' }], ops: [] };
  return [
    ['CreateTopics', creation(['alice-new', 'alice-tmp', 'new', 'new-tmp'], true)],
    ['DeleteTopics', { topics: doomed, timeoutMs }],
    ['DeleteTopics', { topics: [{ topicId: doomedId }], timeoutMs }],
    [
      'CreatePartitions',
      { topics: TOPICS.map((name) => ({ name, count: 2, assignments: null })), timeoutMs, validateOnly },
    ],
    ['AlterConfigs', { resources: RESOURCES, validateOnly }],
    ['IncrementalAlterConfigs', { resources: RESOURCES, validateOnly }],
    ['ElectLeaders', { topicPartitions: [{ topic: 'alice-orders', partitions: [0] }] }],
    ['AlterPartitionReassignments', { topics: [{ name: 'alice-orders', partitions: [{ partitionIndex: 0 }] }] }],
    ['ListPartitionReassignments', {}],
    ['CreateAcls', { creations: [ACL] }],
    ['DeleteAcls', { filters: [FILTER] }],
    ['AlterClientQuotas', { entries: [quota], validateOnly }],
    ['AlterUserScramCredentials', { deletions: [{ name: 'nobody', mechanism: 1 }], upsertions: [] }],
    ['CreateDelegationToken', { ...token, ownerPrincipalName: 'alice-job' }],
    ['RenewDelegationToken', { hmac: new Uint8Array(64), renewPeriodMs: 1 }],
    ['ExpireDelegationToken', { hmac: new Uint8Array(64), expiryTimePeriodMs: 1 }],
    ['UpdateFeatures', { featureUpdates: [{ feature: 'unknown', maxVersionLevel: 1 }], validateOnly }],
    ['UnregisterBroker', BROKER],
    ['UnregisterController', { controllerId: 999 }],
    ['DescribeQuorum', { topics: [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }] }],
    ['AddRaftVoter', { ...VOTER, timeoutMs, listeners: [] }],
    ['RemoveRaftVoter', VOTER],
  ];
}

function onlyDirect(controllerId: number): readonly Case[] {
  const logger = { resourceType: 8, resourceName: `${controllerId}`, configs: [], configurationKeys: null };
  const log = { topicId: ONE_UUID, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] };
  const registration = { clusterId, incarnationId: SOME_ID, listeners: [], features: [], rack: null, logDirs: [] };
  const client = { requestPrincipal: Buffer.from('unreadable'), clientHostAddress: Uint8Array.of(127, 0, 0, 1) };
  return [
    ['DescribeConfigs', { resources: [...RESOURCES, logger] }],
    ['IncrementalAlterConfigs', { resources: [logger], validateOnly }],
    ['DescribeAcls', FILTER],
    ['DescribeCluster', { endpointType: 2 }],
    ['BrokerRegistration', { ...BROKER, ...registration }],
    ['BrokerHeartbeat', { ...BROKER, currentMetadataOffset: 0, wantFence: true, wantShutDown: false }],
    ['AlterPartition', { ...BROKER, topics: [] }],
    ['AssignReplicasToDirs', { ...BROKER, directories: [] }],
    ['AllocateProducerIds', BROKER],
    ['Envelope', { ...client, requestData: new Uint8Array(8) }],
    ['Vote', NO_PARTITIONS],
    ['BeginQuorumEpoch', NO_PARTITIONS],
    ['EndQuorumEpoch', NO_PARTITIONS],
    ['Fetch', { clusterId, maxWaitMs: 0, minBytes: 0, topics: [log] }],
    ['FetchSnapshot', NO_PARTITIONS],
  ];
}

/** The errors that plug-ins cause. */
const VERDICTS: Readonly<Record<string, string>> = {
  '-1': 'exception',
  29: 'topic denied',
  30: 'group denied',
  31: 'cluster denied',
  44: 'policy',
  65: 'token denied',
  97: 'unreadable principal',
};

/** An error stands for all that is nested below it. */
function verdictsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const { errorCode, topicConfigErrorCode, name, resourceName } = value as Readonly<Record<string, unknown>>;
  const verdict = topicConfigErrorCode ? 'configs hidden' : VERDICTS[String(errorCode)];
  if (verdict === undefined) return Object.values(value).flatMap(verdictsIn).sort();
  // A logger has the id of the leader as its name.
  return [`${name ?? resourceName ?? ''} ${verdict}`.replace(/^\d+/, 'logger').trim()];
}

async function verdictOn([api, body]: Case, user: User, address: string, clientId: string): Promise<string> {
  try {
    const verdicts = verdictsIn(await asKafkaClient(user, address, (to) => to.request(api, body), clientId));
    // Quorate denies both fetches in other ways, because Kafka's error would end a broker.
    return api === 'Fetch' ? verdicts.join().replace('topic', 'cluster') : verdicts.join(', ');
  } catch (thrown) {
    if (api === 'FetchSnapshot' && thrown instanceof QuorateError && /closed/.test(thrown.message))
      return 'cluster denied';
    throw thrown;
  }
}

/** Creates the topics that the requests name, and returns the id of one that they may delete. */
function prepareTopics(address: string): Promise<Uuid> {
  return asKafkaClient('node', address, async (connection) => {
    await connection.request('DeleteTopics', { topics: [{ name: 'by-id', topicId: ZERO_UUID }], timeoutMs });
    const { topics } = await connection.request(
      'CreateTopics',
      creation(['by-id', 'alice-doomed', 'doomed', ...TOPICS]),
    );
    const created = topics.find(({ name }) => name === 'by-id');
    if (created?.errorCode !== 0) throw new Error(`the topics were not created: ${JSON.stringify(topics)}`);
    return created.topicId;
  });
}

/** One line for each user and request. `controllerId` null: `address` is that of a broker. */
export async function allVerdicts(address: string, controllerId: number | null, clientId: string): Promise<string[]> {
  const lines: string[] = [];
  for (const user of USERS) {
    const cases = [
      ...forwardable(await prepareTopics(address)),
      ...(controllerId === null ? [] : onlyDirect(controllerId)),
    ];
    for (const each of cases)
      lines.push(`${user} ${each[0]}: ${(await verdictOn(each, user, address, clientId)) || 'allowed'}`);
  }
  return lines;
}
