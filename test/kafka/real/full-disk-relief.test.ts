/** A real broker pauses retention for a replica while it copies it. So a job can fill the disk that it relieves. */
import { statfsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { hasEnded } from '../../../src/metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { run, runJson } from '../../e2e/program.ts';
import { pause, until } from '../../e2e/until.ts';
import { newProducer } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { mountSmallDisks } from './small-disks.ts';

const MIB = 1024 * 1024;
const DISK_MIB = 200;
const PARTITIONS = [0, 1, 2, 3, 4, 5];
const RETAINED_MIB = 30;
/** Each partition gets one such message in each interval, which makes 1.2 MiB/s in all. */
const VALUE = 'x'.repeat(MIB / 20);
const INTERVAL_MS = 250;
const WAIT_MS = 400_000;
const PROPERTIES = [
  'log.retention.check.interval.ms=1000',
  'log.segment.delete.delay.ms=2000',
  'log.initial.task.delay.ms=100',
];

function usedPercent(disk: string): number {
  const { bavail, blocks } = statfsSync(disk);
  return 100 - (100 * bavail) / blocks;
}

test.skipIf(kafkaProblem() !== null).for([
  [KAFKA_VERSION, '1MiB'],
  [KAFKA_VERSION, 'none'],
  ['3.9.2', '1MiB'],
  ['3.9.2', 'none'],
] as const)(
  'a broker of %s relieves a disk that retention holds at 93 percent, under writes and with the throttle %s',
  { timeout: 900_000 },
  async ([version, throttle], { skip }) => {
    const cluster = await KafkaProcesses.start(1, [], 'quorate', ['--release-version', version.slice(0, 3)]);
    const diskOf = mountSmallDisks(cluster, [101], DISK_MIB, skip, 2);
    // The first directory also has the broker's metadata.
    const [target, source] = [diskOf(101, 0), diskOf(101, 1)];
    await cluster.startBroker(101, { version, logDirs: 2, properties: PROPERTIES });
    const args = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
    const endOfJob = async (): Promise<MoveJobDescription | undefined> => {
      const newest = async (): Promise<MoveJobDescription | undefined> =>
        (await runJson<MoveJobDescription[]>(args('jobs list')))[0];
      const isOver = async (): Promise<boolean> => hasEnded((await newest()) ?? { state: 'RUNNING' });
      // Each look starts a process, so it pauses between them.
      await until(() => pause(2_000).then(isOver), 'the end of the job', WAIT_MS);
      return newest();
    };

    const configs = `--config segment.bytes=${MIB} --config retention.bytes=${RETAINED_MIB * MIB}`;
    await quorate(...args(`topics create --topic events --partitions 6 --replication-factor 1 ${configs}`));
    const producer = newProducer(cluster.brokers);
    const write = (count: number): Promise<unknown> => {
      const messages = PARTITIONS.flatMap((partition) =>
        Array.from({ length: count }, () => ({ topic: 'events', partition, value: VALUE })),
      );
      return producer.send({ messages, acks: -1 });
    };
    await until(() => write(1).then(Boolean), 'the first write', WAIT_MS);
    const partitions = PARTITIONS.map((partition) => ({
      topic: 'events',
      partition,
      replicas: [101],
      log_dirs: [source],
    }));
    const plan = cluster.writeFile('plan.json', JSON.stringify({ version: 1, partitions }));
    await quorate(...args(`partitions reassign execute --yes --reassignment-json-file ${plan}`));
    expect(await endOfJob()).toMatchObject({ state: 'COMPLETED' });
    for (let written = 0; written < RETAINED_MIB * MIB; written += 5 * VALUE.length) await write(5);

    let [isWriting, peakPercent] = [true, 0];
    const writing = (async (): Promise<void> => {
      while (isWriting) {
        await Promise.all([write(1), pause(INTERVAL_MS)]);
        peakPercent = Math.max(peakPercent, usedPercent(source), usedPercent(target));
      }
    })().then(
      () => null,
      (thrown: unknown) => thrown,
    );
    onTestFinished(async () => {
      isWriting = false;
      await writing;
      await producer.close();
    });
    await until(() => usedPercent(source) >= 92.5, 'a disk at 93 percent', WAIT_MS);

    const refused = await run(args('partitions rebalance --dry-run --throttle 100KiB'));
    console.log(refused.stderr);
    expect(refused.stderr).toMatch(/the throttle is too low .* use a throttle of at least \d+[KM]iB/s);
    // The job must keep the disk from filling by itself, so this plan measures nothing.
    const rate = throttle === 'none' ? '' : ` --throttle ${throttle}`;
    await quorate(...args(`partitions rebalance --yes --no-follow --measure 0${rate}`));
    expect(await endOfJob()).toMatchObject({ type: 'REBALANCE', state: 'COMPLETED', problems: [] });
    await until(() => Math.max(usedPercent(source), usedPercent(target)) < 65, 'retention on both disks', WAIT_MS);

    isWriting = false;
    expect(await writing).toBeNull();
    console.log(
      `the fullest disk had ${peakPercent.toFixed(1)}%, and the source has ${usedPercent(source).toFixed(1)}%`,
    );
    expect(peakPercent).toBeLessThan(99);
  },
);
