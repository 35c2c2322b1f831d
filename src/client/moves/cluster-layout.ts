/**
 * Reads all partitions and their sizes into the input of the planner. Only a few topics are in memory as objects at a
 * time.
 */

import { must } from '../../base/assert.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import type { ReplicaPlace } from '../../brokers/readings.ts';
import type { Steps } from '../../planner/draft.ts';
import { Layout, type LayoutPartition } from '../../planner/layout.ts';
import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';

/** Many, because each reading asks all brokers. */
const SIZES_PER_READING = 10_000;
const PARTITIONS_PER_STEP = 1_000;

/** The bytes of each replica, in order; null: not known. A text: why no size is known. */
export type SizesOf = (places: readonly ReplicaPlace[]) => Promise<readonly (number | null)[] | string>;

/** What the planner may do with a partition. */
export type Choose = (topic: string, partition: PartitionDescription) => LayoutPartition;

/** The sizes of the partitions from index `first` on were read at one time. */
interface SizeReading {
  readonly first: number;
  readonly atMs: number;
  /** For each partition, the broker that has reported its size; {@link NO_BROKER}: none has. */
  readonly brokerIds: Int32Array;
}

export const NO_BROKER = -1;

export class ClusterLayout {
  readonly layout: Layout = new Layout();
  /** In the order of their time. */
  readonly readings: SizeReading[] = [];
  /** The number of partitions whose size is not known. They count as empty. */
  unsized = 0;
  /** Why the brokers report no sizes; null: they do. */
  sizeProblem: string | null = null;
  /** Each topic with the index of its first partition, in ascending order. */
  readonly #topics: { readonly name: string; readonly first: number }[] = [];
  /** The leaders of the last partitions, whose sizes are not read yet. */
  readonly #unread: ReplicaPlace[] = [];
  readonly #monotonicMs: () => number;

  private constructor(monotonicMs: () => number) {
    this.#monotonicMs = monotonicMs;
  }

  static async read(
    topics: AsyncIterable<TopicDescription>,
    sizesOf: SizesOf,
    choose: Choose,
    monotonicMs: () => number = () => performance.now(),
  ): Promise<ClusterLayout> {
    const cluster = new ClusterLayout(monotonicMs);
    for await (const topic of topics) {
      await inTurns(cluster.#add(topic, choose));
      while (cluster.#unread.length >= SIZES_PER_READING) await cluster.#readSizes(sizesOf);
    }
    if (cluster.#unread.length > 0) await cluster.#readSizes(sizesOf);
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
  async #readSizes(sizesOf: SizesOf): Promise<void> {
    const first = this.layout.size - this.#unread.length;
    const places = this.#unread.splice(0, SIZES_PER_READING);
    const sizes = await sizesOf(places);
    if (typeof sizes === 'string') {
      this.sizeProblem = sizes;
      this.#unread.length = 0;
      return;
    }
    const brokerIds = new Int32Array(places.length).fill(NO_BROKER);
    for (const [at, { brokerId }] of places.entries()) {
      const bytes = sizes[at] ?? null;
      if (bytes === null) continue;
      brokerIds[at] = brokerId;
      this.layout.setBytes(first + at, bytes);
      this.unsized--;
    }
    this.readings.push({ first, atMs: this.#monotonicMs(), brokerIds });
  }

  *#add({ name: topic, partitions }: TopicDescription, choose: Choose): Steps {
    this.#topics.push({ name: topic, first: this.layout.size });
    this.unsized += partitions.length;
    for (let start = 0; start < partitions.length; start += PARTITIONS_PER_STEP) {
      if (start > 0) yield null;
      this.#addPartitions(topic, partitions.slice(start, start + PARTITIONS_PER_STEP), choose);
    }
  }

  #addPartitions(topic: string, partitions: readonly PartitionDescription[], choose: Choose): void {
    for (const each of partitions) {
      this.layout.add(choose(topic, each), topic);
      if (this.sizeProblem === null) this.#unread.push({ brokerId: each.leader, topic, partition: each.partition });
    }
  }
}
