import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { DIRECTORY_UNASSIGNED } from '../../../../src/metadata/partitions/directory-table.ts';
import { checkBatches } from '../../../../src/net/kafka/log/checked-batch.ts';
import { isCommit, recordsOf } from '../../../../src/net/kafka/log/data-batch.ts';
import { ProducerState } from '../../../../src/net/kafka/log/producer-state.ts';
import { discardBypassed, discardFolders } from '../../../../src/node/broker-data/kept/discard-folders.ts';
import { linkPath, type Manifest } from '../../../../src/node/broker-data/kept/kept-files.ts';
import { linkFolders } from '../../../../src/node/broker-data/kept/link-folders.ts';
import { inspectLogs } from '../../../../src/node/broker-data/kept/read-kept-log.ts';
import { stageFolders } from '../../../../src/node/broker-data/kept/stage-folders.ts';
import type { StagedLog } from '../../../../src/schema/commands/reports/kept-reports.ts';
import {
  batchAt,
  bytesIn,
  deleted,
  GIVEN_UP,
  NEW_ID,
  newDirectory,
  OLD_ID,
  segmentName,
  writeFolder,
} from './broker-folders.ts';

const DELETED_FOLDER = `orders-0${GIVEN_UP}-delete`;
const STAGED = { topicId: NEW_ID, name: 'back', isPending: true };
const PLACE = { partition: 0, directoryId: DIRECTORY_UNASSIGNED, startOffset: 0, endOffset: 40 };
const WHOLE_LOG = { ...PLACE, isInSync: true, markerEpoch: 5, committedProducerIds: [] };

function keep(dir: string, name = 'orders', statedStart = 0): Manifest {
  const topic = deleted(name);
  const { logs, error } = must(linkFolders([dir], [topic], [])[0], 'the folders are given up');
  const unread = { marks: null, coordinators: null, hasFinalFacts: false, staged: null, stagedLogs: [] };
  return { topic, state: 'KEPT', logs: logs.map((log) => ({ ...log, statedStart })), error, ...unread };
}

function stage(dir: string, manifest: Manifest, wanted: Partial<StagedLog> = {}, newName = 'back'): string {
  const order = { taskId: 1, topicId: OLD_ID, newTopicId: NEW_ID, newName, logs: [{ ...WHOLE_LOG, ...wanted }] };
  stageFolders({ dirs: [dir], reservePercent: 0 }, manifest, order);
  return join(dir, `${newName}-0`);
}

function segmentsOf(folder: string): readonly number[] {
  return readdirSync(folder).flatMap((name) => (name.endsWith('.log') ? Number.parseInt(name, 10) : []));
}

describe('keeping', () => {
  test('waits until the broker has given up every folder of the topic', () => {
    const dir = newDirectory();
    writeFolder(dir, `orders-0${GIVEN_UP}-stray`);
    const current = writeFolder(dir, 'orders-1');
    expect(linkFolders([dir], [deleted('orders')], [])).toEqual([]);
    renameSync(current, `${current}${GIVEN_UP}-delete`);
    expect(keep(dir).logs.map(({ partition }) => partition)).toEqual([1, 0]);
  });

  test('leaves a new topic with the same name alone, and prefers the last folder to one of an earlier move', () => {
    const dir = newDirectory();
    writeFolder(dir, 'orders-0', { topicId: NEW_ID, segments: [[batchAt(500)]] });
    const last = writeFolder(dir, DELETED_FOLDER);
    writeFolder(dir, `orders-0${GIVEN_UP}-stray`, { segments: [[batchAt(0)]] });
    const manifest = keep(dir);
    rmSync(last, { recursive: true });
    expect(inspectLogs(manifest)).toMatchObject({
      error: null,
      logs: [{ firstOffset: 0, endOffset: 40, endEpoch: 4 }],
    });
  });

  test('does not wait for a folder in a directory that has failed', () => {
    const [working, failed] = [newDirectory(), newDirectory()];
    const identity = (id: string): string => `version=1\ncluster.id=${OLD_ID}\nnode.id=1\ndirectory.id=${id}\n`;
    writeFileSync(join(working, 'meta.properties'), identity(NEW_ID));
    writeFileSync(join(failed, 'meta.properties'), identity(OLD_ID));
    writeFolder(working, DELETED_FOLDER);
    writeFolder(failed, 'orders-1');
    const linked = (...onlineIds: Uuid[]) => linkFolders([working, failed], [deleted('orders')], onlineIds);
    expect(linked(NEW_ID, OLD_ID)).toEqual([]);
    expect(linked(NEW_ID)).toMatchObject([{ logs: [{ partition: 0, directoryId: NEW_ID }] }]);
  });

  test('finds the folder of a topic whose long name Kafka has cut', () => {
    const [dir, name, suffix] = [newDirectory(), 'a'.repeat(249), `-0${GIVEN_UP}-delete`];
    writeFolder(dir, name.slice(0, 255 - suffix.length) + suffix);
    expect(keep(dir, name).logs).toHaveLength(1);
  });

  test.for<readonly [string, string, (bytes: Buffer) => Buffer]>([
    ['a segment is cut', segmentName(0), (bytes) => bytes.subarray(0, -1)],
    ['a segment has grown', segmentName(20), (bytes) => Buffer.concat([bytes, batchAt(40)])],
    ['a segment is overwritten', segmentName(0), (bytes) => bytes.fill(0x55)],
    ['a header in the last segment is overwritten', segmentName(20), (bytes) => bytes.fill(0x55, bytes.length / 2)],
    ['the list of aborted transactions is emptied', segmentName(0, 'txnindex'), () => Buffer.alloc(0)],
  ])('calls a log damaged if %s', ([, file, change]) => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER);
    writeFileSync(join(old, segmentName(0, 'txnindex')), Buffer.alloc(34));
    const manifest = keep(dir);
    expect(inspectLogs(manifest).logs[0]?.isDamaged).toBeUndefined();
    const kept = join(dir, readdirSync(dir).find((name) => name.endsWith(file)) ?? '');
    writeFileSync(kept, change(readFileSync(kept)));
    expect(inspectLogs(manifest).logs).toMatchObject([{ isDamaged: true }]);
  });

  test('does not mind a broker that recovers the given-up folder after a crash', () => {
    const dir = newDirectory();
    const index = join(writeFolder(dir, DELETED_FOLDER), segmentName(0, 'txnindex'));
    writeFileSync(index, Buffer.alloc(34));
    const manifest = keep(dir);
    writeFileSync(index, Buffer.alloc(0));
    expect(inspectLogs(manifest).logs[0]?.isDamaged).toBeUndefined();
  });

  test('says that it does not understand the name of a segment', () => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER, { segments: [[batchAt(0)]] });
    renameSync(join(old, segmentName(0)), join(old, 'zero.log'));
    expect(keep(dir)).toMatchObject({ logs: [], error: expect.stringContaining('zero.log is no segment') });
  });

  test('calls a log damaged if its other log of that partition cannot be read, because it may be a copy', () => {
    const [source, target] = [newDirectory(), newDirectory()];
    writeFolder(source, DELETED_FOLDER);
    writeFolder(target, DELETED_FOLDER, { segments: [[batchAt(0)]] });
    const manifest = { ...keep(source), logs: [...keep(source).logs, ...keep(target).logs] };
    rmSync(source, { recursive: true });
    expect(inspectLogs(manifest).logs).toMatchObject([{ endOffset: 10, isDamaged: true }]);
  });

  test('does not offer a log that has lost a file', () => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER);
    const manifest = keep(dir);
    rmSync(linkPath(OLD_ID, { dir, partition: 0 }, segmentName(0)));
    expect(inspectLogs(manifest)).toEqual({ logs: [], error: expect.stringContaining('ENOENT') });
  });
});

describe('staging', () => {
  test('copies no message, and gives the broker a new segment to write to', () => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER);
    const folder = stage(dir, keep(dir));
    expect(segmentsOf(folder)).toEqual([0, 20, 40]);
    for (const name of [segmentName(0), segmentName(20)])
      expect(statSync(join(folder, name)).ino).toBe(statSync(join(old, name)).ino);
    expect(bytesIn(folder, 20)).toEqual(Buffer.concat([batchAt(20), batchAt(30)]));
    expect(bytesIn(folder, 40)).toHaveLength(0);
  });

  test('leaves out the zeros of a preallocated segment, without changing the kept file', () => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER);
    appendFileSync(join(old, segmentName(20)), Buffer.alloc(500));
    const [manifest, before] = [keep(dir), bytesIn(old, 20)];
    expect(bytesIn(stage(dir, manifest), 20)).toEqual(Buffer.concat([batchAt(20), batchAt(30)]));
    expect(bytesIn(old, 20)).toEqual(before);
    expect(inspectLogs(manifest).logs[0]?.isDamaged).toBeUndefined();
  });

  test.for([
    ['begins late', '0\n1\n4 35\n', 35],
    ['is empty', '', 40],
    ['is damaged', '0\n2\n4 35\n3 10\n', 40],
    ['lacks the last epoch', '0\n1\n2 0\n', 40],
  ] as const)('keeps all messages, and makes the epochs again, if their cache %s', ([, cache, latestStartOffset]) => {
    const dir = newDirectory();
    writeFileSync(join(writeFolder(dir, DELETED_FOLDER), 'leader-epoch-checkpoint'), cache);
    const manifest = keep(dir);
    expect(inspectLogs(manifest).logs).toMatchObject([{ startOffset: 0, latestStartOffset }]);
    expect(readFileSync(join(stage(dir, manifest), 'leader-epoch-checkpoint'), 'utf8')).toBe('0\n1\n4 0\n');
  });

  test('has no doubt about the start if compaction has removed all messages before the first epoch', () => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER, { startOffset: 30, segments: [[batchAt(30)]] });
    renameSync(join(old, segmentName(30)), join(old, segmentName(0)));
    expect(inspectLogs(keep(dir)).logs).toMatchObject([{ startOffset: 0, latestStartOffset: 0 }]);
  });

  test('makes a damaged index again', () => {
    const [sound, dir] = [newDirectory(), newDirectory()];
    writeFolder(sound, DELETED_FOLDER);
    const old = writeFolder(dir, DELETED_FOLDER);
    for (const ending of ['index', 'timeindex'])
      writeFileSync(join(old, segmentName(0, ending)), Buffer.alloc(24, 0x7f));
    const [expected, folder] = [stage(sound, keep(sound)), stage(dir, keep(dir))];
    for (const ending of ['index', 'timeindex'])
      expect(bytesIn(folder, 0, ending)).toEqual(bytesIn(expected, 0, ending));
    expect(bytesIn(folder, 0, 'timeindex')).toHaveLength(12);
  });

  test("names its files with the digits of the broker's locale", () => {
    const dir = newDirectory();
    const old = writeFolder(dir, DELETED_FOLDER);
    const inArabic = (name: string): string => name.replace(/\d/g, (digit) => '٠١٢٣٤٥٦٧٨٩'.charAt(Number(digit)));
    for (const name of [segmentName(0), segmentName(20)]) renameSync(join(old, name), join(old, inArabic(name)));
    const names = readdirSync(stage(dir, keep(dir)));
    expect(names.filter((name) => name.endsWith('.log'))).toEqual(
      [0, 20, 40].map((base) => inArabic(segmentName(base))),
    );
    expect(names.filter((name) => /\d/.test(name))).toEqual([]);
  });

  test('does not give the files of a live topic to a second one', () => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER);
    const manifest = keep(dir);
    stage(dir, manifest);
    expect(() => stage(dir, manifest, {}, 'second')).toThrow('another topic was restored from the same files');
  });

  test('removes a staged folder that the broker has passed over, when it sees that for the second time', () => {
    const [dir, other] = [newDirectory(), newDirectory()];
    writeFolder(dir, DELETED_FOLDER);
    const manifest = { ...keep(dir), staged: { ...STAGED, isPending: false }, stagedLogs: [WHOLE_LOG] };
    const folder = stage(dir, manifest);
    expect(discardBypassed([dir, other], manifest, [folder])).toEqual({ bypassed: [], isSettled: false });
    writeFolder(other, 'back-0', { topicId: NEW_ID, segments: [[]] });
    expect(discardBypassed([dir, other], manifest, [])).toEqual({ bypassed: [folder], isSettled: false });
    expect(discardBypassed([dir, other], manifest, [folder])).toEqual({ bypassed: [], isSettled: true });
    expect([dir, other].map((each) => existsSync(join(each, 'back-0')))).toEqual([false, true]);
    expect(inspectLogs(manifest).logs).toMatchObject([{ endOffset: 40 }]);
  });

  test('begins the first segment at the start of the log', () => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER, { startOffset: 35 });
    const manifest = keep(dir, 'orders', 35);
    expect(inspectLogs(manifest).logs).toMatchObject([{ startOffset: 35, latestStartOffset: 35 }]);
    const folder = stage(dir, manifest, { startOffset: 35 });
    expect(segmentsOf(folder)).toEqual([35, 40]);
    expect(bytesIn(folder, 35)).toEqual(batchAt(30));
    expect(readFileSync(join(folder, 'leader-epoch-checkpoint'), 'utf8')).toBe('0\n1\n4 35\n');
  });

  test.for([true, false])('ends open transactions only on a replica that is in sync: %s', (isInSync) => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER, {
      segments: [
        [batchAt(0), batchAt(10, 7)],
        [batchAt(20, 8), batchAt(30, 7)],
      ],
    });
    const folder = stage(dir, keep(dir), { isInSync, committedProducerIds: [8] });
    const markers = checkBatches(bytesIn(folder, 40));
    if (typeof markers === 'string') throw new Error(markers);
    const ends = markers.map(({ epoch, bytes }) => [epoch, recordsOf(bytes).some(isCommit)]);
    expect(ends).toEqual(
      isInSync
        ? [
            [5, false],
            [5, true],
          ]
        : [],
    );
    const producers = ProducerState.decode(bytesIn(folder, 40 + markers.length, 'snapshot'));
    expect(producers?.open.map(({ transactionOffset }) => transactionOffset)).toEqual(isInSync ? [] : [10, 20]);
    if (!isInSync) return;
    const aborted = bytesIn(folder, 40, 'txnindex');
    expect([2, 10, 18, 26].map((at) => Number(aborted.readBigInt64BE(at)))).toEqual([7, 10, 40, 20]);
  });

  test("never writes into another topic's folder, and never removes it", () => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER);
    const live = writeFolder(dir, 'back-0');
    const files = readdirSync(live);
    expect(() => stage(dir, keep(dir))).toThrow('back-0 exists');
    discardFolders([dir], STAGED);
    expect(readdirSync(live)).toEqual(files);
  });

  test('removes its folders again, also one that was set aside, unless the broker has opened them', () => {
    const dir = newDirectory();
    writeFolder(dir, DELETED_FOLDER);
    const manifest = keep(dir);
    renameSync(stage(dir, manifest), join(dir, `back-0${GIVEN_UP}-stray`));
    stage(dir, manifest);
    discardFolders([dir], STAGED);
    expect(readdirSync(dir).filter((name) => name.startsWith('back'))).toEqual([]);

    const folder = stage(dir, manifest);
    truncateSync(join(folder, segmentName(40, 'index')), 1024);
    discardFolders([dir], STAGED);
    expect(existsSync(join(folder, segmentName(0)))).toBe(true);
  });
});
