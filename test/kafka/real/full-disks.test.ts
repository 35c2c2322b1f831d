/** Three real brokers whose disks are 72% full. Neither a command nor healing may fill one of them. */
import { randomBytes } from 'node:crypto';
import { statfsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { run, runJson } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { writeMessages } from './messages.ts';
import { mountSmallDisks } from './small-disks.ts';

const KIB = 1024;
const DISK_MIB = 50;
const BROKERS = [101, 102, 103];
/** Each broker has 12 replicas of 3 MiB. So 9 MiB are left above the reserve, which is enough for two more. */
const PARTITIONS = 18;
const MESSAGES_PER_PARTITION = 12;
const PAIRS = ['101:102', '102:103', '103:101'];
const WAIT_MS = 180_000;

test.skipIf(kafkaProblem() !== null)(
  'a decommission that does not fit is rejected, and healing repairs only what fits',
  { timeout: 600_000 },
  async ({ skip }) => {
    vi.stubEnv('QUORATE_HEALING_ENABLED', 'true').stubEnv('QUORATE_HEALING_DELAY_MS', '3000');
    const cluster = await KafkaProcesses.start(1).finally(() => vi.unstubAllEnvs());
    const diskOf = mountSmallDisks(cluster, BROKERS, DISK_MIB, skip);
    const usedPercent = (id: number): number => {
      const { blocks, bavail } = statfsSync(diskOf(id));
      return Math.floor((100 * (blocks - bavail)) / blocks);
    };
    const onCluster = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
    const partitions = async () => (await cluster.describeTopics(['bulk'])).flatMap((topic) => topic.partitions);
    const jobs = (): Promise<MoveJobDescription[]> => runJson(onCluster('jobs list'));

    await Promise.all(BROKERS.map((id) => cluster.startBroker(id)));
    const assignment = Array.from({ length: PARTITIONS }, (_, partition) => PAIRS[partition % PAIRS.length]).join();
    await quorate(...onCluster(`topics create --topic bulk --replica-assignment ${assignment}`));
    const values = Array.from({ length: 3 * PARTITIONS }, () => randomBytes(128 * KIB).toString('hex'));
    await writeMessages(cluster.brokers, 'bulk', Array(PARTITIONS).fill('first'), PARTITIONS);
    for (let round = 0; round < MESSAGES_PER_PARTITION / 3; round++)
      await writeMessages(cluster.brokers, 'bulk', values, PARTITIONS);
    for (const id of BROKERS) expect(usedPercent(id)).toBeGreaterThanOrEqual(72);
    console.log(`Used at first: ${BROKERS.map(usedPercent).join('%, ')}%`);

    const rejected = await run(onCluster('brokers decommission 103 --yes'));
    console.log(rejected.stderr);
    expect(rejected.stderr).toMatch(
      /does not fit: broker 101 lacks \d.* MiB in .*, broker 102 lacks \d.* MiB in .*; free/,
    );
    expect([rejected.code === 0, await jobs()]).toEqual([false, []]);

    await cluster.kill('broker-103');
    let listed = '';
    const hasSettled = async (): Promise<boolean> => {
      listed = await quorate(...onCluster('jobs list'));
      return listed.includes('completed') && !listed.includes('running') && listed.includes('there is no space for');
    };
    await until(hasSettled, 'healing to repair what fits', WAIT_MS);
    console.log(`${listed}Used at last: ${[101, 102].map(usedPercent).join('%, ')}%`);
    expect(listed).toMatch(/no space for 8 partitions \(bulk-.*broker 101 lacks .* MiB in .*broker 102 lacks .* MiB/);
    expect(cluster.events('healing-waits').join()).toContain('there is no space for 8 partitions');

    const after = await partitions();
    expect(after.filter(({ leader }) => leader < 0)).toEqual([]);
    expect(after.filter(({ isr }) => isr.length === 2)).toHaveLength(PARTITIONS - 8);
    for (const id of [101, 102]) {
      expect(cluster.isRunning(`broker-${id}`)).toBe(true);
      expect(usedPercent(id)).toBeLessThan(90);
    }
    await writeMessages(cluster.brokers, 'bulk', Array(PARTITIONS).fill('last'), PARTITIONS);
  },
);
