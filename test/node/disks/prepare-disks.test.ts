/** The check and the mends before a start of the broker, on the files of a node. */
import { chmodSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { failure, QuorateError } from '../../../src/base/error.ts';
import { ONE_UUID, type Uuid } from '../../../src/base/uuid.ts';
import type { Admin } from '../../../src/client/admin.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import type { PartitionRecord, SingleRecord } from '../../../src/metadata/records.ts';
import { loadConfiguration, nodeOf } from '../../../src/node/configured-node.ts';
import { disksOf, type NodeDisks } from '../../../src/node/disks/node-disks.ts';
import { noteDisks, prepareDisks } from '../../../src/node/disks/prepare-disks.ts';
import { readSnapshotConfigs } from '../../../src/node/supervisor/broker/snapshot-configs.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { LEVEL, segmentBytes, writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';

const dir = scratchForEachTest();
const [file, a, b, c] = [join(dir, 'server.properties'), join(dir, 'a'), join(dir, 'b'), join(dir, 'c')];
const ID_A = 'zF_8HUlJSUKpO2C1fWeO1g' as Uuid;
const [ID_B, ID_C, ID_NEW] = ['B', 'C', 'N'].map((one) => `${one}ZyW-VMQryJ4WzrstAZ6Dg`) as [Uuid, Uuid, Uuid];
const topicId = 'vPeOCWypqUOSepEvx0cbog' as Uuid;
const COPY = 'orders-0.0123456789abcdef0123456789abcdef-future';
const ASIDE = COPY.replace('future', 'stray');
const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 33 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
];

/** What the controllers say; null: they are silent. */
let controllers: {
  partition?: Partial<PartitionRecord>;
  cordon?: string;
  clusterId?: string;
  hidesTopics?: true;
} | null;
let requests: number;
let events: string[];

beforeEach(() => {
  [controllers, requests, events] = [null, 0, []];
  mkdirSync(a);
  writeMetadata();
  format(b, ID_B);
  format(c, ID_C);
  writeLog(b, 'orders-0', 5);
  configure([a, b, c]);
});

function configure(dirs: readonly string[], ...more: readonly string[]): void {
  const lines = ['process.roles=broker', 'node.id=1', 'controller.quorum.voters=9@127.0.0.1:9093'];
  lines.push('listeners=PLAINTEXT://127.0.0.1:9092', 'controller.listener.names=CONTROLLER', `log.dirs=${dirs}`);
  writeFileSync(file, [...lines, ...more].join('\n'));
}

function format(path: string, id: Uuid): void {
  rmSync(path, { recursive: true, force: true });
  mkdirSync(path);
  writeFileSync(join(path, 'meta.properties'), `version=1\nnode.id=1\ncluster.id=the-cluster\ndirectory.id=${id}\n`);
}

function writeLog(path: string, folder: string, messages: number, id: string = topicId): void {
  mkdirSync(join(path, folder), { recursive: true });
  writeFileSync(join(path, folder, 'partition.metadata'), `version: 0\ntopic_id: ${id}`);
  const batches = Array.from({ length: messages }, () => ({ epoch: 1, record: LEVEL }));
  writeFileSync(join(path, folder, '00000000000000000000.log'), segmentBytes(batches));
}

function orders(partition: Partial<PartitionRecord> = {}): PartitionRecord {
  return partitionRecord({
    topicId,
    replicas: [1, 2],
    isr: [1],
    leader: -1,
    directories: [ID_B, ONE_UUID],
    ...partition,
  });
}

function config(name: string, value: string | null, resourceName = '1'): SingleRecord {
  return { kind: 'Config', resourceType: 'BROKER', resourceName, name, value };
}

/** The broker's own copy, in which it is the last in-sync replica of orders-0. */
function writeMetadata(
  partition: Partial<PartitionRecord> = {},
  inSnapshot: readonly SingleRecord[] = [],
  later: readonly SingleRecord[] = [],
): void {
  const records: SingleRecord[] = [
    LEVEL,
    registerRecord({ logDirs: [ID_A, ID_B, ID_C], features: FEATURES, brokerEpoch: 1 }),
    registerRecord({ brokerId: 2, features: FEATURES, brokerEpoch: 2 }),
    { kind: 'Topic', name: 'orders', topicId },
    orders(partition),
    ...inSnapshot,
  ];
  const log = [...records, ...later].map((record) => ({ epoch: 1, record }));
  writeKafkaFiles(new NodeDisk(a), 1, log, inSnapshot.length === 0 ? 0 : records.length);
}

async function openAdmin(): Promise<Admin> {
  requests++;
  if (controllers === null) throw new QuorateError('UNREACHABLE', 'no controller responds');
  const { partition, cordon, hidesTopics, clusterId = 'the-cluster' } = controllers;
  const configs = cordon ? [{ name: 'cordoned.log.dirs', value: cordon, source: 'DYNAMIC_BROKER_CONFIG' }] : [];
  const replies: Partial<Record<Command['kind'], unknown>> = {
    DescribeBrokers: { brokers: [{ logDirs: [ID_A, ID_B, ID_C] }] },
    DescribeTopics: hidesTopics
      ? { topics: [], hasHiddenTopics: true }
      : { topics: [{ name: 'orders', partitions: [orders(partition)], configs: [] }] },
    DescribeConfigs: { resources: [{ resourceName: '1', result: { configs } }] },
  };
  return {
    describeQuorum: async () => ({ clusterId, highWatermark: 100 }),
    execute: async ({ kind }: Command) => replies[kind] ?? failure('INVALID_REQUEST', kind),
    close: async () => {},
  } as unknown as Admin;
}

const disks = (): NodeDisks =>
  must(disksOf({ openAdmin }, nodeOf(loadConfiguration({ config: file }), null)), 'broker');
const log = (_level: string, event: string): void => void events.push(event);
const foldersIn = (path: string): readonly string[] => readdirSync(path).filter((name) => name.startsWith('orders'));
const snapshotConfigs = async (): Promise<unknown> => (await readSnapshotConfigs(a, 1))?.configs;

/** Why the broker is held back; null: it has started. */
async function start(): Promise<string | null> {
  const node = disks();
  const obstacle = await prepareDisks(node, log);
  if (obstacle === null) await noteDisks(node, log);
  return obstacle;
}

describe('the usual start', () => {
  test('asks nobody, also without a note of the last start', async () => {
    expect([await start(), await start(), requests, events]).toEqual([null, null, 0, []]);
  });

  test('replays nothing, also with a further disk or a failed one', async () => {
    await start();
    format(join(dir, 'd'), ID_NEW);
    writeFileSync(join(b, 'meta.properties'), 'version=7');
    configure([a, b, c, join(dir, 'd')]);
    const node = disks();
    node.ownPlacement = () => expect.unreachable('a replay');
    expect([await prepareDisks(node, log), requests]).toEqual([null, 0]);
  });

  test('is not refused for a failed disk whose id is not known, but its later removal is', async () => {
    writeFileSync(join(b, 'meta.properties'), 'version=7');
    expect(await start()).toBeNull();
    configure([a, c]);
    expect(await start()).toContain(`quorate.accepted.losses=${ID_B}`);
  });
});

describe.each([true, false])('a directory that is gone (with a note: %s)', (hasNote) => {
  beforeEach(async () => void (hasNote && (await start())));

  test.each([
    ['removed', () => configure([a, c])],
    ['formatted again', () => format(b, ID_NEW)],
  ])('is refused by the own copy if it was %s', async (_name, lose) => {
    lose();
    expect(await start()).toContain(`${hasNote ? b : ID_B}, which has the only complete replica of orders-0`);
    expect(await start()).not.toBeNull();
  });

  test("goes by the controllers' word, either way, unless they are of another cluster", async () => {
    configure([a, c]);
    controllers = { partition: { isr: [2] }, clusterId: 'another' };
    expect(await start()).toContain('orders-0');
    writeMetadata({ isr: [1, 2] });
    controllers = {};
    expect(await start()).toContain('orders-0');
    writeMetadata();
    controllers = { partition: { isr: [2] } };
    expect(await start()).toBeNull();
  });

  test('is no loss if it was only mounted elsewhere, or its replica was moved by hand', async () => {
    renameSync(b, join(dir, 'moved'));
    configure([a, join(dir, 'moved'), c]);
    expect(await start()).toBeNull();
    renameSync(join(dir, 'moved', 'orders-0'), join(c, 'orders-0'));
    configure([a, c]);
    expect(await start()).toBeNull();
  });

  test('is refused if the metadata already names the target of an unfinished move', async () => {
    writeMetadata({ directories: [ID_C, ONE_UUID] });
    writeLog(c, COPY, 3);
    configure([a, c]);
    expect(await start()).toContain('orders-0');
    expect(foldersIn(c)).toEqual([COPY]);
  });

  test('once accepted, leaves the unfinished copy as the replica, which is not elected as a complete one', async () => {
    writeLog(c, COPY, 3);
    for (const path of [a, c]) writeFileSync(join(path, '.kafka_cleanshutdown'), '');
    configure([a, c], `quorate.accepted.losses=${ID_B}`);
    expect(await start()).toBeNull();
    expect(foldersIn(c)).toEqual(['orders-0']);
    expect(readdirSync(a)).not.toContain('.kafka_cleanshutdown');
    configure([a, c]);
    expect(await start()).toBeNull();
  });

  test('keeps the mark of a clean shutdown if the replica is not eligible anyway', async () => {
    writeMetadata({ isr: [2] });
    for (const path of [a, c]) writeFileSync(join(path, '.kafka_cleanshutdown'), '');
    configure([a, c]);
    expect(await start()).toBeNull();
    expect(readdirSync(a)).toContain('.kafka_cleanshutdown');
  });
});

test('a node that has lost all its disks is refused only if the controllers say so', async () => {
  format(a, ID_NEW);
  configure([a]);
  controllers = {};
  expect(await start()).toContain(`quorate.accepted.losses=${ID_B}`);
  controllers = null;
  expect(await start()).toBeNull();
});

describe('a cordon', () => {
  const [CORDON, LIFTED] = [config('cordoned.log.dirs', c), config('cordoned.log.dirs', null)];
  const REFUSAL = 'quorate configs alter --broker 1 --delete-config cordoned.log.dirs';

  test.each([
    ['the snapshot', [CORDON], []],
    ['the log', [], [CORDON]],
  ])('of a removed directory is refused if it is in %s, until it is lifted', async (_name, inSnapshot, later) => {
    writeMetadata({}, inSnapshot, later);
    expect(await start()).toBeNull();
    configure([a, b]);
    const node = disks();
    expect(await prepareDisks(node, log)).toContain(REFUSAL);
    controllers = {};
    expect(await prepareDisks(node, log)).toBeNull();
    expect((await snapshotConfigs()) ?? []).toEqual([]);
  });

  test('counts as lifted although the node may not describe the topics, for which its own copy counts', async () => {
    writeMetadata({}, [config('cordoned.log.dirs', b)]);
    configure([a, c]);
    controllers = { hidesTopics: true };
    const obstacle = await start();
    expect(obstacle).toContain('orders-0');
    expect(obstacle).not.toContain('cordon');
  });

  test('that was stored while the node was down is refused', async () => {
    await start();
    configure([a, b]);
    controllers = { cordon: c };
    expect(await start()).toContain(REFUSAL);
  });

  test('with a wrong path is refused beside a stored retention, although the directories are the same', async () => {
    await start();
    writeMetadata({}, [config('log.retention.ms', '-1', '')], [config('cordoned.log.dirs', '/typo')]);
    expect(await start()).toContain('could delete messages that log.retention.ms keeps');
  });

  test('or a retention that was deleted after the snapshot is taken out of it, without asking', async () => {
    const ofOther = config('cordoned.log.dirs', '/other', '2');
    writeMetadata({}, [CORDON, config('log.retention.ms', '1'), ofOther], [LIFTED, config('log.retention.ms', null)]);
    expect([await start(), await snapshotConfigs(), requests]).toEqual([null, [], 0]);
  });
});

describe('a copy', () => {
  test('beside its replica is set aside with all its files', async () => {
    writeLog(b, COPY, 9);
    const bytes = readFileSync(join(b, COPY, '00000000000000000000.log'));
    expect([await start(), foldersIn(b), events]).toEqual([
      null,
      ['orders-0', ASIDE],
      ['kafka-replica-copy-set-aside'],
    ]);
    expect(readFileSync(join(b, ASIDE, '00000000000000000000.log'))).toEqual(bytes);
  });

  test('of another topic with the same name is left to Kafka', async () => {
    writeLog(b, COPY, 1, ID_NEW);
    expect([await start(), foldersIn(b)]).toEqual([null, ['orders-0', COPY]]);
  });

  test.each([
    ['of a running move stays', ID_B, 3, COPY],
    ['that is complete stays', ID_C, 5, COPY],
    ['that Kafka would put in the place of a longer log is set aside', ID_C, 3, ASIDE],
  ])('%s', async (_name, assigned, messages, folder) => {
    writeMetadata({ directories: [assigned, ONE_UUID] });
    writeLog(c, COPY, messages);
    expect([await start(), foldersIn(b), foldersIn(c)]).toEqual([null, ['orders-0'], [folder]]);
  });

  test('whose log may be in a failed directory stays', async () => {
    await start();
    writeLog(c, COPY, 3);
    writeFileSync(join(b, 'meta.properties'), 'version=7');
    expect([await start(), foldersIn(c)]).toEqual([null, [COPY]]);
  });

  // Root may write everywhere.
  test.skipIf(process.getuid?.() === 0)('whose longer log is in a read-only directory stays', async () => {
    writeMetadata({ directories: [ID_C, ONE_UUID] });
    writeLog(c, COPY, 3);
    chmodSync(b, 0o500);
    await start().finally(() => chmodSync(b, 0o700));
    expect(foldersIn(c)).toEqual([COPY]);
  });

  test('is set aside if there is a longer one', async () => {
    writeLog(a, COPY, 2);
    writeLog(c, COPY, 4);
    expect([await start(), foldersIn(a), foldersIn(c)]).toEqual([null, [ASIDE], [COPY]]);
  });
});

test('of two current logs, the one that the metadata does not name is set aside', async () => {
  writeLog(c, 'orders-0', 5);
  expect([await start(), foldersIn(b)]).toEqual([null, ['orders-0']]);
  expect(foldersIn(c)).toEqual([expect.stringMatching(/^orders-0\.[0-9a-f]{32}-stray$/)]);
});
