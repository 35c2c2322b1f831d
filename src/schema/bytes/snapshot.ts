/**
 * Encodes and decodes snapshot files: batches in the format of the log. First comes a control batch (header;
 * kraft.version and voters if the snapshot has them), then batches of metadata records, last a control batch with the
 * footer.
 *
 * Invariants:
 * 1. Offsets start at 0 within the file; every batch has the snapshot's epoch and the checksum of the batch before.
 * 2. Equal content gives equal bytes: the file contains nothing about the node that wrote it.
 * 3. A file without its footer, or with anything after it, is invalid.
 */
import { assert } from '../../base/assert.ts';
import { concatenated } from '../../base/bytes.ts';
import { QuorateError } from '../../base/error.ts';
import type { Epoch } from '../../base/ids.ts';
import { type MetadataRecord, totalOffsetSpan } from '../../metadata/records.ts';
import type { KRaftVersionRecord, VotersRecord } from '../../raft/records.ts';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  bodyIsIntact,
  decodeBatch,
  readBatchHeader,
  sealBatch,
  tryReadBatchHeader,
} from './batch.ts';
import { type AnyControlRecord, encodeControlRecords } from './control-records.ts';
import { encodeRecords } from './records.ts';

/** The information before the records of a snapshot. */
export interface SnapshotHead {
  /** When the last batch in the snapshot was appended, wall clock, milliseconds. */
  readonly lastContainedLogTimestampMs: number;
  /** The end offset of its content; 0: not given. */
  readonly endOffset: number;
  /** The cluster that the metadata belongs to. Only saved files have it. */
  readonly clusterId?: string;
  /** null: there are no voters in this file (bootstrap metadata). */
  readonly kraftVersion: KRaftVersionRecord | null;
  readonly voters: VotersRecord | null;
}

/** The information that is needed to write a snapshot. */
export interface SnapshotHeadToWrite extends SnapshotHead {
  /** The epoch of the last record in its content. */
  readonly epoch: number;
  /** The finalized metadata.version at its end. */
  readonly metadataVersion: number;
}

/** Encodes a snapshot file piece by piece: call `start`, `add` any number of times, then `finish`. */
export class SnapshotEncoder {
  readonly #head: SnapshotHeadToWrite;
  #nextOffset = 0;
  #bodyCrc = 0;
  #state: 'new' | 'open' | 'finished' = 'new';

  constructor(head: SnapshotHeadToWrite) {
    this.#head = head;
  }

  /** The first bytes of the file. */
  start(): Uint8Array {
    assert(this.#state === 'new', 'the snapshot has already started');
    this.#state = 'open';
    const { lastContainedLogTimestampMs, endOffset, clusterId = null, kraftVersion, voters } = this.#head;
    const records: AnyControlRecord[] = [{ kind: 'SnapshotHeader', lastContainedLogTimestampMs, endOffset, clusterId }];
    if (kraftVersion !== null) records.push(kraftVersion);
    if (voters !== null) records.push(voters);
    return this.#control(records);
  }

  /** The bytes of one batch with these records, at least one. */
  add(records: readonly MetadataRecord[]): Uint8Array {
    assert(this.#state === 'open', 'records can be added only between start and finish');
    return this.#seal(encodeRecords(records), totalOffsetSpan(records), records.length, false);
  }

  /** The last bytes of the file. */
  finish(): Uint8Array {
    assert(this.#state === 'open', 'the snapshot has already finished');
    this.#state = 'finished';
    return this.#control([{ kind: 'SnapshotFooter' }]);
  }

  #control(records: readonly AnyControlRecord[]): Uint8Array {
    return this.#seal(encodeControlRecords(records), records.length, records.length, true);
  }

  #seal(payload: Uint8Array, span: number, recordCount: number, control: boolean): Uint8Array {
    const bytes = sealBatch({
      baseOffset: this.#nextOffset,
      offsetSpan: span,
      epoch: this.#head.epoch,
      recordCount,
      appendTimeMs: this.#head.lastContainedLogTimestampMs,
      metadataVersion: this.#head.metadataVersion,
      control,
      transactional: false,
      prevBodyCrc: this.#bodyCrc,
      durableEndOffset: 0,
      payload,
    });
    this.#bodyCrc = readBatchHeader(bytes).bodyCrc;
    this.#nextOffset += span;
    return bytes;
  }
}

/** The pieces of a whole snapshot file, with one batch for each list of records that is not empty. */
export function* encodeSnapshot(
  head: SnapshotHeadToWrite,
  content: Iterable<readonly MetadataRecord[]>,
): Generator<Uint8Array, void> {
  const encoder = new SnapshotEncoder(head);
  yield encoder.start();
  for (const records of content) if (records.length > 0) yield encoder.add(records);
  yield encoder.finish();
}

/** A decoded part of a snapshot file. */
export type SnapshotPart =
  | { readonly kind: 'head'; readonly head: SnapshotHead }
  | { readonly kind: 'records'; readonly records: readonly MetadataRecord[] };

/**
 * Decodes a snapshot file piece by piece: call `push` any number of times, then `end`. Everything is checked, and any
 * error throws MALFORMED_MESSAGE. At most one incomplete batch is kept in memory.
 */
export class SnapshotDecoder {
  readonly #epoch: number | null;
  #rest: Uint8Array = new Uint8Array(0);
  #before: BatchHeader | null = null;
  #finished = false;
  #position = 0;

  readonly #wanted: 'all' | 'head';

  /**
   * `epoch`: the epoch in the file's name; null: not known. `wanted`: with 'head', records are checked but not decoded.
   */
  constructor(epoch: number | null, wanted: 'all' | 'head' = 'all') {
    this.#epoch = epoch;
    this.#wanted = wanted;
  }

  /** The epoch of its batches, as given by the first one. */
  get epoch(): Epoch {
    return this.#before?.epoch ?? ((this.#epoch ?? 0) as Epoch);
  }

  /** The metadata.version at its end; 0 before the first batch. */
  get metadataVersion(): number {
    return this.#before?.metadataVersion ?? 0;
  }

  /** The parts that these bytes complete. */
  push(bytes: Uint8Array): SnapshotPart[] {
    const input = this.#rest.length === 0 ? bytes : concatenated([this.#rest, bytes]);
    const parts: SnapshotPart[] = [];
    let at = 0;
    while (input.length - at >= BATCH_HEADER_BYTES) {
      const header = tryReadBatchHeader(input, at);
      if (typeof header === 'string') this.#fail(header);
      if (header.length > input.length - at) break;
      if (!bodyIsIntact(input, at, header)) this.#fail('the checksum of a batch is wrong');
      const part = this.#take(input.subarray(at, at + header.length), header);
      if (part !== null) parts.push(part);
      at += header.length;
      this.#position += header.length;
    }
    if (this.#finished && at < input.length) this.#fail('there are bytes after the footer');
    this.#rest = input.slice(at);
    return parts;
  }

  /** Call this at the end of the file. Throws if the file is incomplete. */
  end(): void {
    if (!this.#finished) this.#fail('the file ends before its footer');
  }

  #take(bytes: Uint8Array, header: BatchHeader): SnapshotPart | null {
    const before = this.#before;
    if (this.#finished) this.#fail('there are bytes after the footer');
    if (header.baseOffset !== (before?.endOffset ?? 0)) this.#fail('batches are not contiguous');
    if (header.prevBodyCrc !== (before?.bodyCrc ?? 0)) {
      this.#fail('a batch does not follow the one before it');
    }
    const epoch = before?.epoch ?? this.#epoch;
    if (epoch !== null && header.epoch !== epoch)
      this.#fail(`a batch has epoch ${header.epoch}, but the snapshot has epoch ${epoch}`);
    this.#before = header;
    if (this.#wanted === 'head' && before !== null && !header.control) return null;
    const decoded = decodeBatch(bytes);
    if (decoded.kind === 'records') {
      if (before === null) this.#fail('the first record is not a snapshot header');
      return { kind: 'records', records: decoded.batch.records };
    }
    if (before === null) return { kind: 'head', head: this.#head(decoded.records) };
    if (decoded.records.length !== 1 || decoded.records[0]?.kind !== 'SnapshotFooter') {
      this.#fail('a control batch is neither the header nor the footer');
    }
    this.#finished = true;
    return null;
  }

  #head(records: readonly AnyControlRecord[]): SnapshotHead {
    const [first, ...rest] = records;
    if (first?.kind !== 'SnapshotHeader') this.#fail('the first record is not a snapshot header');
    let kraftVersion: KRaftVersionRecord | null = null;
    let voters: VotersRecord | null = null;
    for (const record of rest) {
      if (record.kind === 'KRaftVersion' && kraftVersion === null) kraftVersion = record;
      else if (record.kind === 'Voters' && voters === null) voters = record;
      else this.#fail(`a ${record.kind} record is not allowed in a snapshot header`);
    }
    const { lastContainedLogTimestampMs, endOffset, clusterId } = first;
    return {
      lastContainedLogTimestampMs,
      endOffset,
      ...(clusterId === null ? {} : { clusterId }),
      kraftVersion,
      voters,
    };
  }

  #fail(what: string): never {
    throw new QuorateError('MALFORMED_MESSAGE', `${what} (byte ${this.#position} of the snapshot)`);
  }
}
