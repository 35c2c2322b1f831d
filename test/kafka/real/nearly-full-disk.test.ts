/** Three real brokers of two releases on small disks, one of which becomes nearly full. */
import { randomBytes } from 'node:crypto';
import { statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { run, runJson } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { writeMessages } from './messages.ts';
import { mountSmallDisks } from './small-disks.ts';

const MIB = 1024 * 1024;
const DISK_MIB = 50;
const [FULL, OLD] = [101, 102];
const BROKERS = [FULL, OLD, 103];
/** Each partition has one replica of 2 MiB. */
const ASSIGNMENT = [FULL, FULL, FULL, FULL, OLD, 103];
const WAIT_MS = 120_000;

test.skipIf(kafkaProblem() !== null)(
  'a nearly full disk is shown, gets no new partitions, and is relieved by healing',
  { timeout: 600_000 },
  async ({ skip }) => {
    const [httpPort] = await freePorts(1);
    vi.stubEnv('QUORATE_HEALING_ENABLED', 'true').stubEnv('QUORATE_HEALING_DELAY_MS', '1000');
    const cluster = await KafkaProcesses.start(1, [`quorate.http.listener=127.0.0.1:${httpPort}`]).finally(() =>
      vi.unstubAllEnvs(),
    );
    const diskOf = mountSmallDisks(cluster, BROKERS, DISK_MIB, skip);
    const onCluster = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
    const replicasOf = async (name: string): Promise<number[]> =>
      (await cluster.describeTopics([name])).flatMap(({ partitions }) => partitions.flatMap((one) => one.replicas));
    const metric = async (name: string, id: number): Promise<number> => {
      const text = await (await fetch(`http://127.0.0.1:${httpPort}/metrics`)).text();
      return Number(new RegExp(`^quorate_broker_disk_${name}\\{broker="${id}".*\\} (\\d+)$`, 'm').exec(text)?.[1]);
    };

    const properties = ['log.segment.delete.delay.ms=100', 'log.initial.task.delay.ms=100'];
    await Promise.all(
      BROKERS.map((id) => cluster.startBroker(id, { version: id === OLD ? '3.9.2' : KAFKA_VERSION, properties })),
    );
    await quorate(...onCluster('configs alter --broker-defaults --add-config quorate.healing.paused=true'));
    await quorate(...onCluster(`topics create --topic bulk --replica-assignment ${ASSIGNMENT.join()}`));
    const values = Array.from({ length: 2 * ASSIGNMENT.length }, () => randomBytes(MIB / 8).toString('hex'));
    await writeMessages(cluster.brokers, 'bulk', Array(ASSIGNMENT.length).fill('first'), ASSIGNMENT.length);
    for (let round = 0; round < 4; round++) await writeMessages(cluster.brokers, 'bulk', values, ASSIGNMENT.length);
    // 4 MiB stay free, which is 8%. So two replicas must leave for the goal of 15%.
    const { bavail, bsize } = statfsSync(diskOf(FULL));
    writeFileSync(join(diskOf(FULL), 'other-file'), Buffer.alloc(bavail * bsize - 4 * MIB));

    await until(async () => (await metric('nearly_full', FULL)) === 1, 'the metric of the nearly full disk', WAIT_MS);
    for (const id of BROKERS) {
      await until(async () => (await metric('size_bytes', id)) === DISK_MIB * MIB, `the size of disk ${id}`, WAIT_MS);
      expect(await metric('nearly_full', id)).toBe(Number(id === FULL));
    }
    const health = await run(onCluster('cluster health'));
    console.log(health.stdout, await quorate(...onCluster('brokers list')));
    expect(health.stdout).toMatch(/broker 101 is running out of disk space: .* MiB \([78]%\) free in .*, nearly full/);
    expect(health.code).toBe(0);

    await quorate(...onCluster('topics create --topic later --partitions 6 --replication-factor 2'));
    expect(new Set(await replicasOf('later'))).toEqual(new Set([OLD, 103]));

    await quorate(...onCluster('configs alter --broker-defaults --delete-config quorate.healing.paused'));
    await until(async () => (await metric('nearly_full', FULL)) === 0, 'healing to relieve the disk', WAIT_MS);
    const jobs = (): Promise<MoveJobDescription[]> => runJson(onCluster('jobs list'));
    await until(async () => (await jobs())[0]?.state === 'COMPLETED', 'the end of the job', WAIT_MS);
    expect(await jobs()).toMatchObject([{ reason: 'free disk space on broker 101', completedMoves: 2 }]);
    expect((await replicasOf('bulk')).filter((id) => id === FULL)).toHaveLength(2);
    expect((await run(onCluster('cluster health'))).stdout).not.toContain('disk space');
  },
);
