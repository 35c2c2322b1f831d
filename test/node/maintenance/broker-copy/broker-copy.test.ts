/** test/kafka/real/damaged-copy.test.ts does the same with files that Kafka has written. */
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { QuorateError } from '../../../../src/base/error.ts';
import { epoch, offset } from '../../../../src/base/ids.ts';
import { SeededRandom } from '../../../../src/base/random.ts';
import { loadKafkaBroker } from '../../../../src/config/kafka/kafka-broker.ts';
import { LocalFiles, makeFolder, writeFile } from '../../../../src/directories/file-tree.ts';
import { NodeDisk } from '../../../../src/engine/storage/node-disk.ts';
import type { Leader } from '../../../../src/node/maintenance/broker-copy/copy-verdict.ts';
import {
  type ReplaceCopyOptions,
  replaceDamagedCopy,
} from '../../../../src/node/maintenance/broker-copy/replace-copy.ts';
import { verifyCopy } from '../../../../src/node/maintenance/broker-copy/verify-copy.ts';
import { run } from '../../../cli/run-in-process.ts';
import { createTopics, named, topic as newTopic, worldOf } from '../../../controller/requests.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { Interrupted, MemoryFiles } from '../../../migration/adoption/memory-files.ts';
import { topic } from '../../../migration/kafka-files/kafka-files.ts';
import { LEVEL, segmentBytes, writeKafkaFiles } from '../../../migration/kafka-files/kafka-log-files.ts';

const scratch = scratchForEachTest();
const [config, home] = [join(scratch, 'server.properties'), join(scratch, 'data')];
const dir = join(home, '__cluster_metadata-3');
const copy = join(dir, '__cluster_metadata-0');
const aside = join(home, '__cluster_metadata-4');
const SNAPSHOT = '00000000000000000002-0000000003.checkpoint';
const SEGMENT = '00000000000000000000.log';
const LOG = [LEVEL, topic('a'), topic('b'), topic('c')].map((record) => ({ epoch: 3, record }));
const LEADER: Leader = { clusterId: 'the-cluster', leaderEpoch: epoch(3), highWatermark: offset(4) };
const world = worldOf('kafka');
createTopics(world, [newTopic('orders', { partitions: 1, replicationFactor: 1 })]);

beforeEach(async () => {
  const lines = [
    ...['process.roles=broker,controller', 'node.id=1', `log.dirs=${home}`, 'controller.listener.names=CONTROLLER'],
    ...['listeners=PLAINTEXT://127.0.0.1:1,CONTROLLER://127.0.0.1:2', 'controller.quorum.voters=1@127.0.0.1:2'],
  ];
  writeFileSync(config, lines.join('\n'));
  await run(['storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog', '-c', config]);
  writeCopy();
  storeReplica('orders-0', must(world.state.topics.byName('orders'), 'it was created').id);
});

function writeCopy(): void {
  mkdirSync(dir, { recursive: true });
  writeKafkaFiles(new NodeDisk(dir), 1, LOG, 2);
  writeFileSync(join(copy, SEGMENT), segmentBytes(LOG));
  writeFileSync(join(copy, 'partition.metadata'), 'version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ');
  writeFileSync(join(copy, 'leader-epoch-checkpoint'), '0\n1\n3 0\n');
}

function storeReplica(name: string, topicId: string): void {
  mkdirSync(join(home, name));
  writeFileSync(join(home, name, 'partition.metadata'), `version: 0\ntopic_id: ${topicId}`);
}

function fillWithZeros(name: string): void {
  writeFileSync(join(copy, name), Buffer.alloc(statSync(join(copy, name)).size));
}

function contentOf(folder: string): Readonly<Record<string, Buffer>> {
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))]));
}

function replace(leader: Partial<Leader> = {}, more: Partial<ReplaceCopyOptions> = {}): Promise<string | null> {
  const admin = {
    execute: async (command: Parameters<typeof world.run>[0]) => world.run(command).reply,
    describeQuorum: async () => ({ ...LEADER, ...leader }),
    close: async () => {},
  } as unknown as Awaited<ReturnType<ReplaceCopyOptions['openAdmin']>>;
  const broker = must(loadKafkaBroker(config), 'the file has a broker');
  const files = new LocalFiles();
  return replaceDamagedCopy({
    broker,
    dir,
    files,
    foundAhead: new Map(),
    openAdmin: async () => admin,
    log: () => {},
    ...more,
  });
}

test.each([SNAPSHOT, 'quorum-state', 'partition.metadata', 'leader-epoch-checkpoint'])(
  'names %s if it holds zeros, and sets the whole copy aside',
  async (name) => {
    fillWithZeros(name);
    const out = expect.stringContaining(join(copy, name));
    expect(await run(['log', 'verify', '-c', config])).toMatchObject({ exitCode: 1, out });
    const before = contentOf(copy);
    expect(await replace()).toBeNull();
    expect([readdirSync(dir).includes('__cluster_metadata-0'), contentOf(join(aside, 'damaged-1'))]).toEqual([
      false,
      before,
    ]);
    expect(await run(['log', 'verify', '-c', config])).toMatchObject({ exitCode: 0 });
  },
);

test('finds a snapshot that is empty or missing, and keeps both copies', async () => {
  writeFileSync(join(copy, SNAPSHOT), '');
  await replace();
  writeCopy();
  rmSync(join(copy, SNAPSHOT));
  renameSync(join(copy, SEGMENT), join(copy, '00000000000000000002.log'));
  await replace();
  expect(readdirSync(aside)).toEqual(['damaged-1', 'damaged-2']);
});

test('does not take an incomplete end of the log for damage', async () => {
  const half = segmentBytes([{ epoch: 3, record: topic('d') }], 4).subarray(0, 70);
  appendFileSync(join(copy, SEGMENT), Buffer.concat([half, Buffer.alloc(4096)]));
  const before = contentOf(copy);
  expect([await verifyCopy(dir, async () => LEADER), await replace()]).toEqual([null, null]);
  expect(contentOf(copy)).toEqual(before);
});

test('names a segment with a bad batch, or with records that do not fit together', async () => {
  const file = join(copy, SEGMENT);
  appendFileSync(file, segmentBytes([{ epoch: 4, record: { kind: 'RemoveTopic', topicId: named('unknown') } }], 4));
  expect(await verifyCopy(dir)).toEqual({ file, message: expect.stringContaining('may join two histories') });
  writeFileSync(file, readFileSync(file).fill(7, 30, 34));
  expect(await verifyCopy(dir)).toEqual({ file, message: expect.stringContaining('the checksum is wrong') });
});

test('names a sound copy that is ahead of the controllers, and leaves it in place', async () => {
  const behind = { ...LEADER, highWatermark: offset(3) };
  const message = expect.stringMatching(
    /controllers lack.*another cluster, or the controllers have lost.*Keep the files/,
  );
  expect(await verifyCopy(dir, async () => behind)).toEqual({ file: join(copy, SEGMENT), message });
  expect(await verifyCopy(dir, async () => ({ ...behind, ledByKafka: true }))).toBeNull();
  expect(await replace(behind)).toBeNull();
  expect(readdirSync(copy)).toContain(SEGMENT);
});

test('does not compare a copy with the log of another cluster', async () => {
  expect(await verifyCopy(dir, async () => ({ ...LEADER, clusterId: 'another', highWatermark: offset(3) }))).toBeNull();
});

test.each([
  ['the controllers were at offset 3', () => replace({ highWatermark: offset(3) })],
  [
    'the controllers were at offset 900 in epoch 2',
    () => replace({ highWatermark: offset(900), leaderEpoch: epoch(2) }),
  ],
  ['the controllers belong to another cluster', () => replace({ clusterId: 'another' })],
  ['the leader of the controllers has committed nothing', () => replace({ highWatermark: null })],
  [
    'no leader of the controllers could be asked',
    () => replace({}, { openAdmin: () => Promise.reject(new QuorateError('UNREACHABLE', 'refused')) }),
  ],
  [
    'the broker stores newer-0, which the controllers do not list',
    () => {
      storeReplica('newer-0', named('newer'));
      return replace();
    },
  ],
])('keeps a damaged copy, and holds the broker back, if %s', async (reason, attempt) => {
  fillWithZeros('quorum-state');
  const before = contentOf(copy);
  expect(await attempt()).toMatch(new RegExp(`quorum-state is damaged.*${reason}.*move ${copy}`));
  expect(contentOf(copy)).toEqual(before);
});

test("keeps a damaged copy that was ahead, also when the leader's log has grown past it", async () => {
  fillWithZeros('quorum-state');
  const foundAhead = new Map<number, string>();
  await replace({ highWatermark: offset(3) }, { foundAhead });
  expect(await replace({ highWatermark: offset(900) }, { foundAhead })).toContain('were at offset 3');
});

test('loses no file if the power fails at any step, and finishes at the next start', async () => {
  fillWithZeros(SNAPSHOT);
  const content = contentOf(copy);
  const ends = new Set<string>();
  for (let seed = 0; seed < 32; seed++) {
    const files = new MemoryFiles();
    const parts = copy.split('/');
    for (let end = 2; end <= parts.length; end++) makeFolder(files, parts.slice(0, end).join('/'));
    writeFile(files, join(dir, 'meta.properties'), readFileSync(join(dir, 'meta.properties')));
    for (const [name, bytes] of Object.entries(content)) writeFile(files, join(copy, name), bytes);
    files.stepsLeft = seed % 8;
    const end = await replace({}, { files }).catch((thrown: unknown) => thrown);
    ends.add(end instanceof Interrupted ? 'interrupted' : String(end));
    files.losePower(new SeededRandom(seed, 'power'));
    files.stepsLeft = Number.POSITIVE_INFINITY;
    expect(await replace({}, { files })).toBeNull();
    expect([files.list(copy), files.list(join(aside, 'damaged-1'))]).toEqual([[], Object.keys(content)]);
  }
  expect([...ends]).toEqual(['interrupted', 'null']);
});
