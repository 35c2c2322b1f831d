/** Writes segments for the edges of the format. In `test/kafka/real/node-means.test.ts`, Kafka writes them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from '../../../../src/base/crc32c.ts';

export const NO_PRODUCER = -1;

export interface SegmentOptions {
  /** Of each batch. */
  readonly bytes?: number;
  readonly baseOffset?: number;
  readonly epoch?: number;
  /** The time between two batches. */
  readonly gapMs?: number;
  /** The preallocated bytes at the end. */
  readonly zeros?: number;
}

/** A segment with a batch of two messages for each producer id, and its index. Returns the path without an ending. */
export function writeSegment(folder: string, producerIds: readonly number[], options: SegmentOptions = {}): string {
  const { bytes = 100, baseOffset = 0, epoch = 3, gapMs = 0, zeros = 0 } = options;
  const [log, index] = [Buffer.alloc(producerIds.length * bytes + zeros), Buffer.alloc(16_384)];
  let [entries, indexedAt] = [0, 0];
  for (const [at, id] of producerIds.entries()) {
    const position = at * bytes;
    const batch = log.subarray(position, position + bytes).fill(2);
    batch.writeBigInt64BE(BigInt(baseOffset + 2 * at));
    batch.writeInt32BE(bytes - 12, 8);
    batch.writeInt32BE(epoch, 12);
    batch.writeInt16BE(0, 21);
    batch.writeInt32BE(1, 23);
    batch.writeBigInt64BE(BigInt(at * gapMs), 35);
    batch.writeBigInt64BE(BigInt(id), 43);
    batch.writeUInt32BE(crc32c(batch, 21, bytes), 17);
    if (position - indexedAt <= 4_096) continue;
    index.writeInt32BE(2 * at + 1, 8 * entries);
    index.writeInt32BE(position, 8 * entries++ + 4);
    indexedAt = position;
  }
  const path = join(folder, `${baseOffset}`.padStart(20, '0'));
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${path}.log`, log);
  writeFileSync(`${path}.index`, index);
  return path;
}
