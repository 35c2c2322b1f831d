/** Asks Kafka's brokers how large their replicas are, and how full their disks. */

import { resolve } from 'node:path/posix';
import { describeLogDirsV4, ResponseError } from '@platformatic/kafka';
import { QuorateError } from '../base/error.ts';
import type { DiskReport, LogDirectory, StoredReplica } from '../planner/broker-space.ts';
import type { BrokerAddress, BrokerConnections } from './broker-connections.ts';
import { ConfigReader } from './config-reader.ts';
import type { DiskUsage, ReplicaPlace } from './readings.ts';

type Response = describeLogDirsV4.DescribeLogDirsResponse;

const CORDONED_LOG_DIRS = 'cordoned.log.dirs';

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
  async disks(wanted: readonly Omit<ReplicaPlace, 'brokerId'>[]): Promise<DiskUsage> {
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

  /**
   * One report for each broker that answers, with its replicas of these partitions (`topic-partition`); null: of all.
   * Throws if no broker answers.
   */
  async diskReports(names: readonly string[] | null): Promise<readonly DiskReport[]> {
    const wanted = names && new Set(names);
    const { responses } = await this.#brokers.all(async (broker) => {
      const report = diskReportOf(broker.id, await this.#logDirs(broker, null), wanted);
      if (report.directories.length === 1) return report;
      const cordoned = await this.#cordonedPaths(broker);
      const directories = report.directories.map((one) => ({ ...one, isCordoned: cordoned.includes(one.path) }));
      return { ...report, directories };
    });
    return responses;
  }

  async #cordonedPaths(broker: BrokerAddress): Promise<readonly string[]> {
    const resources = [{ resourceType: 'BROKER', resourceName: String(broker.id) }] as const;
    try {
      const report = await new ConfigReader(this.#brokers).configsOf(broker, { resources, names: [CORDONED_LOG_DIRS] });
      const paths = report.resources[0]?.[0]?.value?.split(',') ?? [];
      return paths.map((path) => resolve('/', path.trim()));
    } catch (thrown) {
      // The login may lack the right to see configs. The free space is still worth knowing.
      if (thrown instanceof ResponseError) return [];
      throw thrown;
    }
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

/** Leaves out failed directories. */
function diskReportOf(brokerId: number, { results }: Response, wanted: ReadonlySet<string> | null): DiskReport {
  const stored = new Map<string, StoredReplica>();
  const working = results.filter(({ errorCode }) => errorCode === 0);
  if (working.length === 0 || working.some(({ totalBytes }) => totalBytes <= 0n))
    throw new QuorateError('INVALID_ARGUMENT', `broker ${brokerId} does not know the size of its disks`);
  const directories = working.map(({ logDir, topics, totalBytes, usableBytes }, directory): LogDirectory => {
    let [replicas, bytes] = [0, 0];
    for (const topic of topics) {
      for (const { partitionIndex, partitionSize, isFutureKey } of topic.partitions) {
        replicas++;
        bytes += Number(partitionSize);
        const name = `${topic.name}-${partitionIndex}`;
        if (!isFutureKey && (wanted?.has(name) ?? true)) stored.set(name, { bytes: Number(partitionSize), directory });
      }
    }
    const disk = { totalBytes: Number(totalBytes), freeBytes: Number(usableBytes) };
    return { path: logDir, ...disk, replicas, bytes, isCordoned: false };
  });
  return { brokerId, directories, replicas: stored };
}
