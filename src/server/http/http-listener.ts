/**
 * Serves HTTP: the console for browsers, metrics for Prometheus, probes. Gets its connections from a port that has
 * ended TLS.
 *
 * 1. Headers, bodies, connections, event streams and the time for each are limited, so that no client can cause much
 *    load.
 * 2. Pages of other sites cannot change anything (same-site.ts), nor read the API (own-host.ts).
 * 3. Errors of a route are answered. One that is not a typed failure is a bug, and then ends its connection.
 * 4. If there are passwords, each request is authorized by the one that it contains (request-senders.ts). A route for
 *    everybody checks none.
 * 5. No handler runs without the rights that its route declares (http-access.ts).
 * 6. A principal or address has only a few requests in work at a time. Its scrapes do not wait for its console.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { must } from '../../base/assert.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { LogRate } from '../../base/log-rate.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import { givingWay } from '../../net/budget/fair-share.ts';
import { PacedSocket } from '../../net/budget/paced-socket.ts';
import { clientOf } from '../../net/port/client-identity.ts';
import type { Caller } from '../access/caller.ts';
import { type CheckedEvents, EventStreams } from './event-streams.ts';
import { FairTurns, type TurnLimits } from './fair-turns.ts';
import { admit, type GuardedNode, loginAtBrokers, runRoute } from './http-access.ts';
import { type HttpRequest, type HttpResponse, parametersOf, REST, type Route } from './http-route.ts';
import { failureResponse, json, logFault, nothingAt, refusal } from './json-response.ts';
import { foreignHost } from './own-host.ts';
import { LOGIN_LIMITS, type Login, RequestSenders, type Sender } from './request-senders.ts';
import { foreignChange } from './same-site.ts';
import { sendResponse } from './send-response.ts';

export interface HttpListenerOptions {
  /** The first matching route answers. */
  readonly routes: readonly Route[];
  /** Host names of this machine, in lower case. */
  readonly names: ReadonlySet<string>;
  readonly log: Log;
  /** Left out: this listener has no ACLs. */
  readonly node?: GuardedNode;
}

/** Tells clients that they can send a password; browsers then ask for one. */
const ASK_FOR_PASSWORD = { 'WWW-Authenticate': 'Basic realm="Quorate", charset="UTF-8"' };

const BUG: HttpResponse = {
  ...refusal('UNKNOWN_SERVER_ERROR', 'this is a bug in the controller; see its log', 500),
  headers: { Connection: 'close' },
};

/** A connection and its client. */
interface Client {
  readonly senders: RequestSenders;
  readonly consoleRefusal: () => string | null;
  /** Number of requests whose responses are not sent yet. */
  requests: number;
}

type Target = Pick<HttpRequest, 'parameters' | 'query'>;

const MAX_CONNECTIONS = 500;
/** Requests that a client may send on one connection without waiting for their responses. */
const MAX_PIPELINED = 16;
const MAX_BODY_BYTES = 64 * 1024;
/** Timeout for the headers of a request, and for the whole request. */
const REQUEST_TIMEOUT_MS = 10_000;
/** A page of the console needs about half as many. No owner waits for another one, so there is no total. */
const REQUEST_LIMITS: TurnLimits = { maxPerOwner: 16, max: Number.POSITIVE_INFINITY };

export class HttpListener {
  readonly #options: HttpListenerOptions;
  readonly #server: Server;
  readonly #clients = new WeakMap<Duplex, Client>();
  readonly #connections = new Set<Socket>();
  readonly #maxConnections = new Limiter('http_connections', MAX_CONNECTIONS);
  readonly #maxLogins = new Limiter('http_logins', LOGIN_LIMITS.max);
  readonly #logins = new FairTurns(LOGIN_LIMITS);
  readonly #apiRequests = new FairTurns(REQUEST_LIMITS);
  readonly #scrapes = new FairTurns(REQUEST_LIMITS);
  readonly #faultLines = new LogRate(3, 60_000);
  readonly #streams = new EventStreams();

  constructor(options: HttpListenerOptions) {
    this.#options = options;
    this.#server = createServer({
      headersTimeout: REQUEST_TIMEOUT_MS,
      requestTimeout: REQUEST_TIMEOUT_MS,
      connectionsCheckingInterval: REQUEST_TIMEOUT_MS / 2,
    });
    this.#server.on('request', (request, response) => this.#receive(request, response));
    // Node enforces the timeouts only after this event, and this server never listens itself.
    this.#server.emit('listening');
  }

  /**
   * Serves the connection of an HTTP client. `caller` null: clients need not authenticate, and everybody may do
   * everything. `login` null: there are no passwords. `consoleRefusal` says why the client may use only
   * probes and metrics; null: it may use the console too.
   */
  take(
    socket: Socket,
    caller: Caller | null,
    login: Login | null = null,
    consoleRefusal: () => string | null = () => null,
  ): void {
    if (!this.#maxConnections.tryAdmit(this.#connections.size))
      for (const idle of givingWay([...this.#connections].map(accountOf).filter(({ isOpen }) => isOpen))) idle.close();
    const served = pacedForHttp(socket);
    this.#connections.add(socket);
    socket.once('close', () => {
      this.#connections.delete(socket);
      this.#streams.endAllOf(served);
    });
    const senders = new RequestSenders(socket, caller, login, this.#logins);
    this.#clients.set(served, { senders, consoleRefusal, requests: 0 });
    this.#server.emit('connection', served);
  }

  bounds(): readonly BoundUse[] {
    return [
      this.#maxConnections.use(this.#connections.size),
      this.#streams.use(),
      this.#maxLogins.use(this.#logins.running),
    ];
  }

  /** Ends all connections. */
  close(): void {
    this.#server.close();
    for (const socket of this.#connections) socket.destroy();
  }

  #clientOf(socket: Socket): Client {
    return must(this.#clients.get(socket), 'the connection was not accepted by this listener');
  }

  #receive(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    const client = this.#clientOf(socket);
    const account = accountOf(socket);
    if (++client.requests > MAX_PIPELINED) {
      account.close();
      return;
    }
    account.containment.watch(request);
    account.containment.watch(response);
    response.once('close', () => client.requests--);
    account.noteActivity();
    account.run(() => {
      if (account.isOpen) this.#respond(request, response).catch(account.containment.fail);
      return false;
    });
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // The client may disconnect at any time.
    response.on('error', () => {});
    try {
      const result = await this.#route(request);
      if ('events' in result) this.#streams.serve(result, response);
      else sendResponse(response, result);
    } catch (thrown) {
      const result = failureResponse(thrown);
      if (response.headersSent || thrown === request.errored) response.destroy();
      else sendResponse(response, result ?? BUG);
      // If the client has left in the middle of its request, that is no bug.
      if (result === null && thrown !== request.errored) await this.#endForBug(request, response, thrown);
    }
  }

  /** Throws when the client has its response, so that the containment ends the connection. */
  async #endForBug(request: IncomingMessage, response: ServerResponse, thrown: unknown): Promise<never> {
    if (this.#faultLines.admit(performance.now()) !== null) logFault(this.#options.log, request.url, thrown);
    if (!response.closed) await new Promise((resolve) => response.once('close', resolve));
    throw thrown;
  }

  async #route(request: IncomingMessage): Promise<HttpResponse | CheckedEvents> {
    const [path = '/', search = ''] = splitOnce(request.url ?? '/', '?');
    const method = request.method === 'HEAD' ? 'GET' : request.method;
    let isKnownPath = false;
    for (const route of this.#options.routes) {
      const parameters = parametersOf(route, path);
      if (parameters === null || (route.path === REST && isKnownPath)) continue;
      isKnownPath = true;
      if (route.method !== method) continue;
      return this.#serveInTurn(route, request, { parameters, query: new URLSearchParams(search) });
    }
    if (isKnownPath) return refusal('INVALID_ARGUMENT', `the method ${request.method} is not allowed here`, 405);
    return nothingAt(path);
  }

  async #serveInTurn(route: Route, request: IncomingMessage, target: Target): Promise<HttpResponse | CheckedEvents> {
    const { socket } = request;
    const { senders, consoleRefusal } = this.#clientOf(socket);
    const excluded = isOfApi(route) ? consoleRefusal() : null;
    if (excluded !== null && route.isProbe !== true) return refusal('CLUSTER_AUTHORIZATION_FAILED', excluded, 403);
    if (route.role === null) return this.#serve(route, request, target, senders.connected, excluded);
    const sender = await senders.senderOf(request.headers.authorization);
    const turns = isOfApi(route) ? this.#apiRequests : this.#scrapes;
    const endTurn = await turns.take({ owner: sender.owner, socket }); // invariant 6
    try {
      // The password may have changed during the wait.
      return await this.#serve(route, request, target, await sender.renew(), excluded);
    } finally {
      endTurn();
    }
  }

  /** `excluded`: why the client gets only the status of this probe; null: it may get the whole response. */
  async #serve(
    route: Route,
    request: IncomingMessage,
    target: Target,
    sender: Sender,
    excluded: string | null,
  ): Promise<HttpResponse | CheckedEvents> {
    const { node } = this.#options;
    const { senders } = this.#clientOf(request.socket);
    const { caller, refused } = await admit(sender.caller, route, node);
    if (refused?.status === 401 && senders.takesPasswords) return { ...refused, headers: ASK_FOR_PASSWORD };
    if (refused !== null) return refused;
    if (route.role !== null && excluded === null) accountOf(request.socket).notePermitted('client');
    const foreign = needsOwnHost(route, sender) ? foreignHost(request, this.#options.names) : null;
    if (foreign !== null && route.isProbe !== true) return refusal('CLUSTER_AUTHORIZATION_FAILED', foreign, 403);
    const body = route.method === 'POST' ? await this.#readChange(request) : { json: null };
    if (!('json' in body)) return body;
    const login = await loginAtBrokers(sender.login, route);
    const origin = { principal: caller?.name ?? null, login, address: clientOf(request.socket) };
    const result = await runRoute(route, { ...target, body: body.json, ...origin }, caller, node);
    const withheld = excluded ?? foreign;
    if (!('events' in result)) return withheld === null ? result : json({ message: withheld }, result.status);
    let reader = sender;
    const isAllowed = async (): Promise<boolean> => {
      reader = await reader.renew();
      return (await admit(reader.caller, route, node)).refused === null;
    };
    return { ...result, owner: sender.owner, isAllowed };
  }

  async #readChange(request: IncomingMessage): Promise<{ readonly json: unknown } | HttpResponse> {
    const foreign = foreignChange(request.headers);
    if (foreign !== null) return refusal('CLUSTER_AUTHORIZATION_FAILED', foreign, 403);
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of request as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > MAX_BODY_BYTES)
        return refusal('INVALID_ARGUMENT', `a request may have at most ${MAX_BODY_BYTES} bytes`, 413);
      chunks.push(chunk);
    }
    try {
      return { json: JSON.parse(Buffer.concat(chunks).toString('utf8')) as unknown };
    } catch {
      return refusal('INVALID_ARGUMENT', 'the request body is not valid JSON', 400);
    }
  }
}

/** Node would parse thousands of requests that have arrived together. The bytes of TLS come in pieces already. */
function pacedForHttp(socket: Socket): Duplex {
  if (socket instanceof TLSSocket) return socket;
  const paced = new PacedSocket(socket);
  paced.lendAddressesTo(paced);
  return paced;
}

/** A browser sends a password only to the host for which it was typed. Probes and Prometheus use any name. */
function needsOwnHost(route: Route, { login }: Sender): boolean {
  const hasPassword = login !== null && 'password' in login;
  return route.method === 'POST' || (isOfApi(route) && !hasPassword);
}

function isOfApi({ path }: Route): boolean {
  return path.startsWith('/api/');
}

function splitOnce(text: string, at: string): readonly string[] {
  const index = text.indexOf(at);
  return index < 0 ? [text] : [text.slice(0, index), text.slice(index + 1)];
}
