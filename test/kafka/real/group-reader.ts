/** A member of a consumer group that collects the messages of a topic from its beginning. */
import { Consumer, type Message } from '@platformatic/kafka';
import { until } from '../../e2e/until.ts';
import { clientOptions } from './kafka-client.ts';

type BytesMessage = Message<Buffer, Buffer, Buffer, Buffer>;

export class GroupReader {
  readonly #consumer: Consumer;
  readonly #messages: BytesMessage[] = [];
  #error: Error | null = null;

  private constructor(brokers: readonly string[], groupId: string) {
    this.#consumer = new Consumer({ ...clientOptions(brokers), groupId, maxWaitTime: 200, autocommit: false });
  }

  /** Resolves when the reader has joined the group. */
  static async start(brokers: readonly string[], groupId: string, topic: string): Promise<GroupReader> {
    const reader = new GroupReader(brokers, groupId);
    try {
      const stream = await reader.#consumer.consume({ topics: [topic], mode: 'earliest' });
      stream.on('data', (message) => reader.#messages.push(message));
      stream.on('error', (error) => {
        reader.#error = error;
      });
      return reader;
    } catch (thrown) {
      await reader.close();
      throw thrown;
    }
  }

  /** The messages so far, in the order in which they arrived. Throws if reading has failed. */
  get messages(): readonly BytesMessage[] {
    if (this.#error !== null) throw this.#error;
    return this.#messages;
  }

  get values(): string[] {
    return this.messages.map(({ value }) => String(value));
  }

  /** Waits until at least `count` messages have arrived, and returns all values. */
  async untilReceived(count: number, timeoutMs = 60_000): Promise<string[]> {
    const hasAll = (): boolean => {
      if (this.messages.length < count) throw new Error(`${this.messages.length} have arrived`);
      return true;
    };
    await until(hasAll, `${count} messages`, timeoutMs);
    return this.values;
  }

  /** Leaves the group. */
  async close(): Promise<void> {
    await this.#consumer.close(true);
  }
}

/** Reads at least `count` messages as a member of the group, and commits their offsets. */
export async function readInGroup(
  brokers: readonly string[],
  groupId: string,
  topic: string,
  count: number,
  timeoutMs?: number,
): Promise<string[]> {
  const reader = await GroupReader.start(brokers, groupId, topic);
  try {
    const values = await reader.untilReceived(count, timeoutMs);
    const lastOfPartition = new Map(reader.messages.map((message) => [message.partition, message]));
    for (const message of lastOfPartition.values()) await message.commit();
    return values;
  } finally {
    await reader.close();
  }
}
