/**
 * Asks one Kafka broker which replicas it has, and where their logs end. This works for partitions without a leader.
 */
import {
  type API,
  describeLogDirsV4,
  FetchIsolationLevels,
  ListOffsetTimestamps,
  listOffsetsV8,
  metadataV12,
  protocolErrors,
  protocolErrorsCodesById,
  ResponseError,
} from '@platformatic/kafka';
import { type Uuid, uuidFromBytes, uuidToBytes } from '../base/uuid.ts';
import type { LogEndFailure, LogEndResult, RequestedPartition } from '../controller/partitions/log-end-reports.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { epochProbe } from './epoch-probe.ts';

/** A replica on a broker's disks. */
export interface HostedReplica {
  readonly topic: string;
  /** null: the broker does not report it. */
  readonly topicId: Uuid | null;
  readonly partition: number;
}

/** With this replica id, ListOffsets returns the end of the log from any replica. */
const DEBUGGING_REPLICA = -2;
const OFFSET_OUT_OF_RANGE = 1;
const TOPIC_AUTHORIZATION_FAILED = 29;
/** The errors of a broker whose metadata is not yet the controller's: unknown topic, not a replica, another epoch. */
const OTHER_METADATA: ReadonlySet<number> = new Set([3, 6, 74, 75, 100, 103]);

/** A binary search for the last epoch of a log. It is at least `low`, which is −1 for none, and at most `high`. */
interface Search extends RequestedPartition {
  offset: number;
  low: number;
  high: number;
  failure: LogEndFailure | null;
}

/** The client library writes ids in hexadecimal digits. */
function topicIdDigits(id: Uuid): string {
  return Buffer.from(uuidToBytes(id)).toString('hex');
}

export class ReplicaReader {
  readonly #broker: BrokerConnections;

  /** `broker`: connections to one broker. */
  constructor(broker: BrokerConnections) {
    this.#broker = broker;
  }

  /** One result for each partition. Kafka has no request for the last epoch of a log, so it is searched for. */
  async logEnds(partitions: readonly RequestedPartition[]): Promise<readonly LogEndResult[]> {
    const searches = partitions.map(
      (partition): Search => ({ ...partition, offset: 0, low: -1, high: partition.leaderEpoch, failure: null }),
    );
    await this.#readOffsets(searches);
    const isOpen = ({ low, high, failure }: Search): boolean => failure === null && low < high;
    for (let open = searches.filter(isOpen); open.length > 0; open = open.filter(isOpen)) await this.#halve(open);
    return searches.map(({ offset, low, failure }) => failure ?? { offset, epoch: low });
  }

  async hostedReplicas(_: null): Promise<readonly HostedReplica[]> {
    const { results } = await this.#broker.any((broker) => this.#broker.ask(broker, describeLogDirsV4, null as never));
    const { topics } = await this.#send(metadataV12, null, false, false);
    const ids = new Map(
      topics.map(({ name, topicId }) => [name, uuidFromBytes(Buffer.from(topicId.replaceAll('-', ''), 'hex'))]),
    );
    return results
      .flatMap((directory) => directory.topics)
      .flatMap(({ name: topic, partitions }) =>
        partitions.map(({ partitionIndex: partition }) => ({ topic, topicId: ids.get(topic) ?? null, partition })),
      );
  }

  async #readOffsets(searches: readonly Search[]): Promise<void> {
    const topics = byTopic(searches).map(([{ topic: name }, ofTopic]) => ({
      name,
      partitions: ofTopic.map(({ partition, leaderEpoch }) => ({
        partitionIndex: partition,
        currentLeaderEpoch: leaderEpoch,
        timestamp: ListOffsetTimestamps.LATEST,
      })),
    }));
    const response = await this.#send(listOffsetsV8, DEBUGGING_REPLICA, FetchIsolationLevels.READ_UNCOMMITTED, topics);
    const found = new Map(
      response.topics.flatMap(({ name, partitions }) =>
        partitions.map((one) => [`${name}/${one.partitionIndex}`, one]),
      ),
    );
    for (const search of searches) {
      const result = found.get(`${search.topic}/${search.partition}`);
      if (result?.errorCode === 0 && result.offset >= 0n) search.offset = Number(result.offset);
      else search.failure = failureOf(result?.errorCode);
    }
  }

  async #halve(searches: readonly Search[]): Promise<void> {
    const middle = ({ low, high }: Search): number => low + Math.ceil((high - low) / 2);
    const topics = byTopic(searches).map(([{ topicId }, ofTopic]) => ({
      topicId: topicIdDigits(topicId),
      partitions: ofTopic.map((search) => ({ ...search, epoch: middle(search) })),
    }));
    const results = await this.#send(epochProbe, topics);
    const errors = new Map(
      results.map((one) => [`${one.topicId.replaceAll('-', '')}/${one.partition}`, one.errorCode]),
    );
    for (const search of searches) {
      const errorCode = errors.get(`${topicIdDigits(search.topicId)}/${search.partition}`);
      if (errorCode === 0) search.low = middle(search);
      else if (errorCode === OFFSET_OUT_OF_RANGE) search.high = middle(search) - 1;
      else search.failure = failureOf(errorCode);
    }
  }

  /** The response, also if it has errors for single partitions. */
  #send<A extends unknown[], R>(request: { readonly api: API<A, R> }, ...fields: A): Promise<R> {
    return this.#broker
      .any((broker) => this.#broker.ask(broker, request, ...fields))
      .catch((thrown: unknown) => {
        if (thrown instanceof ResponseError) return thrown.response as R;
        throw thrown;
      });
  }
}

/** For each topic, its first search and all of them. */
function byTopic(searches: readonly Search[]): readonly (readonly [Search, readonly Search[]])[] {
  const topics = new Map<string, readonly [Search, Search[]]>();
  for (const search of searches) {
    const known = topics.get(search.topic);
    if (known === undefined) topics.set(search.topic, [search, [search]]);
    else known[1].push(search);
  }
  return [...topics.values()];
}

function failureOf(errorCode: number | undefined): LogEndFailure {
  if (errorCode === TOPIC_AUTHORIZATION_FAILED)
    return { reason: 'the login is not allowed to read this topic', isPermanent: true };
  if (!errorCode) return { reason: 'the broker left it out of its response', isPermanent: false };
  if (OTHER_METADATA.has(errorCode))
    return { reason: 'the broker has not loaded this metadata yet', isPermanent: false };
  const name = protocolErrorsCodesById[errorCode] ?? `error ${errorCode}`;
  return { reason: `the broker responds ${name}: ${protocolErrors[name]?.message ?? 'unknown'}`, isPermanent: false };
}
