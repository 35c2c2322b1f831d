/**
 * Compares what the command line and the console say with Kafka's own tools, where only the brokers know the answer.
 */
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProduceAcks } from '@platformatic/kafka';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { BrokerDetail, SettingList } from '../../../src/server/console/api.ts';
import type { GroupDetail, MessagePage } from '../../../src/server/console/kafka/kafka-api.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { newAdmin, newProducer, type StringProducer, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

/** The controller's file has none of these. */
const BROKER_FILE = [
  'min.insync.replicas=2',
  'log.retention.hours=72',
  'log.cleaner.backoff.ms=200',
  ...['offsets.topic', 'transaction.state.log', 'share.coordinator.state.topic'].map(
    (name) => `${name}.replication.factor=1`,
  ),
  'transaction.state.log.min.isr=1',
  'share.coordinator.state.topic.min.isr=1',
  'share.coordinator.state.topic.num.partitions=1',
];

describe.skipIf(kafkaProblem() !== null)("answers that depend on Kafka's brokers", { timeout: 240_000 }, () => {
  let cluster: KafkaProcesses;
  let producer: StringProducer;
  let url = '';

  const ours = (line: string): Promise<string> =>
    quorate(...line.split(' '), '--bootstrap-server', cluster.controllers);
  const theirs = (tool: string, line: string): Promise<string> =>
    cluster.tool(`org.apache.kafka.tools.${tool}`, ['--bootstrap-server', cluster.bootstrap, ...line.split(' ')]);
  const page = async <T>(path: string): Promise<T> => (await fetch(`${url}/api/${path}`)).json() as Promise<T>;
  const numbered = (count: number): string[] => Array.from({ length: count }, (_, n) => `${n}`);
  const offsetsIn = ({ items }: MessagePage): number[] => items.map(({ offset }) => offset);

  beforeAll(async () => {
    const [http = 0] = await freePorts(1);
    url = `http://127.0.0.1:${http}`;
    cluster = await KafkaProcesses.start(1, [`quorate.http.listener=127.0.0.1:${http}`]);
    await Promise.all(
      [101, 102].map((id) => cluster.startBroker(id, { properties: BROKER_FILE, logDirs: id - 100, heap: '224m' })),
    );
    producer = newProducer(cluster.brokers);
  }, 240_000);
  afterAll(async () => {
    await producer?.close();
    await cluster?.destroy();
  });

  test('lists the same partitions under and at the minimum as kafka-topics', async () => {
    await ours('topics create --topic single --replica-assignment 101');
    await ours('topics create --topic double --replica-assignment 102:101,102:101');
    await cluster.untilBrokersHave('double');
    const partitionsIn = (text: string): string[] => text.match(/Topic: \w+\tPartition: \d+/g)?.sort() ?? [];
    for (const [filter, count] of [['under', 1] as const, ['at', 2] as const]) {
      const expected = partitionsIn(await theirs('TopicCommand', `--describe --${filter}-min-isr-partitions`));
      expect(expected).toHaveLength(count);
      expect(partitionsIn(await ours(`topics describe --${filter}-min-isr-partitions`))).toEqual(expected);
    }
  });

  test('shows the same settings as kafka-configs', async () => {
    for (const entity of ['--topic double', '--broker 101', '--group billing']) {
      const expected = (await theirs('ConfigCommand', `--describe --all ${entity}`)).split('\n');
      const lines = (await ours(`configs describe --all ${entity}`)).split('\n');
      expect(lines).toEqual(expect.arrayContaining(expected.filter((line) => /^ {2}\S+ sensitive=false/.test(line))));
    }
    const { items, problem } = await page<SettingList>('settings/topics/double');
    expect(problem).toBeNull();
    expect(items.find(({ name }) => name === 'retention.ms')).toMatchObject({
      value: '259200000',
      source: "broker's file",
    });
  });

  test('counts the lag of an open transaction, and finds the messages before an aborted one', async () => {
    await ours('topics create --topic payments --replica-assignment 101');
    await cluster.untilBrokersHave('payments');
    await send(producer, 'payments', numbered(2));
    const topics = [{ name: 'payments', partitionOffsets: [{ partition: 0, offset: 2n }] }];
    await withClient(newAdmin(cluster.brokers), (admin) =>
      admin.alterConsumerGroupOffsets({ groupId: 'billing', topics }),
    );
    // `timeout` is also the timeout of the transaction.
    const sender = newProducer(cluster.brokers, { transactionalId: 'pay', idempotent: true, timeout: 600_000 });
    const transaction = await sender.beginTransaction();
    await transaction.send({ messages: numbered(50).map((value) => ({ topic: 'payments', value })) });
    expect(await theirs('consumer.group.ConsumerGroupCommand', '--describe --group billing')).toMatch(
      /payments +0 +2 +52 +50 /,
    );
    expect((await page<GroupDetail>('kafka/groups/billing')).partitions).toMatchObject([
      { committed: 2, end: 52, lag: 50 },
    ]);
    const open = await page<MessagePage>('kafka/messages/payments/0');
    expect([open.end, open.stableEnd, offsetsIn(open)[0]]).toEqual([52, 2, 51]);
    await transaction.abort();
    await until(async () => (await page<MessagePage>('kafka/messages/payments/0')).stableEnd === 53, 'the abort');
    expect(offsetsIn(await page('kafka/messages/payments/0'))).toEqual([1, 0]);
    await sender.close();
  });

  test('shows the offsets and times of kafka-console-consumer for a compacted topic with LogAppendTime', async () => {
    const settings = [
      'cleanup.policy=compact',
      'segment.ms=1',
      'min.cleanable.dirty.ratio=0',
      'message.timestamp.type=LogAppendTime',
    ];
    await ours(`topics create --topic prices --replica-assignment 101 --config ${settings.join(' --config ')}`);
    await cluster.untilBrokersHave('prices');
    const sendKeyed = (key: string, count: number): Promise<unknown> =>
      producer.send({
        messages: numbered(count).map((value) => ({ topic: 'prices', key, value, timestamp: 1000n })),
        acks: ProduceAcks.ALL,
      });
    for (const key of ['a', 'b', 'c']) await sendKeyed(key, 300);
    await sendKeyed('d', 1);
    await until(async () => offsetsIn(await page('kafka/messages/prices/0')).length === 4, 'the compaction', 90_000);
    const { items } = await page<MessagePage>('kafka/messages/prices/0');
    const print = ['timestamp=true', 'offset=true', 'value=false'].map((what) => `--formatter-property print.${what}`);
    const read = await theirs(
      'consumer.ConsoleConsumer',
      `--topic prices --partition 0 --offset 0 --max-messages 4 ${print.join(' ')}`,
    );
    expect(items.toReversed().map(({ wallMs, offset }) => `LogAppendTime:${wallMs}\tOffset:${offset}`)).toEqual(
      read.trim().split('\n'),
    );
  });

  test('shows the members and the lag of a share group', async () => {
    await ours('features upgrade --release-version 4.2');
    await ours('features upgrade --feature share.version=1');
    const args = ['--bootstrap-server', cluster.bootstrap, '--topic', 'single', '--group', 'workers'];
    cluster.startTool('worker', 'org.apache.kafka.tools.consumer.ConsoleShareConsumer', args);
    const group = (): Promise<GroupDetail> => page('kafka/groups/workers');
    await until(
      async () => {
        await send(producer, 'single', numbered(1));
        return cluster.log('worker').split('\n').includes('0');
      },
      'the share consumer to read',
      120_000,
    );
    expect(await group()).toMatchObject({
      group: { type: 'share', members: 1 },
      members: [{ clientId: 'console-share-consumer', assigned: [{ topic: 'single', partitions: [0] }] }],
    });
    await cluster.kill('worker', 'SIGTERM');
    await send(producer, 'single', numbered(7));
    const [{ committed = -1, lag = -1 } = {}] = (await group()).partitions;
    expect(lag).toBeGreaterThanOrEqual(7);
    const described = await theirs('consumer.group.ShareGroupCommand', '--describe --group workers');
    expect(described).toMatch(new RegExp(`single +0 +${committed} +${lag}\\b`));
  });

  test("says that a broker's address is not a controller's", async () => {
    await expect(quorate('topics', 'list', '--bootstrap-server', cluster.bootstrap)).rejects.toThrow(
      'this is a Kafka broker',
    );
  });

  test('reports a failed log directory until its disk is replaced', async () => {
    const directory = join(cluster.dir, 'broker-102', '1');
    await ours('topics create --topic spread --replica-assignment 102:101,102:101,102:101,102:101');
    await cluster.untilBrokersHave('spread');
    renameSync(directory, `${directory}-failed`);
    writeFileSync(directory, 'not a directory');
    await until(() => cluster.events('broker-directory-failed').length === 1, 'the failure to be logged', 90_000);
    const metric = async (): Promise<number> =>
      Number(
        /^quorate_replicas_in_failed_directories\S* (\d+)/m.exec(await (await fetch(`${url}/metrics`)).text())?.[1],
      );
    await until(async () => (await metric()) > 0, 'the metric to rise');
    expect(await ours('brokers explain 102')).toContain('A log directory has failed');
    expect((await page<BrokerDetail>('brokers/102')).broker.reason).toContain('a log directory has failed');
    await cluster.kill('broker-102');
    rmSync(directory);
    await quorate(
      'storage',
      'format',
      '--ignore-formatted',
      '-t',
      cluster.clusterId,
      '-c',
      join(cluster.dir, 'broker-102.properties'),
    );
    await cluster.startBroker(102);
    await until(async () => (await metric()) === 0, 'the metric to fall', 90_000);
    await until(
      async () => (await ours('topics describe --under-replicated-partitions')) === '',
      'the replicas to catch up',
      90_000,
    );
  });
});
