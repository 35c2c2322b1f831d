/**
 * Writes the first segment of a log after a base snapshot, one batch for each record, before a controller uses the
 * directory. Each node writes its own tail, and the tails begin at different offsets. So that a record has the same
 * bytes in all of them, no batch names the checksum of the one before it.
 */
import type { Offset } from '../../../base/ids.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import type { VotersRecord } from '../../../raft/records.ts';
import { sealBatch } from '../../../schema/bytes/batch.ts';
import { encodeControlRecords } from '../../../schema/bytes/control-records.ts';
import { encodeRecords } from '../../../schema/bytes/records.ts';
import type { Disk } from '../disk.ts';
import { FLUSH_LOG_DIRECTORY, segmentPath } from '../layout.ts';

export interface TailRecord {
  readonly offset: number;
  readonly epoch: number;
  /** Wall clock, milliseconds. */
  readonly appendTimeMs: number;
  readonly metadataVersion: number;
  /** The record belongs to a transaction, or marks its begin or end. */
  readonly transactional: boolean;
  /** Must take exactly one offset. */
  readonly record: MetadataRecord | VotersRecord;
}

/** Number of bytes that are written at once. */
const CHUNK_BYTES = 1024 * 1024;

/** The offsets of the records begin at `start` and have no gaps. */
export function writeTail(disk: Disk, start: Offset, records: Iterable<TailRecord>): void {
  const path = segmentPath(start);
  disk.runSync([{ kind: 'remove', path }]);
  let position = 0;
  let chunks: Uint8Array[] = [];
  let waiting = 0;
  const write = (): void => {
    disk.runSync([{ kind: 'write', path, position, chunks }]);
    position += waiting;
    [chunks, waiting] = [[], 0];
  };
  for (const record of records) {
    const bytes = batchOf(record);
    chunks.push(bytes);
    waiting += bytes.length;
    if (waiting >= CHUNK_BYTES) write();
  }
  if (waiting > 0) write();
  if (position === 0) return;
  disk.runSync([{ kind: 'flush', path }, FLUSH_LOG_DIRECTORY]);
}

/** It runs for each record, so it spreads no objects. */
function batchOf({ offset, epoch, appendTimeMs, metadataVersion, transactional, record }: TailRecord): Uint8Array {
  const control = record.kind === 'Voters';
  return sealBatch({
    baseOffset: offset,
    epoch,
    appendTimeMs,
    metadataVersion,
    offsetSpan: 1,
    recordCount: 1,
    durableEndOffset: 0,
    prevBodyCrc: 0,
    control,
    transactional: transactional && !control,
    payload: control ? encodeControlRecords([record]) : encodeRecords([record]),
  });
}
