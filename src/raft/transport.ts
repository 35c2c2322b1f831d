/** What carries the messages between controllers. `src/net` implements it, and the driver uses it. */
import type { NodeId } from '../base/ids.ts';
import type { CorrelationId, ReplyTo } from './events.ts';
import type { Endpoint } from './membership/voters.ts';
import type { RaftRequest, RaftResponse, RequestHead } from './messages.ts';

/** Carries raft messages between controllers. Epoch messages (votes, begin, end) are sent separately from fetches. */
export interface Transport {
  /**
   * Sends a request. Exactly one call of `RaftInbox.response` or `RaftInbox.requestFailed` follows, later. Several
   * requests to one node may be in flight.
   */
  request(to: NodeId, endpoints: readonly Endpoint[], correlationId: CorrelationId, request: RaftRequest): void;
  /** Answers a request. For a fetch response of kind `records`, `batches` are the stored bytes to send with it. */
  respond(replyTo: ReplyTo, response: RaftResponse, batches: readonly Uint8Array[]): void;
}

/** Where the transport delivers messages. Never called from within a Transport call. */
export interface RaftInbox {
  request(replyTo: ReplyTo, request: RaftRequest): void;
  requestCancelled(replyTo: ReplyTo): void;
  /** The records of a fetch response have been checked and split into batches (content kind `batches`). */
  response(from: NodeId, correlationId: CorrelationId, response: RaftResponse): void;
  /** More bytes of a slowly arriving response have been received. */
  responseArriving(from: NodeId): void;
  /** The sender of this fetch reports that it is still receiving the response. */
  responseInTransit(fetch: RequestHead): void;
  requestFailed(to: NodeId, correlationId: CorrelationId): void;
  /** The connection broke and one immediate reconnect failed. */
  connectionLost(to: NodeId): void;
}
