/**
 * Receives the snapshot that the leader has named: chunk by chunk into a file, checked on the way. If the transfer is
 * requested again, it continues where it was, even with another leader: snapshots with equal ids have equal bytes.
 *
 * Invariants:
 * 1. The file has bytes of one snapshot only; if a chunk does not fit, the file is dropped and the transfer starts
 *    again.
 * 2. No more is requested while too many bytes wait for the disk.
 * 3. A snapshot is reported once it is complete, valid, and durable under its name.
 */

import { sometimes } from '../../../base/coverage.ts';
import { messageOf, QuorateError } from '../../../base/error.ts';
import { compareOffsetAndEpoch, type Offset, type OffsetAndEpoch } from '../../../base/ids.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { SnapshotHead } from '../../../schema/bytes/snapshot.ts';
import { DISK_PAUSE_MS, MAX_WAITING_BYTES, SnapshotReceiver } from '../../storage/snapshot-files.ts';
import type { DriverContext } from '../context.ts';

export interface SnapshotReceivingDependencies extends Pick<DriverContext, 'clock' | 'disk' | 'report' | 'wake'> {
  readonly raft: Pick<Raft, 'fetchSnapshotFrom' | 'snapshotAbandoned'>;
}

/** How long to wait after a failed transfer. */
const RETRY_MS = 1000;

/** Called for a snapshot that is complete (invariant 3). */
type Received = (id: OffsetAndEpoch, head: SnapshotHead, sizeBytes: number) => void;

interface Transfer {
  readonly file: SnapshotReceiver;
  readonly startedMs: number;
  /** The size that the sender has named; null: nothing has arrived yet. */
  sizeBytes: number | null;
  isFinishing: boolean;
}

export class SnapshotReceiving {
  readonly #context: SnapshotReceivingDependencies;
  readonly #received: Received;
  #transfer: Transfer | null = null;
  /** When to request more; infinite: not by the clock. */
  #askMs = Number.POSITIVE_INFINITY;
  #notBeforeMs = Number.NEGATIVE_INFINITY;

  constructor(context: SnapshotReceivingDependencies, received: Received) {
    this.#context = context;
    this.#received = received;
  }

  get nextDeadlineMs(): number {
    return this.#askMs;
  }

  /** The leader has named a snapshot. */
  begin(id: OffsetAndEpoch): void {
    const { disk, clock } = this.#context;
    const before = this.#transfer;
    // A complete file is finished first. Then the log begins there, and the leader is asked again.
    if (before?.isFinishing === true) return;
    if (clock.monotonicMs() < this.#notBeforeMs) {
      this.#abandon();
      return;
    }
    if (before === null || compareOffsetAndEpoch(before.file.id, id) !== 0) {
      if (before !== null) {
        sometimes('driver: snapshot transfer replaced by a newer one');
        before.file.abandon();
      }
      const startedMs = clock.monotonicMs();
      this.#transfer = { file: new SnapshotReceiver(disk, id), startedMs, sizeBytes: null, isFinishing: false };
    } else sometimes('driver: snapshot transfer goes on where it was');
    this.#askMs = clock.monotonicMs();
    this.run();
  }

  /** Takes a chunk that has arrived. */
  take(id: OffsetAndEpoch, position: number, sizeBytes: number, bytes: Uint8Array): void {
    const transfer = this.#transfer;
    if (transfer === null || transfer.isFinishing || compareOffsetAndEpoch(transfer.file.id, id) !== 0) return;
    const { file } = transfer;
    try {
      if (position !== file.size) throw mismatch(`a chunk starts at byte ${position} instead of ${file.size}`);
      if (sizeBytes !== (transfer.sizeBytes ?? sizeBytes)) throw mismatch(`its size changed to ${sizeBytes}`);
      transfer.sizeBytes = sizeBytes;
      file.add(bytes);
      if (file.size > sizeBytes) throw mismatch(`it has ${file.size} bytes instead of ${sizeBytes}`);
      if (bytes.length === 0 && file.size < sizeBytes) throw mismatch(`it ends at byte ${file.size} of ${sizeBytes}`);
      if (file.size === sizeBytes) this.#finish(transfer);
      else this.#askMs = this.#context.clock.monotonicMs();
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || thrown.code !== 'MALFORMED_MESSAGE') throw thrown;
      this.#drop(transfer, messageOf(thrown));
    }
    this.run();
  }

  /** Drops a transfer when the log already contains everything in the snapshot. */
  overtaken(highWatermark: Offset): void {
    const transfer = this.#transfer;
    if (transfer === null || transfer.isFinishing || transfer.file.id.offset > highWatermark) return;
    sometimes('driver: snapshot transfer overtaken by the log');
    this.#transfer = null;
    this.#askMs = Number.POSITIVE_INFINITY;
    transfer.file.abandon();
  }

  /** Requests the next chunk if it is time. */
  run(): void {
    const transfer = this.#transfer;
    const { clock, raft } = this.#context;
    const nowMs = clock.monotonicMs();
    if (transfer === null || transfer.isFinishing || nowMs < this.#askMs) return;
    if (transfer.file.waitingBytes > MAX_WAITING_BYTES) {
      this.#askMs = nowMs + DISK_PAUSE_MS;
      return;
    }
    this.#askMs = Number.POSITIVE_INFINITY;
    raft.fetchSnapshotFrom(transfer.file.id, transfer.file.size, clock.monotonicMs());
  }

  #finish(transfer: Transfer): void {
    const { clock, report } = this.#context;
    const { file, startedMs } = transfer;
    transfer.isFinishing = true;
    file.finish((result) => {
      if ('message' in result) {
        this.#drop(transfer, result.message);
        return;
      }
      this.#transfer = null;
      const { id, size } = file;
      const tookMs = Math.round(clock.monotonicMs() - startedMs);
      report('info', 'snapshot-received', { ...id, sizeBytes: size, tookMs });
      this.#received(id, result, size);
    });
  }

  /** Drops the whole transfer (invariant 1). */
  #drop(transfer: Transfer, reason: string): void {
    sometimes('driver: snapshot transfer dropped');
    const { clock, report } = this.#context;
    const { id } = transfer.file;
    report('warn', 'snapshot-transfer-failed', { ...id, reason });
    this.#transfer = null;
    this.#askMs = Number.POSITIVE_INFINITY;
    this.#notBeforeMs = clock.monotonicMs() + RETRY_MS;
    transfer.file.abandon();
    this.#abandon();
  }

  /** Lets consensus return to fetching. */
  #abandon(): void {
    const { raft, clock, wake } = this.#context;
    raft.snapshotAbandoned(clock.monotonicMs());
    wake();
  }
}

function mismatch(what: string): QuorateError {
  return new QuorateError('MALFORMED_MESSAGE', `the snapshot from the leader is inconsistent: ${what}`);
}
