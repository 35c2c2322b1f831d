/**
 * A connection between two controllers, with both ends. Requests go in one direction and answers in the other, as bytes
 * from the real codecs. When it breaks, requests without an answer fail at the client and are cancelled at the server.
 * Some messages on their way may still arrive.
 */

import { crc32c } from '../../../src/base/crc32c.ts';
import { epoch, type NodeId } from '../../../src/base/ids.ts';
import {
  decodeRaftRequest,
  decodeRaftResponse,
  encodeRaftRequest,
  encodeRaftResponse,
  raftStreamOf,
} from '../../../src/net/peer/raft-messages.ts';
import type { CorrelationId, ReplyTo } from '../../../src/raft/events.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { RaftInbox } from '../../../src/raft/transport.ts';
import { describeMessage } from './describe-message.ts';
import { isKnownToFormer, withoutNewFields, withUnknownFields } from './former-release.ts';
import type { Links, Mangling } from './links.ts';
import { mangled } from './mangled.ts';
import { Pipe } from './pipe.ts';
import type { SimProcess } from './process.ts';
import type { Timeline } from './timeline.ts';

/** Converts messages to bytes and back. */
export interface RaftCodec {
  encodeRequest(request: RaftRequest): Uint8Array;
  decodeRequest(bytes: Uint8Array): RaftRequest;
  encodeResponse(response: RaftResponse, batches: readonly Uint8Array[]): Uint8Array;
  decodeResponse(bytes: Uint8Array): RaftResponse;
}

export const RAFT_CODEC: RaftCodec = {
  encodeRequest: encodeRaftRequest,
  decodeRequest: decodeRaftRequest,
  encodeResponse: encodeRaftResponse,
  decodeResponse: decodeRaftResponse,
};

/** Watches all messages when they are sent. When they arrive, `take` runs the receiver's code. */
export interface NetworkTap {
  request(from: NodeId, to: NodeId, request: RaftRequest): void;
  /** `asked` is the request that it answers. */
  response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void;
  requestArrives(to: NodeId, request: RaftRequest, take: () => void): void;
  /** `asked` is the request that it answers. */
  responseArrives(to: NodeId, asked: RaftRequest, response: RaftResponse, take: () => void): void;
  /** The sender of this fetch reports that it is still receiving the response. */
  inTransit(at: NodeId, fetch: RaftRequest): void;
  /** The connection of a request that waited at its server is gone. */
  cancelled(at: NodeId, request: RaftRequest): void;
}

export const UNWATCHED: NetworkTap = {
  request: () => {},
  response: () => {},
  inTransit: () => {},
  cancelled: () => {},
  requestArrives: (_to, _request, take) => take(),
  responseArrives: (_to, _asked, _response, take) => take(),
};

/** A process at one end of a connection. */
export interface Peer {
  readonly process: SimProcess;
  inbox: RaftInbox | null;
  /** The connections for its answers. */
  readonly replies: Map<ReplyTo, Connection>;
  nextReplyTo: number;
}

export interface ConnectionParts {
  readonly timeline: Timeline;
  readonly links: Links;
  readonly codec: RaftCodec;
  readonly tap: NetworkTap;
  readonly client: Peer;
  readonly server: Peer;
  /** The connection has just broken. `pending` are the client's requests without an answer. */
  readonly onBroken: (pending: readonly CorrelationId[]) => void;
}

export class Connection {
  readonly client: Peer;
  readonly server: Peer;
  readonly #parts: ConnectionParts;
  readonly #up: Pipe;
  readonly #down: Pipe;
  /** Requests without an answer at the client. */
  readonly #outstanding = new Map<CorrelationId, RaftRequest>();
  /** Requests without an answer at the server, with their arrival times. */
  readonly #serving = new Map<
    ReplyTo,
    { readonly correlationId: CorrelationId; readonly request: RaftRequest; readonly sinceMs: number }
  >();
  /** The last request that has reached the server. */
  #lastRequest: RaftRequest | null = null;
  #broken = false;

  constructor(parts: ConnectionParts) {
    this.#parts = parts;
    const { timeline, links, client, server } = parts;
    this.client = client;
    this.server = server;
    const [from, to] = [client.process.nodeId, server.process.nodeId];
    this.#up = new Pipe(timeline, links, from, to, () => this.break());
    this.#down = new Pipe(timeline, links, to, from, () => this.break());
    this.#down.onProgress = () => this.#responseArriving();
  }

  /** The arrival time of the oldest request without an answer; infinity: there is none. */
  get pendingSinceMs(): number {
    return Math.min(...[...this.#serving.values()].map(({ sinceMs }) => sinceMs));
  }

  send(correlationId: CorrelationId, request: RaftRequest): void {
    this.#outstanding.set(correlationId, request);
    const { codec } = this.#parts;
    const bytes = this.#asReadBy(this.server, codec.encodeRequest(this.#isMixed ? withoutNewFields(request) : request));
    const mangling = this.#manglingOn(this.#up);
    this.#up.send(
      'net.request',
      () => {
        if (mangling === null) this.#requestArrived(correlationId, bytes);
        else this.#refuse(this.server, bytes, mangling, (bad) => codec.decodeRequest(bad));
      },
      () => `${this.#up.from}→${this.#up.to} #${correlationId} ${describeMessage(request)}`,
      crc32c(bytes),
      bytes.length,
    );
  }

  /** Handles the server's answer, whether or not it can still be sent. */
  respond(replyTo: ReplyTo, response: RaftResponse, batches: readonly Uint8Array[]): void {
    const served = this.#serving.get(replyTo);
    if (served === undefined) return;
    this.#serving.delete(replyTo);
    const { codec, tap } = this.#parts;
    tap.response(this.server.process.nodeId, this.client.process.nodeId, response, served.request);
    if (this.#broken) return;
    const { correlationId } = served;
    const bytes = this.#asReadBy(this.client, codec.encodeResponse(response, batches));
    const mangling = this.#manglingOn(this.#down);
    this.#down.send(
      'net.response',
      () => {
        if (mangling === null) this.#responseArrived(correlationId, bytes);
        else this.#refuse(this.client, bytes, mangling, (bad) => codec.decodeResponse(bad));
      },
      () => `${this.#down.from}→${this.#down.to} #${correlationId} ${describeMessage(response)}`,
      crc32c(bytes),
      bytes.length,
    );
  }

  /** The client notices the break at once, the server a little later. */
  break(): void {
    if (this.#broken) return;
    this.#broken = true;
    const { timeline, links, tap, onBroken } = this.#parts;
    links.counters.add('net.connectionBroken');
    this.#up.close();
    this.#down.close();
    const pending = [...this.#outstanding.keys()];
    this.#outstanding.clear();
    onBroken(pending);
    const { server } = this;
    const delay = links.delayMs(this.#up.from, this.#up.to);
    timeline.after(delay, 'net.cancelled', server.process.nodeId, () => {
      for (const [replyTo, { request }] of this.#serving) {
        server.replies.delete(replyTo);
        server.process.run(() => {
          tap.cancelled(server.process.nodeId, request);
          server.inbox?.requestCancelled(replyTo);
        });
      }
      this.#serving.clear();
    });
  }

  get #isMixed(): boolean {
    return this.client.process.isFormer || this.server.process.isFormer;
  }

  /** Messages to a node of the former release contain fields that it does not know. */
  #asReadBy(reader: Peer, message: Uint8Array): Uint8Array {
    return reader.process.isFormer ? withUnknownFields(message) : message;
  }

  /** The server does not know this kind of request. The client gets an error, and the connection continues. */
  #respondUnknown(correlationId: CorrelationId): void {
    this.#parts.links.counters.add('net.unknownToFormer');
    const { client, server } = this;
    const fail = (): void => {
      if (this.#broken || !this.#outstanding.delete(correlationId)) return;
      client.process.run(() => client.inbox?.requestFailed(server.process.nodeId, correlationId));
    };
    this.#down.send('net.response', fail, () => `${this.#down.from}→${this.#down.to} #${correlationId} unknown`, 0);
  }

  #requestArrived(correlationId: CorrelationId, bytes: Uint8Array): void {
    const { server } = this;
    const { timeline, codec, tap } = this.#parts;
    server.process.run(() => {
      const asked = this.#outstanding.get(correlationId);
      if (asked !== undefined && this.#isMixed && !isKnownToFormer(asked.kind)) {
        this.#respondUnknown(correlationId);
        return;
      }
      const replyTo = server.nextReplyTo++ as ReplyTo;
      server.replies.set(replyTo, this);
      const request = this.#claiming(this.#up, codec.decodeRequest(bytes));
      this.#lastRequest = request;
      this.#serving.set(replyTo, { correlationId, request, sinceMs: timeline.nowMs });
      tap.requestArrives(server.process.nodeId, request, () => server.inbox?.request(replyTo, request));
    });
  }

  /** A part of a response has passed a narrow link. The client notes that, and reports it to the server. */
  #responseArriving(): void {
    const { client, server } = this;
    if (client.process.isFormer) return;
    const inTransit = (): void =>
      server.process.run(() => {
        const fetch = this.#lastRequest;
        if (fetch === null || raftStreamOf(fetch.kind) !== 'fetch') return;
        this.#parts.tap.inTransit(server.process.nodeId, fetch);
        server.inbox?.responseInTransit(fetch);
      });
    client.process.run(() => {
      if (this.#broken) return;
      client.inbox?.responseArriving(server.process.nodeId);
      if (!server.process.isFormer) this.#up.send('net.stillReceiving', inTransit, null, 0);
    });
  }

  #responseArrived(correlationId: CorrelationId, bytes: Uint8Array): void {
    // A part of the answers may arrive before the break is noticed. Later ones are ignored.
    const asked = this.#outstanding.get(correlationId);
    if (this.#broken || asked === undefined) return;
    this.#outstanding.delete(correlationId);
    const { client, server } = this;
    const { codec, tap } = this.#parts;
    client.process.run(() => {
      const response = this.#claiming(this.#down, codec.decodeResponse(bytes));
      tap.responseArrives(client.process.nodeId, asked, response, () =>
        client.inbox?.response(server.process.nodeId, correlationId, response),
      );
    });
  }

  /** The message, with another epoch if a fault requires it. */
  #claiming<M extends RaftRequest | RaftResponse>({ from, to }: Pipe, message: M): M {
    const { links } = this.#parts;
    const claimed = links.wire(from, to).wrongEpochs.shift();
    if (claimed === undefined) return message;
    links.counters.add(`net.wrongEpoch.${'replica' in message ? 'request' : 'response'}`);
    return { ...message, epoch: epoch(claimed) };
  }

  #manglingOn({ from, to }: Pipe): Mangling | null {
    const { manglings } = this.#parts.links.wire(from, to);
    return manglings.length === 0 ? null : (manglings.shift() ?? null);
  }

  /**
   * Handles a message that was changed on its way. Bad records must be detected by their own checksums, everything else
   * by the transport. In both cases the connection is reset, and nothing reaches the receiver.
   */
  #refuse(
    receiver: Peer,
    sent: Uint8Array,
    mangling: Mangling,
    decode: (bytes: Uint8Array) => RaftRequest | RaftResponse,
  ): void {
    receiver.process.run(() => {
      const foundBy = mangled(sent, mangling, decode);
      this.#parts.links.counters.add(`net.mangled.${mangling.how}.${foundBy}`);
    });
    this.break();
  }
}
