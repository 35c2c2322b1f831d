/**
 * Reads all partitions and their sizes into the input of the planner. Only a few topics are in memory as objects at a
 * time.
 */
import { must } from '../../base/assert.ts';
import { errorOf, isFailure } from '../../base/error.ts';
import { Layout, type LayoutPartition } from '../../planner/layout.ts';
import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';

const PARTITIONS_PER_REQUEST = 10_000;

export interface ReplicaPlace {
  readonly brokerId: number;
  readonly topic: string;
  readonly partition: number;
}

/** The bytes of each replica, in order; null: not known. A text: why no size is known. */
export type SizesOf = (places: readonly ReplicaPlace[]) => Promise<readonly (number | null)[] | string>;

/** What the planner may do with a partition. */
export type Choose = (topic: TopicDescription, partition: PartitionDescription) => Omit<LayoutPartition, 'bytes'>;

export class ClusterLayout {
  readonly layout = new Layout();
  /** The number of partitions whose size is not known. They count as empty. */
  unsized = 0;
  /** Why the brokers report no sizes; null: they do. */
  sizeProblem: string | null = null;
  /** Each topic with the index of its first partition, in ascending order. */
  readonly #topics: { readonly name: string; readonly first: number }[] = [];

  /** A topic that is deleted meanwhile is left out. */
  static async read(
    admin: Pick<AdminClient, 'execute'>,
    topics: readonly { readonly name: string; readonly partitions: number }[],
    sizesOf: SizesOf,
    choose: Choose,
  ): Promise<ClusterLayout> {
    const cluster = new ClusterLayout();
    for (const names of inRequests(topics)) {
      const reply = await admin.execute({ kind: 'DescribeTopics', topics: names });
      const described = reply.topics.flatMap((topic) => {
        if (isFailure(topic) && topic.code !== 'UNKNOWN_TOPIC_OR_PARTITION') throw errorOf(topic);
        return isFailure(topic) ? [] : [topic];
      });
      cluster.#add(described, await cluster.#leaderSizes(described, sizesOf), choose);
    }
    return cluster;
  }

  partitionAt(index: number): { readonly topic: string; readonly partition: number } {
    let [low, high] = [0, this.#topics.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.#topics[middle]?.first ?? 0) <= index) low = middle;
      else high = middle - 1;
    }
    const { name, first } = must(this.#topics[low], 'a partition of the layout has no topic');
    return { topic: name, partition: index - first };
  }

  /** A new replica copies the leader's log. After one failure, the brokers are not asked again. */
  async #leaderSizes(topics: readonly TopicDescription[], sizesOf: SizesOf): Promise<readonly (number | null)[]> {
    if (this.sizeProblem !== null) return [];
    const sizes = await sizesOf(
      topics.flatMap(({ name: topic, partitions }) =>
        partitions.map(({ partition, leader }) => ({ brokerId: leader, topic, partition })),
      ),
    );
    if (typeof sizes !== 'string') return sizes;
    this.sizeProblem = sizes;
    return [];
  }

  #add(topics: readonly TopicDescription[], sizes: readonly (number | null)[], choose: Choose): void {
    const start = this.layout.size;
    for (const topic of topics) {
      this.#topics.push({ name: topic.name, first: this.layout.size });
      for (const partition of topic.partitions) {
        const bytes = sizes[this.layout.size - start] ?? null;
        if (bytes === null) this.unsized++;
        this.layout.add({ bytes: bytes ?? 0, ...choose(topic, partition) });
      }
    }
  }
}

function* inRequests(
  topics: readonly { readonly name: string; readonly partitions: number }[],
): Generator<readonly { readonly name: string }[]> {
  let [names, count] = [[] as { name: string }[], 0];
  for (const { name, partitions } of topics) {
    names.push({ name });
    count += partitions;
    if (count < PARTITIONS_PER_REQUEST) continue;
    yield names;
    [names, count] = [[], 0];
  }
  if (names.length > 0) yield names;
}
