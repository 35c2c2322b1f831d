import { existsSync, mkdtempSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AdminClient, type ClusterConfig, Controller, LocalCluster, type Logger, newUuid } from '../../src/index.ts';
import { unlessEnded } from '../machines/processes.ts';

const logger: Logger = { log: () => {}, setEpochSource: () => {} };
const cleanUps: (() => Promise<void>)[] = [];
let dir: string;

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-embedded-'));
  vi.stubEnv('TMPDIR', dir);
});
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true });
});

function stoppedAfterwards<T extends { stop(): Promise<void> }>(running: T): T {
  cleanUps.push(() => running.stop());
  return running;
}

function soleController(): ClusterConfig {
  return {
    clusterId: newUuid(),
    controllers: [{ id: 1, dir: join(dir, 'c1'), listeners: { QUORATE: '127.0.0.1:0' } }],
  };
}

test.runIf(existsSync('/proc/self/fd'))('leaves no file open after its stop, which only Linux shows', async () => {
  const openFiles = (): readonly string[] =>
    readdirSync('/proc/self/fd')
      .map((fd) => `/proc/self/fd/${fd}`)
      .flatMap((link) => unlessEnded(() => readlinkSync(link)) ?? [])
      .filter((path) => path.startsWith(dir));
  const cluster = stoppedAfterwards(await LocalCluster.start());
  expect(openFiles()).not.toEqual([]);
  await cluster.stop();
  expect(openFiles()).toEqual([]);
});

test('runs two separate clusters at once, which survive a fail-over and leave no files', async () => {
  const [one, other] = await Promise.all([
    LocalCluster.start().then(stoppedAfterwards),
    LocalCluster.start({ controllers: 1 }).then(stoppedAfterwards),
  ]);
  const [before, separate] = [await one.admin.describeQuorum(), await other.admin.describeQuorum()];
  expect([before.voters.length, separate.voters.length]).toEqual([3, 1]);
  expect(before.clusterId).not.toBe(separate.clusterId);

  await one.controllers[before.leaderId - 1]?.stop();
  expect((await one.admin.describeQuorum()).leaderId).not.toBe(before.leaderId);

  await Promise.all([one.stop(), other.stop()]);
  expect(readdirSync(dir)).toEqual([]);
});

test('names a mistyped setting, and leaves no files', async () => {
  await expect(LocalCluster.start({ settings: { timers: { fetchTimeoutMS: 500 } } })).rejects.toThrow(
    /timers\.fetchTimeoutMS: unknown key.*fetchTimeoutMs/,
  );
  expect(readdirSync(dir)).toEqual([]);
});

test('formats a directory only once, and finds its data again at another free port', async () => {
  vi.stubEnv('QUORATE_CLUSTER_ID', 'a variable changes no object');
  const start = { config: soleController(), nodeId: 1, format: true, logger };
  const epochs: number[] = [];
  for (const _ of ['first', 'second']) {
    const controller = stoppedAfterwards(await Controller.start(start));
    const admin = AdminClient.connect({ bootstrap: [controller.address] });
    const quorum = await admin.describeQuorum().finally(() => admin.close());
    expect(quorum.clusterId).toBe(start.config.clusterId);
    epochs.push(quorum.leaderEpoch);
    await controller.stop();
  }
  expect(epochs[1]).toBeGreaterThan(epochs[0] ?? Number.NaN);
  await expect(Controller.start({ ...start, config: soleController() })).rejects.toMatchObject({
    code: 'INCONSISTENT_CLUSTER_ID',
  });
});

test('says how to format a directory that does not exist', async () => {
  await expect(Controller.start({ config: soleController(), nodeId: 1, logger })).rejects.toMatchObject({
    code: 'STORAGE_STATE',
    message: expect.stringMatching(/c1 is not formatted.*`format: true`/),
  });
});

test('formats nothing without a cluster id', async () => {
  const config = { controllers: soleController().controllers };
  await expect(Controller.start({ config, nodeId: 1, format: true, logger })).rejects.toThrow('newUuid()');
  expect(readdirSync(dir)).toEqual([]);
});

test('rejects port 0 for one of several controllers', async () => {
  const controllers = [1, 2, 3].map((id) => ({ id, dir: join(dir, `${id}`), listeners: { QUORATE: '127.0.0.1:0' } }));
  await expect(Controller.start({ config: { controllers }, nodeId: 1, logger })).rejects.toThrow('LocalCluster');
});
