/** Reads and checks the files of a controller. It takes no lock, so a controller may run on the directory. */

import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stateError, usageError } from '../../../base/common-errors.ts';
import { QuorateError, systemCodeOf } from '../../../base/error.ts';
import type { DiskReader } from '../../../engine/storage/disk.ts';
import {
  BOOTSTRAP_CHECKPOINT,
  cutBaseOffset,
  LOG_DIRECTORY,
  META_PROPERTIES,
  segmentBaseOffset,
  snapshotIdOf,
  snapshotPath,
} from '../../../engine/storage/layout.ts';
import {
  listSegments,
  type WalkItem,
  walkLog,
  walkSegmentFile,
  walkSnapshot,
} from '../../../engine/storage/log/log-inspection.ts';
import { NodeDisk, statIfThere } from '../../../engine/storage/node-disk.ts';
import { listSnapshots } from '../../../engine/storage/snapshot-files.ts';
import { type Verification, verifyDirectory } from '../../../engine/storage/verify-directory.ts';

/** Number of batches that are read before and after the requested one. */
export const NEIGHBOURS = 3;

/** Which batches are wanted: those around an offset, or at most `limit` from an offset on. */
export interface LogRange {
  readonly around?: number;
  readonly from?: number;
  readonly limit?: number;
}

/** Throws STORAGE_STATE unless `dir` is the metadata directory of a controller. */
export function checkMetadataDirectory(dir: string): void {
  if (existsSync(join(dir, LOG_DIRECTORY)) || existsSync(join(dir, META_PROPERTIES))) return;
  const hint = basename(dir) === LOG_DIRECTORY ? ': give the directory above it' : '';
  const what = `${dir} is not the metadata directory of a controller (it has no ${META_PROPERTIES})`;
  throw stateError(`${what}${hint}`);
}

/** Reads the log, beginning a little before the range. */
export function walkDirectory(dir: string, range: LogRange): Iterable<WalkItem> {
  const disk = new NodeDisk(dir);
  return walkLog(disk, { fromOffset: startOf(disk, range) });
}

export function walkNewestSnapshot(dir: string): Iterable<WalkItem> {
  const disk = new NodeDisk(dir);
  const newest = listSnapshots(disk).at(-1);
  if (newest === undefined) throw new QuorateError('SNAPSHOT_NOT_FOUND', 'there is no snapshot in the directory');
  return walkSnapshot(disk, snapshotPath(newest), newest);
}

/** Reads one segment or snapshot. */
export function walkFile(path: string): Iterable<WalkItem> {
  if (statIfThere(path)?.isFile() !== true) throw usageError(`${path} is not a file`);
  const [disk, name] = [new NodeDisk(dirname(path)), basename(path)];
  const baseOffset = segmentBaseOffset(name) ?? cutBaseOffset(name);
  if (baseOffset !== null) return walkSegmentFile(disk, name, baseOffset);
  if (/\.checkpoint(\.part)?$/.test(name)) return walkSnapshot(disk, name, snapshotIdOf(name));
  throw usageError(`${path} is neither a segment (20 digits and .log) nor a snapshot (….checkpoint)`);
}

/** The offset to begin at: for `around` one segment earlier, so that the batches before are found. */
function startOf(disk: DiskReader, { around, from }: LogRange): number {
  if (around === undefined) return from ?? 0;
  const base = listSegments(disk).findLast((candidate) => candidate <= around) ?? 0;
  return Math.max(0, base - 1);
}

/** Keeps the batches in the range, and whatever stands between them. */
export function selectRange(items: Iterable<WalkItem>, { around, from = 0, limit }: LogRange): Iterable<WalkItem> {
  return around === undefined ? takeFrom(items, from, limit ?? Number.POSITIVE_INFINITY) : takeAround(items, around);
}

/** At most `limit` batches, beginning with the one that has the offset `from`, and everything else between them. */
function* takeFrom(items: Iterable<WalkItem>, from: number, limit: number): Generator<WalkItem> {
  let left = limit;
  for (const item of items) {
    if (item.kind === 'batch' && item.header.endOffset <= from) continue;
    if (item.kind === 'batch' && left-- === 0) return;
    yield item;
  }
}

/** The batch with this offset, and some before and after it. Throws POSITION_OUT_OF_RANGE if there is none. */
function* takeAround(items: Iterable<WalkItem>, offset: number): Generator<WalkItem> {
  let before: WalkItem[] = [];
  let after: number | null = null;
  let end: number | null = null;
  for (const item of items) {
    if (item.kind === 'file') continue;
    const isBatch = item.kind === 'batch';
    if (after === null && isBatch && item.header.endOffset > offset) {
      if (end === null && item.header.baseOffset > offset) break;
      yield* before;
      yield item;
      after = NEIGHBOURS;
    } else if (after === null) {
      before = [...before.slice(1 - NEIGHBOURS), isBatch ? { ...item, bytes: item.bytes.slice() } : item];
      if (isBatch) end = item.header.endOffset;
    } else {
      if (isBatch && after-- === 0) return;
      yield item;
    }
  }
  if (after !== null) return;
  yield* before.filter(({ kind }) => kind === 'damage');
  const found = end === null ? '' : `: the last one found ends before ${end}`;
  throw new QuorateError('POSITION_OUT_OF_RANGE', `no batch holds offset ${offset}${found}`);
}

export function verifyFiles(dir: string): Verification {
  checkReadable(dir);
  return verifyDirectory(new NodeDisk(dir));
}

/** Throws KAFKA_STORAGE_ERROR if a file may not be read. Otherwise it would be reported as damaged. */
function checkReadable(dir: string): void {
  for (const name of [META_PROPERTIES, BOOTSTRAP_CHECKPOINT, LOG_DIRECTORY]) checkReadableFile(join(dir, name));
  const log = join(dir, LOG_DIRECTORY);
  if (!existsSync(log)) return;
  for (const name of readdirSync(log)) checkReadableFile(join(log, name));
}

function checkReadableFile(path: string): void {
  try {
    accessSync(path, constants.R_OK);
  } catch (thrown) {
    // Missing files are reported later.
    if (systemCodeOf(thrown) !== 'EACCES') return;
    const what = `no permission to read ${path}: run the command as the controller's user`;
    throw new QuorateError('KAFKA_STORAGE_ERROR', what, { cause: thrown });
  }
}
