/**
 * Sends single requests to single brokers, over connections that stay open. An ordinary client would hide a failure
 * behind its retries, and one of Kafka's tools would take seconds to start.
 */
import {
  Connection,
  createAPI,
  GenericError,
  type MessageRecord,
  MultipleErrors,
  type Reader,
  ResponseError,
  Writer,
} from '@platformatic/kafka';
import {
  alterPartitionReassignmentsV0,
  createTopicsV7,
  deleteRecordsV2,
  deleteTopicsV6,
  describeQuorumV2,
  fetchV12,
  incrementalAlterConfigsV1,
  listOffsetsV7,
  metadataV12,
  produceV9,
} from '@platformatic/kafka/apis';
import type { Topic } from './history.ts';
import type { Message } from './ledger.ts';

/** How long a broker may work on a request. The client waits a little longer. */
const TIMEOUT_MS = 6_000;
const METADATA_TOPIC = '__cluster_metadata';
const EARLIEST = -2n;
/** With this replica id, ListOffsets is also served by a follower. */
const ANY_REPLICA = -2;
const TOPIC_RESOURCE = 2;
const HOUR_MS = 3_600_000;

export interface Partition {
  /** −1: none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The replicas whose broker is fenced, or whose disk has failed. */
  readonly offline: readonly number[];
}

/** The cluster, as one broker sees it. */
export interface View {
  readonly brokers: readonly number[];
  readonly partitions: ReadonlyMap<string, Partition>;
}

export interface StoredMessage {
  readonly id: string;
  readonly key: string;
  readonly offset: number;
}

export interface Batch {
  readonly topic: string;
  readonly timestampMs: number;
  readonly messages: readonly Message[];
}

/** The library has no ElectLeaders. The run learns the result from the metadata, and reads only the overall error. */
const electLeadersV2 = createAPI<[type: number, topics: readonly string[] | null], number>(
  43,
  2,
  (type: number, topics: string[] | null) =>
    Writer.create()
      .appendInt8(type)
      .appendArray(topics, (w, topic) => w.appendString(topic).appendArray([0], (p) => p.appendInt32(0), true, false))
      .appendInt32(TIMEOUT_MS)
      .appendTaggedFields(),
  (_id: number, _key: number, _version: number, reader: Reader) => reader.skip(4).readInt16(),
);

/** The library's Fetch cannot name a replica, which is the first field. */
const replicaFetchV12 = createAPI<[replicaId: number, ...fetchV12.FetchRequest], fetchV12.FetchResponse>(
  1,
  12,
  (replicaId: number, ...request: fetchV12.FetchRequest) =>
    Writer.create()
      .appendInt32(replicaId)
      .append(fetchV12.createRequest(...request).buffer.subarray(4)),
  fetchV12.parseResponse,
);

export class Client {
  readonly #connections = new Map<number, Connection>();

  /** null, here and below: the node has not responded, or has not done it. */
  async view(port: number): Promise<View | null> {
    const response = await this.#send(port, (to) => metadataV12.api.async(to, null));
    if (response === null) return null;
    const entries = response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ leaderId, replicaNodes, isrNodes, offlineReplicas }): [string, Partition] => [
        name ?? '',
        { leader: leaderId, replicas: replicaNodes, isr: isrNodes.toSorted(), offline: offlineReplicas },
      ]),
    );
    return { brokers: response.brokers.map(({ nodeId }) => nodeId).sort(), partitions: new Map(entries.sort()) };
  }

  async quorum(port: number): Promise<describeQuorumV2.DescribeQuorumResponsePartition | null> {
    const topics = [{ topicName: METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }];
    const partition = (await this.#send(port, (to) => describeQuorumV2.api.async(to, topics)))?.topics[0]
      ?.partitions[0];
    return partition?.errorCode === 0 ? partition : null;
  }

  /** Returns the error code of each topic. */
  async produce(
    port: number,
    batches: readonly Batch[],
    acks: 1 | -1,
    timeoutMs: number = TIMEOUT_MS,
  ): Promise<ReadonlyMap<string, number>> {
    const records = batches.flatMap(({ topic, timestampMs, messages }) =>
      messages.map(({ id, key, isTombstone, bytes = 0 }) => ({
        topic,
        timestamp: BigInt(timestampMs),
        key: Buffer.from(key),
        value: isTombstone ? null : Buffer.from(id.padEnd(bytes, '.')),
        headers: new Map([[Buffer.from('id'), Buffer.from(id)]]),
      })),
    );
    const response = await this.#send(port, (to) =>
      produceV9.api.async(to, acks, timeoutMs, records as MessageRecord[]),
    );
    const topics = typeof response === 'object' && response !== null ? response.responses : [];
    return new Map(
      topics.flatMap(({ name, partitionResponses }) => partitionResponses.map((p) => [name, p.errorCode])),
    );
  }

  /** Where a broker's own logs of these topics start, also if it is a follower. */
  async logStarts(port: number, topics: readonly string[]): Promise<ReadonlyMap<string, bigint>> {
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: EARLIEST }];
    const requests = topics.map((name) => ({ name, partitions }));
    const response = await this.#send(port, (to) => listOffsetsV7.api.async(to, ANY_REPLICA, 0, requests));
    return new Map(
      (response?.topics ?? []).flatMap(({ name, partitions: [own] }) =>
        own?.errorCode === 0 ? [[name, own.offset]] : [],
      ),
    );
  }

  /** All committed messages of a topic, from its leader. */
  async read(port: number, topic: string): Promise<readonly StoredMessage[] | null> {
    const start = (await this.logStarts(port, [topic])).get(topic);
    if (start === undefined) return null;
    const messages: StoredMessage[] = [];
    for (let next = start; ;) {
      const fetched = await this.#fetch(port, topic, -1, next, -1);
      if (fetched?.errorCode !== 0) return null;
      const last = fetched.records?.at(-1);
      if (last === undefined) return messages.filter(({ offset }) => offset >= start);
      for (const { firstOffset, records } of fetched.records ?? [])
        for (const { key, headers, offsetDelta } of records)
          messages.push({ id: String(headers[0]?.[1]), key: String(key), offset: Number(firstOffset) + offsetDelta });
      next = last.firstOffset + BigInt(last.lastOffsetDelta + 1);
    }
  }

  /** Asks a controller for the metadata log from this position on, and discards the response. */
  async followMetadata(port: number, replicaId: number, offset: number, epoch: number): Promise<void> {
    await this.#fetch(port, METADATA_TOPIC, replicaId, BigInt(offset), epoch);
  }

  /** Returns the names of those that it has created. */
  async createTopics(port: number, topics: readonly Topic[]): Promise<readonly string[]> {
    const requests = topics.map(({ name, replicas, minIsr, allowsUnclean, isCompacted, configs = {} }) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [...replicas] }],
      configs: [
        { name: 'min.insync.replicas', value: `${minIsr}` },
        { name: 'unclean.leader.election.enable', value: `${allowsUnclean}` },
        { name: 'cleanup.policy', value: isCompacted ? 'compact' : 'delete' },
        ...(isCompacted ? [{ name: 'segment.ms', value: `${HOUR_MS}` }] : []),
        ...Object.entries(configs).map(([key, value]) => ({ name: key, value })),
      ],
    }));
    const response = await this.#send(port, (to) => createTopicsV7.api.async(to, requests, TIMEOUT_MS, false));
    return (response?.topics ?? []).filter(({ errorCode }) => errorCode === 0).map(({ name }) => name);
  }

  /** Returns the names of those that it has deleted. */
  async deleteTopics(port: number, topics: readonly string[]): Promise<readonly string[]> {
    const requests = topics.map((name) => ({ name }));
    const response = await this.#send(port, (to) => deleteTopicsV6.api.async(to, requests, TIMEOUT_MS));
    return (response?.responses ?? []).filter(({ errorCode }) => errorCode === 0).map(({ name }) => name ?? '');
  }

  /** Deletes what comes before each offset. Returns the topics in which all live replicas have done so. */
  async deleteRecords(port: number, offsets: ReadonlyMap<string, number>): Promise<readonly string[]> {
    const requests = [...offsets].map(([name, at]) => ({
      name,
      partitions: [{ partitionIndex: 0, offset: BigInt(at) }],
    }));
    const response = await this.#send(port, (to) => deleteRecordsV2.api.async(to, requests, TIMEOUT_MS));
    return (response?.topics ?? []).filter(({ partitions }) => partitions[0]?.errorCode === 0).map(({ name }) => name);
  }

  /** Returns the topics that it has changed. */
  async setRetention(port: number, topics: readonly string[], retentionMs: number): Promise<readonly string[]> {
    const requests = topics.map((resourceName): incrementalAlterConfigsV1.IncrementalAlterConfigsRequestResource => {
      const configs = [{ name: 'retention.ms', configOperation: 0 as const, value: `${retentionMs}` }];
      return { resourceType: TOPIC_RESOURCE, resourceName, configs };
    });
    const response = await this.#send(port, (to) => incrementalAlterConfigsV1.api.async(to, requests, false));
    return (response?.responses ?? []).filter(({ errorCode }) => errorCode === 0).map((each) => each.resourceName);
  }

  /** Returns the topics whose move has begun. */
  async reassign(port: number, topics: readonly string[], replicas: readonly number[]): Promise<readonly string[]> {
    const requests = topics.map((name) => ({ name, partitions: [{ partitionIndex: 0, replicas: [...replicas] }] }));
    const response = await this.#send(port, (to) =>
      alterPartitionReassignmentsV0.api.async(to, TIMEOUT_MS, true, requests),
    );
    return (response?.responses ?? [])
      .filter(({ partitions }) => partitions[0]?.errorCode === 0)
      .map(({ name }) => name);
  }

  /** Returns whether the active controller has handled the request. */
  async elect(port: number, type: 'preferred' | 'unclean', topics: readonly string[]): Promise<boolean> {
    return (await this.#send(port, (to) => electLeadersV2.async(to, type === 'unclean' ? 1 : 0, topics))) === 0;
  }

  close(): void {
    for (const port of this.#connections.keys()) this.#disconnect(port);
  }

  async #fetch(
    port: number,
    topic: string,
    replicaId: number,
    fetchOffset: bigint,
    epoch: number,
  ): Promise<fetchV12.FetchResponsePartition | null> {
    const maxBytes = 1 << 20;
    const position = { fetchOffset, currentLeaderEpoch: epoch, lastFetchedEpoch: epoch };
    const topics = [{ topicId: topic, partitions: [{ partition: 0, partitionMaxBytes: maxBytes, ...position }] }];
    const response = await this.#send(port, (to) =>
      replicaFetchV12.async(to, replicaId, 0, 0, maxBytes, 0, 0, -1, topics, [], ''),
    );
    return response?.responses[0]?.partitions[0] ?? null;
  }

  /** Returns the response also if it has error codes. null: the connection has failed, or the time is up. */
  async #send<Response>(port: number, request: (to: Connection) => Promise<Response>): Promise<Response | null> {
    try {
      return await request(await this.#connection(port));
    } catch (thrown) {
      if (thrown instanceof ResponseError) return thrown.response as Response;
      if (!(thrown instanceof GenericError || thrown instanceof MultipleErrors)) throw thrown;
      this.#disconnect(port);
      return null;
    }
  }

  async #connection(port: number): Promise<Connection> {
    const known = this.#connections.get(port);
    if (known?.isConnected()) return known;
    const connection = new Connection('histories', { connectTimeout: TIMEOUT_MS, requestTimeout: TIMEOUT_MS + 1_000 });
    // The requests of a failed connection fail too.
    connection.on('error', () => connection.socket.destroy());
    await connection.connect('127.0.0.1', port);
    this.#connections.set(port, connection);
    return connection;
  }

  #disconnect(port: number): void {
    this.#connections.get(port)?.socket.destroy();
    this.#connections.delete(port);
  }
}
