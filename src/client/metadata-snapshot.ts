/**
 * All metadata of a cluster at one offset, as the bytes of a snapshot file, for backups. It is built from the stream
 * that all followers get, so it costs the cluster no more than a new follower.
 */
import { QuorateError } from '../base/error.ts';
import { type Epoch, epoch, type Offset, type OffsetAndEpoch, offset } from '../base/ids.ts';
import type { MetadataState } from '../metadata/metadata-state.ts';
import { missingSecrets, secretText } from '../metadata/security/record-secrets.ts';
import { snapshotContent } from '../metadata/snapshot-content.ts';
import { StateReplayer } from '../metadata/state-replayer.ts';
import { encodeSnapshot } from '../schema/bytes/snapshot.ts';
import type { FollowedMessage } from './follow/follow-records.ts';

/** All metadata at one offset, for a backup. */
export interface MetadataSnapshot {
  readonly clusterId: string;
  /** Every record below this offset is included. */
  readonly endOffset: Offset;
  readonly epoch: Epoch;
  /** When the last batch in it was appended, wall clock, milliseconds. */
  readonly lastContainedLogTimestampMs: number;
  /** Descriptions of the secrets that are missing, because this client may only read. Empty: it is complete. */
  readonly missingSecrets: readonly string[];
  /** The pieces of the file, which can be read once. It names no voters: they are chosen when it is restored. */
  readonly bytes: Iterable<Uint8Array>;
}

/**
 * Applies messages from the beginning until everything below `end` is included; null: everything that the sender has.
 */
export async function replayMetadata(
  messages: AsyncIterable<FollowedMessage>,
  end: Offset | null,
  clusterId: string,
): Promise<MetadataSnapshot> {
  let replayer = new StateReplayer();
  let inSnapshot = false;
  let last: { readonly epoch: Epoch; readonly appendTimeMs: number } | null = null;
  for await (const { message, snapshotId } of messages) {
    switch (message.kind) {
      case 'snapshotBegin':
        replayer = new StateReplayer();
        inSnapshot = true;
        break;
      case 'snapshotRecords':
        replayer.snapshotRecords(message.records, known(snapshotId).offset);
        break;
      case 'snapshotEnd':
        replayer.snapshotEnd(known(snapshotId).offset);
        inSnapshot = false;
        last = { epoch: known(snapshotId).epoch, appendTimeMs: message.lastContainedLogTimestampMs };
        break;
      case 'batches':
        // The stream broke within a snapshot, and the next controller has sent the whole log.
        if (inSnapshot) replayer = new StateReplayer();
        inSnapshot = false;
        for (const batch of message.batches) {
          replayer.batch(batch);
          last = { epoch: epoch(batch.epoch), appendTimeMs: batch.appendTimeMs };
        }
        break;
    }
    const wanted = end ?? (message.kind === 'batches' ? message.stableEndOffset : Number.POSITIVE_INFINITY);
    if (last !== null && replayer.state.appliedEndOffset >= wanted && message.kind !== 'snapshotBegin')
      return snapshotOf(replayer, last, clusterId);
  }
  const what = end === null ? 'the metadata' : `the metadata below offset ${end}`;
  throw new QuorateError('REQUEST_TIMED_OUT', `${what} did not arrive in time`);
}

function snapshotOf(
  replayer: StateReplayer,
  last: { readonly epoch: Epoch; readonly appendTimeMs: number },
  clusterId: string,
): MetadataSnapshot {
  const { state } = replayer;
  const id = { endOffset: offset(state.appliedEndOffset), epoch: last.epoch };
  const head = { ...id, clusterId, lastContainedLogTimestampMs: last.appendTimeMs };
  return { ...head, missingSecrets: missingSecrets(state).map(secretText), bytes: savedSnapshotBytes(state, head) };
}

/** The bytes of a file for `snapshot restore`. */
export function* savedSnapshotBytes(
  state: MetadataState,
  head: Omit<MetadataSnapshot, 'bytes' | 'missingSecrets'>,
): Generator<Uint8Array, void> {
  const { metadataVersion } = state.features;
  yield* encodeSnapshot({ ...head, metadataVersion, kraftVersion: null, voters: null }, snapshotContent(state));
}

function known(snapshotId: OffsetAndEpoch | null): OffsetAndEpoch {
  if (snapshotId === null)
    throw new QuorateError('MALFORMED_MESSAGE', 'a snapshot chunk arrived before the start of the snapshot');
  return snapshotId;
}
