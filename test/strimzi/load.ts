/** A pod with Kafka's own tools: a producer of numbered messages with acks=all, and a consumer in a group. */
import { expect } from 'vitest';
import { create, eventually, kubectl, NAME, variable } from './strimzi-cluster.ts';

const POD = 'load';
const TOPIC = `--bootstrap-server ${NAME}-kafka-bootstrap:9092 --topic load`;
const CONSUME = `bin/kafka-console-consumer.sh ${TOPIC} --from-beginning`;
// Without the file, this tool never retries, unlike Kafka's producer.
const PRODUCE = `printf 'retries=2147483647\\nenable.idempotence=true\\n' >/tmp/producer.properties
  exec bin/kafka-verifiable-producer.sh ${TOPIC} --throughput 20 --repeating-keys 20 --command-config /tmp/producer.properties`;

interface ProducerEvent {
  readonly name: string;
  readonly timestamp: number;
  readonly partition: number;
  readonly value: string;
}

export async function startLoad(): Promise<void> {
  const env = [
    { name: 'KAFKA_HEAP_OPTS', value: '-Xmx96m' },
    { name: 'LOG_DIR', value: '/tmp' },
  ];
  const scripts = { producer: PRODUCE, consumer: `exec ${CONSUME} --group load` };
  const containers = Object.entries(scripts).map(([name, script]) => ({
    name,
    env,
    image: variable('STRIMZI_IMAGE'),
    command: ['bash', '-c', script],
  }));
  await create('Pod', POD, { containers, restartPolicy: 'Never' });
  await eventually(async () => (await linesOf('consumer')).includes('0'), 'the first message');
}

export async function deleteLoad(): Promise<void> {
  await kubectl(['delete', 'pod', POD, '--ignore-not-found', '--grace-period=1']);
}

async function linesOf(container: string): Promise<readonly string[]> {
  return (await kubectl(['logs', POD, '-c', container])).split('\n');
}

async function eventsOf(name: string): Promise<readonly ProducerEvent[]> {
  return (await linesOf('producer'))
    .filter((line) => line.includes(`"name":"${name}"`))
    .map((line) => JSON.parse(line));
}

/** The longest time between two acknowledgements of one partition. */
export async function longestWaitMs(sinceMs: number): Promise<number> {
  const last = new Map<number, number>();
  let longest = 0;
  for (const { partition, timestamp } of await eventsOf('producer_send_success')) {
    if (timestamp >= sinceMs) longest = Math.max(longest, timestamp - (last.get(partition) ?? timestamp));
    last.set(partition, timestamp);
  }
  return longest;
}

/** Stops the producer. The group and a new consumer must get all that it has sent. Returns how many that is. */
export async function expectNothingLost(): Promise<number> {
  await kubectl(['exec', POD, '-c', 'producer', '--', 'bash', '-c', 'kill 1']);
  await eventually(async () => (await eventsOf('tool_data')).length > 0, 'the producer to end');
  expect(await eventsOf('producer_send_error')).toEqual([]);
  const values = (await eventsOf('producer_send_success')).map(({ value }) => value);
  const missingIn = (lines: readonly string[]): readonly string[] => {
    const read = new Set(lines);
    return values.filter((value) => !read.has(value));
  };
  await eventually(async () => missingIn(await linesOf('consumer')).length === 0, 'the group to read everything');
  const readAll = `${CONSUME} --max-messages ${values.length} --timeout-ms 60000`;
  expect(missingIn((await kubectl(['exec', POD, '-c', 'consumer', '--', 'bash', '-c', readAll])).split('\n'))).toEqual(
    [],
  );
  return values.length;
}
