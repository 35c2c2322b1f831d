/** DescribeTopicPartitions: the topics of Metadata, page by page. Only what is on the page is kept in memory. */
import { isFailure } from '../../../base/error.ts';
import { isContinued } from '../../../controller/query-steps.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { DescribeTopicsReply, TopicCursor } from '../../../schema/commands/commands.ts';
import { ask, type Handler } from '../serving.ts';
import { partitionOf, topicOf, topicsAfterFailure, withNodes } from './metadata.ts';

/** Maximum number of partitions on a page, and so of topics too. */
const MAX_PARTITIONS = 2000;

type PageTopic = ResponseFields<'DescribeTopicPartitions'>['topics'][number];

export const describeTopicPartitions: Handler<'DescribeTopicPartitions'> = ({ body }, context, respond) => {
  const limit = Math.min(Math.max(1, body.responsePartitionLimit), MAX_PARTITIONS);
  const cursor = { topic: body.cursor?.topicName ?? '', partition: Math.max(0, body.cursor?.partitionIndex ?? 0) };
  const names = [...new Set(body.topics.map(({ name }) => name))].filter((name) => name >= cursor.topic).sort();
  // No names means all topics.
  const selectors = body.topics.length === 0 ? null : names.slice(0, MAX_PARTITIONS).map((name) => ({ name }));
  const after = names[MAX_PARTITIONS];
  withNodes(context, false, (nodes) => {
    const up = new Set(nodes.map(({ nodeId }) => nodeId));
    ask(
      context,
      { kind: 'DescribeTopics', topics: selectors, cursor, limit, consistency: 'local', ignoresConfigs: true },
      () => new Page(up),
      (page, part) => page.add(part),
      (page, failure) => {
        if (failure !== null) {
          const topics = topicsAfterFailure(context, selectors, failure);
          if (topics === null) return respond(null);
          page.add({ kind: 'DescribeTopics', topics });
        }
        const next = page.next ?? (after === undefined ? null : { topic: after, partition: 0 });
        respond({ topics: page.topics, nextCursor: next && { topicName: next.topic, partitionIndex: next.partition } });
      },
    );
  });
};

class Page {
  readonly topics: PageTopic[] = [];
  /** The first partition that did not fit; null: all did. */
  next: TopicCursor | null = null;
  readonly #up: ReadonlySet<number>;

  constructor(up: ReadonlySet<number>) {
    this.#up = up;
  }

  /** A large topic comes in several parts. */
  add(part: DescribeTopicsReply): void {
    this.next = part.nextCursor ?? null;
    const earlier = isContinued(part) ? (this.topics.pop()?.partitions ?? []) : [];
    for (const topic of part.topics) {
      if (!isFailure(topic)) {
        const partitions = topic.partitions.map((one) =>
          Object.assign(partitionOf(one, this.#up), {
            eligibleLeaderReplicas: one.elr,
            lastKnownElr: one.lastKnownElr,
          }),
        );
        this.topics.push({
          ...topicOf({ ...topic, partitions: [] }, this.#up),
          partitions: [...earlier, ...partitions],
        });
      } else if (this.next === null || ('name' in topic.topic && topic.topic.name < this.next.topic)) {
        // A refusal after the end of the page comes on a later one.
        this.topics.push({ ...topicOf(topic, this.#up), partitions: [] });
      }
    }
  }
}
