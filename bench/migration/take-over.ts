/**
 * Measures how long changes of metadata wait when Quorate takes over a large cluster. One real broker follows the
 * metadata, and forwards the changes. The partitions are on brokers without processes.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { ZERO_UUID } from '../../src/base/uuid.ts';
import type { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { MigratingCluster, RARE_SNAPSHOTS } from '../../test/kafka/real/migrating-cluster.ts';
import { RollingMigration } from '../../test/kafka/real/rolling-migration.ts';
import { connectTo, PAPER_BROKER_IDS, PaperBrokers } from './paper-brokers.ts';

export const PARTITIONS = 100_000;
/** Kafka writes at most 10,000 records for one request. */
const TOPIC_PARTITIONS = 5_000;
const REAL_BROKER = 101;
const PAUSE_MS = 50;
const TOPIC_ALREADY_EXISTS = 36;

export interface Waits {
  readonly acknowledgedMs: number;
  readonly visibleMs: number;
}

export async function measureTakeOver(): Promise<Waits> {
  const cluster = await MigratingCluster.start({
    quorum: 'dynamic',
    separateBrokers: 1,
    heap: '1g',
    // All partitions are then in the log after the newest snapshot, which is the most to convert.
    lines: [RARE_SNAPSHOTS],
  });
  const ended = new AbortController();
  try {
    const brokers = await PaperBrokers.register(cluster.controllers.split(','), ended.signal);
    const broker = await connectTo(cluster.address(REAL_BROKER, 'broker'), ended.signal);
    for (let n = 0; n < PARTITIONS / TOPIC_PARTITIONS; n++) await createTopic(broker, `large-${n}`, TOPIC_PARTITIONS);
    return await Promise.race([migrateWhileCreating(cluster, broker), brokers.failed]);
  } finally {
    ended.abort();
    await cluster.destroy();
  }
}

async function migrateWhileCreating(cluster: MigratingCluster, broker: OutgoingConnection): Promise<Waits> {
  const steps = new RollingMigration(cluster);
  const leader = await cluster.leader();
  for (const id of cluster.voterIds.filter((each) => each !== leader)) await steps.migrateNode(id);
  await steps.untilMayStop(leader);
  let hasMigrated = false;
  const adoptLast = async (): Promise<void> => {
    await steps.migrateNode(leader);
    await steps.untilMigrated();
    hasMigrated = true;
  };
  const create = async (): Promise<Waits> => {
    const waits: Waits[] = [];
    while (!hasMigrated) {
      waits.push(await createTopic(broker, `small-${waits.length}`, 1));
      await sleep(PAUSE_MS);
    }
    const longest = (key: keyof Waits): number => Math.max(...waits.map((each) => each[key]));
    return { acknowledgedMs: longest('acknowledgedMs'), visibleMs: longest('visibleMs') };
  };
  return (await Promise.all([create(), adoptLast()]))[0];
}

/** Creates a topic through the broker, and waits until that broker knows it. */
async function createTopic(broker: OutgoingConnection, name: string, partitions: number): Promise<Waits> {
  const started = performance.now();
  const assignments = Array.from({ length: partitions }, (_, partitionIndex) => ({
    partitionIndex,
    brokerIds: PAPER_BROKER_IDS,
  }));
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  const [result] = (await broker.request('CreateTopics', { topics })).topics;
  // The broker repeats a request whose response was lost.
  if (result?.errorCode !== 0 && result?.errorCode !== TOPIC_ALREADY_EXISTS)
    throw new Error(`${name} was not created: error ${result?.errorCode}, ${result?.errorMessage}`);
  const acknowledgedMs = performance.now() - started;
  const query = { topics: [{ topicId: ZERO_UUID, name }], allowAutoTopicCreation: false };
  while ((await broker.request('Metadata', query)).topics[0]?.errorCode !== 0) await sleep(PAUSE_MS);
  return { acknowledgedMs, visibleMs: performance.now() - started };
}
