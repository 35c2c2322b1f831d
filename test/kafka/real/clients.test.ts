/** Typical use of Kafka's own clients and tools, on real brokers of two releases. */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { GroupReader } from './group-reader.ts';
import { newProducer, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const TOOLS = 'org.apache.kafka.tools';
const PROPERTIES = [
  'min.insync.replicas=1',
  'offsets.topic.replication.factor=2',
  'transaction.state.log.replication.factor=2',
];
const RECORDS = 1_000_000;

describe.skipIf(kafkaProblem() !== null)("Kafka's clients and tools", () => {
  let cluster: KafkaProcesses;
  let bootstrap: readonly string[];

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, ['default.replication.factor=2']);
    await Promise.all([
      cluster.startBroker(101, { properties: PROPERTIES }),
      cluster.startBroker(102, { properties: PROPERTIES, version: '3.9.2', logDirs: 2 }),
    ]);
    bootstrap = ['--bootstrap-server', cluster.bootstrap];
  }, 240_000);
  afterAll(() => cluster?.destroy());

  test('kafka-topics creates, alters, describes and deletes a topic', async () => {
    const topics = (...args: readonly string[]): Promise<string> =>
      cluster.tool(`${TOOLS}.TopicCommand`, [...bootstrap, ...args]);
    await topics('--create', '--topic', 'made', '--partitions', '2');
    await topics('--alter', '--topic', 'made', '--partitions', '3');
    expect(await topics('--describe', '--topic', 'made')).toMatch(/PartitionCount: 3\s+ReplicationFactor: 2/);
    await topics('--delete', '--topic', 'made');
    expect((await topics('--list')).split('\n')).not.toContain('made');
  });

  test('the console producer and consumer work with an automatically created topic', async () => {
    const lines = ['one', 'two', 'three'];
    await cluster.tool(`${TOOLS}.ConsoleProducer`, [...bootstrap, '--topic', 'typed'], `${lines.join('\n')}\n`);
    const args = ['--topic', 'typed', '--from-beginning', '--max-messages', '3', '--group', 'readers'];
    const read = await cluster.tool(`${TOOLS}.consumer.ConsoleConsumer`, [...bootstrap, ...args]);
    expect(read.trim().split('\n').sort()).toEqual([...lines].sort());
  });

  test('kafka-configs alters and describes the configs of a topic', async () => {
    const entity = ['--entity-type', 'topics', '--entity-name', 'typed'];
    const configs = (...args: readonly string[]): Promise<string> =>
      cluster.tool(`${TOOLS}.ConfigCommand`, [...bootstrap, ...entity, ...args]);
    await configs('--alter', '--add-config', 'retention.ms=7200000');
    expect(await configs('--describe')).toContain('retention.ms=7200000');
  });

  test('consumers read committed transactions and skip aborted ones', async () => {
    await cluster.createTopic('bookings');
    await cluster.untilBrokersHave('bookings');
    const producer = newProducer(cluster.brokers, { transactionalId: 'desk', idempotent: true });
    for (const [value, end] of [
      ['aborted', 'abort'],
      ['committed', 'commit'],
    ] as const) {
      const transaction = await producer.beginTransaction();
      await transaction.send({ messages: [{ topic: 'bookings', value }] });
      await transaction[end]();
    }
    await producer.close();
    const args = [
      '--topic',
      'bookings',
      '--from-beginning',
      '--max-messages',
      '1',
      '--isolation-level',
      'read_committed',
    ];
    expect(await cluster.tool(`${TOOLS}.consumer.ConsoleConsumer`, [...bootstrap, ...args])).toBe('committed\n');
  });

  test('a Streams application counts words', async () => {
    const classPath = await kafkaClassPath(KAFKA_VERSION, () => {}, ['kafka-streams', 'kafka-tools']);
    await cluster.createTopic('lines');
    await cluster.createTopic('counts');
    const program = join(process.cwd(), 'test', 'kafka', 'real', 'WordCount.java');
    cluster.startTool(
      'streams',
      program,
      [cluster.bootstrap, 'lines', 'counts', join(cluster.dir, 'streams')],
      classPath,
    );
    await cluster.untilBrokersHave('counts');
    await withClient(newProducer(cluster.brokers), (producer) => send(producer, 'lines', ['to be or not to be']));
    const reader = await GroupReader.start(cluster.brokers, 'readers-of-counts', 'counts');
    const countOf = (word: string): bigint | undefined =>
      reader.messages.findLast(({ key }) => String(key) === word)?.value.readBigInt64BE();
    await withClient(reader, () =>
      until(() => countOf('be') === 2n && countOf('or') === 1n, 'the counts of the words', 90_000),
    );
    await cluster.kill('streams', 'SIGTERM');
  });

  test.skipIf(spawnSync('kcat', ['-V']).status !== 0)(
    'kcat bootstraps from a controller, with and without brokers',
    () => {
      const listing = execFileSync('kcat', ['-L', '-b', cluster.controllers], { encoding: 'utf8' });
      expect(listing).toMatch(/broker 101 at/);
      expect(listing).toMatch(/broker [123] at .* \(controller\)/);
      expect(listing).toMatch(/topic "typed" with 1 partitions/);
    },
  );

  test(`the producer performance test writes ${RECORDS} records of 1 KB with acks=all`, async () => {
    await cluster.createTopic('perf', 3);
    const size = ['--num-records', `${RECORDS}`, '--record-size', '1024', '--throughput', '-1'];
    const props = ['--producer-props', 'acks=all', `bootstrap.servers=${cluster.bootstrap}`];
    const out = await cluster.tool(`${TOOLS}.ProducerPerformance`, ['--topic', 'perf', ...size, ...props], '', 280_000);
    expect(out).toMatch(new RegExp(`^${RECORDS} records sent`, 'm'));
    expect(['broker-101', 'broker-102'].filter((name) => !cluster.isRunning(name))).toEqual([]);
  });
});
