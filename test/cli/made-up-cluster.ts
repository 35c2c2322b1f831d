/** A fake cluster with a little of everything, for the transcripts of commands. */
import { QuorateError } from '../../src/base/error.ts';
import type { Acl } from '../../src/metadata/security/security-records.ts';
import type { ConfigDescription, ConfigSource, Replies } from '../../src/schema/commands/commands.ts';
import { brokerDescription } from '../fixtures/descriptions.ts';
import { FakeAdmin, TOPIC, TOPIC_ID } from './fake-admin.ts';

const READ: Acl = {
  resourceType: 'TOPIC',
  resourceName: 'orders',
  patternType: 'LITERAL',
  principal: 'User:alice',
  host: '*',
  operation: 'READ',
  permissionType: 'ALLOW',
};

export const BROKER = brokerDescription({
  listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: 19_191, securityProtocol: 'PLAINTEXT' }],
  fenced: true,
  isrCount: 3,
  msSinceLastContact: 9120,
  fencedReason: 'no heartbeat for 9120 ms (session timeout 9000 ms)',
});

const TOKEN = {
  tokenId: TOPIC_ID,
  owner: 'User:alice',
  requester: 'User:root',
  renewers: ['User:bob', 'User:carol'],
  issueTimestampMs: 1_700_000_000_000,
  expiryTimestampMs: 1_700_086_400_000,
  maxTimestampMs: 1_700_604_800_000,
};

function config(name: string, ...from: readonly [ConfigSource, string][]): ConfigDescription {
  const synonyms = from.map(([source, value]) => ({ name, value, source }));
  const [inForce] = synonyms;
  const { value, source } = inForce ?? { value: null, source: 'DEFAULT_CONFIG' as const };
  return { name, value, source, type: 'LONG', isSensitive: false, synonyms };
}

/** By resource: a topic, and the default of brokers. */
const CONFIGS: Record<string, ConfigDescription[]> = {
  golden: [
    config('retention.ms', ['DYNAMIC_TOPIC_CONFIG', '1000'], ['DEFAULT_CONFIG', '604800000']),
    config('segment.ms', ['DEFAULT_CONFIG', '604800000']),
  ],
  '': [config('log.retention.ms', ['DYNAMIC_DEFAULT_BROKER_CONFIG', '5'])],
};

const topicGone = (name: string) =>
  ({ code: 'UNKNOWN_TOPIC_OR_PARTITION', message: `Topic '${name}' does not exist.` }) as const;

/** The topics 'old' and 't' exist, 'gone' and 'nil' do not, and 'a2' rejects more partitions. */
const TOPICS: FakeAdmin['replies'] = {
  CreateTopics: ({ topics }) => ({
    kind: 'CreateTopics',
    topics: topics.map(({ name }) => ({
      name,
      result:
        name === 'old'
          ? { code: 'TOPIC_ALREADY_EXISTS', message: "Topic 'old' already exists." }
          : { topicId: TOPIC_ID, partitions: 6, replicationFactor: 3 },
    })),
  }),
  ListTopics: () => ({
    kind: 'ListTopics',
    topics: ['__consumer_offsets', 'a1', 'a2', 'b', 'gone'].map((name) => ({ name, topicId: TOPIC_ID, partitions: 2 })),
  }),
  DescribeTopics: ({ topics }) => ({
    kind: 'DescribeTopics',
    topics: (topics ?? [{ name: 't' }]).map((topic) =>
      'name' in topic && topic.name === 'gone' ? { ...topicGone('gone'), topic } : TOPIC,
    ),
  }),
  DeleteTopics: ({ topics }) => ({
    kind: 'DeleteTopics',
    topics: topics.map((topic) => {
      const name = 'name' in topic ? topic.name : null;
      return { name, topicId: null, failure: name === 'gone' || name === 'nil' ? topicGone(name) : null };
    }),
  }),
  CreatePartitions: ({ topics }) => ({
    kind: 'CreatePartitions',
    topics: topics.map(({ name }) => ({
      name,
      failure: name === 'a2' ? { code: 'INVALID_PARTITIONS', message: 'It has 6 partitions.' } : null,
    })),
  }),
  ElectLeaders: ({ partitions }) => ({
    kind: 'ElectLeaders',
    partitions: partitions?.map((partition) => ({ ...partition, failure: null })) ?? [
      { topic: 'a', partition: 0, failure: null },
      { topic: 'a', partition: 1, failure: null },
      { topic: 'a', partition: 2, failure: { code: 'ELECTION_NOT_NEEDED', message: 'not needed' } },
      {
        topic: 'a',
        partition: 3,
        failure: { code: 'PREFERRED_LEADER_NOT_AVAILABLE', message: 'It is not available.' },
      },
    ],
  }),
};

const SECURITY: FakeAdmin['replies'] = {
  CreateAcls: ({ acls }) => ({
    kind: 'CreateAcls',
    results: acls.map(({ principal }) => ({
      failure: principal === 'alice' ? { code: 'INVALID_REQUEST', message: 'write User:alice' } : null,
    })),
  }),
  DeleteAcls: ({ filters }) => ({
    kind: 'DeleteAcls',
    results: filters.map(({ resourceName }) => ({ acls: resourceName === 'orders' ? [READ] : [] })),
  }),
  DescribeAcls: ({ filter }) => ({
    kind: 'DescribeAcls',
    acls: filter.resourceType === null ? [READ, { ...READ, operation: 'DESCRIBE' }] : [],
  }),
  CreateDelegationToken: () => ({ kind: 'CreateDelegationToken', token: TOKEN, hmac: Uint8Array.of(1, 2, 3) }),
  RenewDelegationToken: () => ({ kind: 'RenewDelegationToken', result: TOKEN }),
  ExpireDelegationToken: ({ token }) => ({
    kind: 'ExpireDelegationToken',
    result:
      'tokenId' in token && token.tokenId === 'x' ? { code: 'DELEGATION_TOKEN_NOT_FOUND', message: 'gone' } : TOKEN,
  }),
  DescribeDelegationToken: () => ({ kind: 'DescribeDelegationToken', tokens: [TOKEN] }),
  AlterClientQuotas: ({ entries }) => ({ kind: 'AlterClientQuotas', results: entries.map(() => ({ failure: null })) }),
  DescribeClientQuotas: () => ({
    kind: 'DescribeClientQuotas',
    entries: [
      { entity: [{ type: 'user', name: 'alice' }], values: [{ key: 'producer_byte_rate', value: 1024 }] },
      {
        entity: [
          { type: 'user', name: null },
          { type: 'client-id', name: 'x' },
        ],
        values: [{ key: 'request_percentage', value: 0.5 }],
      },
    ],
  }),
};

const SETTINGS: FakeAdmin['replies'] = {
  IncrementalAlterConfigs: ({ resources }) => ({
    kind: 'IncrementalAlterConfigs',
    resources: resources.map(({ configs, ...resource }) => ({
      ...resource,
      failure: configs.some(({ name }) => name === 'no.such.key')
        ? { code: 'INVALID_CONFIG', message: "'no.such.key' is not a topic config" }
        : null,
    })),
  }),
  DescribeConfigs: ({ resources }) => ({
    kind: 'DescribeConfigs',
    resources: resources.map((resource) => ({
      ...resource,
      result: { configs: CONFIGS[resource.resourceName] ?? [] },
    })),
  }),
  DescribeFeatures: () => ({
    kind: 'DescribeFeatures',
    features: [
      { name: 'group.version', minVersion: 0, maxVersion: 1, level: 0 },
      { name: 'metadata.version', minVersion: 17, maxVersion: 33, level: 21 },
    ],
    endOffset: 1702,
  }),
  UpdateFeatures: ({ updates }): Replies['UpdateFeatures'] => {
    if (updates.some(({ maxVersionLevel }) => maxVersionLevel === 33))
      throw new QuorateError(
        'INVALID_UPDATE_VERSION',
        'metadata.version cannot be set to level 33: broker 3 is in the way',
      );
    return { kind: 'UpdateFeatures' };
  },
};

export function madeUpCluster(): FakeAdmin {
  const admin = new FakeAdmin({
    ...TOPICS,
    ...SECURITY,
    ...SETTINGS,
    DescribeBrokers: ({ brokerIds }) => ({
      kind: 'DescribeBrokers',
      brokers: (brokerIds ?? [101]).map((brokerId) =>
        brokerId === 101
          ? BROKER
          : { brokerId, code: 'BROKER_ID_NOT_REGISTERED', message: `Broker ${brokerId} is not registered.` },
      ),
    }),
    UnregisterBroker: () => ({ kind: 'UnregisterBroker' }),
  });
  admin.records = [
    { offset: 4, epoch: 1, record: { kind: 'Topic', name: 't', topicId: TOPIC_ID }, fromSnapshot: true },
    { offset: 5, epoch: 1, record: { kind: 'NoOp' }, fromSnapshot: false },
  ];
  return admin;
}
