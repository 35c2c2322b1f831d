/**
 * Connections in Kafka's protocol, on the same wires as those between Quorate's controllers. A message on a cut wire
 * waits for the healing, and one that was sent still arrives after its sender has ended.
 */

import type { Address } from '../../../src/config/address.ts';
import type { KafkaLink, LinkFailure } from '../../../src/migration/kafka-link.ts';
import type { OpenLine, RelayLine } from '../../../src/migration/listener/relay.ts';
import type { PeerProgram } from '../../../src/net/kafka/peer-program.ts';
import { APIS, type ApiName, type RequestFields, type ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { Links } from '../world/links.ts';
import type { SimProcess } from '../world/process.ts';
import type { Timeline } from '../world/timeline.ts';
import type { Release } from './kafka/node.ts';

/** The server's end of a connection. `respond` gets null if the server closes it. */
export interface Served {
  send(frame: Uint8Array, respond: (frame: Uint8Array | null) => void): void;
  close(): void;
}

export interface Listener {
  readonly program: PeerProgram;
  readonly process: SimProcess;
  accept(): Served;
}

type SeeResponse = (program: PeerProgram, response: Uint8Array) => void;

/** Sees each request when a process hands it over, and returns a function that sees the response when that is sent. */
export type Tap = (from: number, to: number, request: Uint8Array) => SeeResponse;

type Result = { readonly frame: Uint8Array } | LinkFailure;

interface Connection {
  readonly client: SimProcess;
  readonly server: Listener;
  readonly served: Served;
  /** Gets the result of the request that is open; null: none is. */
  pending: ((result: Result) => void) | null;
  isUsable: boolean;
}

const SILENT: LinkFailure = { failure: 'silent', message: 'no response' };
const CLOSED: LinkFailure = { failure: 'closed', message: 'connection refused' };
const QUORATE: LinkFailure = { failure: 'quorate', message: "Quorate's controller runs there" };
const RETRANSMIT_MS = 200;
/** A message is lost if its wire stays cut this long. */
const GIVE_UP_MS = 6_000;
const OLDER_VERSIONS: Partial<Record<ApiName, number>> = { Fetch: 17, Vote: 1 };

export class KafkaNetwork {
  readonly #timeline: Timeline;
  readonly #links: Links;
  readonly #release: Release;
  readonly #tap: Tap;
  readonly #listeners = new Map<number, Listener>();
  readonly #connections = new Set<Connection>();
  /** Machines without power, which do not even refuse a connection. */
  readonly dark: Set<number> = new Set();

  constructor(timeline: Timeline, links: Links, release: Release, tap: Tap) {
    this.#timeline = timeline;
    this.#links = links;
    this.#release = release;
    this.#tap = tap;
  }

  /** Closes the connections of an earlier listener of this machine. */
  listen(listener: Listener): void {
    this.unlisten(listener.process.nodeId);
    this.#listeners.set(listener.process.nodeId, listener);
  }

  unlisten(host: number): void {
    const listener = this.#listeners.get(host);
    this.#listeners.delete(host);
    for (const connection of this.#connections) if (connection.server === listener) this.#closeAtServer(connection);
  }

  died(process: SimProcess): void {
    this.unlisten(process.nodeId);
    for (const connection of this.#connections) if (connection.client === process) this.#closeAtClient(connection);
  }

  /** Opens single connections, as the relay does. */
  opener(client: SimProcess): OpenLine {
    return (to, done) => {
      let [connection, isClosed] = [null as Connection | null, false];
      this.#connect(client, to, (result) => {
        if ('failure' in result) {
          if (!isClosed) done(result);
        } else if (isClosed) this.#closeAtClient(result);
        else {
          connection = result;
          done(this.#line(result));
        }
      });
      return () => {
        isClosed = true;
        if (connection !== null) this.#closeAtClient(connection);
      };
    };
  }

  /** A pool of connections. `avoidsQuorate`: it is the link of a stand-in, not that of Kafka. */
  link(client: SimProcess, avoidsQuorate: boolean): KafkaLink {
    const idle = new Set<Connection>();
    const use = <T>(
      to: Address,
      timeoutMs: number,
      done: (result: T | LinkFailure) => void,
      work: (connection: Connection, finish: (result: T | LinkFailure) => void) => void,
      isPooled: boolean,
    ): void => {
      let [used, isDone] = [null as Connection | null, false];
      const finish = (result: T | LinkFailure): void => {
        if (isDone) return;
        isDone = timer.cancelled = true;
        if (used?.isUsable === true && isPooled && result !== SILENT && result !== QUORATE) idle.add(used);
        else if (used !== null) this.#closeAtClient(used);
        done(result);
      };
      const timer = this.#timeline.after(timeoutMs, 'timeout', client.nodeId, () => client.run(() => finish(SILENT)));
      const begin = (result: Connection | LinkFailure): void => {
        if ('failure' in result) finish(result);
        else if (isDone) this.#closeAtClient(result);
        else {
          used = result;
          work(result, finish);
        }
      };
      for (const each of idle) if (!each.isUsable) idle.delete(each);
      const free = [...idle].find(({ server }) => isPooled && server.process.nodeId === hostOf(to));
      if (free !== undefined && idle.delete(free)) begin(free);
      else this.#connect(client, to, begin);
    };
    return {
      probe: (to, timeoutMs, done) =>
        use(to, timeoutMs, done, ({ server }, finish) => finish({ program: server.program }), false),
      request: <A extends ApiName>(
        to: Address,
        api: A,
        body: RequestFields<A>,
        timeoutMs: number,
        done: (result: { readonly body: ResponseBody<A> } | LinkFailure) => void,
      ) => {
        const version = this.#newestVersion(api);
        const frame = encodeRequest(api, version, 1, `raft-client-${client.nodeId}`, body);
        if (!client.alive) return;
        const seeResponse = this.#tap(client.nodeId, hostOf(to), frame);
        const send = (connection: Connection, finish: typeof done): void => {
          if (avoidsQuorate && connection.server.program === 'quorate') finish(QUORATE);
          else
            this.#exchange(connection, frame, seeResponse, (result) =>
              finish('failure' in result ? result : decodeResponse(api, version, result.frame)),
            );
        };
        use(to, timeoutMs, done, send, true);
      },
    };
  }

  #newestVersion(api: ApiName): number {
    return (this.#release === '3.9.2' ? OLDER_VERSIONS[api] : undefined) ?? APIS[api].versions[1];
  }

  #line(connection: Connection): RelayLine {
    return {
      program: connection.server.program,
      apiKeys: (['Fetch', 'FetchSnapshot'] as const).map((api) => ({
        apiKey: APIS[api].key,
        minVersion: APIS[api].versions[0],
        maxVersion: this.#newestVersion(api),
      })),
      isUsable: () => connection.isUsable,
      exchange: (frame, done) => {
        const { client, server } = connection;
        if (client.alive)
          this.#exchange(connection, frame, this.#tap(client.nodeId, server.process.nodeId, frame), done);
      },
    };
  }

  /** Connects, and asks which program runs there. A paused process does not respond to that. */
  #connect(client: SimProcess, to: Address, done: (result: Connection | LinkFailure) => void): void {
    if (!client.alive) return;
    const host = hostOf(to);
    const reply = (result: Connection | LinkFailure): void =>
      this.#transmit(host, client.nodeId, () => client.run(() => done(result)));
    this.#transmit(client.nodeId, host, () => {
      const server = this.#listeners.get(host);
      if (server === undefined) reply(CLOSED);
      server?.process.run(() => {
        if (this.#listeners.get(host) !== server || !client.alive) return reply(SILENT);
        const connection = { client, server, served: server.accept(), pending: null, isUsable: true };
        this.#connections.add(connection);
        reply(connection);
      });
    });
  }

  #exchange(connection: Connection, frame: Uint8Array, seeResponse: SeeResponse, done: (result: Result) => void): void {
    const { client, server, served } = connection;
    if (!client.alive) return;
    const [from, to] = [client.nodeId, server.process.nodeId];
    connection.pending = done;
    const respond = (response: Uint8Array | null): void => {
      if (!server.process.alive || !this.#connections.has(connection)) return;
      if (response === null) {
        this.#closeAtServer(connection);
        return;
      }
      seeResponse(server.program, response);
      const { pending } = connection;
      connection.pending = null;
      this.#transmit(to, from, () => client.run(() => pending?.({ frame: response })));
      if (!connection.isUsable) this.#closeAtServer(connection);
    };
    this.#transmit(from, to, () => {
      if (!this.#connections.has(connection)) this.#notifyClosed(connection);
      else server.process.run(() => this.#connections.has(connection) && served.send(frame, respond));
    });
  }

  /** An open request is still served. */
  #closeAtClient(connection: Connection): void {
    connection.isUsable = false;
    if (connection.pending === null) this.#closeAtServer(connection);
    else connection.pending = () => {};
  }

  #closeAtServer(connection: Connection): void {
    if (!this.#connections.delete(connection)) return;
    connection.server.process.run(() => connection.served.close());
    this.#notifyClosed(connection);
  }

  #notifyClosed(connection: Connection): void {
    const { client, server } = connection;
    if (this.dark.has(server.process.nodeId)) return;
    this.#transmit(server.process.nodeId, client.nodeId, () => {
      const { pending } = connection;
      connection.pending = null;
      connection.isUsable = false;
      client.run(() => pending?.(SILENT));
    });
  }

  #transmit(from: number, to: number, arrive: () => void, sentMs = this.#timeline.nowMs): void {
    const [timeline, links] = [this.#timeline, this.#links];
    if (from !== to && links.isCut(from, to)) {
      if (timeline.nowMs < sentMs + GIVE_UP_MS)
        timeline.after(RETRANSMIT_MS, 'kafka.retransmit', from, () => this.#transmit(from, to, arrive, sentMs));
    } else timeline.after(links.delayMs(from, to), 'kafka.message', to, () => this.dark.has(to) || arrive());
  }
}

/** The id of the machine at an address of `simEndpoint`. */
function hostOf({ host }: Address): number {
  return Number(host.slice(host.lastIndexOf('-') + 1));
}
