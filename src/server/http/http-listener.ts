/**
 * Serves HTTP: the console for browsers, metrics for Prometheus, probes. Gets its connections from a port that has
 * ended TLS.
 *
 * 1. Headers, bodies, connections, event streams and the time for each are limited, so that no client can cause much
 *    load.
 * 2. Pages of other sites cannot change anything (same-site.ts), nor read the API (own-host.ts).
 * 3. Errors of a route are answered; those that are not typed failures are also logged.
 * 4. If there are passwords, each request is authorized by the one that it contains (request-senders.ts). A route for
 *    everybody checks none.
 * 5. No handler runs without the rights that its route declares (http-access.ts).
 * 6. The login and the right of an open event stream are checked again every second.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { setTimeout as after } from 'node:timers/promises';
import { must } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import { givingWay } from '../../net/budget/fair-share.ts';
import { clientOf } from '../../net/port/client-identity.ts';
import type { Caller } from '../access/caller.ts';
import { FairTurns } from './fair-turns.ts';
import { admit, type GuardedNode, loginAtBrokers, runRoute } from './http-access.ts';
import { type HttpEvents, type HttpRequest, type HttpResponse, parametersOf, REST, type Route } from './http-route.ts';
import { failureResponse, json, logFault, nothingAt, refusal } from './json-response.ts';
import { foreignHost } from './own-host.ts';
import { LOGIN_LIMITS, type Login, RequestSenders, type Sender } from './request-senders.ts';
import { foreignChange } from './same-site.ts';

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

/** A connection and its client. */
interface Client {
  readonly senders: RequestSenders;
  /** Number of requests whose responses are not sent yet. */
  requests: number;
}

/** An event stream, and the check of whether its client may still read it. */
type CheckedEvents = HttpEvents & { readonly isAllowed: () => Promise<boolean> };

const MAX_CONNECTIONS = 500;
const MAX_EVENT_STREAMS = 100;
/** Requests that a client may send on one connection without waiting for their responses. */
const MAX_PIPELINED = 16;
const MAX_BODY_BYTES = 64 * 1024;
/** Timeout for the headers of a request, and for the whole request. */
const REQUEST_TIMEOUT_MS = 10_000;
/** A client with this many unread event bytes is disconnected. It reconnects and gets the present state. */
const MAX_UNREAD_BYTES = 1024 * 1024;
/** How often a comment is sent, so that dead connections are noticed. */
const KEEP_ALIVE_MS = 15_000;
const STREAM_CHECK_MS = 1_000;

/** The page loads nothing from other sites, and no other site may embed it. */
const SAFE_HEADERS = {
  'Content-Security-Policy': "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'",
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
};

export class HttpListener {
  readonly #options: HttpListenerOptions;
  readonly #server: Server;
  readonly #clients = new WeakMap<Socket, Client>();
  readonly #connections = new Set<Socket>();
  readonly #maxConnections = new Limiter('http_connections', MAX_CONNECTIONS);
  readonly #maxStreams = new Limiter('event_streams', MAX_EVENT_STREAMS);
  readonly #maxLogins = new Limiter('http_logins', LOGIN_LIMITS.max);
  readonly #logins = new FairTurns(LOGIN_LIMITS);
  #streams = 0;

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
   * everything. `login` null: there are no passwords.
   */
  take(socket: Socket, caller: Caller | null, login: Login | null = null): void {
    if (!this.#maxConnections.tryAdmit(this.#connections.size))
      givingWay([...this.#connections].map(accountOf).filter(({ isOpen }) => isOpen))?.close();
    this.#connections.add(socket);
    socket.once('close', () => this.#connections.delete(socket));
    this.#clients.set(socket, { senders: new RequestSenders(socket, caller, login, this.#logins), requests: 0 });
    this.#server.emit('connection', socket);
  }

  bounds(): readonly BoundUse[] {
    return [
      this.#maxConnections.use(this.#connections.size),
      this.#maxStreams.use(this.#streams),
      this.#maxLogins.use(this.#logins.running),
    ];
  }

  /** Ends all connections. */
  close(): void {
    this.#server.close();
    for (const socket of this.#connections) socket.destroy();
  }

  #receive(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    const client = must(this.#clients.get(socket), 'the connection was not accepted by this listener');
    const account = accountOf(socket);
    if (++client.requests > MAX_PIPELINED) {
      account.close();
      return;
    }
    response.once('close', () => client.requests--);
    account.noteRequest('client');
    account.run(() => {
      if (account.isOpen) void this.#respond(request, response);
      return false;
    });
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // The client may disconnect at any time.
    response.on('error', () => {});
    try {
      const result = await this.#route(request);
      if ('events' in result) this.#stream(result, response);
      else send(request, response, result);
    } catch (thrown) {
      const result = failureResponse(thrown);
      if (result === null) logFault(this.#options.log, request.url, thrown);
      const unknown = refusal('UNKNOWN_SERVER_ERROR', 'this is a bug in the controller; see its log', 500);
      if (!response.headersSent) send(request, response, result ?? unknown);
      else response.destroy();
    }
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
      return this.#serve(route, request, { parameters, query: new URLSearchParams(search) });
    }
    if (isKnownPath) return refusal('INVALID_ARGUMENT', `the method ${request.method} is not allowed here`, 405);
    return nothingAt(path);
  }

  async #serve(
    route: Route,
    request: IncomingMessage,
    target: Pick<HttpRequest, 'parameters' | 'query'>,
  ): Promise<HttpResponse | CheckedEvents> {
    const { node } = this.#options;
    const { senders } = must(this.#clients.get(request.socket), 'the connection was not accepted by this listener');
    let sender = route.role === null ? senders.connected : await senders.senderOf(request.headers.authorization);
    const { caller, refused } = await admit(sender.caller, route, node);
    if (refused?.status === 401 && senders.takesPasswords) return { ...refused, headers: ASK_FOR_PASSWORD };
    if (refused !== null) return refused;
    const foreign = needsOwnHost(route, sender) ? foreignHost(request, this.#options.names) : null;
    if (foreign !== null && route.isProbe !== true) return refusal('CLUSTER_AUTHORIZATION_FAILED', foreign, 403);
    const body = route.method === 'POST' ? await this.#readChange(request) : { json: null };
    if (!('json' in body)) return body;
    const login = await loginAtBrokers(sender.login, route);
    const origin = { principal: caller?.name ?? null, login, address: clientOf(request.socket) };
    const result = await runRoute(route, { ...target, body: body.json, ...origin }, caller, node);
    if (!('events' in result)) return foreign === null ? result : json({ message: foreign }, result.status);
    const isAllowed = async (): Promise<boolean> => {
      sender = await sender.renew();
      return (await admit(sender.caller, route, node)).refused === null;
    };
    return { ...result, isAllowed };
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

  #stream({ events, isAllowed }: CheckedEvents, response: ServerResponse): void {
    if (!this.#maxStreams.tryAdmit(this.#streams)) {
      send(
        null,
        response,
        refusal('OVERLOADED', `the limit of ${MAX_EVENT_STREAMS} open console pages is reached`, 503),
      );
      return;
    }
    this.#streams++;
    const type = { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' };
    response.writeHead(200, { ...SAFE_HEADERS, ...type });
    response.flushHeaders();
    const write = (text: string): void => {
      if (response.writableEnded) return;
      if (response.writableLength > MAX_UNREAD_BYTES) response.destroy();
      else response.write(text);
      accountOf(response.req.socket).noteWrite();
    };
    const keepAlive = setInterval(() => write(':\n\n'), KEEP_ALIVE_MS);
    const stop = events((event, data) => write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`));
    response.once('close', () => {
      this.#streams--;
      clearInterval(keepAlive);
      stop();
    });
    void this.#endWithRight(response, isAllowed);
  }

  /** Invariant 6. The page connects again, and then gets the reason. */
  async #endWithRight(response: ServerResponse, isAllowed: () => Promise<boolean>): Promise<void> {
    try {
      do await after(STREAM_CHECK_MS, undefined, { ref: false });
      while (!response.destroyed && (await isAllowed()));
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) logFault(this.#options.log, response.req.url, thrown);
    }
    response.end();
  }
}

/** A browser sends a password only to the host for which it was typed. Probes and Prometheus use any name. */
function needsOwnHost({ method, path }: Route, { login }: Sender): boolean {
  const hasPassword = login !== null && 'password' in login;
  return method === 'POST' || (path.startsWith('/api/') && !hasPassword);
}

function splitOnce(text: string, at: string): readonly string[] {
  const index = text.indexOf(at);
  return index < 0 ? [text] : [text.slice(0, index), text.slice(index + 1)];
}

function send(request: IncomingMessage | null, response: ServerResponse, result: HttpResponse): void {
  const { status = 200, type, body, headers } = result;
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  const about = { 'Content-Type': type, 'Content-Length': bytes.length, 'Cache-Control': 'no-store' };
  // The rest of a refused request is not read.
  if (request !== null && !request.complete) response.shouldKeepAlive = false;
  response.writeHead(status, { ...SAFE_HEADERS, ...about, ...headers });
  response.end(request?.method === 'HEAD' ? undefined : bytes);
  const account = accountOf(response.req.socket);
  // Until the responses before it are sent, a response waits outside of the socket.
  const waitingBytes = response.socket === null ? bytes.length : 0;
  response.once('close', () => account.hold(-waitingBytes));
  account.hold(waitingBytes);
}
