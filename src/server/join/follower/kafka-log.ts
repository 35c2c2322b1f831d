/** Reads the batches in the files of a Kafka controller. */
import { caught, QuorateError } from '../../../base/error.ts';
import { ChunkedFile } from '../../../engine/storage/chunked-file.ts';
import type { DiskReader } from '../../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset } from '../../../engine/storage/layout.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../net/kafka/log/read-batches.ts';
import type { KafkaControlRecord } from '../../../net/kafka/wire/records.ts';
import type { Voter } from '../../../raft/membership/voters.ts';

/** Folder in the log directory of a node with a controller, in which the broker keeps its copy of the metadata. */
export const BROKER_COPY_FOLDER = '__cluster_metadata-3';

/** Offset and length, which come before the rest of a batch. */
const PREFIX_BYTES = 12;
/** Position in a batch of the distance between its first and its last offset. */
const LAST_OFFSET_DELTA = 23;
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

/**
 * The batches of all segments, including those that a snapshot covers. Batches that end at `from` or before it are
 * skipped without decoding. Throws CORRUPT.
 */
export function* logBatches(disk: DiskReader, from = 0): Generator<DecodedKafkaBatch> {
  const segments = disk.list(LOG_DIRECTORY).filter((name) => segmentBaseOffset(name) !== null);
  for (const [index, name] of segments.entries()) {
    const next = segmentBaseOffset(segments[index + 1] ?? '');
    if (next === null || next > from) yield* batchesOf(disk, `${LOG_DIRECTORY}/${name}`, next === null, from);
  }
}

/**
 * The batches of one file. `mayBeTorn`: the file is the end of the log, where the last write may be incomplete. Then
 * the rest after the last complete batch is ignored. Throws CORRUPT with file and position.
 */
export function* batchesOf(disk: DiskReader, path: string, mayBeTorn: boolean, from = 0): Generator<DecodedKafkaBatch> {
  const file = new ChunkedFile(disk, path, CHUNK_BYTES);
  if (file.size === 0 && disk.size(path) === null) throw new QuorateError('CORRUPT', `${path} is missing`);
  for (let position = 0; position < file.size; ) {
    const length = lengthAt(file, position);
    const isWhole = length !== null && position + length <= file.size;
    if (isWhole && from > 0 && endOffsetAt(file, position, length) <= from) {
      position += length;
      continue;
    }
    const batches = isWhole ? caught(() => readBatches(file.at(position, length))) : null;
    if (batches === null || batches instanceof QuorateError) {
      // After a power loss, and with log.preallocate, zeros follow what was written.
      const isLast = !isWhole || file.nextNonZero(position + length) === null;
      if (mayBeTorn && isLast) return;
      const why = batches?.message ?? 'the file ends within a batch';
      throw new QuorateError('CORRUPT', `${path}, position ${position}: ${why}`);
    }
    yield* batches;
    position += length ?? 0;
  }
}

/** null: the file ends here, or has only zeros from here on, because its space was reserved in advance. */
function lengthAt(file: ChunkedFile, position: number): number | null {
  const bytes = file.at(position, PREFIX_BYTES);
  if (bytes.length < PREFIX_BYTES) return null;
  const length = new DataView(bytes.buffer, bytes.byteOffset).getInt32(8);
  if (length === 0 && file.nextNonZero(position) === null) return null;
  return PREFIX_BYTES + Math.max(0, length);
}

/** The end of the batch according to its header, exclusive; infinite if it is too short to have one. */
function endOffsetAt(file: ChunkedFile, position: number, length: number): number {
  if (length < LAST_OFFSET_DELTA + 4) return Number.POSITIVE_INFINITY;
  const bytes = file.at(position, LAST_OFFSET_DELTA + 4);
  const header = new DataView(bytes.buffer, bytes.byteOffset);
  return Number(header.getBigInt64(0)) + header.getInt32(LAST_OFFSET_DELTA) + 1;
}

/** Throws CORRUPT unless the batch begins at `endOffset`. */
export function checkNoGap(endOffset: number, { baseOffset }: DecodedKafkaBatch): void {
  if (baseOffset === endOffset) return;
  throw new QuorateError('CORRUPT', `the log has a gap: offsets ${endOffset} to ${baseOffset - 1} are missing`);
}

/** The voters in the last of these records that has any; null: none has. */
export function votersOf(records: readonly KafkaControlRecord[]): readonly Voter[] | null {
  const found = records.findLast((record) => record.name === 'VotersRecord');
  if (found === undefined) return null;
  return found.fields.voters.map(({ voterId, voterDirectoryId, endpoints, kRaftVersionFeature }) => ({
    id: voterId,
    directoryId: voterDirectoryId,
    endpoints,
    kraftVersion: { min: kRaftVersionFeature.minSupportedVersion, max: kRaftVersionFeature.maxSupportedVersion },
  }));
}
