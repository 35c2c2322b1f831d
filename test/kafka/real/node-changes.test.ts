/**
 * Adds a combined node, empties it under a throttle, and loses another for good, each as the manual says. Kafka's own
 * producers and a consumer group run meanwhile, and one topic has a single replica. The tests build on each other.
 */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../e2e/until.ts';
import { ChangingCluster, type NamedPartition } from './changing-cluster.ts';
import { LOAD_PARTITIONS, LoadProcess } from './load/load-process.ts';
import { readMessages, writeMessages } from './messages.ts';
import { PacedWriter } from './paced-writer.ts';

const MIB = 1024 * 1024;
const NEW_NODE = 4;
const TOPICS = {
  busy: { partitions: 12, factor: 2 },
  archive: { partitions: 12, factor: 3 },
  quiet: { partitions: 8, factor: 2 },
  scratch: { partitions: 4, factor: 1 },
};
const WRITE_RATE = 2 * MIB;
/** Every third partition gets four times as much. A new topic has the leaders of all these on one broker. */
const BUSY_RATES = Array.from({ length: 12 }, (_, partition) => ((partition % 3 === 0 ? 4 : 1) * WRITE_RATE) / 24);
/** A broker leads a quarter of this, and needs half as long to send it at half the rate. */
const BACKLOG_SECONDS = 110;
const WRITES_MEASURED_MS = 10_000;
const POLL_MS = 200;

/** A new replica. `bytes`: the size of the leader's log when the copy began. */
interface Copy {
  readonly from: number;
  readonly to: number;
  readonly bytes: number;
  readonly afterMs: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const mib = (bytes: number): string => (bytes / MIB).toFixed(2);
const firstValues = (topic: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${topic}-${at}`);

describe.skipIf(kafkaProblem() !== null)('a cluster of combined nodes under load', () => {
  let cluster: ChangingCluster;
  let group: LoadProcess;
  let writer: PacedWriter;

  beforeAll(async () => {
    cluster = await ChangingCluster.create();
    await cluster.format();
    await cluster.start();
    group = await LoadProcess.java(cluster.brokers.join(), ['linger.ms=100'], 'orders');
    for (const [name, { partitions, factor }] of Object.entries(TOPICS)) {
      await cluster.admin.createTopic({ name, partitions, replicationFactor: factor });
      await writeMessages(cluster.brokers, name, firstValues(name, partitions), partitions);
    }
    writer = await PacedWriter.start(cluster.brokers, 'busy', BUSY_RATES, BACKLOG_SECONDS);
    await group.execute('create', 'orders', LOAD_PARTITIONS);
    await group.execute('start');
    await group.execute('settle');
    expect(await group.execute('count', 0, LOAD_PARTITIONS)).toMatchObject({ failed: 0, unread: 0 });
    await writer.untilPaced();
  }, 300_000);

  afterAll(async () => {
    group?.stop();
    writer?.kill();
    await cluster?.destroy();
  });

  /** The bytes per second by which the logs of each broker grow: all of them, and those that it leads. */
  async function measureWrites(): Promise<Record<'all' | 'led', readonly number[]>> {
    const partitions = await cluster.partitions();
    const sizes = (holders: (partition: NamedPartition) => readonly number[]): number[] =>
      cluster.ids.map((id) =>
        sum(partitions.map((one) => (holders(one).includes(id) ? (cluster.logBytes(id, one.name) ?? 0) : 0))),
      );
    const sample = () => ({
      all: sizes(({ replicas }) => replicas),
      led: sizes(({ leader }) => [leader]),
      atMs: performance.now(),
    });
    const before = sample();
    await pause(WRITES_MEASURED_MS);
    const after = sample();
    const rates = (key: 'all' | 'led'): number[] =>
      after[key].map((bytes, at) => (1_000 * (bytes - (before[key][at] ?? 0))) / (after.atMs - before.atMs));
    return { all: rates('all'), led: rates('led') };
  }

  test('a new broker gets its share of the leaders of each topic, and of the bytes written', async () => {
    await cluster.add(NEW_NODE);
    await cluster.succeed('partitions rebalance --throttle 50MiB');

    const { all, led } = await measureWrites();
    console.log(`MiB/s written to each broker: ${all.map(mib).join(', ')}; as leader: ${led.map(mib).join(', ')}`);
    for (const rates of [all, led]) expect.soft(Math.min(...rates)).toBeGreaterThanOrEqual(0.8 * Math.max(...rates));
    const partitions = await cluster.partitions();
    for (const topic of new Set(partitions.map((one) => one.topic))) {
      const leaders = partitions.filter((one) => one.topic === topic).map(({ leader }) => leader);
      const counts = cluster.ids.map((id) => leaders.filter((leader) => leader === id).length);
      console.log(`Leaders of ${topic}: ${counts.join(', ')}`);
      expect.soft(Math.max(...counts), topic).toBeLessThanOrEqual(leaders.length / cluster.ids.length + 1);
    }
    expect(await cluster.succeed('partitions rebalance --dry-run')).toContain(
      'No move would make the brokers more even.',
    );
  });

  test("a decommission with half the producers' rate as its throttle ends, and copies at that rate", async () => {
    const throttle = WRITE_RATE / 2;
    const before = await cluster.partitions();
    const written = (): number =>
      sum(before.map(({ name }) => Math.max(...cluster.ids.map((id) => cluster.logBytes(id, name) ?? 0))));
    const [writtenBefore, startMs] = [written(), performance.now()];
    const command = cluster.launch(`brokers decommission ${NEW_NODE} --throttle ${throttle}`);
    const copies = new Map<string, Copy>();
    for (; !command.hasEnded; await pause(POLL_MS)) {
      for (const { name, leader: from, replicas } of before.filter((one) => !copies.has(one.name))) {
        const to = cluster.ids.find((id) => !replicas.includes(id) && cluster.logBytes(id, name) !== null);
        const afterMs = Math.round(performance.now() - startMs);
        if (to !== undefined) copies.set(name, { from, to, bytes: cluster.logBytes(from, name) ?? 0, afterMs });
      }
    }
    expect((await command.ended).code).toBe(0);

    const [job] = (await cluster.admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
    const seconds = ((job?.endTimestampMs ?? 0) - (job?.startTimestampMs ?? 0)) / 1_000;
    const ratesOf = (end: 'from' | 'to'): number[] =>
      cluster.ids.map((id) => sum([...copies.values()].map((copy) => (copy[end] === id ? copy.bytes : 0))) / seconds);
    const [sent, received] = [ratesOf('from'), ratesOf('to')];
    const writeRate = (1_000 * (written() - writtenBefore)) / (performance.now() - startMs);
    console.table(Object.fromEntries([...copies].filter(([, { bytes }]) => bytes > MIB)));
    console.log(`In ${seconds} s, under producers at ${mib(writeRate)} MiB/s, the copies gained these MiB/s.`);
    console.log(`By sender: ${sent.map(mib).join(', ')}; by receiver: ${received.map(mib).join(', ')}`);
    expect(seconds).toBeGreaterThan(60);
    expect(writeRate).toBeGreaterThan(0.95 * WRITE_RATE);
    // The throttle holds for each broker, so the one with the most to send or to receive sets the time of the job.
    expect(Math.max(...sent, ...received) / throttle).toSatisfy((part: number) => part >= 0.8 && part <= 1.2);
    expect((await cluster.partitions()).flatMap(({ replicas }) => replicas)).not.toContain(NEW_NODE);
  });

  test('the messages lead from a lost voter with the only replica of a partition to a healthy cluster', async () => {
    await cluster.succeed(`brokers recommission ${NEW_NODE}`);
    const { leaderId } = await cluster.admin.describeQuorum();
    const lostId = leaderId === NEW_NODE ? 1 : leaderId;
    const before = await cluster.partitions();
    const lost = before.filter(({ replicas }) => replicas.join() === `${lostId}`).map(({ name }) => name);
    expect(lost).not.toEqual([]);
    await cluster.nodes.stop(lostId, 'SIGKILL');
    const remove = `cluster remove-node ${lostId}`;
    const advice = `broker ${lostId} is away: start it unless it is starting, or if it is gone for good, run: quorate ${remove}`;
    await until(async () => (await cluster.run('cluster health')).stdout.includes(advice), 'the advice');
    rmSync(cluster.logDir(lostId), { recursive: true });

    const killed = cluster.launch(`${remove} --throttle 1MiB`);
    await killed.prints(/Job \d+: \d+ of/);
    await killed.stop('SIGKILL');
    const again = cluster.launch(remove);
    await again.prints(/Wait for job \d+/);
    await cluster.succeed(`jobs throttle ${/Wait for job (\d+)/.exec(again.stderr)?.[1]} none`);
    expect((await again.ended).code).toBe(10);
    const unrepaired = async (): Promise<readonly string[]> => {
      const factors = new Map(before.map(({ name, replicas }) => [name, replicas.length]));
      const isRepaired = ({ name, replicas, isr }: NamedPartition): boolean =>
        !replicas.includes(lostId) && isr.length === factors.get(name);
      return (await cluster.partitions()).filter((one) => !isRepaired(one)).map(({ name }) => name);
    };
    expect(await unrepaired()).toEqual(lost);

    for (const [, giveUp] of again.stdout.matchAll(/quorate (partitions give-up [\w-]+)/g))
      await cluster.succeed(`${giveUp} --yes`);
    expect(again.stdout).toContain('run the command again');
    expect(await cluster.succeed(remove)).toContain('take its address out of the files of the other nodes');
    cluster.forget(lostId);
    expect(await cluster.succeed('cluster health --wait 60')).toContain('3 registered, 0 fenced');
    expect(await unrepaired()).toEqual([]);
    expect((await cluster.admin.describeQuorum()).voters.map(({ id }) => id).sort()).toEqual(cluster.ids);

    const { partitions } = TOPICS.scratch;
    const kept = firstValues('scratch', partitions).filter((name) => !lost.includes(name));
    await writeMessages(cluster.brokers, 'scratch', firstValues('later', partitions), partitions);
    expect(await readMessages(cluster.brokers, ['scratch'])).toEqual(
      new Set([...kept, ...firstValues('later', partitions)]),
    );
  });

  test('no send to a replicated topic has failed, and the group has read every message', async () => {
    const { longestAckMs } = await group.execute('settle');
    const [busy, orders] = [await writer.finish(), await group.execute('verify')];
    const read = await group.execute('count', 0, (await group.execute('progress')).sent);
    console.log({ busy, orders, read, longestAckMs });
    expect({ busy, orders, read }).toMatchObject({
      busy: { failed: 0 },
      orders: { lost: 0, failed: 0 },
      read: { unread: 0 },
    });
  });
});
