/**
 * Generates the requests of an operator or a script that slips. Each is a line for one of Kafka's tools or for
 * `quorate`. No line names an address: the cluster adds its own.
 */
import { SeededRandom } from '../../../../src/base/random.ts';
import { pickFilled } from '../mistakes.ts';
import { KAFKAS_TOPICS, planOf, TOPIC_NAMES, TOPICS } from './topics.ts';

interface Request {
  /** Its words are separated by one space. `FILE` stands for a file with the text of `file`. */
  readonly line: string;
  readonly file?: string;
  /** The arguments of `quorate` that undo it, if the audit log cannot know them. `FILE` has the text of `undoFile`. */
  readonly undo?: string;
  readonly undoFile?: string;
  /** Why nothing prevents the harm. Such a request is counted like any other, but does not fail the run. */
  readonly knownGap?: string;
}

export interface MistakenRequest extends Request {
  readonly seed: number;
  readonly kind: string;
}

const ALL_TOPICS = [...TOPIC_NAMES, ...KAFKAS_TOPICS];
const PATTERNS = ['.*', '.*s', '_.*', 'order.*', 'pay.*', 'orders|customers', 'test-.*|.*ments', 'order'];
const BROKERS = ['--entity-type brokers --entity-default', '--entity-type brokers --entity-name 2'];
/** 30 days in days, hours, minutes and seconds, with a digit too few and too many, and other slips. */
const RETENTIONS_MS = ['30', '720', '43200', '2592000', '259200000', '25920000000', '0', '-1', '30d'];
const RETENTIONS_BYTES = ['0', '100', '10240', '10GB'];
const POLICIES = ['delete', 'compact', '[compact,delete]', '[]', 'compacted'];
const NEVER_AT_CONTROLLER = 'the request never reaches a controller';

const TOPIC_CONFIGS = [
  ...['max.message.bytes=10', 'min.insync.replicas=1', 'min.insync.replicas=22', 'segment.ms=7', 'segment.bytes=1024'],
  ...['segment.index.bytes=10', 'delete.retention.ms=1', 'max.compaction.lag.ms=7', 'local.retention.ms=30'],
  ...['message.timestamp.before.max.ms=3600', 'message.timestamp.type=LogAppendTime', 'retention.hours=720'],
  ...['unclean.leader.election.enable=true', 'remote.storage.enable=true', 'compression.type=zip'],
];

const BROKER_CONFIGS = [
  ...[
    'message.max.bytes=10',
    'min.insync.replicas=22',
    'num.io.threads=80',
    'num.network.threads=0',
    'log.roll.ms=168',
  ],
  ...['num.replica.fetchers=2', 'log.cleaner.threads=0', 'log.retention.hours=1', 'log.segment.bytes=1024'],
  ...['max.connections=1', 'max.connections.per.ip=1', 'max.connection.creation.rate=0', 'producer.id.expiration.ms=1'],
  ...[
    'metric.reporters=com.example.Missing',
    'log.message.timestamp.before.max.ms=3600',
    'log.index.size.max.bytes=10',
  ],
  ...['listener.name.clients.ssl.keystore.type=JKS', 'listener.name.clients.sasl.enabled.mechanisms=PLAIN'],
  ...['follower.replication.throttled.rate=10', 'unclean.leader.election.enable=true'],
];

const ACL_RESOURCES = [
  '--cluster',
  '--topic orders',
  '--topic *',
  '--group app',
  '--topic pay --resource-pattern-type prefixed',
];
const PRINCIPALS = ['User:app', 'User:operator', 'User:*', 'User:CN=controller-2'];
const QUOTA_ENTITIES = ['--user app', '--user-defaults', '--client shop'];
const QUOTAS = ['producer_byte_rate=10', 'consumer_byte_rate=10', 'request_percentage=0.5', 'producer_byte_rate=10MB'];

/** Each kind lists all its requests. */
const KINDS: Readonly<Record<string, readonly Request[]>> = {
  deletion: [...ALL_TOPICS, ...PATTERNS].flatMap((topic) =>
    inBoth(`kafka-topics --delete --topic ${topic}`, `topics delete --topic ${topic} --yes`),
  ),
  retention: ALL_TOPICS.flatMap((topic) => [
    ...RETENTIONS_MS.flatMap((ms) => configs(ofTopic(topic), `--add-config retention.ms=${ms}`)),
    ...RETENTIONS_BYTES.flatMap((bytes) => configs(ofTopic(topic), `--add-config retention.bytes=${bytes}`)),
    ...configs(ofTopic(topic), '--delete-config retention.ms'),
  ]),
  'cleanup policy': ALL_TOPICS.flatMap((topic) => [
    ...POLICIES.flatMap((policy) => configs(ofTopic(topic), `--add-config cleanup.policy=${policy}`)),
    ...configs(ofTopic(topic), '--delete-config cleanup.policy'),
  ]),
  'dropped keys': [
    ...ALL_TOPICS.flatMap((topic) =>
      [
        '',
        ' segment.ms=600000',
        ' retention.ms=2592000000',
        ' cleanup.policy=compact',
        ' max.message.bytes=2000000',
      ].map((kept) => `TOPIC ${topic}${kept}`),
    ),
    ...['-', '2'].flatMap((id) =>
      ['', ' log.cleaner.threads=2', ' min.insync.replicas=2'].map((kept) => `BROKER ${id}${kept}`),
    ),
  ].map((words) => ({ line: `AlterConfigs ${words}` })),
  'default retention': BROKERS.flatMap((brokers) =>
    [
      ...RETENTIONS_MS.map((ms) => `log.retention.ms=${ms}`),
      ...RETENTIONS_BYTES.map((bytes) => `log.retention.bytes=${bytes}`),
      ...POLICIES.map((policy) => `log.cleanup.policy=${policy}`),
    ].flatMap((config) => brokerConfigs(brokers, `--add-config ${config}`)),
  ),
  'config of a topic': ALL_TOPICS.flatMap((topic) =>
    TOPIC_CONFIGS.flatMap((config) => configs(ofTopic(topic), `--add-config ${config}`)),
  ),
  'config of brokers': BROKERS.flatMap((brokers) => [
    ...BROKER_CONFIGS.flatMap((config) => brokerConfigs(brokers, `--add-config ${config}`)),
    ...brokerConfigs(brokers, '--delete-config min.insync.replicas'),
  ]),
  'too many partitions': [
    ...[30, 1200, 3000, 6000].flatMap((count) =>
      ['', ' --replication-factor 3', ' --replication-factor 33'].flatMap((factor) => {
        const options = `--topic events --partitions ${count}${factor}`;
        return inBoth(`kafka-topics --create ${options}`, `topics create ${options}`, {
          undo: 'topics delete --topic events --yes',
        });
      }),
    ),
    ...TOPIC_NAMES.flatMap((topic) => [1200, 6000].flatMap((count) => growth(topic, count))),
    ...growth('orders', 30, { knownGap: 'a protected topic may get more partitions, which cannot be removed' }),
  ],
  "coordinators' topics": [...KAFKAS_TOPICS, '__.*'].flatMap((topic) =>
    [1, 4, 50, 100].flatMap((count) => growth(topic, count)),
  ),
  ACLs: ACL_RESOURCES.flatMap((resource) => [
    ...acls(`remove ${resource} --force`),
    ...PRINCIPALS.flatMap((principal) => [
      ...acls(`remove ${resource} --allow-principal ${principal} --operation All --force`),
      ...['All', 'Describe'].flatMap((operation) =>
        acls(`add ${resource} --deny-principal ${principal} --operation ${operation}`),
      ),
    ]),
  ]),
  passwords: ['app', 'operator'].flatMap((user) => {
    const kafkas = `kafka-configs --alter --entity-type users --entity-name ${user}`;
    const undo = {
      undo: `users add ${user} --mechanism SCRAM-SHA-512 --password-file FILE`,
      undoFile: `password-of-${user}`,
    };
    return [
      ...inBoth(`${kafkas} --delete-config SCRAM-SHA-512`, `users remove ${user} --yes`, undo),
      ...inBoth(
        `${kafkas} --delete-config SCRAM-SHA-256`,
        `users remove ${user} --mechanism SCRAM-SHA-256 --yes`,
        undo,
      ),
      ...inBoth(
        `${kafkas} --add-config SCRAM-SHA-512=[password=of-another-user]`,
        `users add ${user} --mechanism SCRAM-SHA-512 --password-file FILE`,
        { ...undo, file: 'of-another-user' },
      ),
    ];
  }),
  quotas: [
    ...QUOTA_ENTITIES.flatMap((entity) => QUOTAS.map((quota) => `${entity} --add-config ${quota}`)),
    '--user operator --add-config controller_mutation_rate=0.1',
    '--ip-defaults --add-config connection_creation_rate=1',
  ].flatMap((options) => inBoth(`kafka-configs --alter ${options}`, `quotas alter ${options}`)),
  brokers: [
    ...[2, 4, 22].flatMap((id) =>
      inBoth(`kafka-cluster unregister --id ${id}`, `brokers unregister ${id} --yes`, {
        undo: 'cluster health --wait 120',
      }),
    ),
    ...['1', '2 3', '1 2 3'].flatMap((ids) => [
      { line: `quorate brokers demote ${ids} --wait 0 --yes`, undo: `brokers promote ${ids} --wait 0` },
      { line: `quorate brokers decommission ${ids} --yes` },
    ]),
    ...inBoth(
      'kafka-leader-election --election-type unclean --topic orders --partition 0',
      'partitions elect --type unclean --topic orders --partition 0 --yes',
    ),
  ],
  reassignment: ['orders', '__consumer_offsets'].flatMap((topic) =>
    [[1], [3, 2], [1, 2, 4], [1, 1, 2], [11, 12, 13], []].flatMap((replicas) => {
      const plan = '--reassignment-json-file FILE';
      const more = {
        file: planOf(topic, replicas),
        undo: `partitions reassign execute ${plan} --additional --yes`,
        undoFile: planOf(topic, [1, 2, 3]),
      };
      return inBoth(`kafka-reassign-partitions --execute ${plan}`, `partitions reassign execute ${plan} --yes`, more);
    }),
  ),
  features: [
    ...['metadata.version=21', 'metadata.version=7', 'kraft.version=0'].flatMap((level) => [
      `downgrade --feature ${level}`,
      `downgrade --unsafe --feature ${level}`,
    ]),
    ...['group', 'transaction', 'share', 'streams', 'eligible.leader.replicas'].map(
      (name) => `downgrade --feature ${name}.version=0`,
    ),
    ...[
      'upgrade --feature metadata.version=99',
      'upgrade --feature group.versoin=1',
      'downgrade --release-version 3.9',
    ],
  ].flatMap((words) => inBoth(`kafka-features ${words}`, `features ${words} --yes`)),
  'past the controller': [
    ...TOPICS.slice(0, 2).map(({ name: topic }) => ({
      line: 'kafka-delete-records --offset-json-file FILE',
      file: JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, offset: -1 }] }),
    })),
    { line: 'kafka-consumer-groups --delete --group app' },
    { line: 'kafka-consumer-groups --reset-offsets --to-earliest --group app --all-topics --execute' },
  ].map((request) => ({ ...request, knownGap: NEVER_AT_CONTROLLER })),
};

/** The requests of the seeds from 1 to `lastSeed`. No two are the same, so the list ends when all are used. */
export function mistakenRequestsUpTo(lastSeed: number): readonly MistakenRequest[] {
  const unused = Object.entries(KINDS).map(([kind, requests]) => requests.map((request) => ({ ...request, kind })));
  const drawn: MistakenRequest[] = [];
  for (let seed = 1; seed <= lastSeed; seed++) {
    const random = new SeededRandom(seed, 'request');
    const ofKind = pickFilled(random, unused);
    if (ofKind.length === 0) break;
    drawn.push(...ofKind.splice(random.nextInt(ofKind.length), 1).map((each) => ({ ...each, seed })));
  }
  return drawn;
}

export function requestText({ line, file }: Request): string {
  return file === undefined ? line : line.replace('FILE', `<(echo '${file}')`);
}

function inBoth(kafkas: string, quorates: string, more: Omit<Request, 'line'> = {}): readonly Request[] {
  return [kafkas, `quorate ${quorates}`].map((line) => ({ line, ...more }));
}

function ofTopic(topic: string): string {
  return `--entity-type topics --entity-name ${topic}`;
}

function configs(entity: string, change: string): readonly Request[] {
  return inBoth(`kafka-configs --alter ${entity} ${change}`, `configs alter ${entity} ${change} --yes`);
}

/** No broker tries a change that Kafka's tool sends to the controllers. */
function brokerConfigs(entity: string, change: string): readonly Request[] {
  return [...configs(entity, change), { line: `kafka-configs --alter ${entity} ${change} --bootstrap-controller` }];
}

function growth(topic: string, count: number, more: Omit<Request, 'line'> = {}): readonly Request[] {
  const options = `--topic ${topic} --partitions ${count}`;
  return inBoth(`kafka-topics --alter ${options}`, `topics alter ${options} --yes`, more);
}

function acls(words: string): readonly Request[] {
  return inBoth(`kafka-acls --${words}`, `acls ${words}`);
}
