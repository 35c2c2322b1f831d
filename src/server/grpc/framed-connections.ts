/** Serves connections with frames instead of HTTP/2: of other controllers, and of clients that send commands. */

import type { Socket } from 'node:net';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { GrpcLimits } from '../../net/channel/options.ts';
import { ADMIN_SERVICE, type BytesMethod, RAFT_SERVICE } from '../../net/channel/service-definitions.ts';
import type { FramedStreams } from '../../net/peer/framed-streams.ts';
import { GREETINGS, type Greeting, greetingOf } from '../../net/port/detect-protocol.ts';
import type { Caller } from '../access/caller.ts';
import { consultOnMethod, methodRefusal } from './access-control.ts';
import type { CommandStreams } from './command-streams.ts';
import { type RaftServices, serveRaftStream } from './peer-guard.ts';

/** Requests of controllers contain no records, and have a few hundred bytes. */
const MAX_RAFT_REQUEST_BYTES = 256 * 1024;

export interface FramedServices extends RaftServices {
  readonly streams: FramedStreams;
  readonly commands: CommandStreams;
  readonly limits: GrpcLimits;
}

/**
 * Serves a connection that begins with a greeting. False: there is none, and the connection is unchanged. If `caller`
 * is null, everybody may do everything.
 */
export function takeFramed(socket: Socket, caller: Caller | null, services: FramedServices): boolean {
  const greeting = greetingOf(socket);
  if (greeting === null) return false;
  if (caller?.consult === undefined) serve(socket, greeting, caller, services);
  else
    consultOnMethod(caller, methodOf(greeting))
      .then((client) => {
        if (!socket.destroyed) serve(socket, greeting, client, services);
      })
      .catch(accountOf(socket).containment.fail);
  return true;
}

function methodOf(greeting: Greeting): BytesMethod {
  return greeting === GREETINGS.peer ? RAFT_SERVICE.Fetch : ADMIN_SERVICE.Commands;
}

function serve(socket: Socket, greeting: Greeting, caller: Caller | null, services: FramedServices): void {
  const { streams, commands, limits } = services;
  const refusal = caller && methodRefusal(caller, methodOf(greeting));
  if (greeting === GREETINGS.peer) {
    streams.take(socket, {
      greeting,
      refusal,
      serve: (name, call, account) => {
        if (name !== 'fetch' && name !== 'epoch') return false;
        serveRaftStream(name, call, caller, account, services);
        return true;
      },
      maxBytes: MAX_RAFT_REQUEST_BYTES,
    });
  } else if (refusal === null) {
    streams.take(socket, {
      greeting,
      refusal,
      serve: (name, call, account) => {
        if (name !== 'commands' && name !== 'session') return false;
        commands.serve(name, call, caller, account);
        return true;
      },
      maxBytes: limits.maxRequestBytes,
    });
  } else {
    // The client tries gRPC next, and gets the reason for the refusal there.
    socket.destroy();
  }
}
