/**
 * `quorate log …`: prints and checks the files of a controller on this machine. It only reads and takes no lock, so it
 * may be used while a controller runs on the directory.
 */
import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { usageError } from '../../base/common-errors.ts';
import { caught, QuorateError, systemCodeOf } from '../../base/error.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import {
  BOOTSTRAP_CHECKPOINT,
  LOG_DIRECTORY,
  META_PROPERTIES,
  segmentBaseOffset,
  snapshotIdOf,
  snapshotPath,
} from '../../engine/storage/layout.ts';
import {
  type Damage,
  listSegments,
  type WalkedBatch,
  type WalkItem,
  walkLog,
  walkSegmentFile,
  walkSnapshot,
} from '../../engine/storage/log/log-inspection.ts';
import { NodeDisk, statIfThere } from '../../engine/storage/node-disk.ts';
import { listSnapshots } from '../../engine/storage/snapshot-files.ts';
import { verifyDirectory } from '../../engine/storage/verify-directory.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { option, wholeNumber } from '../options.ts';
import { batchText, damageText, dumpedBatch, tailText, verificationLines } from './log-text.ts';
import { DIRECTORY, type DirectoryOptions, metadataDirectory } from './metadata-directory.ts';

/** Number of batches that --around shows before and after the requested one. */
const NEIGHBOURS = 3;

const anOffset = wholeNumber(0, Number.MAX_SAFE_INTEGER);

const DUMP = [
  ...DIRECTORY,
  option('--file <path>', 'a single segment or snapshot file, anywhere'),
  option('--snapshot', 'print the newest snapshot instead of the log'),
  option('--around <offset>', `print the batch with this offset, and ${NEIGHBOURS} before and after it`, anOffset),
  option('--from <offset>', 'start at the batch with this offset', anOffset),
  option('--limit <batches>', 'number of batches to print', wholeNumber(1, Number.MAX_SAFE_INTEGER)),
  option('--unfold', 'print the single records that a bulk record stands for'),
] as const;
type DumpOptions = OptionsOf<typeof DUMP>;

export const LOG_COMMANDS = group(
  command('dump', 'print the batches and records of the log or a snapshot', DUMP, dump),
  command('verify', 'check each file, and that the files are consistent with each other', DIRECTORY, verify),
);

function dump(context: CliContext, options: DumpOptions): void {
  const { printItem, exitWith } = context;
  const printDamage = (damage: Damage): void => {
    printItem({ kind: 'damage', ...damage }, () => damageText(damage));
    exitWith(EXIT_CODES.failed);
  };
  for (const item of chosen(walked(context, options), options)) {
    if (item.kind === 'damage') printDamage(item.damage);
    else if (item.kind === 'tail') printItem({ kind: 'tail', ...item.tail }, () => tailText(item.tail));
    else if (item.kind === 'batch') {
      const shown = caught(() => dumpedBatch(item, options.unfold === true));
      if (shown instanceof QuorateError) printDamage(damageOf(item, shown));
      else printItem(shown, () => batchText(shown));
    }
  }
}

/** For a batch whose records cannot be decoded. Throws other errors on. */
function damageOf({ path, position, header }: WalkedBatch, error: QuorateError): Damage {
  if (error.code !== 'MALFORMED_MESSAGE') throw error;
  return { path, position, offset: header.baseOffset, what: `its records cannot be read: ${error.message}` };
}

/** Reads the requested files, beginning a little before the requested offset. */
function walked(context: CliContext, options: DumpOptions): Iterable<WalkItem> {
  if (options.around !== undefined && (options.from ?? options.limit) !== undefined)
    throw usageError('--around cannot be used with --from or --limit');
  if (options.file !== undefined) {
    const named = options.snapshot ?? options.dir ?? options.nodeId;
    if (named !== undefined) throw usageError('--file cannot be used with a directory');
    return walkFile(options.file);
  }
  const disk = new NodeDisk(metadataDirectory(context, options));
  if (options.snapshot !== true) return walkLog(disk, { fromOffset: startOf(disk, options) });
  const newest = listSnapshots(disk).at(-1);
  if (newest === undefined) throw new QuorateError('SNAPSHOT_NOT_FOUND', 'there is no snapshot in the directory');
  return walkSnapshot(disk, snapshotPath(newest), newest);
}

function walkFile(path: string): Iterable<WalkItem> {
  if (statIfThere(path)?.isFile() !== true) throw usageError(`${path} is not a file`);
  const [disk, name] = [new NodeDisk(dirname(path)), basename(path)];
  const baseOffset = segmentBaseOffset(name);
  if (baseOffset !== null) return walkSegmentFile(disk, name, baseOffset);
  if (/\.checkpoint(\.part)?$/.test(name)) return walkSnapshot(disk, name, snapshotIdOf(name));
  throw usageError(`${path} is neither a segment (20 digits and .log) nor a snapshot (….checkpoint)`);
}

/** The offset to begin at: for --around one segment earlier, so that the batches before are found. */
function startOf(disk: DiskReader, { around, from }: DumpOptions): number {
  if (around === undefined) return from ?? 0;
  const base = listSegments(disk).findLast((candidate) => candidate <= around) ?? 0;
  return Math.max(0, base - 1);
}

function chosen(items: Iterable<WalkItem>, { around, from = 0, limit }: DumpOptions): Iterable<WalkItem> {
  return around === undefined ? limited(items, from, limit ?? Number.POSITIVE_INFINITY) : neighbours(items, around);
}

/** At most `limit` batches, beginning with the one that has the offset `from`, and everything else between them. */
function* limited(items: Iterable<WalkItem>, from: number, limit: number): Generator<WalkItem> {
  let left = limit;
  for (const item of items) {
    if (item.kind === 'batch' && item.header.endOffset <= from) continue;
    if (item.kind === 'batch' && left-- === 0) return;
    yield item;
  }
}

/** The batch with this offset, and some before and after it. Throws POSITION_OUT_OF_RANGE if there is none. */
function* neighbours(items: Iterable<WalkItem>, offset: number): Generator<WalkItem> {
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

function verify(context: CliContext, options: DirectoryOptions): void {
  const dir = metadataDirectory(context, options);
  checkReadable(dir);
  const found = verifyDirectory(new NodeDisk(dir));
  const isSound = found.damage.length === 0;
  const { files, damage, tail } = found;
  context.print({ dir, sound: isSound, files, damage, tail }, () => verificationLines(found));
  if (!isSound) context.exitWith(EXIT_CODES.failed);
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
