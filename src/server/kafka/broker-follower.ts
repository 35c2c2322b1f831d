/**
 * The position of one Kafka broker in the log, and what it is sent next. A broker keeps sending Fetch requests. They
 * are answered from one stream of stable records, which is paused after each message.
 *
 * Invariants:
 * 1. A broker gets whole, stable batches without a gap, so it never has to truncate its log.
 * 2. A transaction is sent as a whole, or, if it was aborted, as records without effect.
 * 3. A snapshot for a broker ends after the broker's own log: with one that ends at the same offset it could not
 *    continue.
 * 4. One message of the stream is processed at a time; what does not fit into a response waits for the next request.
 */

import { type Failure, failure } from '../../base/error.ts';
import { type Offset, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { Client } from '../../controller/access/client.ts';
import type { FollowHandle, FollowSink, ServiceForClients } from '../../engine/driver/ports.ts';
import type { KafkaBatch } from '../../net/kafka/log/stored-batch.ts';
import { type ReleasedBatch, TransactionHold } from '../../net/kafka/log/transactions.ts';
import type { BatchSource } from './encoded-batches.ts';
import { SnapshotFeed, type SnapshotPiece } from './snapshot-feed.ts';

export type Followed =
  | { readonly kind: 'batches'; readonly batches: readonly KafkaBatch[] }
  | { readonly kind: 'snapshot'; readonly id: OffsetAndEpoch }
  | { readonly kind: 'failed'; readonly failure: Failure };

type Follows = Pick<ServiceForClients, 'follow'>;

interface PendingFetch {
  readonly maxBytes: number;
  readonly done: (followed: Followed) => void;
}

export class BrokerFollower {
  readonly #service: Follows;
  readonly #encoded: BatchSource;
  readonly name: string;
  #stream: FollowedStream | null = null;
  /** The id of the broker, from its last request. */
  brokerId = -1;
  /** The client of its last request. A stream ends with the right of the client that began it. */
  client: Client | null = null;

  constructor(service: Follows, encoded: BatchSource, name: string) {
    this.#service = service;
    this.#encoded = encoded;
    this.name = name;
  }

  /**
   * The batches after `position`: at least one, then as many as fit into `maxBytes`. Calls back once there is
   * something, unless {@link giveUp} comes first.
   */
  next(position: OffsetAndEpoch, maxBytes: number, done: (followed: Followed) => void): void {
    if (this.#stream?.next !== position.offset) this.#follow(position, null);
    this.#stream?.ask({
      maxBytes,
      done: (followed) => {
        if (followed.kind !== 'failed' || followed.failure.code !== 'POSITION_OUT_OF_RANGE') {
          done(followed);
          return;
        }
        // The broker's position is not in this log: it gets a snapshot that ends later.
        this.#follow(null, position.offset);
        this.#stream?.ask({ maxBytes, done });
      },
    });
  }

  /**
   * A snapshot instead of the records up to `end`, if the broker cannot read them. Calls back once there is one, like
   * {@link next}.
   */
  replace(end: Offset, maxBytes: number, done: (followed: Followed) => void): void {
    this.#follow(null, offset(end - 1));
    this.#stream?.ask({ maxBytes, done });
  }

  /** Like {@link replace}, but does not wait for the next regular snapshot. */
  replaceNow(end: Offset, maxBytes: number, done: (followed: Followed) => void): void {
    this.#follow(null, offset(end - 1), end);
    this.#stream?.ask({ maxBytes, done });
  }

  /** A chunk of a snapshot that the broker was offered; null: it no longer exists. */
  snapshot(id: OffsetAndEpoch, position: number, maxBytes: number, done: (piece: SnapshotPiece | null) => void): void {
    const read = (feed: SnapshotFeed): void => feed.ask(position, maxBytes, (piece) => this.#respond(piece, done));
    const isWanted = (other: OffsetAndEpoch): boolean => other.offset === id.offset && other.epoch === id.epoch;
    const offered = this.#stream?.snapshot ?? null;
    if (offered !== null && isWanted(offered.id)) {
      read(offered);
      return;
    }
    // It was offered on another connection, or by another controller.
    this.#follow(null, null);
    this.#stream?.ask({
      maxBytes,
      done: (followed) => {
        const feed = this.#stream?.snapshot ?? null;
        if (feed !== null && followed.kind === 'snapshot' && isWanted(followed.id)) read(feed);
        else this.#respond(null, done);
      },
    });
  }

  /** Without a chunk, the broker starts again with the newest snapshot at that time. */
  #respond(piece: SnapshotPiece | null, done: (piece: SnapshotPiece | null) => void): void {
    if (piece === null) this.close();
    done(piece);
  }

  #follow(position: OffsetAndEpoch | null, beyond: Offset | null, minSnapshotOffset?: Offset): void {
    this.close();
    this.#stream = new FollowedStream(this.#service, this.#encoded, this, position, beyond, minSnapshotOffset);
  }

  /** Whether the broker's log, which ends at `end`, is known to be a part of the stable log. */
  isStableUpTo(end: number): boolean {
    return this.#stream?.isInLog === true && this.#stream.next === end;
  }

  /** The last request needs no response any more. The prepared batches are sent next time. */
  giveUp(): void {
    this.#stream?.giveUp();
  }

  close(): void {
    this.#stream?.close();
    this.#stream = null;
  }
}

/** One `follow` stream, from its first to its last message. */
class FollowedStream implements FollowSink {
  readonly #encoded: BatchSource;
  readonly #handle: FollowHandle;
  readonly #hold = new TransactionHold();
  /** Stored batches that may be sent. */
  #released: ReleasedBatch[] = [];
  /** Converted batches that have not been sent yet. */
  #made: KafkaBatch[] = [];
  #fetch: PendingFetch | null = null;
  #encoding = false;
  #closed = false;
  /** How the stream ended; later requests get the same result. */
  #end: Followed | null = null;
  /** The snapshot for the broker; null: none. */
  snapshot: SnapshotFeed | null = null;
  /** The broker has not been offered the snapshot yet. */
  #offering = false;
  /** The next offset that the broker will request. */
  next: Offset;
  /** Whether `next` is a position in this log. Until then, the broker may have records of other controllers. */
  isInLog = false;
  readonly #brokerId: number;
  readonly #beyond: Offset | null;
  /** The end of the broker's log (invariant 3). */
  readonly #has: Offset;

  /** `beyond`: only a snapshot that ends after this offset is accepted; null: anything is. */
  constructor(
    service: Follows,
    encoded: BatchSource,
    { name, brokerId, client }: Pick<BrokerFollower, 'name' | 'brokerId' | 'client'>,
    position: OffsetAndEpoch | null,
    beyond: Offset | null,
    minSnapshotOffset: Offset | undefined,
  ) {
    this.#brokerId = brokerId;
    this.#encoded = encoded;
    this.#beyond = beyond;
    this.#has = beyond ?? position?.offset ?? offset(0);
    this.next = this.#has;
    this.#handle = service.follow(
      { position, followerName: name, client, ...(minSnapshotOffset && { minSnapshotOffset }) },
      this,
    );
  }

  ask(fetch: PendingFetch): void {
    this.#fetch = fetch;
    this.#goOn();
  }

  giveUp(): void {
    this.#fetch = null;
  }

  close(): void {
    this.#closed = true;
    this.#fetch = null;
    this.#handle.cancel();
  }

  batches(batches: readonly Uint8Array[]): boolean {
    // There is no later snapshot yet: this request times out, and the next one tries again.
    if (this.#beyond !== null && this.snapshot === null) return this.#respondEmpty();
    this.isInLog = true;
    for (const bytes of batches) this.#released.push(...this.#hold.push(bytes));
    // There is nothing to send yet: all batches belong to an open transaction, or there are none.
    if (this.#released.length === 0) return true;
    // Deferred, because `resume` must not be called from within this call.
    this.#encoded.turns.defer(() => this.#goOn());
    return false;
  }

  snapshotBegin(id: OffsetAndEpoch): boolean {
    if (id.offset <= this.#has) return this.#respondEmpty();
    this.snapshot = new SnapshotFeed(id, this.#brokerId, this.#encoded, () => this.#handle.resume());
    this.#offering = true;
    this.#encoded.turns.defer(() => this.#goOn());
    return false;
  }

  snapshotChunk(bytes: Uint8Array): boolean {
    this.snapshot?.push(bytes);
    return false;
  }

  snapshotEnd(): boolean {
    this.snapshot?.end();
    this.#offering = false;
    this.isInLog = true;
    this.next = this.snapshot?.id.offset ?? this.next;
    return false;
  }

  failed(why: Failure): void {
    this.#finish({ kind: 'failed', failure: why });
  }

  #respondEmpty(): boolean {
    // No broker requests this offset, so its next request begins a new stream.
    this.next = offset(Number.MAX_SAFE_INTEGER);
    return false;
  }

  #finish(end: Followed): void {
    this.#end = end;
    this.#encoded.turns.defer(() => this.#goOn());
  }

  /** Does the next step for the waiting request. */
  #goOn(): void {
    const fetch = this.#fetch;
    if (fetch === null || this.#closed || this.#encoding) return;
    const [released] = this.#released;
    const isFull = sizeOf(this.#made) >= fetch.maxBytes;
    if (released !== undefined && !isFull) this.#encode(released);
    else if (this.#made.length > 0) this.#respond(fetch);
    else if (this.#offering && this.snapshot !== null) this.#deliver(fetch, { kind: 'snapshot', id: this.snapshot.id });
    else if (this.#end === null) this.#handle.resume();
    else this.#deliver(fetch, this.#end);
  }

  #deliver({ done }: PendingFetch, followed: Followed): void {
    this.#fetch = null;
    done(followed);
  }

  #respond(fetch: PendingFetch): void {
    const { maxBytes } = fetch;
    let count = 1;
    while (count < this.#made.length && sizeOf(this.#made.slice(0, count + 1)) <= maxBytes) count++;
    const batches = this.#made.splice(0, count);
    this.next = batches.at(-1)?.endOffset ?? this.next;
    this.#deliver(fetch, { kind: 'batches', batches });
  }

  #encode(released: ReleasedBatch): void {
    this.#encoding = true;
    this.#encoded.get(released, this.#brokerId, (batch) => {
      this.#encoding = false;
      if (this.#closed) return;
      this.#released.shift();
      if (batch instanceof Error) {
        this.#end = { kind: 'failed', failure: failure('CORRUPT', batch.message) };
        this.#released = []; // invariant 1
      } else this.#made.push(batch);
      this.#goOn();
    });
  }
}

function sizeOf(batches: readonly KafkaBatch[]): number {
  return batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
}
