/**
 * Removes secrets from stored batches for clients that may only read: offsets and records are the same, with
 * placeholders instead of the secrets. Each stream needs its own instance.
 *
 * Invariants
 * 1. Nothing that is sent depends on a secret. The checksum of the previous batch in each header would reveal something
 *    about what was hidden there, so the batches that are sent have their own chain.
 * 2. Batches with wrong checksums are rejected, and never get a new checksum.
 */
import { concatenated } from '../../base/bytes.ts';
import { KINDS_WITH_SECRETS, mayHoldSecrets, withoutSecrets } from '../../metadata/security/record-secrets.ts';
import { BATCH_HEADER_BYTES, checkBatch, decodeBatch, readBatchHeader, sealBatch } from './batch.ts';
import { ByteReader } from './byte-reader.ts';
import { RECORDS } from './metadata-records.ts';
import { encodeRecords } from './records.ts';

const FIELDS: ReadonlySet<number> = new Set(KINDS_WITH_SECRETS.map((kind) => RECORDS[kind][0]));

export class WithoutSecrets {
  /** Checksum of the last batch that was sent; 0: none was. */
  #sentCrc = 0;
  /** The first part of an incomplete batch of a snapshot. */
  #rest: Uint8Array = new Uint8Array(0);

  /** Call this at the start of a snapshot or of the log. */
  begin(): void {
    this.#sentCrc = 0;
    this.#rest = new Uint8Array(0);
  }

  /** One whole batch. Throws MALFORMED_MESSAGE. */
  batch(bytes: Uint8Array): Uint8Array {
    const header = checkBatch(bytes);
    const stored = bytes.subarray(BATCH_HEADER_BYTES);
    const sent = sealBatch({
      ...header,
      offsetSpan: header.endOffset - header.baseOffset,
      prevBodyCrc: this.#sentCrc,
      payload: !header.control && hasSuchKinds(stored) ? hidden(bytes) : stored,
    });
    this.#sentCrc = readBatchHeader(sent).bodyCrc;
    return sent;
  }

  /**
   * Takes the next bytes of a snapshot file, cut anywhere. Returns the batches that they complete, if any. Throws
   * MALFORMED_MESSAGE.
   */
  snapshotBytes(bytes: Uint8Array): Uint8Array {
    const input = this.#rest.length === 0 ? bytes : concatenated([this.#rest, bytes]);
    const batches: Uint8Array[] = [];
    let at = 0;
    while (input.length - at >= BATCH_HEADER_BYTES) {
      const { length } = readBatchHeader(input, at);
      if (length > input.length - at) break;
      batches.push(this.batch(input.subarray(at, at + length)));
      at += length;
    }
    this.#rest = input.slice(at);
    return concatenated(batches);
  }
}

function hidden(bytes: Uint8Array): Uint8Array {
  const decoded = decodeBatch(bytes);
  return encodeRecords(
    decoded.kind === 'records'
      ? decoded.batch.records.map((each) => (mayHoldSecrets(each) ? withoutSecrets(each) : each))
      : [],
  );
}

/** Checks only the kinds of the records: most batches have none with secrets. */
function hasSuchKinds(payload: Uint8Array): boolean {
  const reader = new ByteReader(payload);
  for (let field = reader.nextField(); field !== 0; field = reader.nextField()) {
    if (field !== 1) reader.skip();
    else if (FIELDS.has(reader.nested((record) => record.nextField()))) return true;
  }
  return false;
}
