/** Disks of real controllers forget. Each case ends in a healthy cluster, by the commands that health prints. */
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { BrokerClient } from '../../src/client/broker-client.ts';
import { readCommittedMark } from '../../src/engine/storage/committed-mark.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../src/engine/storage/node-disk.ts';
import { loadQuorumState } from '../../src/engine/storage/quorum-state-file.ts';
import { type Cluster, quorate } from './cluster.ts';
import { awaitHealthy, awaitProblem, runAdvised } from './health-advice.ts';
import { run } from './program.ts';
import { startCluster } from './start-cluster.ts';
import { until } from './until.ts';

const fileOf = ({ config }: Cluster, id: number): string[] => [config, '--node-id', `${id}`];

function setQuota({ config }: Cluster, user: string): Promise<string> {
  return quorate('quotas', 'alter', '-c', config, '--user', user, '--add-config', 'producer_byte_rate=1000000');
}

function segmentsOf(cluster: Cluster, id: number): string[] {
  const log = join(cluster.controllerDir(id), LOG_DIRECTORY);
  return readdirSync(log).flatMap((name) => (name.endsWith('.log') ? join(log, name) : []));
}

function awaitEvent(cluster: Cluster, id: number, event: string): Promise<void> {
  return until(() => readFileSync(cluster.logFile(id), 'utf8').includes(`"${event}"`), `${event} at ${id}`);
}

async function awaitMark(cluster: Cluster, id: number): Promise<void> {
  const { highWatermark } = await cluster.admin().describeQuorum();
  await until(() => readCommittedMark(new NodeDisk(cluster.controllerDir(id))) >= (highWatermark ?? 1), 'the mark');
}

/** Copies the directory between two runs. Returns the function that kills the controller, and sets it back. */
async function snapshotMachine(cluster: Cluster, id: number): Promise<() => Promise<void>> {
  const dir = cluster.controllerDir(id);
  await cluster.kill(id);
  cpSync(dir, `${dir}-snapshot`, { recursive: true });
  cluster.start(id);
  await awaitHealthy(cluster.config);
  return async () => {
    await cluster.kill(id);
    rmSync(dir, { recursive: true });
    renameSync(`${dir}-snapshot`, dir);
  };
}

test.for([1, 3])('%i running controllers write their removed files again, and survive a crash', async (controllers) => {
  const { running } = await startCluster({ controllers });
  await awaitHealthy(running.config);
  await setQuota(running, 'before');
  for (const id of running.ids) await awaitMark(running, id);
  for (const path of segmentsOf(running, 1)) rmSync(path);
  if (controllers === 3) {
    for (const path of segmentsOf(running, 2)) truncateSync(path);
    for (const name of readdirSync(join(running.controllerDir(3), LOG_DIRECTORY)))
      rmSync(join(running.controllerDir(3), LOG_DIRECTORY, name));
  }
  await setQuota(running, 'after');
  for (const id of running.ids) await awaitEvent(running, id, 'files-written-again');
  await Promise.all(running.ids.map((id) => running.kill(id)));
  running.startAll();
  await awaitHealthy(running.config);
  expect((await quorate('quotas', 'describe', '-c', running.config)).match(/before|after/g)).toHaveLength(2);
});

test('a controller writes no log into the mount point of a volume that is away, and loses no change', async () => {
  const { running } = await startCluster({ controllers: 1 });
  const dir = running.controllerDir(1);
  await awaitMark(running, 1);
  renameSync(dir, `${dir}-volume`);
  mkdirSync(dir);
  await awaitProblem(running.config, 'files-missing', 'mount it again');
  await setQuota(running, 'meanwhile');
  expect(readdirSync(dir)).not.toContain(LOG_DIRECTORY);
  expect(readdirSync(dir)).not.toContain(META_PROPERTIES);
  rmSync(dir, { recursive: true });
  renameSync(`${dir}-volume`, dir);
  await awaitHealthy(running.config);
  await running.kill(1);
  running.start(1);
  expect(await quorate('quotas', 'describe', '-c', running.config)).toContain('meanwhile');
});

test('a controller whose directory was emptied writes its files again after the steps of the manual', async () => {
  const { running } = await startCluster({ controllers: 1 });
  const dir = running.controllerDir(1);
  await setQuota(running, 'before');
  await awaitMark(running, 1);
  const { clusterId, voters } = await running.admin().describeQuorum();
  for (const name of readdirSync(dir)) rmSync(join(dir, name), { recursive: true });
  await awaitProblem(running.config, 'files-missing', META_PROPERTIES);
  mkdirSync(join(dir, LOG_DIRECTORY));
  const lines = ['version=1', `cluster.id=${clusterId}`, 'node.id=1', `directory.id=${voters[0]?.directoryId}`];
  writeFileSync(join(dir, META_PROPERTIES), lines.join('\n'));
  await awaitEvent(running, 1, 'files-written-again');
  await running.kill(1);
  running.start(1);
  expect(await quorate('quotas', 'describe', '-c', running.config)).toContain('before');
});

test('a controller whose log was removed after a crash does not start as an empty cluster', async () => {
  const { running } = await startCluster({ controllers: 1 });
  await awaitMark(running, 1);
  await running.kill(1);
  for (const path of segmentsOf(running, 1)) rmSync(path);
  const { stderr } = await run(['controller', '-c', ...fileOf(running, 1)]);
  expect(stderr).toMatch(/the log ends at offset 0, but had committed records.*snapshot restore/s);
  expect((await run(['log', 'verify', '-c', ...fileOf(running, 1)])).stdout).toContain('the log ends at offset 0');
});

test('a voter keeps the change that a new leader has forgotten, until it is repaired', async () => {
  const { running } = await startCluster();
  const { config } = running;
  await awaitHealthy(config);
  const setBack = await snapshotMachine(running, 2);
  await running.kill(3, 'SIGTERM');
  await setQuota(running, 'forgotten');
  await awaitMark(running, 1);
  await running.kill(1);
  await setBack();
  for (const id of [2, 3]) running.start(id);
  await running.admin().checkHealth();
  // Node 1 may have seen more elections than the others. They must be past those, or it would unseat their leader.
  const lastEpoch = loadQuorumState(new NodeDisk(running.controllerDir(1)))?.leaderEpoch ?? 0;
  while ((await running.admin().describeQuorum()).leaderEpoch <= lastEpoch)
    await quorate('quorum', 'transfer-leader', '-c', config);
  running.start(1);

  const message = await awaitProblem(config, 'records-lost', 'storage repair');
  expect(await runAdvised(message, 'log dump', { FILE: fileOf(running, 1) })).toContain('forgotten');
  await running.kill(1, 'SIGTERM');
  await runAdvised(message, 'storage repair', { FILE: fileOf(running, 1) });
  running.start(1);
  await until(
    async () => /\s0\s.*Observer/.test(await runAdvised(message, 'quorum describe', { FILE: [config] })),
    'node 1',
  );
  await runAdvised(message, 'quorum replace-controller', { FILE: [config] });
  await awaitHealthy(config);
});

test('a native broker shows that the only controller was set back, which goes on leading', async () => {
  const { running, admin } = await startCluster({ controllers: 1 });
  const { config, bootstrap, clusterId } = running;
  const listeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port: 9, securityProtocol: 'PLAINTEXT' }] as const;
  const broker = new BrokerClient({ bootstrap, clusterId, brokerId: 101, listeners, heartbeatIntervalMs: 300 });
  onTestFinished(() => broker.close());
  await awaitHealthy(config);
  await broker.start();
  await broker.ready();
  const setBack = await snapshotMachine(running, 1);
  await quorate(
    'topics',
    'create',
    '-c',
    config,
    '--topic',
    'lost',
    '--partitions',
    '500',
    '--replication-factor',
    '1',
  );
  const { highWatermark } = await admin.describeQuorum();
  await until(() => (broker.metadata?.endOffset ?? 0) >= (highWatermark ?? 0), 'the broker to get the topic');
  await setBack();
  running.start(1);

  const message = await awaitProblem(config, 'broker-history-differs', 'broker 101 has metadata');
  await setQuota(running, 'later');
  expect(broker.metadata?.topic('lost')?.partitionCount).toBe(500);
  await running.kill(1, 'SIGTERM');
  await runAdvised(message, 'quorum recover', { FILE: fileOf(running, 1) });
  running.start(1);
  await awaitHealthy(config);
});
