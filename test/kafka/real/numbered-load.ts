/** A load that can be checked: writes numbered messages with acks=all, and remembers the acknowledged ones. */
import { inspect } from 'node:util';
import { pause, until } from '../../e2e/until.ts';
import { GroupReader } from './group-reader.ts';
import { newProducer, type StringProducer, send, withClient } from './kafka-client.ts';

const PAUSE_MS = 50;

/** The partitions take turns, and a failed one is tried again. So the load stalls if any partition takes no writes. */
export class NumberedLoad {
  readonly #acknowledged = new Set<number>();
  readonly #ended: Promise<void>;
  #isStopped = false;
  #lastError: unknown = null;

  /** It sends at most 20 batches a second. */
  constructor(brokers: readonly string[], topic: string, partitions: number, batchSize = 25) {
    const producer = newProducer(brokers, { retries: 0 });
    this.#ended = withClient(producer, () => this.#run(producer, topic, partitions, batchSize));
  }

  acknowledged(): ReadonlySet<number> {
    return this.#acknowledged;
  }

  /** Waits until `count` more messages are acknowledged, which shows that writing works now. */
  async goesOn(count = 500): Promise<void> {
    const wanted = this.#acknowledged.size + count;
    const isReached = (): boolean => {
      if (this.#acknowledged.size < wanted && this.#lastError !== null) throw this.#lastError;
      return this.#acknowledged.size >= wanted;
    };
    await until(isReached, `${count} more acknowledged messages`, 120_000);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#ended;
  }

  async #run(producer: StringProducer, topic: string, partitions: number, batchSize: number): Promise<void> {
    let partition = 0;
    // Every attempt has new numbers, so that a failed write cannot stand in for a lost one.
    for (let first = 0; !this.#isStopped; first += batchSize) {
      const numbers = Array.from({ length: batchSize }, (_, index) => first + index);
      try {
        await send(producer, topic, numbers.map(String), partition);
        for (const number of numbers) this.#acknowledged.add(number);
        partition = (partition + 1) % partitions;
        this.#lastError = null;
      } catch (thrown) {
        this.#lastError = new Error(`partition ${partition}: ${inspect(thrown, { depth: 4 })}`);
        producer.clearMetadata();
      }
      await pause(PAUSE_MS);
    }
  }
}

/** Rejects if any of `wanted` is missing in the topic, and names the missing ones. */
export async function expectNumbers(
  brokers: readonly string[],
  topic: string,
  wanted: ReadonlySet<number>,
): Promise<void> {
  const reader = await GroupReader.start(brokers, `check-${topic}`, topic);
  const hasAll = (): boolean => {
    const found = new Set(reader.values.map(Number));
    const missing = [...wanted].filter((number) => !found.has(number));
    if (missing.length > 0) throw new Error(`${missing.length} are missing: ${missing.slice(0, 20).join(', ')}`);
    return true;
  };
  await withClient(reader, () => until(hasAll, `all ${wanted.size} acknowledged messages`, 90_000));
}
