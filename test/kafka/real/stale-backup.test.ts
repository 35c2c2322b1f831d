/** All controllers are lost, and the only backup is older than a change of an ISR and a move. */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { PartitionDescription, PartitionExplanation } from '../../../src/schema/commands/commands.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { readMessages, writeMessages } from './messages.ts';

const WAIT_MS = 180_000;
const [FIRST, SECOND] = [101, 102];
const JAAS =
  'org.apache.kafka.common.security.plain.PlainLoginModule required username="kafka" password="pw" user_kafka="pw";';
/** The brokers log in to each other, and the controller takes that login from its own file. */
const LOGIN = [
  'inter.broker.listener.name=INNER',
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,INNER:SASL_PLAINTEXT',
  'sasl.mechanism.inter.broker.protocol=PLAIN',
  'listener.name.inner.sasl.enabled.mechanisms=PLAIN',
  `listener.name.inner.plain.sasl.jaas.config=${JAAS}`,
];
const properties = [...LOGIN, 'offsets.topic.replication.factor=1'];

describe.skipIf(kafkaProblem() !== null)('a restore from a stale backup', () => {
  let cluster: KafkaProcesses;
  const acknowledged: string[] = [];

  const address = (): string[] => ['--bootstrap-server', cluster.controllers];
  const ask = (...args: string[]): Promise<string> => quorate(...args, ...address());
  const start = async (id: number): Promise<void> => {
    const listeners = (await freePorts(1)).map((port) => `INNER://127.0.0.1:${port}`);
    await cluster.startBroker(id, { listeners, properties, ...(id === SECOND && { version: '3.9.2' }) });
  };
  const write = async (topic: string, count: number): Promise<void> => {
    const values = Array.from({ length: count }, (_, index) => `${topic}-${acknowledged.length + index}`);
    await writeMessages(cluster.bootstrap.split(','), topic, values);
    acknowledged.push(...values);
  };
  const untilPartition = (topic: string, what: string, holds: (partition: PartitionDescription) => boolean) =>
    until(async () => (await cluster.describeTopics([topic]))[0]?.partitions.every(holds) === true, what, WAIT_MS);
  const explain = async (name: string, ...flags: string[]): Promise<PartitionExplanation> =>
    JSON.parse(await ask('partitions', 'explain', name, '--json', ...flags));

  async function loseControllerAndRestore(backup: string): Promise<void> {
    await cluster.kill('controller-1');
    rmSync(join(cluster.dir, 'controller-1'), { recursive: true });
    await quorate('snapshot', 'restore', backup, '-c', join(cluster.dir, 'controller-1.properties'));
    cluster.startController(1);
  }

  async function expectAllMessages(topics: string[]): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const read = await readMessages(cluster.bootstrap.split(','), topics);
      return acknowledged.every((value) => read.has(value));
    };
    await until(isComplete, `all ${acknowledged.length} acknowledged messages`, WAIT_MS);
  }

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1, LOGIN);
    await Promise.all([FIRST, SECOND].map(start));
  }, 300_000);
  afterAll(() => cluster?.destroy());

  test('loses no message when the stale replica starts first', async () => {
    await ask('topics', 'create', '--topic', 'shrunk', '--replica-assignment', `${SECOND}:${FIRST}`);
    await ask('topics', 'create', '--topic', 'moved', '--replica-assignment', `${SECOND}`);
    await write('shrunk', 100);
    await write('moved', 100);
    const backup = join(cluster.dir, 'backup-1');
    await ask('snapshot', 'save', backup);

    const move = { version: 1, partitions: [{ topic: 'moved', partition: 0, replicas: [FIRST] }] };
    const plan = cluster.writeFile('move.json', JSON.stringify(move));
    await ask('partitions', 'reassign', 'execute', '--reassignment-json-file', plan, '--yes');
    await untilPartition('moved', 'the move', ({ replicas }) => replicas.join() === `${FIRST}`);
    await cluster.kill(`broker-${SECOND}`, 'SIGTERM');
    await write('shrunk', 400);
    await write('moved', 400);
    await cluster.kill(`broker-${FIRST}`);

    await loseControllerAndRestore(backup);
    await start(SECOND);
    await until(async () => (await explain('shrunk-0')).replicas[0]?.logEnd !== undefined, 'a report', WAIT_MS);
    const waiting = await explain('shrunk-0');
    expect(waiting).toMatchObject({ state: 'offline', reason: expect.stringContaining(`waits for broker ${FIRST}`) });
    expect(waiting.replicas[0]?.logEnd).toEqual({ offset: 100, epoch: 0 });
    await start(FIRST);
    await untilPartition('shrunk', 'a full ISR', ({ isr }) => isr.length === 2);
    // Brokers do not report a log end while its leader epoch changes.
    await untilPartition('shrunk', 'the return of the leadership', ({ leader }) => leader === SECOND);
    await untilPartition('moved', 'the move back', ({ replicas }) => replicas.join() === `${SECOND}`);
    await expectAllMessages(['shrunk', 'moved']);

    const client = cluster.writeFile(
      'client.properties',
      `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${JAAS}\n`,
    );
    const flags = ['--json', '--broker-command-config', client, ...address()];
    const { stdout, stderr } = await run(['partitions', 'explain', 'shrunk-0', ...flags]);
    const { replicas }: PartitionExplanation = JSON.parse(stdout);
    expect(
      replicas.map(({ logEnd }) => logEnd?.offset),
      `${stderr}${stdout}`,
    ).toEqual([500, 500]);
  }, 600_000);

  test('lets running brokers take writes after a change of leader that the backup lacks', async () => {
    const backup = join(cluster.dir, 'backup-2');
    await ask('snapshot', 'save', backup);
    const [{ leader = -1 } = {}] = (await cluster.describeTopics(['shrunk']))[0]?.partitions ?? [];
    const replicas = leader === FIRST ? [SECOND, FIRST] : [FIRST, SECOND];
    const order = JSON.stringify({ version: 1, partitions: [{ topic: 'shrunk', partition: 0, replicas }] });
    const plan = cluster.writeFile('order.json', order);
    await ask('partitions', 'reassign', 'execute', '--reassignment-json-file', plan, '--yes');
    await ask('partitions', 'elect', '--type', 'preferred', '--topic', 'shrunk');
    await write('shrunk', 50);

    await loseControllerAndRestore(backup);
    await untilPartition('shrunk', 'a full ISR', ({ isr }) => isr.length === 2);
    await write('shrunk', 50);
    await expectAllMessages(['shrunk', 'moved']);
  }, 600_000);

  test('does not let a broker delete a topic that the backup lacks', async () => {
    const backup = join(cluster.dir, 'backup-3');
    await ask('snapshot', 'save', backup);
    await ask('topics', 'create', '--topic', 'later', '--replica-assignment', `${FIRST}`);
    await write('later', 10);
    const logs = (): string[] =>
      readdirSync(join(cluster.dir, `broker-${FIRST}`, '0')).filter((name) => name.startsWith('later-0'));

    await loseControllerAndRestore(backup);
    const isHeld = (): boolean => cluster.events('broker-held-back').some((line) => line.includes('delete later-0'));
    await until(isHeld, 'the broker to be held back', WAIT_MS);
    expect(logs()).toEqual(['later-0']);
    await cluster.kill(`broker-${FIRST}`);
    await start(FIRST);
    expect(logs()).toEqual([expect.stringMatching(/-stray$/)]);
    const { remarks } = JSON.parse((await run(['cluster', 'health', '--json', ...address()])).stdout);
    expect(remarks).toContainEqual(expect.stringMatching(`${FIRST}.* had newer metadata`));
  }, 600_000);
});
