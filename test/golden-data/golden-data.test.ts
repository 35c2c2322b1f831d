/**
 * Directories of earlier releases must open completely. Those of later releases must be rejected and left unchanged.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { crc32c } from '../../src/base/crc32c.ts';
import type { Epoch, Offset } from '../../src/base/ids.ts';
import {
  CLEAN_MARKER,
  LOG_DIRECTORY,
  META_PROPERTIES,
  QUORUM_STATE,
  snapshotPath,
} from '../../src/engine/storage/layout.ts';
import { SnapshotWriter } from '../../src/engine/storage/snapshot-files.ts';
import { verifyDirectory } from '../../src/engine/storage/verify-directory.ts';
import { NEWEST_METADATA_VERSION } from '../../src/metadata/features.ts';
import type { MetadataRecord } from '../../src/metadata/records.ts';
import { BATCH_HEADER_BYTES, readBatchHeader } from '../../src/schema/bytes/batch.ts';
import { encodeRecords } from '../../src/schema/bytes/records.ts';
import { run } from '../cli/run-in-process.ts';
import { LogHarness } from '../engine/storage/log-harness.ts';
import type { MemoryDisk } from '../engine/storage/memory-disk.ts';
import { openDirectory, readDirectory } from './open-directory.ts';
import { GOLDEN_DATA, PRESENT, releasesWith } from './releases.ts';

const VERSIONS = releasesWith('node-1');

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-golden-'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test('there is golden data for the version of this package', () => {
  expect(VERSIONS).toContain(PRESENT);
});

describe.each(VERSIONS)('a directory of %s', (version) => {
  const original = join(GOLDEN_DATA, version, 'node-1');

  test('opens with the recorded contents', () => {
    const expected = JSON.parse(readFileSync(join(GOLDEN_DATA, version, 'expected.json'), 'utf8')) as object;
    // Later releases store more fields of a broker, which are empty here.
    expect(JSON.parse(JSON.stringify(openDirectory(readDirectory(original))))).toMatchObject(expected);
  });

  test('passes log verify', async () => {
    cpSync(original, dir, { recursive: true });
    const { exitCode, out } = await run(['log', 'verify', '--dir', dir, '--json']);
    expect(JSON.parse(out)).toMatchObject({ sound: true, damage: [], tail: null });
    expect(exitCode).toBe(0);
  });
});

test.each(releasesWith('responses.txt'))(
  'the snapshot of %s and the log after it each have a running job and a decommissioned broker',
  async (version) => {
    const folder = join(GOLDEN_DATA, version);
    const { latestSnapshotEndOffset } = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'));
    cpSync(join(folder, 'node-1'), dir, { recursive: true });
    for (const part of [['--snapshot'], ['--from', `${latestSnapshotEndOffset}`]]) {
      const { out } = await run(['log', 'dump', '--dir', dir, ...part]);
      for (const record of [/MoveJob .*state=RUNNING/, / PlannedMove /, /BrokerDecommission .*decommissioned=true/])
        expect(out).toMatch(record);
    }
  },
);

describe('a directory of a later release', () => {
  const fresh = (): MemoryDisk => readDirectory(join(GOLDEN_DATA, PRESENT, 'node-1'));

  /** Every file and its content. */
  function contentOf(disk: MemoryDisk): Record<string, string> {
    const paths = ['', LOG_DIRECTORY].flatMap((directory) => disk.list(directory).map((name) => join(directory, name)));
    const files = paths.filter((path) => disk.size(path) !== null);
    return Object.fromEntries(files.map((path) => [path, Buffer.from(disk.raw(path)).toString('base64')]));
  }

  /** Expects the start to fail with this message, and to change nothing. */
  function expectRefused(disk: MemoryDisk, ...texts: readonly string[]): void {
    const before = contentOf(disk);
    let message = '';
    try {
      openDirectory(disk);
    } catch (thrown) {
      expect(thrown).toMatchObject({ code: 'STORAGE_STATE' });
      message = String(thrown);
    }
    for (const text of texts) expect(message).toContain(text);
    expect(contentOf(disk)).toEqual(before);
    const [path = ''] = texts;
    const found = verifyDirectory(disk);
    expect(found.damage.filter((damage) => damage.path === path).length, 'log verify says so too').toBeGreaterThan(0);
    expect(found.tail).toBeNull();
  }

  /** Appends one record, in a batch that was written at this level. */
  function appendTo(disk: MemoryDisk, record: MetadataRecord, metadataVersion: number): void {
    const { log } = new LogHarness(disk, {});
    const draft = { payload: encodeRecords([record]), offsetSpan: 1, recordCount: 1, transactional: false };
    const place = { baseOffset: log.endOffset, endOffset: (log.endOffset + 1) as Offset };
    const epoch = must(log.recovered.epochs.at(-1), 'a log that is not empty').epoch;
    log.append({ kind: 'draft', ...place, epoch, draft }, 0, metadataVersion);
    log.flush();
    disk.pump();
  }

  function logOf(disk: MemoryDisk): { readonly path: string; readonly bytes: Uint8Array } {
    const name = must(
      disk.list(LOG_DIRECTORY).findLast((each) => each.endsWith('.log')),
      'a segment',
    );
    const path = join(LOG_DIRECTORY, name);
    return { path, bytes: disk.raw(path) };
  }

  /** Where the last batch of the log begins. */
  function lastBatch(bytes: Uint8Array): number {
    let [at, last] = [0, 0];
    while (bytes.length - at >= BATCH_HEADER_BYTES && bytes.subarray(at, at + 8).some((byte) => byte !== 0)) {
      last = at;
      at += readBatchHeader(bytes, at).length;
    }
    return last;
  }

  /** Changes a number in a header, and updates both checksums. */
  function changeHeader(bytes: Uint8Array, at: number, position: number, value: number): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset + at, BATCH_HEADER_BYTES);
    view.setUint16(position, value, true);
    view.setUint32(16, crc32c(bytes, at + 20, at + view.getUint32(4, true)), true);
    view.setUint32(0, crc32c(bytes, at + 4, at + BATCH_HEADER_BYTES), true);
  }

  test('is rejected for a newer metadata.version, with the file, both levels and what to do', () => {
    const disk = fresh();
    appendTo(disk, { kind: 'NoOp' }, NEWEST_METADATA_VERSION + 1);
    const { path } = logOf(disk);
    const levels = `metadata.version ${NEWEST_METADATA_VERSION + 1}; this release reads up to ${NEWEST_METADATA_VERSION}`;
    expectRefused(disk, path, 'written by a later release', levels, 'start this node with that release or a later one');
  });

  test('is rejected, not truncated, if the log ends with a newer batch format', () => {
    const disk = fresh();
    disk.runSync([{ kind: 'remove', path: CLEAN_MARKER }]);
    const { path, bytes } = logOf(disk);
    const at = lastBatch(bytes);
    changeHeader(bytes, at, 54, (2 << 8) | (bytes[at + 54] ?? 0));
    expectRefused(disk, path, 'written by a later release', 'batch format 2');
  });

  test('is rejected, not truncated, if the log ends with an unknown flag', () => {
    const disk = fresh();
    disk.runSync([{ kind: 'remove', path: CLEAN_MARKER }]);
    const { path, bytes } = logOf(disk);
    const at = lastBatch(bytes);
    changeHeader(bytes, at, 54, (1 << 8) | 4);
    expectRefused(disk, path, 'written by a later release', 'batch flags 4');
  });

  test.each([
    ['batch format', 2, NEWEST_METADATA_VERSION, 'batch format 2'],
    ['metadata.version', 1, NEWEST_METADATA_VERSION + 1, `metadata.version ${NEWEST_METADATA_VERSION + 1}`],
  ])('is rejected if a snapshot with a newer %s has replaced the log', (_what, format, metadataVersion, text) => {
    const disk = fresh();
    const id = { offset: 5000 as Offset, epoch: 9 as Epoch };
    const head = { lastContainedLogTimestampMs: 5, kraftVersion: null, voters: null, metadataVersion };
    const writer = new SnapshotWriter(disk, id, head);
    writer.seal(() => {});
    writer.publish(() => {});
    disk.pump();
    const segments = disk.list(LOG_DIRECTORY).filter((name) => name.endsWith('.log'));
    for (const name of segments) disk.runSync([{ kind: 'remove', path: join(LOG_DIRECTORY, name) }]);
    disk.runSync([{ kind: 'remove', path: CLEAN_MARKER }]);
    const path = snapshotPath(id);
    changeHeader(disk.raw(path), 0, 54, (format << 8) | (disk.raw(path)[54] ?? 0));
    expectRefused(disk, path, 'written by a later release', text);
  });

  test.each([
    [META_PROPERTIES, 'version=1', 'version=2', 'version 2 is not supported, only 1 is'],
    [QUORUM_STATE, '"data_version":1', '"data_version":2', 'data_version is 2, not 1'],
  ])('is rejected for a newer version of %s', (path, now, later, what) => {
    const disk = fresh();
    const text = new TextDecoder().decode(disk.raw(path));
    expect(text).toContain(now);
    // Without the checksum, which would no longer match.
    const changed = text
      .replace(now, later)
      .replace(/# crc32c.*\n/, '')
      .replace(/,"crc32c":"\w+"/, '');
    disk.put(path, new TextEncoder().encode(changed));
    expect(() => openDirectory(disk)).toThrow(what);
  });

  test('stops the node with an explanation when its last record raises the level', () => {
    const disk = fresh();
    const level = NEWEST_METADATA_VERSION + 1;
    appendTo(disk, { kind: 'FeatureLevel', name: 'metadata.version', level }, NEWEST_METADATA_VERSION);
    expect(() => openDirectory(disk)).toThrow(
      new RegExp(`metadata.version ${level} is later than ${NEWEST_METADATA_VERSION}.*run the release that wrote it`),
    );
  });
});
