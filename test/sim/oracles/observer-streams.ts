import type { NodeId, OffsetAndEpoch } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { transactionMark } from '../../../src/schema/bytes/transaction-mark.ts';
import { LogMarks } from './log-marks.ts';
import { Oracle, type Witness } from './oracle.ts';

/** Checks the streams to followers of the log. M22 checks that the resulting state of brokers equals the replay. */
export class ObserverStreams extends Oracle<Witness> {
  readonly id = 'C2';
  readonly invariant =
    'a follower gets the committed log: in order, each batch once, no gap, whole units, resumed where it was';
  /** The end of the log that each client's present process has received. */
  readonly #received = new Map<NodeId, number>();
  /** The ends of committed batches that lie inside a transaction, for the first `#next` batches. */
  readonly #inside = new Set<number>();
  #isOpen = false;
  #next = 0;

  /** The end of the log that a client's present process has received. */
  givenTo(client: NodeId): number {
    return this.#received.get(client) ?? 0;
  }

  override brokerStarted(broker: NodeId): void {
    this.#received.delete(broker);
  }

  override brokerSaw(broker: NodeId, state: MetadataState): void {
    if (state.openTransactionOffset !== null) {
      this.fail(`broker ${broker} has applied a part of the transaction at ${state.openTransactionOffset}`);
    }
    if (this.#isInside(state.appliedEndOffset))
      this.fail(`broker ${broker} shows what was so far at ${state.appliedEndOffset}, within a transaction`);
  }

  /** Wraps a follower's sink, and checks everything before passing it on. */
  watch(client: NodeId, position: OffsetAndEpoch | null, sink: FollowSink): FollowSink {
    const stream = new WatchedStream(this.given, this.#isInside(position?.offset ?? 0), position, (what) =>
      this.fail(`the stream of ${client}: ${what}`),
    );
    return {
      snapshotBegin: (id, sizeBytes) => {
        stream.snapshotBegins(id);
        return sink.snapshotBegin(id, sizeBytes);
      },
      snapshotChunk: (bytes) => sink.snapshotChunk(bytes),
      snapshotEnd: () => {
        stream.snapshotEnds();
        this.#note(client, stream);
        return sink.snapshotEnd();
      },
      batches: (batches, stableEndOffset, leader) => {
        stream.batches(batches, stableEndOffset);
        this.#note(client, stream);
        return sink.batches(batches, stableEndOffset, leader);
      },
      failed: (failure) => sink.failed(failure),
    };
  }

  #isInside(end: number): boolean {
    for (; this.#next < this.given.history.size; this.#next++) {
      const batch = this.given.history.committed(this.#next);
      if (batch === undefined) continue;
      // No transaction is open where a new log begins.
      const mark = batch.bytes.length === 0 ? 'abort' : transactionMark(batch.bytes);
      if (mark !== 'none') this.#isOpen = mark === 'begin';
      if (this.#isOpen) this.#inside.add(batch.end);
    }
    return this.#inside.has(end);
  }

  #note(client: NodeId, { end }: WatchedStream): void {
    if (end > this.givenTo(client)) this.#received.set(client, end);
  }
}

/** One stream, from its requested position. */
class WatchedStream {
  readonly #witness: Witness;
  readonly #fail: (what: string) => never;
  #marks: LogMarks;
  readonly #asked: OffsetAndEpoch | null;
  /** The position that the follower claims, until the stream continues from there or from a snapshot. */
  #claimed: OffsetAndEpoch | null;
  #next: number | null;
  #snapshot: OffsetAndEpoch | null = null;
  #stable = 0;

  constructor(
    witness: Witness,
    isInTransaction: boolean,
    position: OffsetAndEpoch | null,
    fail: (what: string) => never,
  ) {
    this.#witness = witness;
    this.#asked = position;
    this.#claimed = position;
    this.#next = position?.offset ?? null;
    this.#marks = new LogMarks(isInTransaction);
    this.#fail = fail;
  }

  /** The end of the received log. */
  get end(): number {
    return this.#next ?? 0;
  }

  snapshotBegins(id: OffsetAndEpoch): void {
    if (this.#snapshot !== null) this.#fail('a snapshot begins inside another');
    if (this.#asked !== null && id.offset < this.#asked.offset) {
      this.#fail(`the snapshot at ${id.offset} lies before the position ${this.#asked.offset}`);
    }
    this.#checkCommitted(id.offset, id.epoch, 'a snapshot');
    this.#snapshot = id;
  }

  snapshotEnds(): void {
    if (this.#snapshot === null) this.#fail('a snapshot ends that did not begin');
    this.#next = this.#snapshot.offset;
    this.#claimed = null;
    this.#marks = new LogMarks(); // snapshots are not taken within transactions (R12)
    this.#snapshot = null;
  }

  batches(batches: readonly Uint8Array[], stable: number): void {
    if (this.#snapshot !== null) this.#fail('batches come inside a snapshot');
    this.#checkPosition();
    for (const bytes of batches) {
      const header = readBatchHeader(bytes);
      const expected = this.#next ?? 0;
      if (header.baseOffset !== expected) this.#fail(`a batch at ${header.baseOffset} where ${expected} is next`);
      if (header.endOffset > stable) this.#fail(`a batch to ${header.endOffset}, above the stable end ${stable}`);
      this.#checkCommitted(header.endOffset, header.epoch, 'a batch');
      this.#checkBytes(bytes, header.endOffset);
      this.#next = header.endOffset;
      if (!this.#marks.take(transactionMark(bytes)))
        this.#fail(`a transaction mark at ${header.baseOffset} has no pair`);
    }
    if (stable < this.#stable) this.#fail(`the stable end goes from ${this.#stable} back to ${stable}`);
    if (stable > this.#witness.history.committedEnd) this.#fail(`${stable} is said to be stable and is not committed`);
    if (this.#next === stable && this.#marks.isOpen) this.#fail(`the stable end ${stable} lies inside a transaction`);
    this.#stable = stable;
  }

  /**
   * The stream continues without a snapshot from the requested position. Checked once, because later positions come
   * from the stream itself.
   */
  #checkPosition(): void {
    const position = this.#claimed;
    this.#claimed = null;
    if (position !== null && position.offset > 0) this.#checkCommitted(position.offset, position.epoch, 'a position');
  }

  #checkCommitted(end: number, epoch: number, what: string): void {
    const { history } = this.#witness;
    const committed = history.committedAt(end);
    if (committed?.epoch !== epoch) {
      this.#fail(
        `${what} that ends at ${end}@${epoch}; committed up to ${history.committedEnd} is ${committed?.epoch ?? 'nothing there'}`,
      );
    }
  }

  /** Except for the local part of the header, the bytes must equal the committed ones. */
  #checkBytes(bytes: Uint8Array, end: number): void {
    const committed = this.#witness.history.committedAt(end)?.bytes;
    if (committed === undefined || committed.length !== bytes.length)
      this.#fail(`the batch that ends at ${end} has another length`);
    for (let i = SHARED_FROM; i < bytes.length; i++) {
      if (bytes[i] !== committed[i]) this.#fail(`the batch that ends at ${end} differs at byte ${i}`);
    }
  }
}

/** The bytes after this position are the same on every node. */
const SHARED_FROM = 24;
