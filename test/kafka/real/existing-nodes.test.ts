/**
 * Nodes as operators have them: with JKS stores and a JAAS file, from ZooKeeper, with a failed disk, or newly
 * formatted.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, describe, expect, onTestFailed, onTestFinished, test, vi } from 'vitest';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { signalNode } from '../../e2e/crash.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readMessages, writeMessages } from './messages.ts';

const run = promisify(execFile);
const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const TIMEOUT_MS = 240_000;
const JVM = ['-Xmx224m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const BROKER_READY = 'kafka-broker-ready';
const dir = scratchForAllTests();

async function kafkaTool(version: string, name: string, ...args: readonly string[]): Promise<string> {
  return (await run('java', [...JVM, '-cp', await kafkaClassPath(version), name, ...args])).stdout;
}

function writeLines(name: string, lines: readonly string[]): string {
  writeFileSync(join(dir, name), `${lines.join('\n')}\n`);
  return join(dir, name);
}

/** Runs a command of Quorate until the test ends. */
function start(command: 'server' | 'controller', file: string): ChildProcess {
  const log = openSync(`${file}.log`, 'w');
  const env = { ...process.env, KAFKA_HEAP_OPTS: JVM[0], KAFKA_JVM_PERFORMANCE_OPTS: JVM.slice(1).join(' ') };
  const child = spawn(join(process.cwd(), 'bin', 'quorate'), [command, '-c', file], {
    stdio: ['ignore', log, log],
    env,
  });
  closeSync(log);
  onTestFailed(() => console.error(readFileSync(`${file}.log`, 'utf8').split('\n').slice(-25).join('\n')));
  onTestFinished(() => stop(child, 'SIGKILL'));
  return child;
}

async function stop(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && signalNode(child, signal)) await once(child, 'exit');
}

/** Starts a node, and waits until its broker serves. */
async function startNode(file: string): Promise<ChildProcess> {
  const node = start('server', file);
  await until(() => readFileSync(`${file}.log`, 'utf8').includes(BROKER_READY), `the broker of ${file}`, TIMEOUT_MS);
  return node;
}

function createTopic(file: string, topic: string, brokerId: number): Promise<string> {
  return quorate('topics', 'create', '--topic', topic, '--replica-assignment', `${brokerId}`, '-c', file);
}

async function expectMessages(brokers: string[], topic: string, values: readonly string[]): Promise<void> {
  const hasAll = async (): Promise<boolean> => {
    expect(await readMessages(brokers, [topic])).toEqual(new Set(values));
    return true;
  };
  await until(hasAll, `the messages in ${topic}`, TIMEOUT_MS);
}

/** The lines that all single nodes of these tests have. Node 1 is the only controller. */
function commonLines(controllerPort: number): readonly string[] {
  return [
    `controller.quorum.voters=1@127.0.0.1:${controllerPort}`,
    'controller.listener.names=CONTROLLER',
    'offsets.topic.replication.factor=1',
    'offsets.topic.num.partitions=1',
    'log.cleaner.dedupe.buffer.size=2097152',
    'group.initial.rebalance.delay.ms=0',
  ];
}

describe.skipIf(kafkaProblem() !== null)('nodes as operators have them', () => {
  afterEach(() => vi.unstubAllEnvs());

  test('adopts nodes with JKS stores, a JAAS file and no check of host names, after a dry run beside Kafka', async () => {
    const [keys, trust, certificate] = [join(dir, 'node.jks'), join(dir, 'trust.jks'), join(dir, 'node.crt')];
    const keytool = (store: string, ...args: readonly string[]) =>
      run('keytool', [
        ...args,
        '-keystore',
        store,
        '-storetype',
        'JKS',
        '-storepass',
        'store-secret',
        '-alias',
        'node',
      ]);
    await keytool(keys, '-genkeypair', '-keyalg', 'RSA', '-dname', 'CN=any node', '-keypass', 'key-secret');
    await keytool(keys, '-exportcert', '-file', certificate);
    await keytool(trust, '-importcert', '-noprompt', '-file', certificate);
    const jaas = writeLines('jaas.conf', [
      'KafkaServer {',
      '  org.apache.kafka.common.security.plain.PlainLoginModule required',
      '  username="node" password="node-secret" user_node="node-secret";',
      '};',
    ]);
    vi.stubEnv('KAFKA_OPTS', `-Djava.security.auth.login.config=${jaas}`);
    const nodes = await CombinedNodes.create(() => [
      'listener.security.protocol.map=CONTROLLER:SASL_SSL,PLAINTEXT:PLAINTEXT',
      'sasl.enabled.mechanisms=PLAIN',
      'sasl.mechanism.controller.protocol=PLAIN',
      `ssl.keystore.location=${keys}`,
      'ssl.keystore.password=store-secret',
      'ssl.key.password=key-secret',
      `ssl.truststore.location=${trust}`,
      'ssl.truststore.password=store-secret',
      'ssl.endpoint.identification.algorithm=',
      'default.replication.factor=3',
    ]);
    onTestFinished(async ({ task }) => {
      for (const id of task.result?.state === 'fail' ? nodes.ids : [])
        console.error(`--- node ${id}\n${nodes.log(id).split('\n').slice(-25).join('\n')}`);
      await nodes.destroy();
    });
    await nodes.formatByKafka(CLUSTER);
    for (const id of nodes.ids) nodes.startByKafka(id);
    const create = ['--bootstrap-server', nodes.brokers.join(','), '--create', '--if-not-exists', '--topic', 'orders'];
    const isCreated = async (): Promise<boolean> =>
      typeof (await kafkaTool(KAFKA_VERSION, 'org.apache.kafka.tools.TopicCommand', ...create)) === 'string';
    await until(() => nodes.ids.every((id) => nodes.log(id).includes('Kafka Server started')), 'Kafka', TIMEOUT_MS);
    await until(isCreated, 'the topic', TIMEOUT_MS);
    await writeMessages(nodes.brokers, 'orders', ['before the dry run']);

    expect(await nodes.adopt(1, '--dry-run')).toContain('Kafka is running on this node');
    await expect(nodes.adopt(1)).rejects.toThrow('stop Kafka on this node first');
    const wrong = writeLines('wrong.properties', [readFileSync(nodes.file(1), 'utf8'), 'ssl.key.password=other']);
    await expect(quorate('adopt', '--dry-run', wrong)).rejects.toThrow('its password is wrong');
    await writeMessages(nodes.brokers, 'orders', ['after the dry run']);

    await Promise.all(nodes.ids.map((id) => nodes.stop(id, 'SIGKILL')));
    await Promise.all(nodes.ids.map((id) => nodes.adopt(id)));
    for (const id of nodes.ids) nodes.startByQuorate(id);
    await until(() => nodes.ids.every((id) => nodes.log(id).includes(BROKER_READY)), 'the brokers', TIMEOUT_MS);
    expect(await quorate('ready', '--timeout', '60', '-c', nodes.file(1))).toContain('is ready');
    await writeMessages(nodes.brokers, 'orders', ['on Quorate']);
    await expectMessages(nodes.brokers, 'orders', ['before the dry run', 'after the dry run', 'on Quorate']);
    expect(await quorate('topics', 'list', '-c', nodes.file(2))).toContain('orders');
  }, 900_000);

  test('a new node serves the new consumer protocol, starts with a failed disk, and takes a broker from ZooKeeper', async () => {
    const [controller = 0, port, otherPort] = await freePorts(3);
    const [first, second, fromZooKeeper] = [join(dir, 'disk-1'), join(dir, 'disk-2'), join(dir, 'old')];
    const brokers = [`127.0.0.1:${port}`];
    const file = writeLines('new.properties', [
      ...commonLines(controller),
      'process.roles=broker,controller',
      'node.id=1',
      `listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controller}`,
      `log.dirs=${first},${second}`,
    ]);
    await quorate('storage', 'format', '-t', CLUSTER, '-c', file);
    const node = await startNode(file);
    for (const topic of ['one', 'two']) {
      await createTopic(file, topic, 1);
      await writeMessages(brokers, topic, [`in ${topic}`]);
    }
    const consume = ['--bootstrap-server', ...brokers, '--topic', 'one', '--from-beginning', '--max-messages', '1'];
    const newProtocol = ['--command-property', 'group.protocol=consumer', '--timeout-ms', `${TIMEOUT_MS}`];
    const consumer = 'org.apache.kafka.tools.consumer.ConsoleConsumer';
    expect(await kafkaTool(KAFKA_VERSION, consumer, ...consume, ...newProtocol)).toContain('in one');
    await stop(node, 'SIGTERM');

    const [kept = '', lost] = existsSync(join(first, 'one-0')) ? ['one', 'two'] : ['two', 'one'];
    expect(existsSync(join(second, `${lost}-0`))).toBe(true);
    // Reading a directory fails with an I/O error, even for root.
    rmSync(join(second, 'meta.properties'));
    mkdirSync(join(second, 'meta.properties'));
    await startNode(file);
    await writeMessages(brokers, kept, ['with one disk']);

    mkdirSync(fromZooKeeper);
    writeLines('old/meta.properties', ['version=0', 'broker.id=0', `cluster.id=${CLUSTER}`]);
    const old = writeLines('old.properties', [
      ...commonLines(controller),
      'process.roles=broker',
      'node.id=0',
      `listeners=PLAINTEXT://127.0.0.1:${otherPort}`,
      `log.dirs=${fromZooKeeper}`,
    ]);
    await startNode(old);
    await createTopic(file, 'old', 0);
    await writeMessages(brokers, 'old', ['from ZooKeeper']);
    expect(await quorate('storage', 'info', '-c', old)).toContain('version=0');
  }, 900_000);

  test.each([
    ['storage format --ignore-formatted', 'broker,controller', ['storage', 'format', '-g', '-t', CLUSTER, '-c']],
    ['adopt', 'controller', ['adopt']],
  ])(
    '%s keeps the users with which Kafka 3.9 has formatted a node',
    async (_name, roles, command) => {
      const [controller = 0, port] = await freePorts(2);
      const file = writeLines(`users-${controller}.properties`, [
        ...commonLines(controller),
        `process.roles=${roles}`,
        'node.id=1',
        `listeners=${roles === 'controller' ? '' : `PLAINTEXT://127.0.0.1:${port},`}CONTROLLER://127.0.0.1:${controller}`,
        `log.dirs=${join(dir, `users-${controller}`)}`,
      ]);
      const user = 'SCRAM-SHA-512=[name=alice,password=secret]';
      await kafkaTool('3.9.2', 'kafka.tools.StorageTool', 'format', '-t', CLUSTER, '-c', file, '--add-scram', user);
      await quorate(...command, file);
      start('controller', file);
      await until(() => readFileSync(`${file}.log`, 'utf8').includes('active-controller'), 'the election', TIMEOUT_MS);
      expect(await quorate('users', 'list', '-c', file)).toContain('alice');
    },
    300_000,
  );
});
