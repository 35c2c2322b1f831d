/** Tests `quorate metadata shell` on files and on a fake cluster. */

import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import type { FollowedRecord } from '../../../src/client/follow/follow-records.ts';
import { type MetadataSnapshot, replayMetadata } from '../../../src/client/metadata-snapshot.ts';
import { snapshotPath } from '../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { writeForKafka } from '../../../src/migration/kafka-files/kafka-controller.ts';
import type { Query } from '../../../src/schema/commands/commands.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { FakeAdmin } from '../fake-admin.ts';
import { writeClusterFile } from '../log-directory.ts';
import { jsonLines, type Outcome, run } from '../run-in-process.ts';

const TOPIC = (name: string, id: string): MetadataRecord => ({ kind: 'Topic', name, topicId: id as Uuid });
const RECORDS: readonly MetadataRecord[] = [
  { kind: 'FeatureLevel', name: 'metadata.version', level: 21 },
  TOPIC('first', 'tbxQsAZZS_mF1CNrPQw4cA'),
];

async function snapshot(): Promise<MetadataSnapshot> {
  const batch = { baseOffset: offset(0), endOffset: offset(2), epoch: epoch(3), appendTimeMs: 5, metadataVersion: 21 };
  async function* messages() {
    const message = { kind: 'batches', batches: [{ ...batch, records: RECORDS }], stableEndOffset: offset(2) } as const;
    yield { message, snapshotId: null, from: 0 };
  }
  return replayMetadata(messages(), offset(2), 'log-cluster');
}

const dir = scratchForAllTests();
const shell = (...args: string[]): Promise<Outcome> => run(['metadata', 'shell', ...args]);

beforeAll(async () => {
  writeClusterFile(dir, [1]);
  writeFileSync(join(dir, 'saved'), Buffer.concat([...(await snapshot()).bytes]));
  const node = ['-c', join(dir, 'cluster.yaml'), '--node-id', '1'];
  expect(await run(['storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog', ...node])).toMatchObject({ exitCode: 0 });
});

describe('the metadata shell on files', () => {
  test('takes a command for a saved snapshot from the arguments, --command or a pipe', async () => {
    const file = ['-s', join(dir, 'saved')];
    const expected = { exitCode: 0, out: 'first\n', err: '' };
    expect(await shell(...file, 'ls', '/image/topics/byName')).toEqual(expected);
    expect(await shell(...file, 'ls /image/topics/byName')).toEqual(expected);
    expect(await shell(...file, '--command', 'ls /image/topics/byName')).toEqual(expected);
    const lines = ['cd /image/topics', '', 'ls byName', 'exit', 'ls'];
    expect(await run(['metadata', 'shell', ...file], { lines })).toEqual(expected);
  });

  test('with -o json, prints one line for each entry, with its path', async () => {
    const { out } = await shell('-s', join(dir, 'saved'), '-o', 'json', 'tree', '/image/topics/byName');
    expect(jsonLines(out)).toEqual([
      { path: '/image/topics/byName/first/id', value: 'tbxQsAZZS_mF1CNrPQw4cA' },
      { path: '/image/topics/byName/first/name', value: 'first' },
    ]);
  });

  test("reads a controller's directory and its first snapshot without changing them", async () => {
    const before = readdirSync(join(dir, 'c1')).join();
    expect(await shell('--dir', join(dir, 'c1'), 'ls', '/image/cluster/controllers')).toMatchObject({ out: '1\n' });
    const first = join(dir, 'c1', 'bootstrap.checkpoint');
    expect(await shell('-s', first, 'cat', '/image/features/metadataVersion')).toMatchObject({ out: '3.9-IV0\n' });
    expect(readdirSync(join(dir, 'c1')).join()).toBe(before);
  });

  test('reports an error in one line, with an exit code', async () => {
    writeFileSync(join(dir, 'cut'), readFileSync(join(dir, 'saved')).subarray(0, -1));
    const kafka = Buffer.alloc(80);
    kafka.writeInt32BE(68, 8);
    kafka.writeInt8(2, 16);
    writeFileSync(join(dir, 'kafka.checkpoint'), kafka);
    copyFileSync(join(dir, 'saved'), join(dir, '00000000000000000000.log'));
    const cases: [string[], number, RegExp][] = [
      [['-s', join(dir, 'nowhere')], 2, /there is no file/],
      [['-s', dir], 2, /is a directory/],
      [['-s', join(dir, 'cut')], 1, /cut is not a complete snapshot: the file ends before its footer/],
      [['-s', join(dir, 'kafka.checkpoint')], 1, /kafka.checkpoint, position 0: the checksum is wrong/],
      [['-s', join(dir, '00000000000000000000.log')], 2, /is a segment of the log/],
      [['--dir', dir], 5, /is not the metadata directory of a controller/],
      [['-s', join(dir, 'saved'), '--dir', dir], 2, /--snapshot cannot be used/],
      [['-s', join(dir, 'saved'), '--command', 'pwd'], 2, /not both/],
      [['-s', join(dir, 'saved'), '/image'], 2, /there is no command \/image/],
    ];
    for (const [args, exitCode, message] of cases) {
      const outcome = await shell(...args, 'ls');
      expect([args, outcome.exitCode]).toEqual([args, exitCode]);
      expect(outcome.err).toMatch(message);
      expect(outcome.err.trimEnd()).not.toContain('\n');
    }
    expect(await shell('-s', join(dir, 'saved'), 'cat', '/image/topcs')).toEqual({
      ...{ exitCode: 4, out: '', err: 'cat: /image/topcs: no such file or directory (did you mean topics?)\n' },
    });
  });

  test('reads the directory and the snapshot of a Kafka controller', async () => {
    const state = new MetadataState();
    state.apply({ kind: 'Topic', name: 'of-kafka', topicId: randomUuid(new SeededRandom(1)) }, 0);
    const id = { offset: offset(9), epoch: epoch(2) };
    const disk = new NodeDisk(join(dir, 'kafka'));
    mkdirSync(join(dir, 'kafka'));
    writeFileSync(
      join(dir, 'kafka', 'meta.properties'),
      `version=1\ncluster.id=a\nnode.id=1\ndirectory.id=${'a'.repeat(21)}A\n`,
    );
    writeForKafka(disk, { id, state, lastContainedLogTimestampMs: 0 });
    const seen = { exitCode: 0, out: 'of-kafka\n', err: '' };
    expect(await shell('--dir', join(dir, 'kafka'), 'ls', '/image/topics/byName')).toEqual(seen);
    expect(await shell('-s', join(dir, 'kafka', snapshotPath(id)), 'ls', '/image/topics/byName')).toEqual(seen);
  });

  test('prints at most 1,000 lines to a terminal, and says that there are more', async () => {
    const lines = Array.from({ length: 1_200 }, () => 'pwd');
    const args = ['metadata', 'shell', '-s', join(dir, 'saved')];
    const { out, err } = await run(args, { lines: [...lines, 'history'], columns: 80, inputs: '' });
    expect(out.split('\n')).toHaveLength(2_201);
    expect(err).toMatch(/^note: only the first 1000 lines are shown/);
  });
});

describe('the metadata shell on a running cluster', () => {
  /** Sends these records after the snapshot, and then fails with the configured error. */
  class ChangingAdmin extends FakeAdmin {
    readonly positions: unknown[] = [];
    ending: () => Promise<never> = () => new Promise(() => undefined);

    /** null: there is no leader. */
    leader: number | null = 1;

    override async snapshot({ consistency }: Query = {}): Promise<MetadataSnapshot> {
      if (this.leader === null && consistency !== 'local') throw new QuorateError('REQUEST_TIMED_OUT', 'nobody leads');
      return snapshot();
    }

    override async *follow(options?: { readonly position?: unknown }): AsyncIterable<FollowedRecord> {
      this.positions.push(options?.position);
      yield* this.records;
      await this.ending();
    }
  }

  /** Runs the commands in a session. All records have arrived by the last command. */
  function talk(admin: ChangingAdmin, ...lines: string[]): Promise<Outcome> {
    return run(['metadata', 'shell', '--bootstrap-server', 'x:1'], { openAdmin: async () => admin, lines });
  }

  test('shows changes made since it started, but only complete transactions', async () => {
    const admin = new ChangingAdmin();
    const followed = (at: number, record: MetadataRecord): FollowedRecord => ({
      ...{ offset: at, epoch: 4, record, fromSnapshot: false },
    });
    admin.records = [
      followed(2, TOPIC('second', 'kNKVMSSPSBCWNs_EbeSDVA')),
      followed(4, { kind: 'BeginTransaction', name: null }),
      followed(5, TOPIC('half', 'B7gbKZSXTFmVmFBUUbJl0g')),
    ];
    const { out, exitCode } = await talk(admin, 'pwd', 'pwd', 'pwd', 'pwd', 'ls /topics/byName');
    expect([exitCode, out]).toEqual([0, '/\n/\n/\n/\nfirst\nsecond\n']);
    expect(admin.positions[0]).toEqual({ offset: 2, epoch: 3 });
    expect(admin.isClosed).toBe(true);
  });

  test('suggests --consistency local if there is no leader, and works with it', async () => {
    const admin = new ChangingAdmin();
    admin.leader = null;
    const openAdmin = async () => admin;
    const args = ['metadata', 'shell', '--bootstrap-server', 'x:1', 'ls', '/image/topics/byName'];
    const refused = await run(args, { openAdmin });
    expect([refused.exitCode, refused.err]).toEqual([
      124,
      expect.stringContaining('nobody leads; without a leader, use --consistency local'),
    ]);
    expect(await run([...args, '--consistency', 'local'], { openAdmin })).toMatchObject({
      exitCode: 0,
      out: 'first\n',
    });
  });

  test('keeps the last state if the cluster becomes unreachable, and warns that it may be stale', async () => {
    const admin = new ChangingAdmin();
    admin.ending = () => Promise.reject(new QuorateError('UNREACHABLE', 'nobody answers'));
    const { out, err } = await talk(admin, 'pwd', 'pwd', 'pwd', 'pwd', 'ls /topics/byName');
    expect(out).toContain('first\n');
    expect(err).toContain('note: this may be out of date: nobody answers\n');
  });
});
