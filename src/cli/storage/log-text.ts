/** What `quorate log` shows of batches, damage and files: as data, and as text. */

import type { Offset } from '../../base/ids.ts';
import { textTable } from '../../base/text/text-table.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { Damage, TornTail, WalkedBatch } from '../../engine/storage/log/log-inspection.ts';
import type { BatchesFound, FileFound, Verification } from '../../engine/storage/verify-directory.ts';
import { offsetSpan, type RecordBatch } from '../../metadata/records.ts';
import type { CopyProblem } from '../../node/maintenance/broker-copy/verify-copy.ts';
import { decodeBatch } from '../../schema/bytes/batch.ts';
import { expandBatch } from '../../schema/bytes/expand-batch.ts';
import { fieldsText, plain, recordData } from '../../schema/bytes/record-text.ts';

/** Longer values are cut in text, but complete in data. */
const MAX_VALUE_LENGTH = 120;

interface DumpedRecord {
  /** For a bulk record, the offset of the first record that it contains. */
  readonly offset: number;
  readonly type: string;
  readonly data: Record<string, unknown>;
}

/** A batch as it is stored, with its records decoded. */
export interface DumpedBatch extends Omit<WalkedBatch['header'], 'length' | 'recordCount'> {
  readonly kind: 'batch';
  readonly file: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly records: readonly DumpedRecord[];
}

/** Decodes a batch. `expand`: expand bulk records into single ones. Throws MALFORMED_MESSAGE. */
export function dumpedBatch({ path, position, header, bytes }: WalkedBatch, expand: boolean): DumpedBatch {
  const { length, recordCount: _, ...shown } = header;
  const decoded = decodeBatch(bytes);
  const placed =
    decoded.kind === 'control'
      ? decoded.records.map((record, index) => ({ offset: header.baseOffset + index, record }))
      : expand
        ? [...expandBatch(decoded.batch)]
        : storedRecords(decoded.batch);
  const records = placed.map(({ offset, record }) => {
    const { type, data } = recordData(record);
    return { offset, type, data: plain(data) as Record<string, unknown> };
  });
  return { kind: 'batch', file: path, position, sizeBytes: length, ...shown, records };
}

function storedRecords(batch: RecordBatch) {
  let next: number = batch.baseOffset;
  return batch.records.map((record) => {
    const offset = next as Offset;
    next += offsetSpan(record);
    return { offset, record };
  });
}

export function batchText(batch: DumpedBatch): string[] {
  const { baseOffset, endOffset, epoch, position, file, sizeBytes, metadataVersion, durableEndOffset } = batch;
  const parts = [
    endOffset - baseOffset === 1 ? `offset ${baseOffset}` : `offsets ${baseOffset} to ${endOffset - 1}`,
    `epoch ${epoch}`,
    ...(batch.control ? ['control'] : []),
    ...(batch.transactional ? ['transaction'] : []),
    `appended ${timeText(batch.appendTimeMs)}`,
    `metadata.version ${metadataVersion}`,
    `durable ${durableEndOffset}`,
    `${sizeBytes} bytes at byte ${position} of ${file}`,
  ];
  const records = batch.records.map(({ offset, type, data }) => {
    return `${String(offset).padStart(10)}  ${type.padEnd(24)}  ${fieldsText(data, MAX_VALUE_LENGTH)}`.trimEnd();
  });
  return [parts.join(', '), ...records];
}

export function damageText({ path, position, offset, what }: Damage): string {
  const at = position === null ? '' : ` at byte ${position}`;
  return `CORRUPT: ${path}${at}${offset === null ? '' : ` (offset ${offset})`}: ${what}`;
}

export function tailText({ path, position, offset, sizeBytes, what }: TornTail): string {
  const where = `the last ${sizeBytes} bytes of ${path}, from byte ${position} (offset ${offset}) on`;
  return `torn tail: ${where}: ${what}; a write that is still running, or that a crash interrupted: the next start removes it`;
}

/** Formats the findings of `quorate log verify` as text. */
export function verificationLines({ files, damage, tail }: Verification, brokerCopy: CopyProblem | null): string[] {
  const count = damage.length === 1 ? '1 problem' : `${damage.length} problems`;
  const verdict =
    damage.length === 0
      ? 'sound'
      : `${count}. Do not edit the files: restore this node from the others (quorate storage repair), or from a backup`;
  return [
    ...textTable(files, { FILE: (file) => file.path, CONTENT: content }),
    ...(tail === null ? [] : [tailText(tail)]),
    ...damage.map(damageText),
    ...(brokerCopy === null ? [verdict] : [`the controller's files: ${verdict}`, `CORRUPT: ${brokerCopy.message}`]),
  ];
}

function content(file: FileFound): string {
  switch (file.kind) {
    case 'properties':
      return `cluster ${file.clusterId}, node ${file.nodeId}, directory ${file.directoryId}`;
    case 'quorumState': {
      const vote = file.votedId === null ? 'no vote' : `voted for ${file.votedId}`;
      return `epoch ${file.leaderEpoch}, ${file.leaderId === null ? 'no leader known' : `leader ${file.leaderId}`}, ${vote}`;
    }
    case 'snapshot':
      return `${file.records} records, epoch ${file.lastEpoch}, ${file.batches} batches, ${file.sizeBytes} bytes`;
    case 'segment':
      return segment(file);
    case 'cleanStop':
      return `closed cleanly at offset ${file.endOffset}`;
    case 'unfinished':
      return `${file.sizeBytes} bytes, being written or left by a crash`;
  }
}

function segment({ startOffset, endOffset, firstEpoch, lastEpoch, ...found }: BatchesFound): string {
  if (startOffset === null || endOffset === null) return `no batches, ${found.sizeBytes} bytes`;
  const epochs = firstEpoch === lastEpoch ? `epoch ${firstEpoch}` : `epochs ${firstEpoch} to ${lastEpoch}`;
  return `offsets ${startOffset} to ${endOffset - 1}, ${epochs}, ${found.batches} batches, ${found.sizeBytes} bytes`;
}
