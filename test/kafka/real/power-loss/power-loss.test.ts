/**
 * Three combined nodes lose power under load, again and again: all processes are killed, and the logs of the messages
 * are cut at random. Each test prints a line for each loss, with the figures of docs/performance.md.
 *
 * To run a piece, choose a test with `-t`, and set POWER_LOSSES (default: 10 in each test) and POWER_SEED (default: 1).
 */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../../../src/base/random.ts';
import { KAFKA_VERSION, kafkaClassPath, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { shuffled } from '../../../sim/world/random-streams.ts';
import { ClientProcess } from '../load/client-process.ts';
import { MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from '../migrating-cluster.ts';
import { ReplicaFile } from './replica-files.ts';

const LOSSES = Number(process.env.POWER_LOSSES ?? 10);
const SEED = Number(process.env.POWER_SEED ?? 1);
const TOPIC = 'orders';
const PARTITIONS = 12;
const QUICK_START = { KAFKA_OPTS: '-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote' };
const SHAPE = { quorum: 'static', lines: [RARE_SNAPSHOTS], variables: QUICK_START } as const;
const FORMATS = [
  { name: 'with ELR', releaseVersion: '4.4' },
  { name: 'without ELR', releaseVersion: '3.9-IV0' },
];

interface Responses {
  /** Waits until every broker responds to clients. */
  readonly awaitBrokers: null;
  readonly create: null;
  /** Waits until every partition has a leader that responds. */
  readonly awaitLeaders: null;
  /** Starts a producer with acks=all, and waits until every partition has acknowledged some messages. */
  readonly write: null;
  /** Stops the producer, and returns the numbers of all messages that were ever acknowledged. */
  readonly stop: readonly number[];
  /** Returns the numbers of all messages in the topic. */
  readonly read: readonly number[];
}

/** The counts are of acknowledged messages. */
interface Loss {
  /** Some disks still had them, and others did not. */
  readonly onSomeDisks: number;
  /** A disk still had them, but they were not read. */
  readonly lost: number;
  /** From the start of the nodes until all brokers responded, and from then until all partitions had leaders. */
  readonly brokersMs: number;
  readonly leadersMs: number;
}

describe.skipIf(kafkaProblem() !== null).each(FORMATS)('losses of power $name', ({ releaseVersion }) => {
  const timeout = (LOSSES + 1) * STEP_MS;

  test('on Quorate lose no acknowledged message that a disk still has', { timeout }, async () => {
    const cluster = await MigratingCluster.format({ ...SHAPE, releaseVersion });
    for (const id of cluster.ids) cluster.launchQuorate(id);
    const losses = await losePower(cluster, (id) => cluster.launchQuorate(id));
    expect(losses.filter(({ lost }) => lost > 0)).toEqual([]);
    expect(losses.some(({ onSomeDisks }) => onSomeDisks > 0)).toBe(true);
    await cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(1));
  });

  test("on Kafka's controllers lose such messages", { timeout }, async () => {
    const cluster = await MigratingCluster.start({ ...SHAPE, releaseVersion });
    const losses = await losePower(cluster, (id) => cluster.launchKafka(id));
    expect(losses.some(({ lost }) => lost > 0)).toBe(true);
  });
});

async function losePower(cluster: MigratingCluster, launch: (id: number) => void): Promise<readonly Loss[]> {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') for (const id of cluster.ids) console.error(cluster.logTail(id));
    await cluster.destroy();
  });
  const client = await startClient(cluster);
  const random = new SeededRandom(SEED, 'power');
  const files = cluster.ids.flatMap((id) =>
    Array.from({ length: PARTITIONS }, (_, partition) => new ReplicaFile(cluster.logDir(id), TOPIC, partition)),
  );
  for (const command of ['awaitBrokers', 'create', 'awaitLeaders', 'write'] as const) await client.execute(command);
  const losses: Loss[] = [];
  while (losses.length < LOSSES) {
    await Promise.all(cluster.ids.map((id) => cluster.stop(id, 'SIGKILL')));
    const acknowledged = await client.execute('stop');
    const copies = new Map<number, number>();
    for (const file of files) {
      file.cutTail(random);
      for (const number of file.numbers()) copies.set(number, (copies.get(number) ?? 0) + 1);
    }
    for (const id of shuffled(random, cluster.ids)) launch(id);
    const brokersMs = await durationOf(client.execute('awaitBrokers'));
    const leadersMs = await durationOf(client.execute('awaitLeaders'));
    // After a new acknowledgement, the high watermark is beyond all earlier messages.
    await client.execute('write');
    const read = new Set(await client.execute('read'));
    const onDisk = acknowledged.filter((number) => copies.has(number));
    const onSomeDisks = onDisk.filter((number) => copies.get(number) !== cluster.ids.length).length;
    const loss = { onSomeDisks, lost: onDisk.filter((number) => !read.has(number)).length, brokersMs, leadersMs };
    losses.push(loss);
    console.log(`loss ${losses.length}: ${JSON.stringify(loss)}`);
  }
  return losses;
}

async function startClient({ brokers }: MigratingCluster): Promise<ClientProcess<Responses>> {
  const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];
  const source = join(process.cwd(), 'test', 'kafka', 'real', 'power-loss', 'Client.java');
  const java = ['java', ...flags, '-cp', await kafkaClassPath(KAFKA_VERSION), source];
  const client = new ClientProcess<Responses>('java', [...java, brokers, TOPIC, `${PARTITIONS}`]);
  onTestFinished(() => client.stop());
  return client;
}

async function durationOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work;
  return Math.round(performance.now() - startMs);
}
