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

/** Few, so that their objects are gone before the next garbage collection. */
const PARTITIONS_PER_REQUEST = 2_000;
/** More, because each reading asks all brokers. */
const SIZES_PER_READING = 10_000;
/** The controller describes the next topics while the last ones are decoded and added. */
const MAX_OPEN_REQUESTS = 3;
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
  readonly layout: Layout;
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
    const requested: Promise<readonly TopicDescription[]>[] = [];
    const addNext = async (): Promise<void> => {
      const described = await must(requested.shift(), 'no topics are requested');
      await inTurns(cluster.#add(described, choose));
      while (cluster.#unread.length >= SIZES_PER_READING) await cluster.#readSizes(sizesOf);
    };
    for (const names of inRequests(topics)) {
      const response = describe(admin, names);
      // Its error is thrown in its turn, unless an earlier one has ended the reading.
      response.catch(() => undefined);
      if (requested.push(response) === MAX_OPEN_REQUESTS) await addNext();
    }
    while (requested.length > 0) await addNext();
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

  *#add(topics: readonly TopicDescription[], choose: Choose): Steps {
    const { layout } = this;
    for (const { name: topic, partitions } of topics) {
      this.#topics.push({ name: topic, first: layout.size });
      this.unsized += partitions.length;
      for (let start = 0; start < partitions.length; start += PARTITIONS_PER_STEP) {
        this.#addPartitions(topic, partitions.slice(start, start + PARTITIONS_PER_STEP), choose);
        yield null;
      }
    }
  }

  #addPartitions(topic: string, partitions: readonly PartitionDescription[], choose: Choose): void {
    for (const each of partitions) {
      this.layout.add(choose(topic, each), topic);
      if (this.sizeProblem === null) this.#unread.push({ brokerId: each.leader, topic, partition: each.partition });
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
