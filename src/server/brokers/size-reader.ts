/** Asks Kafka's brokers how large their replicas are, and how full their disks. */
import { describeLogDirsV4, ResponseError } from '@platformatic/kafka';
import type { ReplicaPlace } from '../../client/moves/cluster-layout.ts';
import type { BrokerDisks } from '../console/kafka/kafka-api.ts';
import type { BrokerAddress, BrokerConnections } from './broker-connections.ts';

type Response = describeLogDirsV4.DescribeLogDirsResponse;

export class SizeReader {
  readonly #brokers: BrokerConnections;

  constructor(brokers: BrokerConnections) {
    this.#brokers = brokers;
  }

  /**
   * The bytes of each replica, in order; null: its broker does not answer, or does not have it. Throws if no broker
   * answers.
   */
  async replicaSizes(places: readonly ReplicaPlace[]): Promise<readonly (number | null)[]> {
    const wanted = new Map<number, Map<string, number[]>>();
    for (const { brokerId, topic, partition } of places) {
      const topics = wanted.get(brokerId) ?? new Map<string, number[]>();
      const partitions = topics.get(topic) ?? [];
      partitions.push(partition);
      wanted.set(brokerId, topics.set(topic, partitions));
    }
    const sizes = new Map<string, number>();
    await this.#brokers.all(async (broker) => {
      const { results } = await this.#logDirs(broker, wanted.get(broker.id) ?? new Map());
      for (const { name, partitions } of results.flatMap(({ topics }) => topics)) {
        for (const { partitionIndex, partitionSize, isFutureKey } of partitions)
          if (!isFutureKey) sizes.set(`${broker.id} ${name} ${partitionIndex}`, Number(partitionSize));
      }
    });
    return places.map(({ brokerId, topic, partition }) => sizes.get(`${brokerId} ${topic} ${partition}`) ?? null);
  }

  /** The log directories of the one broker of the login, and the bytes of these replicas in them. */
  async disks(wanted: readonly Omit<ReplicaPlace, 'brokerId'>[]): Promise<Omit<BrokerDisks, 'asOf' | 'problem'>> {
    const { results } = await this.#brokers.any((broker) => this.#logDirs(broker, null));
    const sizes = new Map<string, number>();
    const directories = results.map(({ logDir, errorCode, topics, totalBytes, usableBytes }) => {
      let [replicas, bytes] = [0, 0];
      for (const { name, partitions } of topics) {
        for (const { partitionIndex, partitionSize, isFutureKey } of partitions) {
          bytes += Number(partitionSize);
          if (isFutureKey) continue;
          replicas++;
          sizes.set(`${name} ${partitionIndex}`, Number(partitionSize));
        }
      }
      const volume = totalBytes > 0n ? { totalBytes: Number(totalBytes), freeBytes: Number(usableBytes) } : null;
      return { path: logDir, hasFailed: errorCode !== 0, replicas, bytes, volume };
    });
    const replicas = wanted.flatMap(({ topic, partition }) => {
      const bytes = sizes.get(`${topic} ${partition}`);
      return bytes === undefined ? [] : [{ topic, partition, bytes }];
    });
    return { directories, replicas };
  }

  /** `topics` null: all. */
  async #logDirs(broker: BrokerAddress, topics: ReadonlyMap<string, number[]> | null): Promise<Response> {
    const asked = topics && [...topics].map(([name, partitions]) => ({ name, partitions }));
    try {
      // The library writes a null list as the protocol has it, but its type does not allow one.
      return await this.#brokers.ask(broker, describeLogDirsV4, asked as NonNullable<typeof asked>);
    } catch (thrown) {
      // A failed log directory has an error of its own. The sizes in the other directories are valid.
      if (thrown instanceof ResponseError && (thrown.response as Response).errorCode === 0) return thrown.response;
      throw thrown;
    }
  }
}
