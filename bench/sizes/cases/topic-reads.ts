/** Queries about topics and partitions. */
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import type { DescribeTopicsReply } from '../../../src/schema/commands/commands.ts';
import { batches } from '../batches.ts';
import { about, type Case } from '../case.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { exchange, kafka, library, method, page } from '../interfaces.ts';
import { sumOf } from '../results.ts';
import { VIEWER } from '../shapes.ts';
import { partitionCount, topicCount, totalOf, visibleTopicCount } from './counts.ts';

function partitionsIn({ topics }: { readonly topics: readonly { readonly partitions: readonly unknown[] }[] }): number {
  return sumOf(topics, ({ partitions }) => partitions.length);
}

function describedPartitions({ topics }: DescribeTopicsReply): number {
  return sumOf(topics, (topic) => ('partitions' in topic ? topic.partitions.length : 0));
}

/** The names of all topics, in lists whose descriptions fit into a response. */
function nameLists(cluster: SizedCluster): readonly (readonly { readonly name: string }[])[] {
  return batches(cluster, cluster.content.topics, ({ name, partitions }) => ({
    bytes: name.length + 250 + 100 * partitions,
  })).map((topics) => topics.map(({ name }) => ({ name })));
}

const allPages = exchange<ResponseBody<'DescribeTopicPartitions'>>(
  'kafka',
  'DescribeTopicPartitions',
  { what: 'all pages', expects: [partitionCount, partitionsIn] },
  ({ leader }) =>
    async () => {
      const pages: ResponseBody<'DescribeTopicPartitions'>[] = [];
      do {
        const cursor = pages.at(-1)?.nextCursor ?? null;
        pages.push(await leader.connection.request('DescribeTopicPartitions', { topics: [], cursor }));
      } while (pages.at(-1)?.nextCursor !== null);
      return () => pages;
    },
);

export const TOPIC_READS: readonly Case[] = [
  ...about(
    ['topics', 'brokers'],
    [
      method('ListTopics', (admin) => admin.listTopics(), { expects: [topicCount, ({ topics }) => topics.length] }),
      method('DescribeTopics', (admin) => admin.describeTopics(), {
        what: 'all',
        expects: [partitionCount, describedPartitions],
      }),
      kafka('Metadata', () => [{ topics: null }], { what: 'all', expects: [partitionCount, partitionsIn] }),
      command('topics describe', { prints: ['Partition: ', partitionCount] }),
      page('/api/partitions/map'),
    ],
  ),
  ...about(
    ['topics'],
    [
      method(
        'DescribeTopics',
        (admin, { content }) => admin.describeTopics(content.topics.map(({ name }) => ({ name }))),
        {
          what: 'by name',
          expects: [partitionCount, describedPartitions],
        },
      ),
      kafka(
        'Metadata',
        (cluster) =>
          nameLists(cluster).map((some) => ({ topics: some.map(({ name }) => ({ name, topicId: ZERO_UUID })) })),
        { what: 'by name', expects: [partitionCount, partitionsIn] },
      ),
      allPages,
      command('topics list', { prints: ['\n', topicCount] }),
      command('topics describe -o json', { prints: ['"leaderEpoch"', partitionCount] }),
      command('topics describe -o yaml', { prints: ['leaderEpoch:', partitionCount] }),
      command('topics describe --topic :topic', { prints: [':topic'] }),
      command('topics describe --unavailable-partitions'),
      command('topics describe --under-min-isr-partitions'),
      command('topics describe --topics-with-overrides'),
      page('/api/topics', { expects: [topicCount, totalOf] }),
      page('/api/topics?order=trouble&text=0'),
      page('/api/topics/:topic'),
      page('/api/kafka/sizes', { needsOpenCluster: true }),
      page('/api/kafka/sizes/:topic', { needsOpenCluster: true }),
      library('Explain', ({ topic, broker }) => [{ brokerIds: [broker.id], partitions: [{ topic, partition: 0 }] }]),
      command('partitions explain --topic :topic --partition 0', { prints: [':topic'] }),
      page('/api/explain/partitions/:topic/:partition'),
      library('ListKeptTopics', () => [{}]),
      command('topics kept'),
      page('/api/kept-topics'),
    ],
  ),
  ...about(
    ['acls'],
    [
      method('ListTopics', (admin) => admin.listTopics(), {
        user: VIEWER,
        expects: [visibleTopicCount, ({ topics }) => topics.length],
      }),
      method('DescribeTopics', (admin) => admin.describeTopics(), {
        user: VIEWER,
        expects: [visibleTopicCount, ({ topics }) => topics.length],
      }),
      kafka('Metadata', () => [{ topics: null, includeTopicAuthorizedOperations: true }], {
        user: VIEWER,
        expects: [visibleTopicCount, ({ topics }) => topics.length],
      }),
      command('topics describe', { user: VIEWER, prints: ['PartitionCount', visibleTopicCount] }),
      page('/api/topics', { user: VIEWER, expects: [visibleTopicCount, totalOf] }),
      page('/api/partitions/map', { user: VIEWER }),
    ],
  ),
];
