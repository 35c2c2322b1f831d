/** Restores node 1 of three nodes that are broker and controller in one, on real files. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { HIDDEN } from '../../../src/base/secret-configs.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { markUnfinished } from '../../../src/engine/storage/unfinished-directory.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { addControlRecord } from '../../../src/net/kafka/log/control-records.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { SUPPORTED_KRAFT_VERSIONS } from '../../../src/raft/membership/voters.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { topic } from '../../migration/kafka-files/kafka-files.ts';
import { FakeAdmin, openSilentAdmin } from '../fake-admin.ts';
import { type Outcome, run } from '../run-in-process.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const UUID = 'zF_8HUlJSUKpO2C1fWeO_g' as Uuid;
const IDS = [1, 2, 3];
const dir = scratchForEachTest();
const home = (id: number): string => join(dir, `node-${id}`);
const segment = (id: number): string => join(home(id), '__cluster_metadata-0', `${'0'.repeat(20)}.log`);
const CONTROLLER = join(home(1), '__cluster_metadata-1');
const CONFIG = join(dir, 'server.properties');

function withPartition(name: string): SingleRecord[] {
  const created = topic(name);
  const lists = { replicas: [1], isr: [1], removingReplicas: [], addingReplicas: [], elr: [], lastKnownElr: [] };
  const leader = { leader: 1, leaderEpoch: 0, partitionEpoch: 0, leaderRecoveryState: 'RECOVERED' } as const;
  const topicId = 'topicId' in created ? created.topicId : UUID;
  return [created, { kind: 'Partition', topicId, partition: 0, directories: [UUID], ...lists, ...leader }];
}

function registration(brokerId: number): SingleRecord {
  const lists = { listeners: [], features: [], logDirs: [], cordonedLogDirs: [] };
  const state = { rack: null, fenced: false, inControlledShutdown: false };
  return { kind: 'RegisterBroker', brokerId, brokerEpoch: brokerId, incarnationId: UUID, ...lists, ...state };
}

/** Writes the copy of a broker: the voters, three brokers, one topic, and then `more` with this epoch and time. */
function writeCopy(
  id: number,
  more: readonly SingleRecord[] = [],
  { clusterId = CLUSTER, epoch = 4, appendTimeMs = 1000 } = {},
): void {
  mkdirSync(join(home(id), '__cluster_metadata-0'), { recursive: true });
  writeFileSync(
    join(home(id), 'meta.properties'),
    `version=1\ncluster.id=${clusterId}\nnode.id=${id}\ndirectory.id=${UUID}\n`,
  );
  const voters = IDS.map((each) => {
    const endpoints = [{ name: 'CONTROLLER', host: '127.0.0.1', port: 19090 + each }];
    return { id: each, directoryId: UUID, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS };
  });
  const control = new BatchWriter({ baseOffset: 0, epoch: 4, appendTimeMs: 1000, control: true });
  addControlRecord(control, { kind: 'Voters', voters, removed: [] }, id);
  const first = control.finish().slice();
  const level = { kind: 'FeatureLevel', name: 'metadata.version', level: 21 } as const;
  const batches = [level, ...IDS.map(registration), ...withPartition('old'), ...more].map((record, index) => {
    const batch = new BatchWriter({
      baseOffset: 1 + index,
      epoch: more.includes(record) ? epoch : 4,
      appendTimeMs: more.includes(record) ? appendTimeMs : 1000,
      control: false,
    });
    expect(addRecord(batch, record, recordEncoder(21))).toBeNull();
    return batch.finish().slice();
  });
  writeFileSync(segment(id), Buffer.concat([first, ...batches]));
}

beforeEach(() => {
  for (const id of IDS) writeCopy(id);
  const lines = [
    'process.roles=broker,controller',
    'node.id=1',
    'controller.quorum.bootstrap.servers=127.0.0.1:19091,127.0.0.1:19092,127.0.0.1:19093',
    'listeners=PLAINTEXT://127.0.0.1:19081,CONTROLLER://127.0.0.1:19091',
    'controller.listener.names=CONTROLLER',
    `log.dirs=${home(1)}`,
  ];
  writeFileSync(CONFIG, `${lines.join('\n')}\n`);
});

function restore(...args: string[]): Promise<Outcome> {
  return run(['snapshot', 'restore', '-c', CONFIG, ...args], { openAdmin: openSilentAdmin });
}

const ALL = ['--from-brokers', ...IDS.map(home)];

function restoredTopics(): string[] {
  return [...replayDirectory(new NodeDisk(CONTROLLER)).state.topics.all()].map(({ name }) => name).sort();
}

async function expectRefusal(args: readonly string[], text: string): Promise<void> {
  const { exitCode, err } = await restore(...args);
  expect(err).toContain(text);
  expect([exitCode === 0, existsSync(CONTROLLER)]).toEqual([false, false]);
}

async function saveBackup(): Promise<string> {
  const file = join(dir, 'backup');
  expect(await run(['snapshot', 'import', home(3), file])).toMatchObject({ exitCode: 0 });
  return file;
}

test('lists all copies, and restores the newest with its cluster id and voters', async () => {
  writeCopy(2, withPartition('new'));
  expect((await restore(...ALL, '--dry-run')).out).toMatch(/\n2 +4 +9 .*node-2 \(newest\)\n1 +4 +7 .*\n3 +4 +7 /);
  expect(existsSync(CONTROLLER)).toBe(false);
  expect(await restore(...ALL)).toMatchObject({ exitCode: 0 });
  expect(restoredTopics()).toEqual(['new', 'old']);
  const { metaProperties, voters } = replayDirectory(new NodeDisk(CONTROLLER));
  expect([metaProperties.clusterId, voters.map(({ id }) => id)]).toEqual([CLUSTER, IDS]);
  expect((await restore(...ALL)).err).toContain('it has already been restored at');
});

test('starts above a longer log that is given up', async () => {
  writeCopy(2, withPartition('uncommitted'));
  writeCopy(3, [{ kind: 'NoOp' }], { epoch: 5 });
  await expectRefusal(ALL, 'two histories');
  const { out } = await restore(...ALL, '--history-of', '3', '--json');
  expect(JSON.parse(out)).toMatchObject({ from: { offset: 8, epoch: 5 }, base: { offset: 9 + 2 ** 20 } });
});

function config(resourceName: string, name: string): SingleRecord {
  return { kind: 'Config', resourceType: 'TOPIC', resourceName, name, value: '1000' };
}

function restoredConfigs(): string[] {
  return [...replayDirectory(new NodeDisk(CONTROLLER)).state.configs.configsOf('TOPIC', 'old').keys()];
}

test('restores a copy that has the config of a deleted topic', async () => {
  writeCopy(2, [config('deleted', 'retention.ms')]);
  expect(await restore(...ALL)).toMatchObject({ exitCode: 0 });
  expect(restoredTopics()).toEqual(['old']);
});

test('leaves out a config that another copy lacks at the same offset, and keeps a newer one', async () => {
  for (const id of [1, 3]) writeCopy(id, [{ kind: 'NoOp' }]);
  writeCopy(2, [config('old', 'retention.ms'), config('old', 'segment.ms')]);
  expect((await restore(...ALL)).out).toContain('The config retention.ms of topic old is left out: broker 2 has kept');
  expect(restoredConfigs()).toEqual(['segment.ms']);
});

test('keeps a config that only a copy of another epoch lacks', async () => {
  for (const id of [1, 3]) writeCopy(id, [{ kind: 'NoOp' }]);
  writeCopy(2, [config('old', 'retention.ms')], { epoch: 5 });
  await restore(...ALL, '--history-of', '2');
  expect(restoredConfigs()).toEqual(['retention.ms']);
});

test.for([
  ['2', ['forgotten', 'old']],
  ['1', ['later', 'old']],
] as const)('refuses two histories until that of broker %s is chosen', async ([brokerId, topics]) => {
  writeCopy(1, withPartition('later'), { epoch: 5 });
  writeCopy(2, withPartition('forgotten'));
  await expectRefusal(ALL, 'Only broker 2 knows topic forgotten. Only broker 1 knows topic later');
  // Both histories continue this copy.
  await expectRefusal([...ALL, '--history-of', '3'], 'two histories');
  await expectRefusal([...ALL, '--history-of', '9'], 'needs the copy of that broker');
  expect((await restore(...ALL, '--history-of', brokerId)).out).toContain('has another history');
  expect(restoredTopics()).toEqual(topics);
});

test.for([0, 1, 2])('tells two histories of one epoch apart, with %i more records in the later one', async (length) => {
  const noOps = Array.from({ length }, (): SingleRecord => ({ kind: 'NoOp' }));
  writeCopy(1, [...withPartition('later'), ...noOps], { appendTimeMs: 3000 });
  writeCopy(2, [...withPartition('forgotten'), { kind: 'NoOp' }], { appendTimeMs: 2000 });
  await expectRefusal(ALL, 'If one of them comes from another cluster, leave its copy out');
  await restore(...ALL, '--history-of', '2');
  expect(restoredTopics()).toEqual(['forgotten', 'old']);
});

test('names registered brokers whose copy is missing, and continues with --without-brokers', async () => {
  await expectRefusal(ALL.slice(0, 2), 'add --without-brokers 2,3');
  const { out } = await restore(...ALL.slice(0, 2), '--without-brokers', '2,3');
  expect(out).toContain('No copy of brokers 2, 3 was given');
});

test('rejects a copy of another cluster, a damaged copy and a directory without a copy', async () => {
  writeCopy(3, [], { clusterId: 'other' });
  await expectRefusal(ALL, `${home(3)} belongs to cluster other`);
  await expectRefusal(['--from-brokers', home(3), '--without-brokers', '1,2', '-s'], `has cluster.id=${CLUSTER}`);
  writeCopy(3);
  const bytes = readFileSync(segment(3));
  bytes.writeUInt8(bytes.readUInt8(70) ^ 1, 70);
  writeFileSync(segment(3), bytes);
  await expectRefusal(ALL, `CORRUPT: ${home(3)}`);
  await expectRefusal(['--from-brokers', dir], 'the first of its log.dirs');
  await expectRefusal([], 'either a saved file or --from-brokers');
});

test('reports and omits an unfinished transaction at the end of the newest copy', async () => {
  writeCopy(2, [{ kind: 'BeginTransaction', name: 'half' }, topic('half')]);
  expect((await restore(...ALL)).out).toContain('ends inside a transaction');
  expect(restoredTopics()).toEqual(['old']);
});

test('prefers a copy with secrets, and rejects a newest copy without them', async () => {
  const secret = (value: string): SingleRecord => {
    return { kind: 'Config', resourceType: 'BROKER', resourceName: '', name: 'ssl.key.password', value };
  };
  writeCopy(1, [secret(HIDDEN)]);
  await expectRefusal(ALL, 'it lacks ssl.key.password of all brokers');
  writeCopy(3, [secret('real')]);
  expect((await restore(...ALL)).out).toContain('node-3 (newest)');
});

test("rejects copies that are older than that of the node's own broker", async () => {
  writeCopy(1, [{ kind: 'NoOp' }]);
  await expectRefusal(['--from-brokers', home(2), home(3), '--without-brokers', '1'], `copy in ${home(1)} at offset 8`);
});

test("rejects a backup that lacks a topic of the node's own broker, unless --allow-older is given", async () => {
  const file = await saveBackup();
  writeCopy(1, [{ kind: 'NoOp' }]);
  expect(await restore(file, '-s', '--dry-run')).toMatchObject({
    exitCode: 0,
    err: expect.stringContaining('warning'),
  });
  writeCopy(1, withPartition('new'));
  await expectRefusal([file, '-s'], 'Only that copy has topic new');
  expect(await restore(file, '-s', '--allow-older')).toMatchObject({ exitCode: 0 });
});

test("compares a backup with the partition folders if the node's broker has no copy", async () => {
  const file = await saveBackup();
  rmSync(segment(1));
  mkdirSync(join(home(1), 'new-0'));
  writeFileSync(join(home(1), 'new-0', 'partition.metadata'), `version: 0\ntopic_id: ${UUID}`);
  await expectRefusal([file, '-s'], 'lacks topic new');
});

test('runs again after an interruption, while the controller refuses to format the directory', async () => {
  mkdirSync(CONTROLLER);
  markUnfinished(new NodeDisk(CONTROLLER), 'restore');
  const started = await run(['controller', '-c', CONFIG, '--format-if-empty', '-t', CLUSTER]);
  expect(started.err).toContain('`quorate snapshot restore` was interrupted here');
  expect(await restore(...ALL)).toMatchObject({ exitCode: 0 });
  expect(restoredTopics()).toEqual(['old']);
});

test('finds a working quorum through controller.quorum.bootstrap.servers', async () => {
  const { err } = await run(['snapshot', 'restore', '-c', CONFIG, ...ALL], { openAdmin: async () => new FakeAdmin() });
  expect(err).toContain('so this quorum works');
});
