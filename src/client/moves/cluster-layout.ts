/**
 * Reads all partitions and their sizes into the input of the planner. Only a few topics are in memory as objects at a
 * time.
 */

import { must } from '../../base/assert.ts';
import { errorOf, isFailure } from '../../base/error.ts';
import type { ReplicaPlace } from '../../brokers/readings.ts';
import type { Steps } from '../../planner/draft.ts';
import { Layout, type LayoutPartition } from '../../planner/layout.ts';
import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';
import { inTurns } from './in-turns.ts';

const PARTITIONS_PER_REQUEST = 10_000;
const PARTITIONS_PER_STEP = 1_000;

/** The bytes of each replica, in order; null: not known. A text: why no size is known. */
export type SizesOf = (places: readonly ReplicaPlace[]) => Promise<readonly (number | null)[] | string>;

/** What the planner may do with a partition of this size. */
export type Choose = (topic: string, partition: PartitionDescription, bytes: number) => LayoutPartition;

/** The sizes of the partitions from index `first` on were read at one time. */
interface SizeReading {
  readonly first: number;
  readonly atMs: number;
  /** For each partition, the broker that has reported its size; {@link NO_BROKER}: none has. */
  readonly brokerIds: Int32Array;
}

export const NO_BROKER = -1;

export class ClusterLayout {
  readonly layout: Layout;
  /** In the order of their time. */
  readonly readings: SizeReading[] = [];
  /** The number of partitions whose size is not known. They count as empty. */
  unsized = 0;
  /** Why the brokers report no sizes; null: they do. */
  sizeProblem: string | null = null;
  /** Each topic with the index of its first partition, in ascending order. */
  readonly #topics: { readonly name: string; readonly first: number }[] = [];
  readonly #monotonicMs: () => number;

  private constructor(partitions: number, monotonicMs: () => number) {
    this.layout = new Layout(partitions);
    this.#monotonicMs = monotonicMs;
  }

  /** A topic that is deleted meanwhile is left out. */
  static async read(
    admin: Pick<AdminClient, 'execute'>,
    topics: readonly { readonly name: string; readonly partitions: number }[],
    sizesOf: SizesOf,
    choose: Choose,
    monotonicMs: () => number = () => performance.now(),
  ): Promise<ClusterLayout> {
    const count = topics.reduce((sum, { partitions }) => sum + partitions, 0);
    const cluster = new ClusterLayout(count, monotonicMs);
    // Nothing keeps topics that are added. Otherwise they would live long enough to need a full garbage collection.
    const waiting: TopicDescription[] = [];
    const addWaiting = async (): Promise<void> => {
      const described = waiting.splice(0);
      await inTurns(cluster.#add(described, await cluster.#leaderSizes(described, sizesOf), choose));
    };
    const request = async (names: readonly { readonly name: string }[]): Promise<void> => {
      for (const topic of await describe(admin, names)) waiting.push(topic);
    };
    // The controller describes the next topics while these are added.
    for (const names of inRequests(topics)) await Promise.all([request(names), addWaiting()]);
    await addWaiting();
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
    const places = topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partition, leader }) => ({ brokerId: leader, topic, partition })),
    );
    let sizes: readonly (number | null)[] = [];
    for (let from = 0; from < places.length; from += PARTITIONS_PER_REQUEST) {
      const asked = places.slice(from, from + PARTITIONS_PER_REQUEST);
      const more = await sizesOf(asked);
      if (typeof more === 'string') {
        this.sizeProblem = more;
        break;
      }
      sizes = sizes.concat(more);
      const brokerIds = Int32Array.from(asked, ({ brokerId }, at) =>
        (more[at] ?? null) === null ? NO_BROKER : brokerId,
      );
      this.readings.push({ first: this.layout.size + from, atMs: this.#monotonicMs(), brokerIds });
    }
    return sizes;
  }

  *#add(topics: readonly TopicDescription[], sizes: readonly (number | null)[], choose: Choose): Steps {
    const { layout } = this;
    const start = layout.size;
    for (const { name, partitions } of topics) {
      this.#topics.push({ name, first: layout.size });
      for (const partition of partitions) {
        const bytes = sizes[layout.size - start] ?? null;
        if (bytes === null) this.unsized++;
        if (layout.add(choose(name, partition, bytes ?? 0), name) % PARTITIONS_PER_STEP === 0) yield null;
      }
    }
  }
}

async function describe(
  admin: Pick<AdminClient, 'execute'>,
  names: readonly { readonly name: string }[],
): Promise<readonly TopicDescription[]> {
  const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: names });
  return topics.flatMap((topic) => {
    if (isFailure(topic) && topic.code !== 'UNKNOWN_TOPIC_OR_PARTITION') throw errorOf(topic);
    return isFailure(topic) ? [] : [topic];
  });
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
