/**
 * Access control of a gRPC listener whose clients authenticate. Every call, unary or stream, is checked for the role of
 * its method before its handler runs. Every command is checked again, because a stream carries commands of several
 * roles, and a broker's certificate may be valid for one id only.
 */

import { TLSSocket } from 'node:tls';
import { type ServerWritableStream, status as Status } from '@grpc/grpc-js';
import type { Failure } from '../../base/error.ts';
import type { BytesMethod } from '../../net/channel/service-definitions.ts';
import { type FailedCall, failedCall } from '../../net/channel/status.ts';
import { type Arrival, clientOf } from '../../net/port/port.ts';
import type { Authorizer } from '../access/authorizer.ts';
import type { Caller } from '../access/caller.ts';

type AnyCall = Pick<ServerWritableStream<Buffer, Buffer>, 'getPeer' | 'getAuthContext'>;

export class AccessControl {
  readonly #authorizer: Authorizer;
  /** What the port knows about each connection, by `address:port`: its user, or why its certificate is not accepted. */
  readonly #known = new Map<string, Omit<Arrival, 'socket'>>();

  constructor(authorizer: Authorizer) {
    this.#authorizer = authorizer;
  }

  /** Remembers a connection until it closes, because gRPC provides only the address and certificate of a call. */
  remember({ socket, ...known }: Arrival): void {
    const client = clientOf(socket);
    this.#known.set(client, known);
    socket.once('close', () => this.#known.delete(client));
  }

  /** The caller for the commands of this call. */
  callerOf(call: AnyCall): Caller {
    const peer = call.getPeer();
    // grpc-js returns a certificate only if TLS has verified it.
    const certificate = call.getAuthContext().sslPeerCertificate ?? null;
    return this.#authorizer.callerOf({ peer, certificate, certificateProblem: null, ...this.#known.get(peer) });
  }

  /** The caller on a connection with frames. */
  callerAt({ socket, ...known }: Arrival): Caller {
    const certificate = socket instanceof TLSSocket && socket.authorized ? socket.getPeerCertificate() : null;
    return this.#authorizer.callerOf({ peer: clientOf(socket), certificate, ...known });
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
  return role === 'anyone' ? null : caller.authorizeRequest(path.slice(path.lastIndexOf('/') + 1), role);
}
