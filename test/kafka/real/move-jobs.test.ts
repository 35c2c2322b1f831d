/**
 * Grows, shrinks and heals a cluster of real brokers through fail-overs, while Kafka's own producer writes with
 * acks=all.
 */
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { Program, runJson } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { LoadProcess, LOAD_PARTITIONS as PARTITIONS } from './load/load-process.ts';
import { writeMessages } from './messages.ts';

const KIB = 1024;
/** The replication factor of each topic. `bulk` has most of the bytes, and the others have a producer. */
const FACTORS = { pairs: 2, triples: 3, bulk: 2 };
/** A quarter of the 84 replicas, less three that may be of `__consumer_offsets`. */
const MIN_SHARE = 18;
/** A throttle lets a whole fetch through, so these must be small beside the rate. */
const properties = ['min.insync.replicas=2', 'replica.fetch.max.bytes=65536', 'replica.fetch.response.max.bytes=65536'];

describe.skipIf(kafkaProblem() !== null)('move jobs with real brokers', { timeout: 400_000 }, () => {
  let cluster: KafkaProcesses;
  const loads: LoadProcess[] = [];
  const onCluster = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
  const partitions = async () => (await cluster.describeTopics(Object.keys(FACTORS))).flatMap((one) => one.partitions);
  const replicasOn = async (id: number): Promise<number> =>
    (await partitions()).filter(({ replicas }) => replicas.includes(id)).length;

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, ['min.insync.replicas=2']);
    await Promise.all([101, 102, 103].map((id) => cluster.startBroker(id, { properties })));
    for (const [topic, factor] of Object.entries(FACTORS))
      await quorate(
        ...onCluster(`topics create --topic ${topic} --partitions ${PARTITIONS} --replication-factor ${factor}`),
      );
    const values = Array.from({ length: 4 * PARTITIONS }, () => randomBytes(32 * KIB).toString('hex'));
    for (let round = 0; round < 16; round++)
      await writeMessages(cluster.bootstrap.split(','), 'bulk', values, PARTITIONS);
    for (const topic of ['pairs', 'triples']) loads.push(await LoadProcess.java(cluster.bootstrap, [], topic));
    await Promise.all(loads.map((load) => load.execute('start')));
    await Promise.all(loads.map((load) => load.execute('settle')));
  }, 400_000);
  afterAll(async () => {
    for (const load of loads) load.stop();
    await cluster?.destroy();
  });

  /**
   * Runs the command to its end, and kills the active controller while it copies. Checks the rate of each of
   * `receivers`.
   */
  async function throughFailOver(line: string, throttle: number, receivers: number): Promise<void> {
    const command = Program.quorate(onCluster(`${line} --throttle ${throttle}`));
    onTestFinished(() => command.signal('SIGKILL'));
    await command.prints(/MiB of .*\/s, about .* left/);
    const active = await cluster.activeController();
    await cluster.kill(`controller-${active}`);
    expect(await runJson(onCluster('jobs describe'))).toMatchObject({ state: 'RUNNING' });
    cluster.startController(active);
    expect((await command.ended).code, command.stderr + command.stdout).toBe(0);

    const job = await runJson<MoveJobDescription>(onCluster('jobs describe'));
    const rate = (1_000 * job.completedBytes) / (job.endTimestampMs - job.startTimestampMs) / receivers;
    console.log(
      `${command.stderr}${command.stdout}Measured: ${Math.round(rate / KIB)} KiB/s for each receiving broker`,
    );
    expect(job.completedBytes).toBeGreaterThan(20 * KIB * KIB);
    expect(rate).toBeLessThan(1.15 * throttle);
    for (const type of ['topics', 'brokers'])
      expect(await quorate(...onCluster(`configs describe --entity-type ${type}`))).not.toContain('throttled');
  }

  test('a fourth broker gets its share with one command', async () => {
    await cluster.startBroker(104, { properties });
    await throughFailOver('partitions rebalance', 768 * KIB, 1);
    expect(await replicasOn(104)).toBeGreaterThanOrEqual(MIN_SHARE);
  });

  test('another broker is emptied with one command', async () => {
    await throughFailOver('brokers decommission 101', 256 * KIB, 3);
    expect(await replicasOn(101)).toBe(0);
  });

  test('with healing on, the partitions of a broker that is killed for good get their replicas back', async () => {
    await quorate(...onCluster('brokers recommission 101'));
    vi.stubEnv('QUORATE_HEALING_ENABLED', 'true').stubEnv('QUORATE_HEALING_DELAY_MS', '5000');
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const id of cluster.controllerIds) await cluster.kill(`controller-${id}`, 'SIGTERM');
    for (const id of cluster.controllerIds) cluster.startController(id);
    await until(async () => (await replicasOn(101)) >= MIN_SHARE, 'the empty broker to get its share', 120_000);
    // A move that needs a dead broker would wait for it for minutes, and healing runs one job at a time.
    await quorate(...onCluster('jobs follow'));

    await cluster.kill('broker-103');
    const isWhole = async (): Promise<boolean> =>
      (await partitions()).every(({ replicas, isr }) => !replicas.includes(103) && isr.length === replicas.length);
    await until(isWhole, 'all replicas to be in sync on the other brokers', 180_000);
    expect((await partitions()).flatMap(({ replicas }) => replicas)).toHaveLength(84);
    console.log(await quorate(...onCluster('jobs list')));
  });

  test('no acknowledged message is lost', async () => {
    for (const load of loads) {
      await load.execute('settle');
      const { acknowledged, lost, failed } = await load.execute('verify');
      console.log(`Acknowledged: ${acknowledged}, lost: ${lost}, failed: ${failed}`);
      expect(acknowledged).toBeGreaterThan(1_000);
      expect(lost).toBe(0);
    }
  });
});
