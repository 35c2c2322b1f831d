/** Moves on real brokers that meet busy producers, other tools, and a broker that is down. */
import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MoveJobDescription, PartitionDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { run, runJson } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { readMessages, writeMessages } from './messages.ts';

const REASSIGN_TOOL = 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand';
const LISTS = 'leader.replication.throttled.replicas,follower.replication.throttled.replicas';
/** A throttle lets a whole fetch through, so these must be small. */
const properties = [
  'replica.fetch.max.bytes=65536',
  'replica.fetch.response.max.bytes=65536',
  'offsets.topic.num.partitions=1',
  'offsets.topic.replication.factor=1',
];

describe.skipIf(kafkaProblem() !== null)('hindered moves with real brokers', { timeout: 200_000 }, () => {
  let cluster: KafkaProcesses;
  const onCluster = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
  const job = (): Promise<MoveJobDescription> => runJson(onCluster('jobs describe'));
  const partitionsOf = async (topic: string): Promise<readonly PartitionDescription[]> =>
    (await cluster.describeTopics([topic])).flatMap(({ partitions }) => partitions);
  const write = (topic: string, count: number, partitions = 1): Promise<void> => {
    const values = Array.from({ length: count }, () => randomBytes(16 * 1024).toString('hex'));
    return writeMessages(cluster.brokers, topic, values, partitions);
  };
  const kafkaTool = (action: string, file: string): Promise<string> =>
    cluster.tool(REASSIGN_TOOL, ['--bootstrap-server', cluster.bootstrap, action, '--reassignment-json-file', file]);

  function planFile(partitions: readonly object[]): string {
    const file = join(cluster.dir, 'plan.json');
    writeFileSync(file, JSON.stringify({ version: 1, partitions }));
    return file;
  }

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1);
    await Promise.all([101, 102, 103].map((id) => cluster.startBroker(id, { properties, logDirs: 2 })));
  }, 200_000);
  afterAll(() => cluster?.destroy());

  test('a job keeps its throttle, takes a new one, and is stopped by reassign cancel', async () => {
    await quorate(...onCluster('topics create --topic busy --replica-assignment 101:102'));
    await write('busy', 24);
    await write('busy', 24);
    await quorate(...onCluster('topics alter --topic busy --replication-factor 3 --throttle 2KiB --no-follow'));
    await until(async () => (await partitionsOf('busy'))[0]?.addingReplicas.length === 1, 'the move to begin', 60_000);
    await quorate(...onCluster('jobs throttle 1 4KiB'));

    await quorate(...onCluster(`configs alter --topic busy --delete-config ${LISTS}`));
    const isThrottled = async (): Promise<boolean> =>
      (await quorate(...onCluster('partitions explain busy-0'))).includes('broker 103 receives at most 4.0 KiB/s');
    await until(isThrottled, 'the job to set its lists again', 60_000);

    const { code, stderr } = await run(onCluster('partitions reassign cancel --all --yes'));
    expect([code, stderr]).toEqual([0, expect.stringContaining('Job 1 was cancelled.')]);
    expect(await partitionsOf('busy')).toMatchObject([{ replicas: [101, 102] }]);
    await quorate(...onCluster('topics delete --topic busy --yes'));
  });

  test('a job ends though producers write more than its throttle', async () => {
    await quorate(...onCluster('topics create --topic hot --replica-assignment 101:102'));
    await write('hot', 12);
    await quorate(...onCluster('topics alter --topic hot --replication-factor 3 --throttle 32KiB --no-follow'));
    const hasEnded = async (): Promise<boolean> => {
      await write('hot', 2);
      return (await job()).state === 'COMPLETED';
    };
    await until(hasEnded, 'the job to complete', 150_000);
    expect(await quorate(...onCluster('configs describe --entity-type brokers'))).not.toContain('throttled');
    await quorate(...onCluster('topics delete --topic hot --yes'));
  });

  test("Kafka's tool cancels a job with its reassignments", async () => {
    await quorate(...onCluster(`topics create --topic wide --replica-assignment ${Array(8).fill(101).join()}`));
    await write('wide', 8 * 24, 8);
    await quorate(...onCluster('topics alter --topic wide --replication-factor 2 --throttle 1KiB --no-follow'));
    const isMoving = async (): Promise<boolean> =>
      (await partitionsOf('wide')).some(({ addingReplicas }) => addingReplicas.length > 0);
    await until(isMoving, 'the moves to begin', 60_000);
    const all = Array.from({ length: 8 }, (_, partition) => ({ topic: 'wide', partition, replicas: [101] }));
    expect(await kafkaTool('--cancel', planFile(all))).toContain('Successfully cancelled');
    await until(async () => (await job()).state === 'CANCELLED', 'the job to end', 60_000);
    expect(await isMoving()).toBe(false);
    await quorate(...onCluster('topics delete --topic wide --yes'));
  });

  test("a move between disks is rejected, and Kafka's tool carries it out", async () => {
    await quorate(...onCluster('topics create --topic disk --replica-assignment 103'));
    await write('disk', 1);
    const dirs = ['0', '1'].map((name) => join(cluster.dir, 'broker-103', name));
    const other = dirs.find((dir) => !existsSync(join(dir, 'disk-0'))) ?? '';
    const file = planFile([{ topic: 'disk', partition: 0, replicas: [103], log_dirs: [other] }]);
    for (const verb of ['execute', 'verify']) {
      const outcome = await run(onCluster(`partitions reassign ${verb} --reassignment-json-file ${file}`));
      expect(outcome).toMatchObject({ code: 2, stderr: expect.stringContaining('kafka-reassign-partitions') });
    }
    await kafkaTool('--execute', file);
    await until(async () => existsSync(join(other, 'disk-0')), 'the replica to move', 60_000);
  });

  test('a broker is emptied while its partition keeps a replica on a dead one', async () => {
    await quorate(...onCluster('topics create --topic kept --replica-assignment 101:102'));
    await writeMessages(cluster.brokers, 'kept', ['before']);
    await cluster.kill('broker-102');
    await until(async () => (await partitionsOf('kept'))[0]?.isr.length === 1, 'broker 102 to be fenced', 60_000);
    await quorate(...onCluster('brokers decommission 101 --no-follow'));
    await until(async () => (await job()).state === 'COMPLETED', 'the job to complete', 60_000);
    expect(await partitionsOf('kept')).toMatchObject([{ replicas: [103, 102], isr: [103], leader: 103 }]);
    const living = cluster.brokers.slice(-1);
    await writeMessages(living, 'kept', ['after']);
    expect(await readMessages(living, ['kept'])).toEqual(new Set(['before', 'after']));
  });
});
