/** Finds the markers of transactions among stored batches. */
import { type TransactionMark, transactionMarkOf } from '../../metadata/transaction-filter.ts';
import { BATCH_HEADER_BYTES, type BatchHeader, readBatchHeader } from './batch.ts';
import { decodeRecords } from './records.ts';

/**
 * The role of a stored batch in a transaction. A marker is always alone in its batch, so batches with more records are
 * not decoded.
 */
export function transactionMark(bytes: Uint8Array, header: BatchHeader = readBatchHeader(bytes)): TransactionMark {
  if (!header.transactional || header.recordCount !== 1) return 'none';
  return transactionMarkOf(decodeRecords(bytes.subarray(BATCH_HEADER_BYTES, header.length)));
}
