/** What the measured clusters contain. */
import { must } from '../../src/base/assert.ts';
import { SeededRandom } from '../../src/base/random.ts';
import type { Acl } from '../../src/metadata/security/security-records.ts';

/** The kind of metadata with whose amount an operation's work may grow. */
export type Subject = 'topics' | 'brokers' | 'acls' | 'users';

export interface Topic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

export interface Content {
  readonly brokers: { readonly count: number; readonly disks: number; readonly racks: number };
  readonly topics: readonly Topic[];
  readonly acls: readonly Acl[];
  /** Each has a password and a quota. */
  readonly users: readonly string[];
}

export interface Shape {
  readonly name: string;
  /** The larger size, and what it counts. */
  readonly size: number;
  readonly unit: string;
  readonly subjects: readonly Subject[];
  content(size: number): Content;
}

/** A user who may describe the cluster, but only the topics whose names begin with {@link VISIBLE_PREFIX}. */
export const VIEWER = 'viewer';
export const VISIBLE_PREFIX = 'prod.';

const CONFIGS = Object.entries({
  'retention.ms': '604800000',
  'cleanup.policy': 'compact,delete',
  'min.insync.replicas': '2',
  'segment.bytes': '268435456',
  'max.message.bytes': '2097152',
}).map(([name, value]) => ({ name, value }));
const USUAL: Content = { brokers: { count: 30, disks: 4, racks: 3 }, topics: [], acls: [], users: [] };
/** With fewer, the replicas of a broker could not move. */
const MIN_BROKERS = 9;
const ALLOW = { patternType: 'LITERAL', host: '*', permissionType: 'ALLOW' } as const;
const OF_VIEWER = { ...ALLOW, principal: `User:${VIEWER}`, operation: 'DESCRIBE' } as const;
const VIEWER_ACLS: readonly Acl[] = [
  { ...OF_VIEWER, resourceType: 'CLUSTER', resourceName: 'kafka-cluster' },
  { ...OF_VIEWER, resourceType: 'TOPIC', resourceName: VISIBLE_PREFIX, patternType: 'PREFIXED' },
];

export const SHAPES: readonly Shape[] = [
  {
    name: 'small-topics',
    size: 100_000,
    unit: 'topics',
    subjects: ['topics'],
    content: (size) => ({ ...USUAL, topics: listOf(size, smallTopic) }),
  },
  {
    name: 'partitions',
    size: 1_000_000,
    unit: 'partitions',
    subjects: ['topics'],
    content: (size) => ({ ...USUAL, topics: listOf(size / 100, (n) => plainTopic(n, 100)) }),
  },
  {
    name: 'wide-topic',
    size: 100_000,
    unit: 'partitions',
    subjects: ['topics'],
    content: (size) => ({ ...USUAL, topics: [plainTopic(0, size)] }),
  },
  {
    name: 'acls',
    size: 50_000,
    unit: 'ACLs',
    subjects: ['acls'],
    content: (size) => ({
      ...USUAL,
      topics: listOf(size / 5, smallTopic),
      acls: [...VIEWER_ACLS, ...listOf(size - VIEWER_ACLS.length, (n) => aclOf(n, smallTopic(Math.floor(n / 5)).name))],
    }),
  },
  {
    name: 'users',
    size: 10_000,
    unit: 'users',
    subjects: ['users'],
    content: (size) => ({ ...USUAL, topics: [plainTopic(0, 100)], users: listOf(size, (n) => `service-${n}`) }),
  },
  {
    name: 'brokers',
    size: 300,
    unit: 'brokers',
    subjects: ['brokers'],
    content: (size) => ({
      ...USUAL,
      brokers: { count: Math.max(size, MIN_BROKERS), disks: 12, racks: 3 },
      // Each broker has 1,000 replicas.
      topics: listOf((size * 10) / 3, (n) => plainTopic(n, 100)),
    }),
  },
];

/** A shape that nobody has tuned for. The seed decides its proportions, and each of its topics and ACLs. */
export function drawnShape(seed: number): Shape {
  const proportions = new SeededRandom(seed);
  const between = (min: number, max: number, random = proportions): number => min + random.nextInt(max - min + 1);
  const brokers = { count: between(20, 150), disks: between(2, 12), racks: between(3, 5) };
  const [topicCount, longestName] = [between(10_000, 50_000), between(40, 240)];
  const widest = Math.ceil(between(300_000, 800_000) / topicCount) * 4;
  const [aclShare, userShare, prefixedPercent] = [between(20, 100) / 100, between(5, 20) / 100, between(0, 50)];
  const content = (size: number): Content => {
    const random = new SeededRandom(seed, 'content');
    const topics = listOf(size, (n): Topic => {
      const letters = listOf(between(1, longestName - 15, random), () => (10 + random.nextInt(26)).toString(36));
      const replicationFactor = between(2, 5, random);
      const configs = CONFIGS.filter(() => random.nextInt(2) === 0).map(({ name, value }) => ({
        name,
        value: name === 'min.insync.replicas' ? `${replicationFactor - 1}` : value,
      }));
      const partitions = between(1, between(1, widest, random), random);
      return { name: `${stageOf(n)}${letters.join('')}-${n}`, partitions, replicationFactor, configs };
    });
    const acls = listOf(size * aclShare, (n): Acl => {
      const resourceType = must(
        (['TOPIC', 'TOPIC', 'GROUP', 'TRANSACTIONAL_ID'] as const)[random.nextInt(4)],
        'a type',
      );
      const patternType = random.nextInt(100) < prefixedPercent ? 'PREFIXED' : 'LITERAL';
      return { ...aclOf(n, must(topics[n], 'there are enough topics').name), resourceType, patternType };
    });
    return { brokers, topics, acls: [...VIEWER_ACLS, ...acls], users: listOf(size * userShare, (n) => `service-${n}`) };
  };
  return { name: `drawn-${seed}`, size: topicCount, unit: 'topics', subjects: ['topics', 'acls', 'users'], content };
}

export function listOf<T>(count: number, make: (n: number) => T): readonly T[] {
  return Array.from({ length: Math.ceil(count) }, (_, n) => make(n));
}

function stageOf(n: number): string {
  return n % 2 === 0 ? VISIBLE_PREFIX : 'test.';
}

/** Its name has 79 characters, as naming rules with several parts give them. */
function smallTopic(n: number): Topic {
  const [tenant, number] = [`${n % 997}`.padStart(4, '0'), `${n}`.padStart(6, '0')];
  const name = `${stageOf(n)}eu-central-1.tenant-${tenant}.order-service.customer-events-changelog.v1.${number}`;
  return { name, partitions: 1 + (n % 3), replicationFactor: 3, configs: CONFIGS };
}

function plainTopic(n: number, partitions: number): Topic {
  return { name: `topic-${n}`, partitions, replicationFactor: 3, configs: [] };
}

/** Each principal has 50 ACLs. */
function aclOf(n: number, resourceName: string): Acl {
  return {
    resourceType: 'TOPIC',
    resourceName,
    patternType: n % 10 === 0 ? 'PREFIXED' : 'LITERAL',
    principal: `User:service-${Math.floor(n / 50)}`,
    host: n % 4 === 0 ? '10.0.0.1' : '*',
    operation: must((['READ', 'WRITE', 'DESCRIBE', 'DELETE', 'ALTER'] as const)[n % 5], 'an operation'),
    permissionType: n % 47 === 0 ? 'DENY' : 'ALLOW',
  };
}
