/** Clients of real brokers, from @platformatic/kafka, with settings for a cluster that is starting or under load. */
import {
  Admin,
  type API,
  type BaseOptions,
  type Callback,
  GenericError,
  kGetApi,
  MultipleErrors,
  ProduceAcks,
  Producer,
  type ProducerOptions,
  stringSerializers,
} from '@platformatic/kafka';
import { addPartitionsToTxnV3 } from '@platformatic/kafka/apis';

export type StringProducer = Producer<string, string, string, string>;
type StringProducerOptions = ProducerOptions<string, string, string, string>;

/** Retries for a minute, because a broker creates its internal topics when a client first needs them. */
export function clientOptions(brokers: readonly string[]): BaseOptions {
  return {
    clientId: 'test',
    bootstrapBrokers: [...brokers],
    connectTimeout: 30_000,
    timeout: 25_000,
    retries: 240,
    retryDelay: 250,
  };
}

/**
 * Sends AddPartitionsToTxn in version 3, as Kafka's own clients do. The library would choose version 5, which is meant
 * for requests between brokers. A broker fails it with UNSUPPORTED_VERSION while `transaction.version` is 0.
 */
class CompatibleProducer extends Producer<string, string, string, string> {
  override [kGetApi]<Request extends unknown[], Response>(
    name: string,
    callback: Callback<API<Request, Response>>,
  ): void {
    if (name === 'AddPartitionsToTxn') callback(null, addPartitionsToTxnV3.api as unknown as API<Request, Response>);
    else super[kGetApi](name, callback);
  }
}

export function newAdmin(brokers: readonly string[], options: Partial<BaseOptions> = {}): Admin {
  return new Admin({ ...clientOptions(brokers), ...options });
}

export function newProducer(brokers: readonly string[], options: Partial<StringProducerOptions> = {}): StringProducer {
  return new CompatibleProducer({ ...clientOptions(brokers), serializers: stringSerializers, ...options });
}

/** Runs the action, and closes the client afterwards. */
export async function withClient<Client extends { close(): Promise<void> }, T>(
  client: Client,
  action: (client: Client) => Promise<T>,
): Promise<T> {
  try {
    return await action(client);
  } finally {
    await client.close();
  }
}

/** Connects to the broker, logs in if the options name a user, and sends one request. Does not retry. */
export async function pingBroker(broker: string, options: Partial<BaseOptions> = {}): Promise<void> {
  await withClient(newAdmin([broker], { retries: 0, ...options }), (admin) => admin.listApis());
}

/** Creates a topic through a broker. The brokers may not know the topic yet when this resolves. */
export async function createTopic(
  brokers: readonly string[],
  topic: string,
  partitions: number,
  replicas: number,
): Promise<void> {
  await withClient(newAdmin(brokers), (admin) => admin.createTopics({ topics: [topic], partitions, replicas }));
}

/** Resolves when all in-sync replicas have the messages. Without `partition`, the partitions take turns. */
export async function send(
  producer: StringProducer,
  topic: string,
  values: readonly string[],
  partition?: number,
): Promise<void> {
  const messages = values.map((value) => ({ topic, value, ...(partition === undefined ? {} : { partition }) }));
  await producer.send({ messages, acks: ProduceAcks.ALL });
}

/** Whether a broker has returned this error, such as `TOPIC_ALREADY_EXISTS`. The library nests its errors. */
export function hasKafkaError(thrown: unknown, name: string): boolean {
  if (thrown instanceof MultipleErrors) return thrown.errors.some((inner) => hasKafkaError(inner, name));
  return thrown instanceof GenericError && (thrown.apiId === name || hasKafkaError(thrown.cause, name));
}
