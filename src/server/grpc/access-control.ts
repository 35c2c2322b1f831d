/**
 * Access control of a gRPC listener whose clients authenticate. Every call, unary or stream, is checked for the role of
 * its method before its handler runs. A command, a stream of the log and a change of the quorum get their own verdict
 * later, when the driver decides them.
 */

import { TLSSocket } from 'node:tls';
import { type ServerWritableStream, status as Status } from '@grpc/grpc-js';
import { type Failure, QuorateError } from '../../base/error.ts';
import type { BytesMethod } from '../../net/channel/service-definitions.ts';
import { type FailedCall, failedCall } from '../../net/channel/status.ts';
import { type Arrival, clientOf } from '../../net/port/port.ts';
import { type ConsoleUser, contextOf } from '../../schema/request-context.ts';
import type { Authorizer } from '../access/authorizer.ts';
import { type Caller, consulted } from '../access/caller.ts';
import { consoleUserOf } from '../access/console-user.ts';

type AnyCall = Pick<ServerWritableStream<Buffer, Buffer>, 'getPeer' | 'getAuthContext' | 'request'>;

export class AccessControl {
  readonly #authorizer: Authorizer;
  /** What the port knows about each connection, by `address:port`: its user, or why its certificate is not accepted. */
  readonly #known = new Map<string, Omit<Arrival, 'socket'>>();
  /** With Java plug-ins: the caller of each connection, whose principal is built once, and that of each call. */
  readonly #ofConnection = new Map<string, Caller>();
  readonly #ofCall = new WeakMap<AnyCall, Caller>();

  constructor(authorizer: Authorizer) {
    this.#authorizer = authorizer;
  }

  /** Remembers a connection until it closes, because gRPC provides only the address and certificate of a call. */
  remember(arrival: Arrival): void {
    const { socket, ...known } = arrival;
    const client = clientOf(socket);
    this.#known.set(client, known);
    if (this.#authorizer.hasPlugins) this.#ofConnection.set(client, this.callerAt(arrival));
    socket.once('close', () => {
      this.#known.delete(client);
      this.#ofConnection.delete(client);
    });
  }

  /**
   * Finds out for whom a console sends the call, and asks the plug-ins whether that client may use the method. null:
   * there is nothing to wait for. Throws MALFORMED_MESSAGE.
   */
  consult(call: AnyCall, method: BytesMethod): Promise<unknown> | null {
    if (method.role === 'anyone') return null;
    const user = method.responseStream ? null : contextOf(call.request).consoleUser;
    const { hasPlugins } = this.#authorizer;
    if (!hasPlugins && user === null) return null;
    const caller = hasPlugins ? this.#ofConnection.get(call.getPeer()) : this.callerOf(call);
    if (caller === undefined) return Promise.reject(new QuorateError('UNREACHABLE', 'the connection is closed'));
    return this.#consultAs(caller, user, method).then((client) => this.#ofCall.set(call, client));
  }

  async #consultAs(sender: Caller, user: ConsoleUser | null, method: BytesMethod): Promise<Caller> {
    return consultOnMethod(user === null || !sender.isKnown ? sender : await consoleUserOf(sender, user), method);
  }

  /** The caller for the commands of this call. */
  callerOf(call: AnyCall): Caller {
    const withPlugins = this.#ofCall.get(call);
    if (withPlugins !== undefined) return withPlugins;
    const peer = call.getPeer();
    // grpc-js returns a certificate only if TLS has verified it.
    const certificate = call.getAuthContext().sslPeerCertificate ?? null;
    return this.#authorizer.callerOf({ peer, certificate, certificateProblem: null, ...this.#known.get(peer) });
  }

  /** The caller on a connection with frames. */
  callerAt({ socket, ...known }: Arrival): Caller {
    const certificate = socket instanceof TLSSocket && socket.authorized ? socket.getPeerCertificate() : null;
    return this.#authorizer.callerOf({ peer: clientOf(socket), socket, certificate, ...known });
  }

  /** The error with which a call must end; null: its handler may run. */
  refusedCall(call: AnyCall, method: BytesMethod): FailedCall | null {
    if (method.role === 'anyone') return null;
    const caller = this.callerOf(call);
    const refusal = methodRefusal(caller, method);
    if (refusal === null) return null;
    return caller.isKnown ? failedCall(refusal) : { ...failedCall(refusal), code: Status.UNAUTHENTICATED };
  }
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
