/** Tests backups of a fake cluster, on real files. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { HIDDEN } from '../../../src/base/secret-configs.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { type MetadataSnapshot, replayMetadata } from '../../../src/client/metadata-snapshot.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { encodeSnapshot } from '../../../src/schema/bytes/snapshot.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { FakeAdmin } from '../fake-admin.ts';
import { writeClusterFile } from '../log-directory.ts';
import { type Outcome, run } from '../run-in-process.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const RECORDS: readonly MetadataRecord[] = [
  { kind: 'FeatureLevel', name: 'metadata.version', level: 21 },
  { kind: 'Topic', name: 'kept', topicId: 'tbxQsAZZS_mF1CNrPQw4cA' as Uuid },
];

const dir = scratchForEachTest();
let file = '';

beforeEach(() => {
  file = join(dir, 'saved');
  writeClusterFile(dir, [1]);
});

/** A cluster with two records, followed by an unfinished transaction. */
async function snapshot(first: readonly MetadataRecord[] = RECORDS): Promise<MetadataSnapshot> {
  const batch = (baseOffset: number, records: readonly MetadataRecord[]) => ({
    baseOffset: offset(baseOffset),
    endOffset: offset(baseOffset + records.length),
    epoch: epoch(3),
    appendTimeMs: 1_700_000_000_000,
    metadataVersion: 21,
    records,
  });
  async function* messages() {
    const batches = [batch(0, first), batch(2, [{ kind: 'BeginTransaction', name: 'half' }])];
    const message = { kind: 'batches', batches, stableEndOffset: offset(2) } as const;
    yield { message, snapshotId: null, from: 0 };
  }
  return replayMetadata(messages(), offset(2), CLUSTER);
}

/** `meanwhile` is called when everything but the end has been written. */
async function save(meanwhile: () => void = () => {}): Promise<Outcome> {
  const admin = new FakeAdmin();
  const saved = await snapshot();
  function* bytes() {
    const chunks = [...saved.bytes];
    yield* chunks.slice(0, -1);
    meanwhile();
    yield* chunks.slice(-1);
  }
  admin.saved = { ...saved, bytes: bytes() };
  return run(['snapshot', 'save', file, '--bootstrap-server', 'x:1'], { openAdmin: async () => admin });
}

const restore = (...args: string[]): Promise<Outcome> =>
  run(['snapshot', 'restore', file, '-c', join(dir, 'cluster.yaml'), '--node-id', '1', '-t', CLUSTER, ...args]);

test('save writes all records below the stable end offset, and leaves no other file', async () => {
  expect(await save()).toMatchObject({ exitCode: 0, out: expect.stringContaining('below offset 2 (epoch 3)') });
  expect(readdirSync(dir).sort()).toEqual(['cluster.yaml', 'saved']);
  const { out } = await run(['snapshot', 'status', file, '--json']);
  expect(JSON.parse(out)).toMatchObject({ endOffset: 2, epoch: 3, topics: 1, metadataVersion: 21 });
});

test('save rejects an existing file or a missing directory, and changes nothing', async () => {
  writeFileSync(file, 'precious');
  expect(await save()).toMatchObject({ exitCode: 5 });
  expect(readFileSync(file, 'utf8')).toBe('precious');
  file = join(dir, 'nowhere', 'saved');
  expect(await save()).toMatchObject({ exitCode: 2, err: expect.stringContaining('there is no directory') });
  file = join(dir, 'cluster.yaml', 'saved');
  expect(await save()).toMatchObject({ exitCode: 2, err: expect.stringContaining('there is no directory') });
});

test('save does not overwrite a file that appears while it runs', async () => {
  expect(await save(() => writeFileSync(file, 'precious'))).toMatchObject({ exitCode: 5 });
  expect(readFileSync(file, 'utf8')).toBe('precious');
  expect(readdirSync(dir).sort()).toEqual(['cluster.yaml', 'saved']);
});

test('an interrupted save cleans up after itself, and keeps a file with a similar name', async () => {
  writeFileSync(`${file}.part`, 'precious');
  const broken = await save(() => {
    throw new Error('no more');
  });
  expect(broken).toMatchObject({ exitCode: 1, err: 'error: no more\n' });
  expect(readdirSync(dir).sort()).toEqual(['cluster.yaml', 'saved.part']);
  expect(await save()).toMatchObject({ exitCode: 0 });
  expect(readFileSync(`${file}.part`, 'utf8')).toBe('precious');
});

test('restore writes a formatted directory whose log starts above the saved offset', async () => {
  await save();
  expect(await restore('--standalone')).toMatchObject({ exitCode: 0 });
  const found = replayDirectory(new NodeDisk(join(dir, 'c1')));
  expect([...found.state.topics.all()].map(({ name }) => name)).toEqual(['kept']);
  expect(found).toMatchObject({ end: { offset: 2 + 2 ** 20, epoch: 1003 }, voters: [{ id: 1 }] });
});

test('a dry run of restore checks the file and writes nothing', async () => {
  await save();
  const { exitCode, out } = await restore('--standalone', '--dry-run');
  expect({ exitCode, out }).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining('can be formatted for controller 1'),
  });
  expect(existsSync(join(dir, 'c1'))).toBe(false);
});

test('restore starts above the offset and epoch given with --above', async () => {
  await save();
  expect(await restore('--above', '5000000-2000')).toMatchObject({ exitCode: 0 });
  const { end } = replayDirectory(new NodeDisk(join(dir, 'c1')));
  expect(end).toEqual({ offset: 5_000_000 + 2 ** 20, epoch: 3000 });
  expect(await restore('--above', 'later')).toMatchObject({ exitCode: 2 });
});

test('restore rejects a file in place of the directory, and keeps it', async () => {
  await save();
  writeFileSync(join(dir, 'c1'), 'precious');
  expect(await restore()).toMatchObject({ exitCode: 1, err: expect.stringContaining('c1 is not a directory') });
  expect(readFileSync(join(dir, 'c1'), 'utf8')).toBe('precious');
});

test('restore accepts a directory with only the entries that an empty volume may have', async () => {
  await save();
  mkdirSync(join(dir, 'c1', 'lost+found'), { recursive: true });
  writeFileSync(join(dir, 'c1', '.lock'), '');
  expect(await restore()).toMatchObject({ exitCode: 0 });
});

test('restore refuses to run while the quorum has a leader', async () => {
  await save();
  writeClusterFile(dir, [1, 2, 3]);
  const args = ['snapshot', 'restore', file, '-c', join(dir, 'cluster.yaml'), '--node-id', '1', '-t', CLUSTER];
  const admin = new FakeAdmin();
  const asked: string[] = [];
  const openAdmin = async ({ bootstrap }: { readonly bootstrap: readonly string[] }): Promise<FakeAdmin> => {
    asked.push(...bootstrap);
    return admin;
  };
  const { exitCode, err } = await run(args, { openAdmin });
  expect([exitCode, err]).toEqual([5, expect.stringContaining('controller 2 leads epoch 7, so this quorum works')]);
  expect(asked).toEqual(['127.0.0.1:19092', '127.0.0.1:19093']);
  expect(existsSync(join(dir, 'c1'))).toBe(false);
  admin.describeQuorum = () => Promise.reject(new QuorateError('UNREACHABLE', 'nobody answers'));
  expect(await run(args, { openAdmin })).toMatchObject({ exitCode: 0 });
});

test('restore rejects a directory that is not empty', async () => {
  await save();
  await restore();
  expect(await restore()).toMatchObject({ exitCode: 5, err: expect.stringContaining('is not empty') });
});

test('restore reports a truncated, corrupt, foreign or missing file in one line, and writes nothing', async () => {
  await save();
  const whole = readFileSync(file);
  const flipped = Buffer.from(whole);
  flipped.writeUInt8(flipped.readUInt8(whole.length - 20) ^ 1, whole.length - 20);
  for (const bytes of [whole.subarray(0, -1), flipped, Buffer.from('not a snapshot at all'), Buffer.alloc(0)]) {
    writeFileSync(file, bytes);
    for (const { exitCode, err } of [await run(['snapshot', 'status', file]), await restore()]) {
      expect(exitCode).toBe(1);
      expect(err).toMatch(/^error: CORRUPT: .*saved is not a complete snapshot.*\n$/);
    }
  }
  rmSync(file);
  expect(await restore()).toMatchObject({ exitCode: 2, err: `error: ${dir}: there is no file saved\n` });
  expect(existsSync(join(dir, 'c1'))).toBe(false);
});
test('export rejects a snapshot whose secrets are redacted', async () => {
  const name = 'ssl.keystore.password';
  const hidden = { kind: 'Config', resourceType: 'BROKER', resourceName: '', name, value: HIDDEN } as const;
  writeFileSync(file, Buffer.concat([...(await snapshot([...RECORDS.slice(0, 1), hidden])).bytes]));
  const kafka = join(dir, 'kafka');
  mkdirSync(kafka);
  const directoryId = 'tbxQsAZZS_mF1CNrPQw4cA';
  writeFileSync(
    join(kafka, 'meta.properties'),
    `version=1\ncluster.id=${CLUSTER}\nnode.id=1\ndirectory.id=${directoryId}\n`,
  );
  expect(await run(['snapshot', 'export', file, kafka])).toMatchObject({
    exitCode: 5,
    err: expect.stringMatching(
      /it lacks ssl\.keystore\.password of all brokers; export a file saved with the role admin/,
    ),
  });
  expect(readdirSync(kafka)).toEqual(['meta.properties']);
  rmSync(file);
  await save();
  expect(await run(['snapshot', 'export', file, kafka], { inputs: 'n' })).toMatchObject({ exitCode: 2 });
  expect(readdirSync(kafka)).toEqual(['meta.properties']);
  const exported = await run(['snapshot', 'export', file, kafka]);
  expect(exported).toMatchObject({ exitCode: 0, err: expect.stringContaining("Kafka's controllers trust its ISRs") });
});

test("export gives a fenced leader a session, so that Kafka's controller replaces it if it stays away", async () => {
  const topicId = 'tbxQsAZZS_mF1CNrPQw4cA' as Uuid;
  const brokers = [1, 2].map((brokerId) => registerRecord({ brokerId, brokerEpoch: brokerId, fenced: true }));
  const head = { epoch: epoch(3), endOffset: offset(9), metadataVersion: 21, lastContainedLogTimestampMs: 1 };
  const records = [...RECORDS, ...brokers, partitionRecord({ topicId, replicas: [1] })];
  writeFileSync(file, Buffer.concat([...encodeSnapshot({ ...head, kraftVersion: null, voters: null }, [records])]));
  const kafka = join(dir, 'kafka');
  mkdirSync(kafka);
  writeFileSync(
    join(kafka, 'meta.properties'),
    `version=1\ncluster.id=${CLUSTER}\nnode.id=1\ndirectory.id=${topicId}\n`,
  );
  expect(await run(['snapshot', 'export', file, kafka])).toMatchObject({ exitCode: 0 });
  const { state } = readKafkaMetadata(new NodeDisk(kafka));
  expect(state.brokers.all().map(({ fenced }) => fenced)).toEqual([false, true]);
});

const restoreWithoutId = (...args: string[]): Promise<Outcome> =>
  run(['snapshot', 'restore', file, '-c', join(dir, 'cluster.yaml'), '--node-id', '1', '--json', ...args]);

test('a saved file is private, and restores without -t because it has the cluster id', async () => {
  await save();
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect((await run(['snapshot', 'status', file])).out).toContain(`Cluster id: ${CLUSTER}`);
  expect(JSON.parse((await restoreWithoutId()).out)).toMatchObject({ clusterId: CLUSTER });
});

test('restores a file under another cluster id only with --change-cluster-id', async () => {
  await save();
  const refused = await restoreWithoutId('-t', 'other');
  expect(refused).toMatchObject({ exitCode: 5, err: expect.stringContaining(`belongs to cluster ${CLUSTER}`) });
  expect(existsSync(join(dir, 'c1'))).toBe(false);
  expect(await restoreWithoutId('-t', 'other', '--change-cluster-id')).toMatchObject({ exitCode: 0 });
});

test('restores a file of an earlier release with -t, and suggests no random id', async () => {
  const head = { epoch: 3, endOffset: 2, metadataVersion: 21, lastContainedLogTimestampMs: 1 };
  writeFileSync(file, Buffer.concat([...encodeSnapshot({ ...head, kraftVersion: null, voters: null }, [RECORDS])]));
  const { exitCode, err } = await restoreWithoutId();
  expect([exitCode, err]).toEqual([2, expect.stringContaining('meta.properties of each broker')]);
  expect(err).not.toContain('random');
  expect(await restore()).toMatchObject({ exitCode: 0 });
});
