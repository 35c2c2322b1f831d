/** Asks Kafka's brokers how large their replicas are. */
import { describeLogDirsV4, ResponseError } from '@platformatic/kafka';
import type { ReplicaPlace } from '../../client/moves/cluster-layout.ts';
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

  async #logDirs(broker: BrokerAddress, topics: ReadonlyMap<string, number[]>): Promise<Response> {
    const asked = [...topics].map(([name, partitions]) => ({ name, partitions }));
    try {
      return await this.#brokers.ask(broker, describeLogDirsV4, asked);
    } catch (thrown) {
      // A failed log directory has an error of its own. The sizes in the other directories are valid.
      if (thrown instanceof ResponseError && (thrown.response as Response).errorCode === 0) return thrown.response;
      throw thrown;
    }
  }
}
