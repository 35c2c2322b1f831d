/** Writes messages to real brokers, and reads all of them back. */
import { randomBytes } from 'node:crypto';
import { Consumer, stringDeserializers } from '@platformatic/kafka';
import { until } from '../../e2e/until.ts';
import { newProducer } from './kafka-client.ts';

/** Resolves when all in-sync replicas have the messages. They take turns over the first `partitions` partitions. */
export async function writeMessages(
  bootstrapBrokers: string[],
  topic: string,
  values: readonly string[],
  partitions = 1,
): Promise<void> {
  const messages = values.map((value, index) => ({ topic, value, partition: index % partitions }));
  const send = async (): Promise<boolean> => {
    // Its timeout is long. A write that is repeated after a timeout would be in the log twice.
    const producer = newProducer(bootstrapBrokers, { retries: 0 });
    try {
      // Just after a crash, a broker may name a leader that it no longer lists. The library would throw outside the
      // promise, and never settle it. It sends by the metadata that is checked here.
      const { brokers, topics } = await producer.metadata({ topics: [topic] });
      const written = topics.get(topic)?.partitions.slice(0, partitions);
      if (written?.every(({ leader }) => brokers.has(leader)) !== true) return false;
      await producer.send({ messages, acks: -1 });
      return true;
    } finally {
      await producer.close();
    }
  };
  await until(send, 'the acknowledgement', 180_000);
}

export async function readMessages(bootstrapBrokers: string[], topics: string[]): Promise<Set<string>> {
  const groupId = randomBytes(4).toString('hex');
  const consumer = new Consumer({ clientId: 'reader', groupId, bootstrapBrokers, deserializers: stringDeserializers });
  try {
    const ends = await consumer.listOffsets({ topics });
    const count = [...ends.values()].flat().reduce((sum, end) => sum + Number(end), 0);
    const values: string[] = [];
    if (count === 0) return new Set();
    for await (const { value } of await consumer.consume({ topics, mode: 'earliest', maxWaitTime: 200 }))
      if (values.push(value) === count) break;
    return new Set(values);
  } finally {
    await consumer.close(true);
  }
}
