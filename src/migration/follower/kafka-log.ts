/** Reads the batches in the files of a Kafka controller. */
import { stateError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import { withAsciiDigits } from '../../base/text/digits.ts';
import { ChunkedFile } from '../../engine/storage/chunked-file.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, segmentPath, snapshotIdOf } from '../../engine/storage/layout.ts';
import { batchSize, type CheckedBatch, checkBatch } from '../../net/kafka/log/checked-batch.ts';
import { type FollowedBatch, PREFIX_BYTES, readFollowedBatch } from '../../net/kafka/log/read-batches.ts';

/** Folder in the log directory of a node with a controller, in which the broker keeps its copy of the metadata. */
export const BROKER_COPY_FOLDER = '__cluster_metadata-3';

/** Number of bytes that are read at once. */
const CHUNK_BYTES = 4 * 1024 * 1024;

/** How often a log is read before an error counts, if Kafka may be writing to it. */
const READ_ATTEMPTS = 4;

/**
 * Reads the files of a Kafka that may be running. It can delete or truncate a file between two reads, which looks like
 * corruption, so such errors count only if they stay.
 */
export function readBesideKafka<T>(read: () => T): T {
  for (let attempt = 1; attempt < READ_ATTEMPTS; attempt++) {
    const result = caught(read);
    if (!(result instanceof QuorateError)) return result;
    if (result.code !== 'CORRUPT' && result.code !== 'KAFKA_STORAGE_ERROR') throw result;
  }
  return read();
}

/** The base offsets of the segments, ascending. */
export function segmentBases(disk: DiskReader): Offset[] {
  return kafkaLogFiles(disk).flatMap((name) => segmentBaseOffset(name) ?? []);
}

/** The names in the folder of Kafka's metadata log. Throws STORAGE_STATE if one has foreign digits. */
export function kafkaLogFiles(disk: DiskReader): readonly string[] {
  const names = disk.list(LOG_DIRECTORY);
  const foreign = names.find((name) => /\.(log|checkpoint)$/.test(name) && withAsciiDigits(name) !== name);
  if (foreign === undefined) return names;
  const what = `Kafka has named ${LOG_DIRECTORY}/${foreign} with the digits of its locale, and Quorate reads only 0 to 9 there`;
  const wayOut =
    'Stop Kafka, rename its numbered files in all folders with the digits 0 to 9, and add -Duser.language.format=en to KAFKA_OPTS';
  throw stateError(`${what}. ${wayOut}`);
}

/** The index of the segment in which the log from offset `from` on begins. */
export function firstSegmentFor(bases: readonly number[], from: number): number {
  return Math.max(
    0,
    bases.findLastIndex((base) => base <= from),
  );
}

/** null: there is no snapshot. */
export function newestSnapshotId(disk: DiskReader): OffsetAndEpoch | null {
  const ids = kafkaLogFiles(disk).flatMap((name) => snapshotIdOf(name) ?? []);
  return ids.sort((a, b) => a.offset - b.offset).at(-1) ?? null;
}

/**
 * The batches of all segments, including those that a snapshot covers. Batches that end at `from` or before it are
 * skipped without decoding. Throws CORRUPT.
 */
export function* logBatches(disk: DiskReader, from = 0): Generator<FollowedBatch> {
  const bases = segmentBases(disk);
  for (const base of bases.slice(firstSegmentFor(bases, from)))
    yield* batchesOf(disk, segmentPath(base), base === bases.at(-1), from);
}

/**
 * The batches of one file. `mayBeTorn`: the file is the end of the log, where the last write may be incomplete. Then
 * the rest after the last complete batch is ignored. Throws CORRUPT with file and position.
 */
export function* batchesOf(disk: DiskReader, path: string, mayBeTorn: boolean, from = 0): Generator<FollowedBatch> {
  for (const found of checkedBatchesOf(disk, path)) {
    if ('problem' in found) {
      if (mayBeTorn && found.isLast) return;
      throw corruptAt(path, found.position, found.problem);
    }
    if (found.batch.endOffset <= from) continue;
    // With the right checksum it was written whole, so it is never taken for an incomplete write.
    const batches = caught(() => [...readFollowedBatch(found.batch.bytes)]);
    if (batches instanceof QuorateError) throw corruptAt(path, found.position, batches.message);
    yield* batches;
  }
}

/** A batch, whose bytes are void when the next is read. Or damage; `isLast`: only zeros follow the damaged batch. */
export type FoundInFile =
  | { readonly position: number; readonly batch: CheckedBatch }
  | { readonly position: number; readonly problem: string; readonly isLast: boolean };

/** The batches of one file, up to the first damage. Throws CORRUPT if the file is missing. */
export function* checkedBatchesOf(disk: DiskReader, path: string): Generator<FoundInFile> {
  const file = new ChunkedFile(disk, path, CHUNK_BYTES);
  if (file.size === 0 && disk.size(path) === null) throw new QuorateError('CORRUPT', `${path} is missing`);
  for (let position = 0; position < file.size;) {
    const size = batchSize(file.at(position, PREFIX_BYTES));
    if (size === null || position + size > file.size) {
      yield { position, problem: 'the file ends within a batch', isLast: true };
      return;
    }
    const batch = checkBatch(file.at(position, size));
    if (typeof batch === 'string') {
      // After a power loss, and with log.preallocate, zeros follow what was written.
      yield { position, problem: batch, isLast: file.nextNonZero(position + size) === null };
      return;
    }
    yield { position, batch };
    position += size;
  }
}

export function corruptAt(path: string, position: number, problem: string): QuorateError {
  return new QuorateError('CORRUPT', `${path}, position ${position}: ${problem}`);
}

/** Throws CORRUPT unless the batch begins at `endOffset`. */
export function checkNoGap(endOffset: number, { baseOffset }: FollowedBatch): void {
  if (baseOffset === endOffset) return;
  throw new QuorateError('CORRUPT', `the log has a gap: offsets ${endOffset} to ${baseOffset - 1} are missing`);
}
