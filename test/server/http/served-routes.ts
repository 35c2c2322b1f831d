/** An HTTP listener on the loopback, and a client that can choose its address and its headers. */
import { once } from 'node:events';
import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { Caller } from '../../../src/server/access/caller.ts';
import { HttpListener } from '../../../src/server/http/http-listener.ts';
import type { Route } from '../../../src/server/http/http-route.ts';
import type { Login } from '../../../src/server/http/request-senders.ts';

const ROLES = { controller: [], broker: [], admin: ['User:alice', 'User:carol'], readOnly: [] };
const authorizer = new Authorizer({ roles: ROLES, principalRules: [], superUsers: [] }, () => {});

/** Alice and Carol may do everything. Without a name, the client has not logged in. */
export function callerOf(user?: string): Caller {
  const connected = { peer: '127.0.0.1:1', certificate: null, certificateProblem: 'it is not authenticated' };
  return authorizer.callerOf({ ...connected, ...(user !== undefined && { user }) });
}

/** Accepts every user with the password "right". */
export const byPassword: Login = async (name, password) =>
  password === 'right' ? { caller: callerOf(name), isCurrent: () => true } : null;

export interface Served {
  readonly http: HttpListener;
  readonly port: number;
  /** Resolves when the headers of the response have arrived. */
  open(path: string, options?: RequestOptions): Promise<IncomingMessage>;
  send(path: string, options?: RequestOptions): Promise<{ readonly status: number; readonly body: string }>;
  inUse(limit: string): number | undefined;
}

interface Protection {
  /** Who a client is before a login. Default: everybody may do everything, or nothing if there is a login. */
  readonly caller?: Caller;
  readonly login?: Login;
  readonly names?: readonly string[];
  readonly serverOf?: (take: (socket: Socket) => void) => Server;
}

export async function serve(routes: readonly Route[], protection: Protection = {}): Promise<Served> {
  const { login = null, caller = login && callerOf(), names = [], serverOf = createServer } = protection;
  const http = new HttpListener({ routes, names: new Set(names), log: () => {} });
  const server = serverOf((socket) => http.take(socket, caller, login)).listen(0, '127.0.0.1');
  onTestFinished(async () => {
    http.close();
    await once(server.close(), 'close');
  });
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const open: Served['open'] = async (path, options = {}) => {
    const agent = options.createConnection === undefined ? { agent: false } : {};
    const sent = request({ host: '127.0.0.1', port, path, ...agent, ...options });
    const [response] = await once(sent.end(options.method === 'POST' ? '{}' : undefined), 'response');
    return response as IncomingMessage;
  };
  const send: Served['send'] = async (path, options) => {
    const response = await open(path, options);
    return { status: response.statusCode ?? 0, body: await text(response) };
  };
  return { http, port, open, send, inUse: (limit) => http.bounds().find(({ name }) => name === limit)?.inUse };
}
