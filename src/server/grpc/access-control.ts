/**
 * Access control of a gRPC listener whose clients authenticate. Every call, unary or stream, is checked for the role of
 * its method before its handler runs. A command, a stream of the log and a change of the quorum get their own verdict
 * later, when the driver decides them.
 */

import type { ServerWritableStream } from '@grpc/grpc-js';
import type { Failure } from '../../base/error.ts';
import type { BytesMethod } from '../../net/channel/service-definitions.ts';
import { type ConsoleUser, contextOf } from '../../schema/request-context.ts';
import { type Caller, consulted } from '../access/caller.ts';
import { consoleUserOf } from '../access/console-user.ts';
import { connectionOf } from './http2-connections.ts';

type AnyCall = Pick<ServerWritableStream<Buffer, Buffer>, 'metadata' | 'request'>;

/** The callers that {@link consultOnCall} has found. */
const CONSULTED = new WeakMap<AnyCall, Caller>();

/** The caller for the commands of this call; null: everybody may do everything. */
export function callerOf(call: AnyCall): Caller | null {
  return CONSULTED.get(call) ?? connectionOf(call).caller;
}

/**
 * Finds out for whom a console sends the call, and asks the plug-ins whether that client may use the method. null:
 * there is nothing to wait for. Throws MALFORMED_MESSAGE.
 */
export function consultOnCall(call: AnyCall, method: BytesMethod): Promise<unknown> | null {
  const { caller } = connectionOf(call);
  if (caller === null || method.role === 'anyone') return null;
  const user = method.responseStream ? null : contextOf(call.request).consoleUser;
  if (caller.consult === undefined && user === null) return null;
  return consultAs(caller, user, method).then((client) => CONSULTED.set(call, client));
}

async function consultAs(sender: Caller, user: ConsoleUser | null, method: BytesMethod): Promise<Caller> {
  return consultOnMethod(user === null ? sender : await consoleUserOf(sender, user), method);
}

/** Why `caller` may not use a method at all; null: it may. */
export function methodRefusal(caller: Caller, { path, role }: BytesMethod): Failure | null {
  if (role === 'anyone') return null;
  const name = nameOf(path);
  return role === 'controller' ? caller.authorizePeer({ name, sender: null }) : caller.authorizeRequest(name, role);
}

export function consultOnMethod(caller: Caller, method: BytesMethod): Promise<Caller> {
  return consulted(caller, { api: nameOf(method.path) }, (client) => methodRefusal(client, method));
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
