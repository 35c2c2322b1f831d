/** DescribeTopicPartitions: the topics of Metadata, page by page. Only what is on the page is kept in memory. */
import { isFailure } from '../../../base/error.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { DescribeTopicsReply } from '../../../schema/commands/commands.ts';
import { ask, type Handler } from '../serving.ts';
import { topicOf, withNodes } from './metadata.ts';

/** Maximum number of partitions on a page, and so of topics too. */
const MAX_PARTITIONS = 2000;

type PageTopic = ResponseFields<'DescribeTopicPartitions'>['topics'][number];

interface Cursor {
  readonly topicName: string;
  readonly partitionIndex: number;
}

export const describeTopicPartitions: Handler<'DescribeTopicPartitions'> = ({ body }, context, respond) => {
  const limit = Math.min(Math.max(1, body.responsePartitionLimit), MAX_PARTITIONS);
  const from = body.cursor;
  const isLeft = (name: string): boolean => from === null || name >= from.topicName;
  /** Describes as much of these topics as fits. `after`: the topic that follows them. */
  const describe = (names: readonly string[], after: string | undefined): void =>
    withNodes(context, false, (nodes) =>
      ask(
        context,
        { kind: 'DescribeTopics', topics: names.map((name) => ({ name })), consistency: 'local', ignoresConfigs: true },
        () => new Page(from, limit, new Set(nodes.map(({ nodeId }) => nodeId))),
        (page, part) => page.add(part),
        ({ topics, next }) => respond({ topics, nextCursor: next ?? (after === undefined ? null : startOf(after)) }),
      ),
    );
  if (body.topics.length > 0) {
    const names = [...new Set(body.topics.map(({ name }) => name))].filter(isLeft).sort();
    describe(names.slice(0, MAX_PARTITIONS), names[MAX_PARTITIONS]);
    return;
  }
  // No names means all topics.
  ask(
    context,
    { kind: 'ListTopics', consistency: 'local' },
    (): { names: string[]; partitions: number; after?: string } => ({ names: [], partitions: 0 }),
    (found, part) => {
      for (const { name, partitions } of part.topics.filter((topic) => isLeft(topic.name))) {
        if (found.partitions < limit + Math.max(0, from?.partitionIndex ?? 0)) found.names.push(name);
        else found.after ??= name;
        found.partitions += partitions;
      }
    },
    ({ names, after }) => describe(names, after),
  );
};

class Page {
  readonly topics: PageTopic[] = [];
  /** The first partition that did not fit; null: all did. */
  next: Cursor | null = null;
  readonly #from: Cursor | null;
  readonly #up: ReadonlySet<number>;
  #remaining: number;

  constructor(from: Cursor | null, limit: number, up: ReadonlySet<number>) {
    this.#from = from;
    this.#remaining = limit;
    this.#up = up;
  }

  /** A large topic comes in several parts. */
  add(part: DescribeTopicsReply): void {
    for (const topic of part.topics) {
      if (this.next !== null) return;
      const entry = topicOf(topic, this.#up);
      const topicName = entry.name ?? '';
      const earlier = this.topics.at(-1)?.name === topicName ? this.topics.pop() : undefined;
      if (earlier === undefined && this.#remaining === 0) {
        this.next = startOf(topicName);
        return;
      }
      const first = topicName === this.#from?.topicName ? this.#from.partitionIndex : 0;
      const described = isFailure(topic) ? [] : topic.partitions;
      const partitions = [...(earlier?.partitions ?? [])];
      for (const [at, partition] of entry.partitions.entries()) {
        const { partitionIndex, offlineReplicas = [] } = partition;
        if (partitionIndex < first) continue;
        if (this.#remaining === 0) {
          this.next = { topicName, partitionIndex };
          break;
        }
        this.#remaining--;
        const { elr = [], lastKnownElr = [] } = described[at] ?? {};
        partitions.push({ eligibleLeaderReplicas: elr, lastKnownElr, ...partition, offlineReplicas });
      }
      this.topics.push({ ...entry, partitions });
    }
  }
}

function startOf(topicName: string): Cursor {
  return { topicName, partitionIndex: 0 };
}
