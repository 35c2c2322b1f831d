/**
 * The server side of RaftService: passes requests of other controllers from their streams to the driver. Each request
 * gets a ReplyTo, by which the driver's response finds its stream.
 *
 * 1. Each ReplyTo is used once and identifies one request on one stream.
 * 2. When a stream ends, each of its unanswered requests is cancelled, once; later responses to them are dropped.
 * 3. A controller that sends requests but does not read is limited: a request counts until its response was read.
 * 4. The right of the other side is checked for each request, and again for its response, which may have newer records.
 */

import { Metadata } from '@grpc/grpc-js';
import { assert } from '../../base/assert.ts';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { NodeId } from '../../base/ids.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { LogRate } from '../../base/log-rate.ts';
import type { ReplyTo } from '../../raft/events.ts';
import type { RaftRequest, RaftResponse, RequestHead } from '../../raft/messages.ts';
import type { RaftInbox } from '../../raft/transport.ts';
import { failureOf } from '../../schema/refuse.ts';
import type { GrpcLimits } from '../channel/options.ts';
import { type FailedCall, failedCall } from '../channel/status.ts';
import { asBuffer } from '../channel/stream-writer.ts';
import {
  decodeRequestFrame,
  encodeResponseFrame,
  encodeUnknownRequestFrame,
  type Numbered,
  type RaftStreamName,
} from './raft-messages.ts';

/** The limits of a listener. */
export interface RaftStreamLimiters {
  /** Its items are the functions that end the streams. */
  readonly streams: FairLimiter<() => void>;
  readonly requests: Limiter;
}

export function raftStreamLimiters({ maxRaftStreams, maxRaftRequestsPerStream }: GrpcLimits): RaftStreamLimiters {
  return {
    streams: new FairLimiter('raft_streams', maxRaftStreams, (end) => end()),
    requests: new Limiter('raft_requests_per_stream', maxRaftRequestsPerStream),
  };
}

/** The functions of a stream that are needed here: of gRPC, or of {@link FramedStreams}. */
export interface RaftCall {
  on(event: 'data', listener: (bytes: Buffer) => void): unknown;
  /** `receiving`: the other side is still receiving a response. Only connections with frames report that. */
  on(event: 'end' | 'cancelled' | 'close' | 'receiving', listener: () => void): unknown;
  /** Ends the stream with an error. */
  emit(event: 'error', problem: FailedCall): boolean;
  sendMetadata(metadata: Metadata): void;
  write(bytes: Buffer, written: () => void): unknown;
  end(): void;
  getPeer(): string;
}

/** The rights of the other side of a stream. */
export interface PeerGuard {
  /** Why it may not act as the controller with this id now; null: it may. */
  refusal(id: NodeId): Failure | null;
  /** Calls back if the right ends while the stream is idle. Returns a function that stops that. */
  watch(ended: (why: Failure) => void): () => void;
}

/** One stream of one other controller. */
interface Stream {
  /** null: everybody may do everything. */
  readonly guard: PeerGuard | null;
  readonly onPermitted: () => void;
  stopWatching: () => void;
  /** Frees its place among the streams. */
  readonly release: () => void;
  readonly name: RaftStreamName;
  readonly call: RaftCall;
  readonly inbox: RaftInbox;
  readonly limiter: Limiter;
  readonly inFlight: Set<ReplyTo>;
  /** Number of responses that are being sent. */
  unsent: number;
  lastRequest: RequestHead | null;
  isClosed: boolean;
}

interface Waiting {
  readonly stream: Stream;
  readonly correlationId: number;
  readonly from: NodeId;
}

/** Number of rejections that are remembered as logged. */
const MAX_LOGGED = 1000;

const CUT_OFF = failure('UNREACHABLE', 'this controller is isolated from the others');

/** All streams on which other controllers send requests to this one. */
export class RaftStreams {
  readonly #log: Log;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  readonly #logRate = new LogRate();
  #inbox: RaftInbox | null = null;
  #nextReplyTo = 1;
  readonly #waiting = new Map<ReplyTo, Waiting>();
  readonly #open = new Set<Stream>();
  #isCutOff = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** Starts accepting requests; before this call, streams are refused. */
  attach(inbox: RaftInbox): void {
    this.#inbox = inbox;
  }

  /** Serves one call of `Fetch` or `Epoch`. `onPermitted` is called for each request that the guard has let pass. */
  serve(
    name: RaftStreamName,
    call: RaftCall,
    limiters: RaftStreamLimiters,
    guard: PeerGuard | null = null,
    onPermitted: () => void = () => {},
  ): void {
    const inbox = this.#inbox;
    const refuse = (why: Failure): void => void call.emit('error', failedCall(why));
    if (inbox === null)
      refuse(failure('SHUTTING_DOWN', 'this controller is not taking part in the quorum at the moment'));
    else if (this.#isCutOff) refuse(CUT_OFF);
    else {
      const full = failure('OVERLOADED', `the limit of ${limiters.streams.limit} streams from controllers is reached`);
      const giveWay = (): void => this.#end(stream, full);
      const stream: Stream = {
        name,
        call,
        guard,
        onPermitted,
        stopWatching: () => {},
        release: () => limiters.streams.delete(giveWay),
        inbox,
        limiter: limiters.requests,
        inFlight: new Set(),
        unsent: 0,
        lastRequest: null,
        isClosed: false,
      };
      // Controllers may share a principal, and without logins they have none.
      if (limiters.streams.tryAdd(hostOf(call), giveWay)) this.#accept(stream);
      else refuse(full);
    }
  }

  /** Ends all streams and refuses new ones, or accepts them again. */
  cutOff(isCutOff: boolean): void {
    this.#isCutOff = isCutOff;
    if (isCutOff) for (const stream of this.#open) this.#fail(stream, CUT_OFF);
  }

  use({ streams, requests }: RaftStreamLimiters): readonly BoundUse[] {
    return [streams.use(), requests.use(Math.max(0, ...[...this.#open].map(requestsOf)))];
  }

  /** Sends a response; it is dropped if its stream has ended. */
  respond(replyTo: ReplyTo, response: RaftResponse, batches: readonly Uint8Array[]): void {
    const waiting = this.#waiting.get(replyTo);
    if (waiting === undefined) return;
    const { stream, correlationId, from } = waiting;
    this.#waiting.delete(replyTo);
    stream.inFlight.delete(replyTo);
    if (stream.isClosed) return;
    const refusal = stream.guard?.refusal(from) ?? null;
    if (refusal === null) write(stream, encodeResponseFrame(correlationId, response, batches));
    // The driver is in the middle of a step, and must not hear of the stream's other requests now.
    else queueMicrotask(() => this.#end(stream, refusal));
  }

  #accept(stream: Stream): void {
    const { call } = stream;
    this.#open.add(stream);
    if (stream.guard !== null) stream.stopWatching = stream.guard.watch((why) => this.#end(stream, why));
    call.on('data', (bytes: Buffer) => this.#receive(stream, bytes));
    call.on('end', () => {
      this.#close(stream);
      call.end();
    });
    call.on('receiving', () => {
      if (!stream.isClosed && stream.lastRequest !== null) stream.inbox.responseInTransit(stream.lastRequest);
    });
    call.on('cancelled', () => this.#close(stream));
    call.on('close', () => this.#close(stream));
    // Sends headers at once, so that the other side knows that its stream is accepted before the first response.
    call.sendMetadata(new Metadata());
  }

  #receive(stream: Stream, bytes: Buffer): void {
    if (stream.isClosed) return;
    const numbered = this.#decoded(stream, bytes);
    if (numbered === null) return;
    const { correlationId, message } = numbered;
    const refusal = message && (stream.guard?.refusal(message.replica.id) ?? null);
    if (refusal !== null) {
      this.#fail(stream, refusal);
    } else if (!stream.limiter.tryAdmit(requestsOf(stream))) {
      this.#refuse(
        stream,
        failure('OVERLOADED', `${stream.limiter.limit} requests are unanswered on this stream already`),
      );
    } else if (message === null) {
      write(stream, encodeUnknownRequestFrame(correlationId));
    } else {
      const replyTo = this.#nextReplyTo++ as ReplyTo;
      assert(!this.#waiting.has(replyTo), 'raft streams 1: a ReplyTo must not be used twice');
      this.#waiting.set(replyTo, { stream, correlationId, from: message.replica.id });
      stream.inFlight.add(replyTo);
      stream.lastRequest = message;
      stream.onPermitted();
      stream.inbox.request(replyTo, message);
    }
  }

  #decoded(stream: Stream, bytes: Buffer): Numbered<RaftRequest | null> | null {
    try {
      return decodeRequestFrame(stream.name, bytes);
    } catch (error) {
      this.#refuse(stream, failureOf(error));
      return null;
    }
  }

  #refuse(stream: Stream, problem: Failure): void {
    const { code, message } = problem;
    const peer = stream.call.getPeer();
    const key = `${hostOf(stream.call)} ${code}`;
    if (!this.#logged.has(key) && this.#logRate.admit(performance.now()) !== null) {
      this.#logged.set(key, true);
      this.#log('warn', 'raft-stream-refused', { peer, stream: stream.name, code, message });
    }
    this.#fail(stream, problem);
  }

  #end(stream: Stream, problem: Failure): void {
    if (!stream.isClosed) this.#fail(stream, problem);
  }

  /** Ends the stream with an error. */
  #fail(stream: Stream, problem: Failure): void {
    this.#close(stream);
    stream.call.emit('error', failedCall(problem));
  }

  #close(stream: Stream): void {
    if (stream.isClosed) return;
    stream.isClosed = true;
    stream.stopWatching();
    stream.release();
    this.#open.delete(stream);
    for (const replyTo of stream.inFlight) {
      this.#waiting.delete(replyTo);
      stream.inbox.requestCancelled(replyTo);
    }
    stream.inFlight.clear();
  }
}

/** Number of requests that count against the limit (3). */
function requestsOf({ inFlight, unsent }: Stream): number {
  return inFlight.size + unsent;
}

function write(stream: Stream, frame: Uint8Array): void {
  stream.unsent++;
  stream.call.write(asBuffer(frame), () => {
    stream.unsent--;
  });
}

function hostOf(call: RaftCall): string {
  return call.getPeer().replace(/:\d+$/, '');
}
