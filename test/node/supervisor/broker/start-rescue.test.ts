import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { concatenated } from '../../../../src/base/bytes.ts';
import { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { readBatches } from '../../../../src/net/kafka/log/read-batches.ts';
import { recordWriter } from '../../../../src/net/kafka/wire/records.ts';
import { BrokerProcessState, MAX_FAILED_STARTS } from '../../../../src/node/supervisor/broker/broker-process-state.ts';
import { correctSnapshot, readSnapshotConfigs } from '../../../../src/node/supervisor/broker/snapshot-configs.ts';
import { rescueStart, type StartRescueOptions } from '../../../../src/node/supervisor/broker/start-rescue.ts';
import { changeSettings, worldOf } from '../../../controller/requests.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const FAILURE = 'java.lang.ClassNotFoundException: com.example.Missing';
const OLD = { 'metric.reporters': 'com.example.Missing', 'num.io.threads': '16', 'my.password': 'hunter2' };
const dir = scratchForEachTest();
const file = join(dir, '__cluster_metadata-0', '00000000000000000100-0000000001.checkpoint');

beforeEach(() => {
  const batchAt = (baseOffset: number, control: boolean): BatchWriter =>
    new BatchWriter({ baseOffset, epoch: 1, appendTimeMs: 1, control });
  const [header, data, footer] = [batchAt(0, true), batchAt(1, false), batchAt(4, true)];
  header.addControl('SnapshotHeaderRecord', { version: 0, lastContainedLogTimestamp: 1 });
  for (const [name, value] of Object.entries(OLD))
    data.add((writer) => recordWriter('ConfigRecord', 0)(writer, { resourceType: 4, resourceName: '', name, value }));
  footer.addControl('SnapshotFooterRecord', { version: 0 });
  mkdirSync(join(file, '..'));
  writeFileSync(file, concatenated([header, data, footer].map((batch) => batch.finish())), { mode: 0o400 });
  writeFileSync(join(dir, 'meta.properties'), `version=1\ncluster.id=${CLUSTER}\nnode.id=1\n`);
});

async function rescue(stored: Readonly<Record<string, string>>, quorum = {}, failure = FAILURE) {
  const world = worldOf('kafka');
  changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, stored);
  const admin = {
    execute: async (command: Parameters<typeof world.run>[0]) => world.run(command).reply,
    describeQuorum: async () => ({ clusterId: CLUSTER, highWatermark: 200, ...quorum }),
    close: async () => {},
  } as unknown as Awaited<ReturnType<StartRescueOptions['openAdmin']>>;
  const advice = await rescueStart({ brokerId: 1, dir, openAdmin: async () => admin, log: () => {} }, failure);
  const configs = (await readSnapshotConfigs(dir, 1))?.configs ?? [];
  return { advice, configs: Object.fromEntries(configs.map(({ name, value }) => [name, value])) };
}

test('names the command that deletes a config which the error quotes, and keeps the config until then', async () => {
  const advice = expect.stringMatching(
    /run: quorate configs alter --broker-defaults --delete-config metric.reporters$/,
  );
  expect(await rescue(OLD)).toEqual({ advice, configs: OLD });
  expect((await rescue(OLD, {}, 'Address already in use: port 16')).advice).toBeNull();
});

test("suspects a stored size of the cleaner's buffer only if the broker has run out of memory", async () => {
  const [name, value] = ['log.cleaner.dedupe.buffer.size', '1000000000'];
  await correctSnapshot(must(await readSnapshotConfigs(dir, 1), 'there is one'), [{ resourceName: '', name, value }]);
  const stored = { ...OLD, [name]: value };
  expect((await rescue(stored, {}, 'java.lang.OutOfMemoryError: Java heap space')).advice).toBe(
    `a stored config may be the cause; run: quorate configs alter --broker-defaults --delete-config ${name}`,
  );
  expect((await rescue(stored, {}, 'Address already in use')).advice).toBeNull();
});

test('puts deletions and new values into the snapshot, which stays well-formed', async () => {
  const stored = { 'num.io.threads': '32', 'my.password': 'hunter2' };
  expect(await rescue(stored)).toEqual({ advice: null, configs: stored });
  expect(statSync(file).mode & 0o777).toBe(0o400);
  const batches = readBatches(readFileSync(file));
  expect(batches.map(({ baseOffset, control }) => `${baseOffset} ${control}`)).toEqual([
    '0 true',
    '1 false',
    '4 false',
    '6 true',
  ]);
});

/** Corrects the snapshot, prints each operation on its files, and is killed in the middle of the given one. */
const KILLED_CORRECTION = `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  import { correctSnapshot, readSnapshotConfigs } from './dist/node/supervisor/broker/snapshot-configs.js';
  const [dir, fatal] = process.argv.slice(1);
  const snapshot = await readSnapshotConfigs(dir, 1);
  const handles = Object.getPrototypeOf(await fs.promises.open(snapshot.file));
  const halves = {
    copyFile: (from, to) => fs.writeFileSync(to, fs.readFileSync(from).subarray(0, 100), { mode: 0o400 }),
    write(bytes, at, _, position) { fs.writeSync(this.fd, bytes, at, 30, position); },
  };
  for (const [owner, names] of [[fs.promises, ['copyFile', 'rename']], [handles, ['truncate', 'write', 'sync']]])
    for (const [name, real] of names.map((name) => [name, owner[name]]))
      owner[name] = function (...args) {
        fs.writeSync(1, name + ' ');
        if (name !== fatal) return real.apply(this, args);
        halves[name]?.apply(this, args);
        process.kill(process.pid, 'SIGKILL');
      };
  syncBuiltinESMExports();
  await correctSnapshot(snapshot, [{ resourceName: '', name: 'metric.reporters', value: null }]);`;
/** The flush must come before the rename, or a loss of power could leave half a snapshot. */
const STEPS = ['copyFile', 'truncate', 'write', 'sync', 'rename'];

test.each(STEPS)('keeps the snapshot if it is killed at %s, and corrects it at the next attempt', async (step) => {
  const before = readFileSync(file);
  const killed = spawnSync(process.execPath, ['--input-type=module', '-e', KILLED_CORRECTION, dir, step]);
  const done = STEPS.slice(0, STEPS.indexOf(step) + 1);
  expect([killed.signal, String(killed.stdout).trim().split(' ')]).toEqual(['SIGKILL', done]);
  expect(readFileSync(file)).toEqual(before);
  const { 'metric.reporters': _, ...stored } = OLD;
  expect(await rescue(stored)).toEqual({ advice: null, configs: stored });
  expect(readdirSync(join(file, '..'))).toHaveLength(1);
  // A kill after the rename leaves this state, which needs no second correction.
  const corrected = readFileSync(file);
  await rescue(stored);
  expect(readFileSync(file)).toEqual(corrected);
});

test.each([
  ['belong to another cluster', { clusterId: 'another' }],
  ['are behind the snapshot', { highWatermark: 99 }],
])('leaves the snapshot alone if the controllers %s', async (_, quorum) => {
  expect((await rescue({}, quorum)).configs).toEqual(OLD);
});

test('keeps trying a broker that a stored config may keep from starting, and says what to do', () => {
  const [state, registration] = [new BrokerProcessState(60_000), { kind: 'unregistered' } as const];
  state.noteConfigAdvice('delete it');
  for (let start = 0; start <= MAX_FAILED_STARTS; start++) {
    state.noteStart(registration, 0);
    expect(state.noteEnd('has ended', registration, 0)).not.toBeNull();
  }
  expect(state.problem(registration, 0)).toBe('the broker has ended; delete it');
});
