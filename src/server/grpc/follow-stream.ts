/**
 * Serves one `Follow` call: sends what the driver provides, as stored bytes or as expanded records. Pauses the driver
 * when the limit of waiting bytes is reached, and resumes it when most of them have been sent.
 *
 * A broker that declares no levels may have been generated from an old `proto/`, and stops at a record that it does not
 * know. A stream does not say whose it is. So while such a broker is registered, all expanded streams get a no-op in
 * place of each record that Kafka lacks, as Kafka's brokers do.
 */

import type { ServerWritableStream } from '@grpc/grpc-js';
import { type Failure, succeeded } from '../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import { FOLLOW } from '../../controller/access/authorize-request.ts';
import type { Client } from '../../controller/access/client.ts';
import { followedWithoutSecrets } from '../../engine/driver/follow-without-secrets.ts';
import type { FollowHandle, FollowSink, ServiceForClients } from '../../engine/driver/ports.ts';
import { type GrpcLimits, MAX_KEPT_REQUEST_BYTES } from '../../net/channel/options.ts';
import { failedCall } from '../../net/channel/status.ts';
import { StreamWriter } from '../../net/channel/stream-writer.ts';
import { SnapshotDecoder } from '../../schema/bytes/snapshot.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import {
  encodeBatches,
  encodeExpandedBatches,
  encodeExpandedSnapshot,
  encodeSnapshotBegin,
  encodeSnapshotChunk,
  encodeSnapshotEnd,
  followRequest,
  type GrpcFollowRequest,
} from '../../schema/follow-messages.ts';
import { failureOf, refuse } from '../../schema/refuse.ts';
import type { Caller } from '../access/caller.ts';
import { watchVerdict } from '../access/plugins/watch-verdict.ts';
import { connectionOf } from './http2-connections.ts';

/** The approximate maximum size of a frame with several stored batches. A larger batch gets its own frame. */
const FRAME_BYTES = 1024 * 1024;

/** Serves one call from its first to its last message, or until the client's right ends. Throws if it is invalid. */
export function serveFollow(
  call: ServerWritableStream<Buffer, Buffer>,
  service: Pick<ServiceForClients, 'follow'>,
  limits: GrpcLimits,
  caller: Caller | null,
  hidesOwnRecords: () => boolean = () => false,
): void {
  const { length } = call.request;
  if (length > MAX_KEPT_REQUEST_BYTES)
    refuse(`a request to follow has ${length} bytes, at most ${MAX_KEPT_REQUEST_BYTES} are allowed`);
  const client = caller && succeeded(caller.asClient());
  const stream = new FollowStream(call, followRequest.decode(call.request), limits, hidesOwnRecords);
  stream.start(caller?.canReadSecrets === false ? followedWithoutSecrets(service) : service, client);
  const check = (consulted: Caller): Failure | null => consulted.authorizeRequest(FOLLOW.name, FOLLOW.role);
  call.once(
    'close',
    watchVerdict(caller, FOLLOW.name, check, (why) => stream.end(why), connectionOf(call).account.containment),
  );
}

class FollowStream implements FollowSink {
  readonly #call: ServerWritableStream<Buffer, Buffer>;
  readonly #request: GrpcFollowRequest;
  readonly #writer: StreamWriter;
  readonly #hidesOwnRecords: () => boolean;
  #handle: FollowHandle | null = null;
  #snapshot: SnapshotDecoder | null = null;
  /** Expanded frames that must be made and sent before the driver continues. */
  #frames: Iterator<Uint8Array, void> | null = null;
  /** The driver is paused. */
  #heldUp = false;
  #closed = false;

  constructor(
    call: ServerWritableStream<Buffer, Buffer>,
    request: GrpcFollowRequest,
    limits: GrpcLimits,
    hidesOwnRecords: () => boolean,
  ) {
    this.#hidesOwnRecords = hidesOwnRecords;
    this.#call = call;
    this.#request = request;
    this.#writer = new StreamWriter(call, limits.maxPendingBytes, () => this.#goOn());
    call.on('cancelled', () => this.#cancel());
    call.on('close', () => this.#cancel());
  }

  start(service: Pick<ServiceForClients, 'follow'>, client: Client | null): void {
    const { position, followerName, brokerId } = this.#request;
    this.#handle = service.follow({ position, followerName, brokerId, client }, this);
    if (this.#closed) this.#handle.cancel();
  }

  /** Ends the stream with an error, although the driver could go on. */
  end(why: Failure): void {
    this.#handle?.cancel();
    this.failed(why);
  }

  snapshotBegin(id: OffsetAndEpoch, sizeBytes: number): boolean {
    if (this.#request.unfolded) this.#snapshot = new SnapshotDecoder(id.epoch);
    return this.#write(encodeSnapshotBegin(id, sizeBytes));
  }

  snapshotChunk(bytes: Uint8Array): boolean {
    const decoder = this.#snapshot;
    if (decoder === null) return this.#write(encodeSnapshotChunk(bytes));
    return this.#attempt(() => this.#writeAll(encodeExpandedSnapshot(decoder.push(bytes), this.#hidesOwnRecords())));
  }

  snapshotEnd(): boolean {
    const decoder = this.#snapshot;
    this.#snapshot = null;
    return this.#attempt(() => {
      decoder?.end();
      return this.#write(encodeSnapshotEnd());
    });
  }

  batches(batches: readonly Uint8Array[], stableEndOffset: Offset, leader: LeaderAddress | null): boolean {
    const progress = { stableEndOffset, leader };
    if (this.#request.unfolded) {
      return this.#writeAll(
        encodeExpandedBatches(batches, progress, this.#request.position?.offset, this.#hidesOwnRecords()),
      );
    }
    let mayGoOn = true;
    let from = 0;
    do {
      let size = 0;
      let to = from;
      while (to < batches.length && (to === from || size < FRAME_BYTES)) size += batches[to++]?.length ?? 0;
      mayGoOn = this.#write(encodeBatches(batches.slice(from, to), progress));
      from = to;
    } while (from < batches.length);
    return mayGoOn;
  }

  failed(failure: Failure): void {
    if (this.#closed) return;
    this.#close();
    this.#call.emit('error', failedCall(failure));
  }

  #write(frame: Uint8Array): boolean {
    if (this.#closed) return false;
    if (!this.#writer.write(frame)) this.#heldUp = true;
    return !this.#heldUp;
  }

  /** Sends frames that are made one at a time, a few in each turn. */
  #writeAll(frames: Iterator<Uint8Array, void>): boolean {
    if (this.#closed) return false;
    return this.#attempt(() => {
      const first = frames.next();
      if (first.done === true) return true;
      this.#frames = frames;
      this.#heldUp = true;
      if (this.#writer.write(first.value)) this.#goOnSoon();
      return false;
    });
  }

  #goOnSoon(): void {
    setImmediate(connectionOf(this.#call).account.containment.around(() => this.#goOn()));
  }

  /** Continues, because the client has read most of the waiting bytes. */
  #goOn(): void {
    if (this.#closed || this.#writer.full) return;
    const frames = this.#frames;
    if (frames !== null) {
      this.#attempt(() => {
        const next = frames.next();
        if (next.done === true) this.#frames = null;
        else if (this.#writer.write(next.value)) this.#goOnSoon();
        return false;
      });
      if (this.#frames !== null) return;
    }
    if (!this.#heldUp) return;
    this.#heldUp = false;
    this.#handle?.resume();
  }

  /** If the stored bytes cannot be expanded, the stream ends, not the node. */
  #attempt(step: () => boolean): boolean {
    try {
      return step();
    } catch (error) {
      this.end(failureOf(error));
      return false;
    }
  }

  #cancel(): void {
    if (this.#closed) return;
    this.#close();
    this.#handle?.cancel();
  }

  #close(): void {
    this.#closed = true;
    this.#frames = null;
    this.#writer.close();
  }
}
