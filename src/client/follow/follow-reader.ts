/** Decodes the frames of a follow stream for BrokerCore and AdminClient. Use one reader for each stream. */

import { QuorateError } from '../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import type { MetadataRecord, RecordBatch } from '../../metadata/records.ts';
import { decodeMetadataBatch, splitBatches } from '../../schema/bytes/batch.ts';
import { SnapshotDecoder } from '../../schema/bytes/snapshot.ts';
import { decodeFollowFrame } from '../../schema/follow-messages.ts';

export type FollowMessage =
  | { readonly kind: 'snapshotBegin'; readonly id: OffsetAndEpoch }
  | { readonly kind: 'snapshotRecords'; readonly records: readonly MetadataRecord[] }
  /** `lastContainedLogTimestampMs`: when the last batch in the snapshot was appended, wall clock, milliseconds. */
  | { readonly kind: 'snapshotEnd'; readonly lastContainedLogTimestampMs: number }
  | { readonly kind: 'batches'; readonly batches: readonly RecordBatch[]; readonly stableEndOffset: Offset };

export class FollowReader {
  #snapshot: SnapshotDecoder | null = null;
  #lastContainedLogTimestampMs = 0;

  /** The messages in a frame, in order. Throws MALFORMED_MESSAGE. */
  read(frame: Uint8Array): readonly FollowMessage[] {
    const event = decodeFollowFrame(frame);
    switch (event.kind) {
      case 'snapshotBegin':
        this.#snapshot = new SnapshotDecoder(event.position.epoch);
        return [{ kind: 'snapshotBegin', id: event.position }];
      case 'snapshotChunk': {
        const messages: FollowMessage[] = [];
        for (const part of this.#open().push(event.bytes)) {
          if (part.kind === 'records') messages.push({ kind: 'snapshotRecords', records: part.records });
          else this.#lastContainedLogTimestampMs = part.head.lastContainedLogTimestampMs;
        }
        return messages;
      }
      case 'snapshotEnd':
        this.#open().end();
        this.#snapshot = null;
        return [{ kind: 'snapshotEnd', lastContainedLogTimestampMs: this.#lastContainedLogTimestampMs }];
      case 'batches': {
        const batches = event.chunks.flatMap((chunk) =>
          splitBatches(chunk).map(({ bytes }) => decodeMetadataBatch(bytes)),
        );
        return [{ kind: 'batches', batches, stableEndOffset: event.stableEndOffset }];
      }
      default:
        throw new QuorateError('MALFORMED_MESSAGE', `received an unexpected ${event.kind} frame`);
    }
  }

  #open(): SnapshotDecoder {
    if (this.#snapshot === null)
      throw new QuorateError('MALFORMED_MESSAGE', 'a snapshot chunk arrived before the start of the snapshot');
    return this.#snapshot;
  }
}
