/**
 * Converts a stored snapshot to Kafka's format chunk by chunk: the same records, in batches that take only a moment
 * each. Equal files give equal bytes.
 */

import { allSingles } from '../../../metadata/expand-record.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { SnapshotDecoder, type SnapshotHead } from '../../../schema/bytes/snapshot.ts';
import { BatchWriter } from './batch.ts';
import { addControlRecord } from './control-records.ts';
import { addRecord, recordEncoder } from './records.ts';

/** Number of records in one batch. Kafka's own writer uses 1,024. */
const RECORDS_PER_BATCH = 1000;

/** Call `push` any number of times, then `end`. Throws MALFORMED_MESSAGE for any error in the file. */
export class SnapshotConversion {
  readonly #decoder: SnapshotDecoder;
  readonly #brokerId: number;
  #appendTimeMs = 0;
  #nextOffset = 0;
  /** Records that became no-ops because Kafka's format cannot contain them, with the reasons. */
  readonly leftOut: string[] = [];

  /** `epoch`: the epoch in the snapshot's id. `brokerId`: the broker that reads the result; -1: any. */
  constructor(epoch: number, brokerId: number = -1) {
    this.#brokerId = brokerId;
    this.#decoder = new SnapshotDecoder(epoch);
  }

  /** The metadata.version of its records; 0 before the first bytes. */
  get metadataVersion(): number {
    return this.#decoder.metadataVersion;
  }

  /**
   * Takes the next bytes of the stored file and yields Kafka's batches. Each is made on request, which takes about a
   * millisecond. The bytes themselves are decoded at once, so pass at most some ten thousand.
   */
  *push(bytes: Uint8Array): Generator<Uint8Array> {
    for (const part of this.#decoder.push(bytes)) {
      if (part.kind === 'head') yield this.#start(part.head);
      else yield* this.#records(part.records);
    }
  }

  /** Call this at the end of the stored file. Returns the last batch. */
  end(): Uint8Array {
    this.#decoder.end();
    const batch = this.#batch(true);
    addControlRecord(batch, { kind: 'SnapshotFooter' });
    return batch.finish();
  }

  #start(head: SnapshotHead): Uint8Array {
    this.#appendTimeMs = head.lastContainedLogTimestampMs;
    const batch = this.#batch(true);
    addControlRecord(batch, { kind: 'SnapshotHeader', ...head, clusterId: null });
    if (head.kraftVersion !== null) addControlRecord(batch, head.kraftVersion);
    if (head.voters !== null) addControlRecord(batch, head.voters, this.#brokerId);
    return this.#finished(batch);
  }

  *#records(records: readonly MetadataRecord[]): Generator<Uint8Array> {
    const encode = recordEncoder(this.#decoder.metadataVersion);
    let batch = this.#batch(false);
    for (const record of allSingles(records)) {
      if (batch.count === RECORDS_PER_BATCH) {
        yield this.#finished(batch);
        batch = this.#batch(false);
      }
      const problem = addRecord(batch, record, encode);
      if (problem !== null) this.leftOut.push(problem);
    }
    yield this.#finished(batch);
  }

  #batch(control: boolean): BatchWriter {
    const { epoch } = this.#decoder;
    return new BatchWriter({ baseOffset: this.#nextOffset, epoch, appendTimeMs: this.#appendTimeMs, control });
  }

  #finished(batch: BatchWriter): Uint8Array {
    this.#nextOffset += batch.count;
    return batch.finish();
  }
}
