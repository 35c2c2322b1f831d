/** The alerts about the quorum and its machines. They need no Kafka. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AdminClient } from '../../../../src/client/admin-client.ts';
import { Cluster, STEADY_LEADER } from '../../../e2e/cluster.ts';
import { createTopic, PAPER_YAML, registerPaperBrokers } from '../../../e2e/paper-broker.ts';
import { run } from '../../../e2e/program.ts';
import { runCommand, tryCommand } from '../../../machines/command.ts';
import { isOnPath } from '../../../machines/requirements.ts';
import { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';

describe.skipIf(!['prometheus', 'strace'].every(isOnPath) || process.getuid?.() !== 0)('alerts fire and end', () => {
  let cluster: Cluster;
  let admin: AdminClient;
  let prometheus: RealPrometheus;
  let backups: string;
  const disks: string[] = [];

  beforeAll(async () => {
    backups = mkdtempSync(join(tmpdir(), 'quorate-backups-'));
    const yaml = [
      'log: {preallocateBytes: 64 KiB, snapshotIntervalMs: 3000}',
      'limits: {maxWaitingCommands: 100}',
      `backup: {dir: ${backups}, intervalMs: 20000}`,
    ].join('\n');
    const prepare = async (_: number, dir: string): Promise<readonly string[]> => {
      runCommand(['mount', '--mkdir', '-t', 'tmpfs', '-o', 'size=128m', 'tmpfs', dir]);
      disks.push(dir);
      return [];
    };
    cluster = await Cluster.create({ controllers: 3, http: true, yaml: PAPER_YAML + STEADY_LEADER + yaml, prepare });
    cluster.startAll();
    admin = cluster.admin();
    await registerPaperBrokers(admin, cluster.clusterId, 3);
    prometheus = await RealPrometheus.scraping(
      cluster.dir,
      cluster.ids.map((id) => cluster.url(id)),
    );
  }, 180_000);

  afterAll(async () => {
    await prometheus?.stop();
    for (const disk of disks) runCommand(['umount', '--lazy', disk]);
    await cluster?.destroy();
    rmSync(backups, { recursive: true });
  });

  const health = async (): Promise<string> => (await run(['cluster', 'health', '-c', cluster.config])).stdout;

  /** Repeats the work until the alerts have fired. */
  async function provoke(names: readonly string[], work: () => Promise<unknown>): Promise<void> {
    let isOver = false;
    const repeat = async (): Promise<void> => {
      while (!isOver) await work();
    };
    const fired = prometheus.untilFired(...names).finally(() => {
      isOver = true;
    });
    await Promise.all([fired, repeat()]);
  }

  test('for a stopped majority', async () => {
    const names = ['ControllerDown', 'MajorityDown', 'NoLeader', 'ActiveControllers'];
    await prometheus.untilQuiet(...names);
    for (const id of [2, 3]) await cluster.kill(id);
    await prometheus.untilFired(...names);
    for (const id of [2, 3]) cluster.start(id);
    await prometheus.untilQuiet(...names);
  });

  test('for a leader that changes often', async () => {
    await provoke(['LeaderChanges'], () => run(['quorum', 'transfer-leader', '-c', cluster.config]));
    await prometheus.untilQuiet('LeaderChanges');
  });

  test('for a full disk', async () => {
    const disk = cluster.controllerDir(((await cluster.activeController(admin)) % 3) + 1);
    await prometheus.untilQuiet('DiskSpaceLow', 'SnapshotsFail', 'DiskFull', 'ControllerBehind');
    expect(tryCommand(['dd', 'if=/dev/zero', `of=${disk}/filler`, 'bs=1M']).error).toContain('No space');
    await prometheus.untilFired('DiskSpaceLow', 'SnapshotsFail');
    for (let index = 0; index < 10; index++) await createTopic(admin, `topic-${index}`, 10_000, 3);
    await prometheus.untilFired('DiskFull', 'ControllerBehind');
    rmSync(`${disk}/filler`);
    await prometheus.untilQuiet('DiskSpaceLow', 'DiskFull', 'ControllerBehind');
  });

  test('for slow disks', async () => {
    await prometheus.untilQuiet('FlushSlow', 'CommitSlow');
    const calls = 'fsync,fdatasync,pwrite64,pwritev';
    const pids = cluster.ids.map((id) => cluster.pid(id)).join();
    const delay = spawn('strace', ['-f', '-p', pids, `--trace=${calls}`, `--inject=${calls}:delay_enter=300ms`], {
      stdio: 'ignore',
    });
    await provoke(['FlushSlow', 'CommitSlow'], () => admin.checkHealth()).finally(() => delay.kill());
    await prometheus.untilQuiet('FlushSlow', 'CommitSlow');
  });

  test('for a client that sends too much', async () => {
    await prometheus.untilQuiet('BoundReached', 'ControllerBusy');
    const flood = () => Promise.allSettled(Array.from({ length: 1_000 }, () => admin.checkHealth()));
    await provoke(['BoundReached', 'ControllerBusy'], flood);
    expect(await health()).toContain('waiting_commands');
    await prometheus.untilQuiet('BoundReached', 'ControllerBusy');
  });

  test('for backups whose directory is gone', async () => {
    await prometheus.untilQuiet('BackupOld');
    renameSync(backups, `${backups}.away`);
    await prometheus.untilFired('BackupOld');
    expect(await health()).toContain('the last backup');
    renameSync(`${backups}.away`, backups);
    await prometheus.untilQuiet('BackupOld', 'SnapshotsFail');
  });

  test('for a low limit of open files', async () => {
    const open = readdirSync(`/proc/${cluster.pid(1)}/fd`).length;
    runCommand(['prlimit', `--pid=${cluster.pid(1)}`, `--nofile=${open + 4}`]);
    await prometheus.untilFired('OpenFiles');
    await cluster.kill(1, 'SIGTERM');
    cluster.start(1);
    await prometheus.untilQuiet('OpenFiles');
  });
});
