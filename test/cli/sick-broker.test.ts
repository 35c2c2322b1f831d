/** What the commands say about a sick broker, with the real controller logic. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../src/base/brokers/early-gate.ts';
import { changeSettings, heartbeat } from '../controller/requests.ts';
import { blockedPortReports } from '../fixtures/sickness.ts';
import { QUORUM } from './fake-admin.ts';
import { KafkaWorld } from './kafka-world.ts';
import { createTopic } from './world-admin.ts';

const STEP_MS = 200;

/** Three combined nodes. The other nodes cannot reach broker 3 while `isBlocked`. */
class SickCluster extends KafkaWorld {
  isBlocked = true;

  constructor(reportOnly = false) {
    super({ sickBrokers: { enabled: true, reportOnly, stallMs: 1_200, endAfterMs: 0 } });
    const inStep = { lastFetchTimestampMs: 1, lastCaughtUpTimestampMs: 1, logEndOffset: QUORUM.highWatermark };
    const voters = QUORUM.voters.map((voter) => ({ ...voter, ...inStep }));
    this.describeQuorum = async () => ({ ...QUORUM, voters, observers: [] });
    this.settingsOf = () => ({ 'min.insync.replicas': '2' });
    this.reportMinimums(() => 2);
    changeSettings(this.world, { resourceType: 'BROKER', resourceName: '' }, { [EARLY_FAILOVER_TOPICS]: '*' });
    createTopic(this.world, 'orders', [
      [1, 2, 3],
      [3, 1, 2],
    ]);
  }

  pass(ms: number): this {
    const { world } = this;
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      world.nowMs += STEP_MS;
      const brokers = world.state.brokers.all();
      for (const { brokerId } of brokers) {
        world.run(heartbeat(world, brokerId));
        world.controller.noteFetch(brokerId, world.nowMs);
      }
      for (const report of blockedPortReports(brokers, 3, this.isBlocked ? world.nowMs : 0)) world.run(report);
      while (world.tick() !== null);
    }
    return this;
  }

  /** Each command with its exit code and output. */
  async transcript(...lines: readonly string[]): Promise<string> {
    const parts: string[] = [];
    for (const line of lines) {
      const { exitCode, out, err } = await this.run(line);
      parts.push(`$ quorate ${line}\n${out}${err}exit code ${exitCode}\n`);
    }
    return parts.join('\n');
  }
}

/** Run with REWRITE=1 to write the file again. */
function expectGolden(text: string, name: string): void {
  const file = new URL(`golden/${name}`, import.meta.url);
  if (process.env.REWRITE === '1') writeFileSync(file, text);
  expect(text).toBe(readFileSync(file, 'utf8'));
}

const STORY = [
  'cluster health',
  'cluster ok-to-stop --id 1',
  'cluster ok-to-stop --id 3',
  'brokers list',
  'brokers explain 3',
  'partitions explain orders-1',
  'partitions elect --type preferred --topic orders --partition 1',
  'brokers demote 1 --dry-run',
  'brokers promote 3 --dry-run',
];

test('all commands have the same story of a sidelined broker', async () => {
  const text = await new SickCluster().pass(2_000).transcript(...STORY, 'brokers describe 3');
  expectGolden(text, 'sidelined-broker.txt');
});

test('all commands warn of a sick broker that the controller only reports', async () => {
  const text = await new SickCluster(true).pass(2_000).transcript(...STORY);
  expectGolden(text, 'reported-broker.txt');
});

test('a healthy node may stop only when the broker has returned', async () => {
  const cluster = new SickCluster().pass(2_000);
  cluster.isBlocked = false;
  cluster.pass(2_000);
  expect(await cluster.run('cluster health')).toMatchObject({
    exitCode: 10,
    out: expect.stringContaining('broker 3 is recovering'),
  });
  expect(await cluster.run('cluster ok-to-stop --id 1')).toMatchObject({
    exitCode: 10,
    out: expect.stringContaining('quorate brokers promote 3'),
  });
  cluster.pass(5_000);
  for (const partition of [0, 1]) cluster.setIsr('orders', partition, [1, 2, 3]);
  expect((await cluster.run('cluster ok-to-stop --id 1')).exitCode).toBe(0);
});

test('the sick node may not stop if a partition needs it', async () => {
  const cluster = new SickCluster();
  createTopic(cluster.world, 'single', [[3]]);
  const { out } = await cluster.pass(2_000).run('cluster ok-to-stop --id 3 -o json');
  expect(JSON.parse(out)).toMatchObject({ okToStop: false, problems: [{ code: 'offline-partitions' }] });
});

test('a demotion must leave a broker that is not sick', async () => {
  const { exitCode, err } = await new SickCluster(true).pass(2_000).run('brokers demote 1 2 --dry-run');
  expect(exitCode).not.toBe(0);
  expect(err).toContain('all other brokers that serve are sick (3)');
});
