/** Creating, enlarging and deleting topics. Their partitions get other brokers, so these cases come last. */
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { batches, KAFKA_MAX_RECORDS } from '../batches.ts';
import { about, type Case, newCase } from '../case.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, kafka, library } from '../interfaces.ts';
import { requireCount, sumOf } from '../results.ts';
import type { Topic } from '../shapes.ts';
import { topicCount } from './counts.ts';

const TIMEOUT = { timeoutMs: 60_000 };
/** A wider topic is created with this many partitions, and then gets as many more in each request. */
const WIDEST = KAFKA_MAX_RECORDS - 10;
const CREATES_ALL = { what: 'all', from: 'noTopics', to: 'filled' } as const;
const DELETES_ALL = { what: 'all', to: 'noTopics' } as const;
const EXTRA = 'extra-topic';

interface NewCount {
  readonly name: string;
  readonly count: number;
  readonly assignments: null;
}

function newTopics(cluster: SizedCluster): readonly (readonly Topic[])[] {
  const topics = cluster.content.topics.map((topic) => ({ ...topic, partitions: Math.min(topic.partitions, WIDEST) }));
  return batches(cluster, topics, ({ name, partitions, configs }) => ({
    bytes: name.length + 20 + 40 * configs.length,
    // With a minimum of replicas in sync, Kafka also writes a record that clears the ELRs.
    records: 2 + partitions + configs.length,
    newPartitions: partitions,
  }));
}

function stepsToFullWidth({ content }: SizedCluster): readonly (readonly NewCount[])[] {
  return content.topics.flatMap(({ name, partitions }) =>
    Array.from({ length: Math.ceil(partitions / WIDEST) - 1 }, (_, step) => [
      { name, count: Math.min(partitions, (step + 2) * WIDEST), assignments: null },
    ]),
  );
}

function oneMoreEach(cluster: SizedCluster): readonly (readonly NewCount[])[] {
  const counts = cluster.copy.topics
    .values()
    .map(({ name, partitions }) => ({ name, count: partitions.length + 1, assignments: null }));
  return batches(cluster, counts, ({ name }) => ({ bytes: name.length + 10, newPartitions: 1 }));
}

function nameLists(cluster: SizedCluster): readonly (readonly { readonly name: string }[])[] {
  const names = cluster.content.topics.map(({ name }) => ({ name }));
  return batches(cluster, names, ({ name }) => ({ bytes: name.length + 20 }));
}

function kafkaTopic({
  name,
  partitions,
  replicationFactor,
  configs,
}: Topic): RequestFields<'CreateTopics'>['topics'][number] {
  return { name, numPartitions: partitions, replicationFactor, assignments: [], configs };
}

/** Times both together. `widen` runs only if a topic is too wide for one request. */
function createAll(create: Case, widen: Case): Case {
  return newCase(create.via, create.name, create, async (cluster) => {
    const creating = await create.prepare(cluster);
    const widening = stepsToFullWidth(cluster).length > 0 ? await widen.prepare(cluster) : null;
    return async () => {
      const outcomes = [await creating(null), await widening?.(null)];
      const check = async (): Promise<void> => {
        for (const outcome of outcomes) await outcome?.check();
        await cluster.updateCopy();
        requireCount(
          cluster.copy.partitionCount,
          sumOf(cluster.content.topics, ({ partitions }) => partitions),
        );
      };
      return { check };
    };
  });
}

function kafkaCreatePartitions(lists: typeof oneMoreEach, what: string): Case {
  return kafka(
    'CreatePartitions',
    (cluster) => lists(cluster).map((topics) => ({ topics, validateOnly: false, ...TIMEOUT })),
    { what },
  );
}

function libraryCreatePartitions(lists: typeof oneMoreEach, what: string): Case {
  return library('CreatePartitions', (cluster) => lists(cluster).map((topics) => ({ topics, validateOnly: false })), {
    what,
  });
}

function oneMorePartition({ copy, topic }: SizedCluster): { readonly count: number } {
  return { count: 1 + (copy.topics.values().find(({ name }) => name === topic)?.partitions.length ?? 0) };
}

const extraTopic = { name: EXTRA, partitions: 100, replicationFactor: 3, configs: [] };

export const TOPIC_CHANGES: readonly Case[] = [
  ...about(
    ['topics', 'brokers'],
    [
      kafka('CreateTopics', () => [{ topics: [kafkaTopic(extraTopic)] }], { what: 'one', to: 'extraTopic' }),
      kafka('DeleteTopics', () => [{ topics: [{ name: EXTRA, topicId: ZERO_UUID }], ...TIMEOUT }], {
        what: 'one',
        from: 'extraTopic',
        to: 'filled',
      }),
      command(`topics create --topic ${EXTRA} --partitions 100 --replication-factor 3`, { to: 'extraTopic' }),
      command(`topics delete --topic ${EXTRA} --yes`, { from: 'extraTopic', to: 'filled' }),
      change('create-topic', () => extraTopic, { to: 'extraTopic' }),
    ],
  ),
  ...about(
    ['topics'],
    [
      command('topics alter --topic :topic --partitions :count --yes', { words: oneMorePartition }),
      kafkaCreatePartitions(oneMoreEach, 'one more in each topic'),
      libraryCreatePartitions(oneMoreEach, 'one more in each topic'),
      library('DeleteTopics', (cluster) => nameLists(cluster).map((topics) => ({ topics })), {
        ...DELETES_ALL,
        expects: [topicCount, ({ topics }) => topics.length],
      }),
      createAll(
        library(
          'CreateTopics',
          (cluster) =>
            newTopics(cluster).map((some) => ({
              topics: some.map((topic) => ({ ...topic, assignments: null })),
              validateOnly: false,
            })),
          CREATES_ALL,
        ),
        libraryCreatePartitions(stepsToFullWidth, 'up to the full width'),
      ),
    ],
  ),
  ...about(
    ['topics', 'brokers'],
    [
      kafka(
        'DeleteTopics',
        (cluster) =>
          nameLists(cluster).map((some) => ({
            topics: some.map(({ name }) => ({ name, topicId: ZERO_UUID })),
            ...TIMEOUT,
          })),
        DELETES_ALL,
      ),
      createAll(
        kafka(
          'CreateTopics',
          (cluster) => newTopics(cluster).map((some) => ({ topics: some.map(kafkaTopic) })),
          CREATES_ALL,
        ),
        kafkaCreatePartitions(stepsToFullWidth, 'up to the full width'),
      ),
    ],
  ),
  ...about(['topics'], [command('topics delete --topic .* --yes', { to: 'noTopics' })]),
];
