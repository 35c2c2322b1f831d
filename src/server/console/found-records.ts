/** Collects the records that a search through the log finds. It gets batches from the newest to the oldest. */

import { offsetSpan } from '../../metadata/records.ts';
import { mayHoldSecrets, withoutSecrets } from '../../metadata/security/record-secrets.ts';
import { type DecodedBatch, decodeBatch } from '../../schema/bytes/batch.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { LogRecord } from './api.ts';
import { type AnyRecord, holdsText, type NameOf, recordFields, summaryOf, topicsOf } from './record-row.ts';
import { needsOfRecord } from './rights/record-needs.ts';

export interface WantedRecords {
  readonly limit: number;
  /** null: all. */
  readonly type: string | null;
  /** In lower case. */
  readonly text: string;
  readonly noOps: boolean;
  /** The range of offsets [from, to). */
  readonly from: number;
  readonly to: number;
}

interface Found extends LogRecord {
  batchOffset: number;
}

interface Placed {
  readonly offset: number;
  readonly record: AnyRecord;
}

/** Number of records between two checks of the clock. */
const RECORDS_AT_ONCE = 25;

export class FoundRecords {
  readonly records: Found[] = [];
  readonly #wanted: WantedRecords;
  readonly #nameOf: NameOf;
  /** Records found in the current transaction; null: outside of transactions. */
  #unit: Found[] | null = null;

  constructor(wanted: WantedRecords, nameOf: NameOf) {
    this.#wanted = wanted;
    this.#nameOf = nameOf;
  }

  get isFull(): boolean {
    return this.records.length >= this.#wanted.limit;
  }

  /** What a user needs to see all records of these batches. */
  needsOf(batches: readonly Uint8Array[]): readonly Need[] {
    const records = batches.flatMap((bytes) => placedRecords(decodeBatch(bytes)));
    return records.flatMap(({ record }) => needsOfRecord(record, this.#nameOf));
  }

  /** `batches` are in log order. Records with a need that is not allowed are skipped, so no search finds them. */
  *take(batches: readonly Uint8Array[], allows: (need: Need) => boolean): Generator<void, void> {
    for (const bytes of batches.toReversed()) {
      const decoded = decodeBatch(bytes);
      const { header } = decoded;
      if (!header.transactional) this.#unit = null;
      else this.#unit ??= [];
      for (const [index, placed] of placedRecords(decoded).reverse().entries()) {
        if (index % RECORDS_AT_ONCE === RECORDS_AT_ONCE - 1) yield;
        if (this.isFull) return;
        this.#look(placed, decoded, allows);
      }
      yield;
    }
  }

  #look({ offset, record: stored }: Placed, { header }: DecodedBatch, allows: (need: Need) => boolean): void {
    const record = mayHoldSecrets(stored) ? withoutSecrets(stored) : stored;
    if (this.#fits(offset, record) && needsOfRecord(record, this.#nameOf).every(allows)) {
      const found: Found = {
        offset,
        epoch: header.epoch,
        wallMs: header.appendTimeMs,
        batchOffset: header.baseOffset,
        type: record.kind,
        summary: summaryOf(record, this.#nameOf),
        data: recordFields(record, this.#nameOf),
      };
      this.records.push(found);
      this.#unit?.push(found);
    }
    if (record.kind !== 'BeginTransaction') return;
    for (const found of this.#unit ?? []) found.batchOffset = offset;
    this.#unit = null;
  }

  #fits(offset: number, record: AnyRecord): boolean {
    const { from, to, type, text, noOps } = this.#wanted;
    if (offset < from || offset >= to) return false;
    if (type === null ? record.kind === 'NoOp' && !noOps : record.kind !== type) return false;
    return (
      text === '' || holdsText(record, text) || topicsOf(record, this.#nameOf).some((name) => holdsText(name, text))
    );
  }
}

function placedRecords(decoded: DecodedBatch): Placed[] {
  let next: number = decoded.header.baseOffset;
  if (decoded.kind === 'control') return decoded.records.map((record) => ({ offset: next++, record }));
  return decoded.batch.records.map((record) => {
    const offset = next;
    next += offsetSpan(record);
    return { offset, record };
  });
}
