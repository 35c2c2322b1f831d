/** Checks the two indexes of a segment, and builds them as a broker does while it appends. */
import { readFileSync, statSync } from 'node:fs';
import type { DataBatch } from '../../../net/kafka/log/data-batch.ts';
import { WireWriter } from '../../../net/kafka/wire/writer.ts';
import { INDEX_INTERVAL_BYTES, type Segment, unlessMissing } from '../logs/segments.ts';

const NO_TIMESTAMP = -1;
/** Each entry of both indexes has a key, and then a number of 32 bits. */
const KEY_BYTES = { index: 4, timeindex: 8 } as const;

export type Indexes = Readonly<Record<keyof typeof KEY_BYTES, Uint8Array>>;

/** The indexes of a segment that is complete; null: one is missing, or a broker cannot have written it. */
export function indexesOf(segment: Segment, endOffset: number): Indexes | null {
  const index = readIndex(segment, 'index', statSync(segment.path).size);
  const timeindex = readIndex(segment, 'timeindex', endOffset - segment.baseOffset);
  return index === null || timeindex === null || timeindex.length === 0 ? null : { index, timeindex };
}

/** null: the segment has no usable index. */
export function newestIndexedTime(segment: Segment): number | null {
  const bytes = readIndex(segment, 'timeindex', Number.POSITIVE_INFINITY);
  return bytes?.length ? Number(bytes.readBigInt64BE(bytes.length - KEY_BYTES.timeindex - 4)) : null;
}

/** The keys must ascend, and the numbers must stay below `limit`. */
function readIndex({ path }: Segment, ending: keyof Indexes, limit: number): Buffer | null {
  const bytes = unlessMissing(() => readFileSync(path.replace(/log$/, ending)));
  const [keyBytes, entryBytes] = [KEY_BYTES[ending], KEY_BYTES[ending] + 4];
  if (bytes === null || bytes.length % entryBytes !== 0) return null;
  for (let at = 0; at < bytes.length; at += entryBytes) {
    const previous = at - entryBytes;
    const ascends = at === 0 || bytes.compare(bytes, previous, previous + keyBytes, at, at + keyBytes) > 0;
    if (!ascends || bytes.readInt8(at) < 0 || bytes.readUint32BE(at + keyBytes) >= limit) return null;
  }
  return bytes;
}

export class SegmentIndexes {
  readonly #baseOffset: number;
  readonly #offsets = new WireWriter();
  readonly #times = new WireWriter();
  #bytes = 0;
  #indexedBytes = 0;
  #newest = { timestamp: NO_TIMESTAMP, offset: 0 };
  #indexedTimestamp = NO_TIMESTAMP;

  constructor(baseOffset: number) {
    this.#baseOffset = baseOffset;
  }

  /** The size of the batches so far. */
  get bytes(): number {
    return this.#bytes;
  }

  add({ endOffset, size, maxTimestamp }: DataBatch): void {
    const offset = endOffset - 1 - this.#baseOffset;
    if (maxTimestamp > this.#newest.timestamp) this.#newest = { timestamp: maxTimestamp, offset };
    if (this.#bytes - this.#indexedBytes > INDEX_INTERVAL_BYTES) {
      this.#offsets.int32(offset);
      this.#offsets.int32(this.#bytes);
      this.#indexedBytes = this.#bytes;
      this.#indexTime();
    }
    this.#bytes += size;
  }

  /** The contents of the files, by their endings. Retention goes by the last entry of the time index. */
  finish(): Indexes {
    this.#indexTime();
    return { index: this.#offsets.finish(), timeindex: this.#times.finish() };
  }

  #indexTime(): void {
    const { timestamp, offset } = this.#newest;
    if (timestamp <= this.#indexedTimestamp) return;
    this.#times.int64(timestamp);
    this.#times.int32(offset);
    this.#indexedTimestamp = timestamp;
  }
}
