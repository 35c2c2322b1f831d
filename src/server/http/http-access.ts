/**
 * Runs a route for a client, if the client has the rights that the route declares.
 *
 * 1. A handler runs only after its role and its needs were allowed.
 * 2. A read is sent only if its rights held when it was finished. If the ACLs took one away meanwhile, it is made
 *    again.
 */
import { type Failure, QuorateError } from '../../base/error.ts';
import type { AclTable } from '../../metadata/security/acls.ts';
import { type Caller, consulted } from '../access/caller.ts';
import type { GuardedRoute, HttpEvents, HttpRequest, HttpResponse, Route } from './http-route.ts';
import { failureResponse, refusal } from './json-response.ts';
import { RequestRights } from './request-rights.ts';

/** The node whose ACLs decide. */
export interface GuardedNode {
  acls(): Pick<AclTable, 'changeCount'>;
  /** Why the node cannot serve, for clients that have logged in; null: it can. */
  whyNotReady(): string | null;
}

/** A client with the verdict on the role of one route. */
export interface Admission {
  /** null: everybody may do everything. */
  readonly caller: Caller | null;
  /** The response if the client may not use the route; null: it may. */
  readonly refused: HttpResponse | null;
}

/** After so many changes of the ACLs during one read, the client is asked to try again. */
const MAX_ATTEMPTS = 5;

/** Consults the Java plug-ins, if there are any. Probes have no role, and never wait for them. */
export async function admit(client: Caller | null, route: Route, node: GuardedNode | undefined): Promise<Admission> {
  if (client === null || route.role === null) return { caller: client, refused: null };
  const api = apiOf(route);
  const check = (caller: Caller): Failure | null => caller.authorizeRequest(api, route.role);
  const caller = await consulted(client.atConsole(), { api }, check);
  const why = check(caller);
  return { caller, refused: why && refusalOf(why, caller, route, node) };
}

/** The login that decides what a route may ask the brokers. */
export async function loginAtBrokers(login: HttpRequest['login'], route: Route): Promise<HttpRequest['login']> {
  if (route.role === null || login === null || !('certificateOf' in login)) return login;
  return { certificateOf: await consulted(login.certificateOf, { api: apiOf(route) }, () => null) };
}

function apiOf({ method, path }: Route): string {
  return `${method} ${path}`;
}

function refusalOf(
  { code, message }: Failure,
  caller: Caller,
  route: GuardedRoute,
  node: GuardedNode | undefined,
): HttpResponse {
  if (code === 'CLUSTER_AUTHORIZATION_FAILED') return refusal(code, message, caller.isKnown ? 403 : 401);
  if (code === 'UNKNOWN_SERVER_ERROR') return route.withoutVerdict?.() ?? refusal(code, message, 503);
  const why = caller.isKnown ? (node?.whyNotReady() ?? null) : null;
  return refusal(code, why === null ? message : `${message}. This node is not ready: ${why}`, 503);
}

/** Runs the handler for a client that was admitted (invariants 1 and 2). Throws the handler's errors. */
export async function runRoute(
  route: Route,
  request: Omit<HttpRequest, 'rights'>,
  caller: Caller | null,
  node: GuardedNode | undefined,
): Promise<HttpResponse | HttpEvents> {
  if (route.role === null) return route.handle({ ...request, rights: new RequestRights(caller) });
  let rights = new RequestRights(caller);
  const run = async (): Promise<HttpResponse | HttpEvents> => {
    rights = new RequestRights(caller);
    for (const need of route.needs(request.parameters)) await rights.require(need);
    return route.handle({ ...request, rights });
  };
  // The commands of a change get their verdicts when they are decided.
  if (route.method === 'POST' || caller === null || node === undefined) return run();
  let result: HttpResponse | HttpEvents | null = null;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const haveChanged = watchAcls(node);
    if (result !== null) {
      const { refused } = await admit(caller, route, node);
      if (refused !== null) return refused;
      if (!(await rights.confirm())) result = null;
    }
    result ??= await run().catch(responseTo);
    if (!haveChanged()) return result;
  }
  throw new QuorateError('OVERLOADED', 'the ACLs kept changing while this response was made; try again');
}

/** An error can name a topic too, so it needs the same rights as a response. */
function responseTo(thrown: unknown): HttpResponse {
  const response = failureResponse(thrown);
  if (response === null) throw thrown;
  return response;
}

/** Returns the function that says whether the ACLs have changed since this call. */
function watchAcls(node: GuardedNode): () => boolean {
  const table = node.acls();
  const { changeCount } = table;
  return () => node.acls() !== table || table.changeCount !== changeCount;
}
