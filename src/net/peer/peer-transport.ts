/**
 * The driver's Transport. Requests are sent over one {@link PeerLink} for each other controller. Requests of others
 * arrive through {@link PeerTransport.incoming}, which the server serves.
 */

import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/ids.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { ONE_CLUSTER_ID } from '../../base/text/cluster-ids.ts';
import type { CorrelationId, ReplyTo } from '../../raft/events.ts';
import type { Endpoint } from '../../raft/membership/voters.ts';
import type { RaftRequest, RaftResponse } from '../../raft/messages.ts';
import type { RaftInbox, Transport } from '../../raft/transport.ts';
import { ChannelTls } from '../channel/channel-tls.ts';
import { type PeerOptions, resolvePeerOptions } from '../channel/options.ts';
import { PeerLink } from './peer-link.ts';
import { RaftStreams } from './raft-streams.ts';

export interface PeerTransportOptions extends Partial<PeerOptions> {
  readonly log: Log;
  /** How to connect to other controllers. Default: in plain text. */
  readonly tls?: ChannelTls;
  /** How long the leader took to answer a fetch; for metrics. */
  readonly fetched?: (ms: number) => void;
}

/** Traffic with other controllers since the process started. */
export interface PeerTraffic {
  readonly requests: number;
  readonly responses: number;
  readonly sentBytes: number;
  readonly receivedBytes: number;
}

export class PeerTransport implements Transport {
  /** Receives the raft requests of other controllers. The server passes it their streams. */
  readonly incoming: RaftStreams;
  readonly #options: PeerOptions;
  readonly #log: Log;
  readonly #tls: ChannelTls;
  readonly #requests: Limiter;
  readonly #links = new Map<NodeId, PeerLink>();
  /** Nodes that cannot be reached, with the last reason, the newest last. There is one log line for each outage. */
  readonly #reported = new Map<NodeId, string>();
  /** Nodes whose last response said that they belong to another cluster. */
  readonly #ofOtherClusters = new Set<NodeId>();
  readonly #fetched: (ms: number) => void;
  readonly #traffic = { requests: 0, responses: 0, sentBytes: 0, receivedBytes: 0 };
  #inbox: RaftInbox | null = null;
  #closed = false;
  #isCutOff = false;

  constructor({ log, tls = new ChannelTls(null), fetched = () => {}, ...options }: PeerTransportOptions) {
    this.#fetched = fetched;
    this.#log = log;
    this.#tls = tls;
    this.#options = resolvePeerOptions(options);
    this.#requests = new Limiter('requests_per_peer', this.#options.maxRequestsPerPeer);
    this.incoming = new RaftStreams(log);
  }

  /** Sets the receiver of everything that arrives. Call this once, before the first request. */
  attach(inbox: RaftInbox): void {
    assert(this.#inbox === null, 'the transport already has an inbox');
    this.#inbox = inbox;
    this.incoming.attach(inbox);
  }

  request(to: NodeId, endpoints: readonly Endpoint[], correlationId: CorrelationId, request: RaftRequest): void {
    if (this.#closed) return;
    const { listenerName } = this.#options;
    const endpoint = endpoints.find(({ name }) => name === listenerName);
    if (this.#isCutOff) this.#refuse(to, correlationId, 'this controller is isolated from the others');
    else if (endpoint === undefined)
      this.#refuse(to, correlationId, `no endpoint of listener ${listenerName} is known`);
    else {
      const address = addressOf(endpoint.host, endpoint.port);
      this.#linkTo(to, address).request(address, correlationId, request);
    }
  }

  /** Connects to a controller before there is a request for it. */
  connect(to: NodeId, endpoints: readonly Endpoint[]): void {
    const endpoint = endpoints.find(({ name }) => name === this.#options.listenerName);
    if (endpoint === undefined || this.#closed || this.#isCutOff) return;
    this.#linkTo(to, addressOf(endpoint.host, endpoint.port)).open();
  }

  respond(replyTo: ReplyTo, response: RaftResponse, batches: readonly Uint8Array[]): void {
    this.incoming.respond(replyTo, response, batches);
  }

  /** Limits of outgoing requests; the server has those of incoming ones. */
  bounds(): readonly BoundUse[] {
    return [this.#requests.use(Math.max(0, ...[...this.#links.values()].map(({ requests }) => requests)))];
  }

  /** Cuts this controller off from all others, in both directions, or joins it again: to test how a cluster reacts. */
  cutOff(isCutOff: boolean): void {
    this.#isCutOff = isCutOff;
    this.incoming.cutOff(isCutOff);
    if (isCutOff) for (const link of this.#links.values()) link.drop();
  }

  /** Why the requests to the leader fail, or without a leader the last ones, as a predicate; null: they do not. */
  problemWith(leaderId: NodeId | null): string | null {
    if (leaderId === null && this.#ofOtherClusters.size > 0)
      return `has another cluster id than controller ${[...this.#ofOtherClusters].sort((a, b) => a - b).join(' and ')}: ${ONE_CLUSTER_ID}`;
    return (leaderId === null ? [...this.#reported.values()].at(-1) : this.#reported.get(leaderId)) ?? null;
  }

  get traffic(): PeerTraffic {
    return this.#traffic;
  }

  /** Closes all connections; no more events follow. */
  close(): void {
    this.#closed = true;
    for (const link of this.#links.values()) link.close();
    this.#links.clear();
  }

  #linkTo(to: NodeId, address: string): PeerLink {
    const existing = this.#links.get(to);
    if (existing !== undefined) return existing;
    const link = new PeerLink(address, this.#tls, this.#options, this.#requests, {
      response: (correlationId, response) => this.#onResponse(to, correlationId, response),
      arriving: () => this.#inbox?.responseArriving(to),
      failed: (correlationId) => this.#inbox?.requestFailed(to, correlationId),
      connectionLost: () => this.#inbox?.connectionLost(to),
      sent: (bytes) => {
        this.#traffic.requests++;
        this.#traffic.sentBytes += bytes;
      },
      received: (bytes, kind, ms) => {
        this.#traffic.responses++;
        this.#traffic.receivedBytes += bytes;
        if (kind === 'Fetch') this.#fetched(ms);
      },
      broke: (at, reason) => this.#report(to, { to, address: at, reason }),
    });
    this.#links.set(to, link);
    return link;
  }

  #onResponse(to: NodeId, correlationId: CorrelationId, response: RaftResponse): void {
    if (this.#reported.delete(to)) this.#log('info', 'peer-reachable', { to });
    if (response.error === 'INCONSISTENT_CLUSTER_ID') this.#ofOtherClusters.add(to);
    else if (this.#ofOtherClusters.size > 0) this.#ofOtherClusters.delete(to);
    this.#inbox?.response(to, correlationId, response);
  }

  #refuse(to: NodeId, correlationId: CorrelationId, reason: string): void {
    this.#report(to, { to, reason });
    setImmediate(() => {
      if (!this.#closed) this.#inbox?.requestFailed(to, correlationId);
    });
  }

  #report(to: NodeId, detail: { readonly to: NodeId; readonly address?: string; readonly reason: string }): void {
    this.#ofOtherClusters.delete(to);
    const isLogged = this.#reported.delete(to);
    this.#reported.set(to, `cannot work with ${detail.address ?? `controller ${to}`} (${detail.reason})`);
    if (!isLogged) this.#log('warn', 'peer-unreachable', detail);
  }
}

/** `host:port` in the format of gRPC, with an IPv6 address in brackets. */
function addressOf(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
