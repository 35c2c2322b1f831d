/**
 * Limits the size of a response.
 *
 * Invariants:
 * 1. It counts the minimum that each item takes on the wire, so nothing is rejected that could have been sent.
 * 2. It counts before anything is collected, so a query never takes more memory than a response that can be sent.
 */
import { type Failure, failure } from '../base/error.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import type { Topic } from '../metadata/topics.ts';
import type { ConfigDescription } from '../schema/commands/commands.ts';

/** A uuid with its tag and length. Each topic and each directory has one. */
const UUID_BYTES = 18;
/** The tag and length of a part, or the tag and value of a number. */
const PART_BYTES = 2;
/** The tag and length of a partition and of its replica list. */
const PARTITION_BYTES = PART_BYTES + PART_BYTES;
/** The broker id and the directory of a replica. */
const REPLICA_BYTES = 1 + UUID_BYTES;
/** The error, number, leader and epoch of a partition in Kafka's protocol, with the lengths of its lists. */
const KAFKA_PARTITION_BYTES = 18;
const KAFKA_ID_BYTES = 4;
const TOPIC_BYTES = PART_BYTES + UUID_BYTES + PART_BYTES;

export class ResponseSizeBudget {
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Reserves space for a topic with its configs, but without its partitions. Returns the failure if it does not fit, or
   * null.
   */
  reserveTopic({ name }: Topic, configs: Iterable<readonly [string, string]>): Failure | null {
    let bytes = name.length;
    for (const [key, value] of configs) bytes += PART_BYTES + key.length + value.length;
    return this.#reserve(TOPIC_BYTES + bytes);
  }

  /** Reserves space for a partition. Returns the failure if it does not fit, or null. */
  reservePartition(replicas: number): Failure | null {
    return this.#reserve(PARTITION_BYTES + replicas * REPLICA_BYTES);
  }

  /** The same in Kafka's protocol, which has no directories. A replica is also in the ISR, or offline. */
  reserveKafkaPartition(replicas: number): Failure | null {
    return this.#reserve(KAFKA_PARTITION_BYTES + 2 * replicas * KAFKA_ID_BYTES);
  }

  /** Reserves space for a partition with a reassignment. Returns the failure if it does not fit, or null. */
  reserveReassignment(replicas: number): Failure | null {
    return this.#reserve(PARTITION_BYTES + replicas);
  }

  /** Reserves space for a broker. Returns the failure if it does not fit, or null. */
  reserveBroker({ listeners, features, logDirs }: BrokerRegistration): Failure | null {
    let bytes = PART_BYTES + UUID_BYTES * (1 + logDirs.length);
    for (const { name, host } of listeners) bytes += PART_BYTES + name.length + host.length;
    for (const { name } of features) bytes += PART_BYTES + name.length;
    return this.#reserve(bytes);
  }

  /** Reserves space for these configs. Returns the failure if they do not fit, or null. */
  reserveConfigs(configs: readonly ConfigDescription[]): Failure | null {
    let bytes = PART_BYTES;
    for (const { name, synonyms } of configs) {
      bytes += PART_BYTES + name.length;
      for (const synonym of synonyms) bytes += PART_BYTES + synonym.name.length + (synonym.value?.length ?? 0);
    }
    return this.#reserve(bytes);
  }

  /** Reserves space for an item that consists of these strings. Returns the failure if it does not fit, or null. */
  reserveTexts(texts: readonly string[]): Failure | null {
    let bytes = PART_BYTES;
    for (const text of texts) bytes += PART_BYTES + text.length;
    return this.#reserve(bytes);
  }

  #reserve(bytes: number): Failure | null {
    this.#bytes += bytes;
    if (this.#bytes <= this.#maxBytes) return null;
    const what = `the response would exceed the limit of ${this.#maxBytes} bytes`;
    return failure('MESSAGE_TOO_LARGE', `${what}; request less at a time, or follow the metadata log`);
  }
}
