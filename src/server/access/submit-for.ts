/** Runs the commands of clients. Each travels to the driver with its client, and gets its verdict there. */

import { type Failure, isFailure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { refusalOnAnyState } from '../../controller/access/authorize-command.ts';
import type { Client } from '../../controller/access/client.ts';
import type { ConnectedBroker } from '../../engine/driver/connected-broker.ts';
import type { ReplyParts, Sender, ServiceForClients } from '../../engine/driver/ports.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { CommandResult, Origin } from '../../schema/descriptions.ts';
import { type Caller, consulted, type RequestHead } from './caller.ts';
import type { ContainedService } from './contained-service.ts';
import { submitAskingAgain } from './plugins/ask-again.ts';
import { memberOfCommand } from './plugins/members.ts';

export interface ClientCommand {
  readonly command: Command;
  readonly origin: Origin;
  /** Called once. A client that no metadata could allow it is refused from within the call. */
  readonly done: (result: CommandResult) => void;
  readonly parts?: ReplyParts | undefined;
  /** A role that is sufficient too. */
  readonly orRole?: Role | undefined;
  /** The caller of the connection, if it has sent the command for another client. */
  readonly forwarder?: Caller | null | undefined;
}

/** `caller` null: everybody may do everything. With Java plug-ins, it must come from {@link consultedOn}. */
export function submitFor(
  caller: Caller | null,
  service: Pick<ServiceForClients, 'submit'> & Partial<Pick<ContainedService, 'containment'>>,
  { command, origin, done: respond, parts, orRole, forwarder }: ClientCommand,
): void {
  // With plug-ins, a result can come from Java instead of the service.
  const done = caller?.consult === undefined ? respond : (service.containment?.around(respond) ?? respond);
  const usual = clientOf(caller, forwarder);
  if (usual !== null && isFailure(usual)) {
    done({ kind: 'failed', failure: usual, leader: null });
    return;
  }
  const client = usual === null || orRole === undefined ? usual : { ...usual, orRole };
  const refusal = client && refusalOnAnyState(client, command);
  if (refusal !== null) done({ kind: 'failed', failure: refusal, leader: null });
  else submitAskingAgain(caller?.serviceFor?.(command) ?? service, command, done, senderWith(origin, client), parts);
}

/** The caller for one command, after its Java plug-ins were asked about it. */
export function consultedOn(
  caller: Caller,
  command: Command,
  head: RequestHead = { api: command.kind, member: memberOfCommand(command) },
): Promise<Caller> {
  return consulted(caller, head, (client) => client.authorizeParts(command));
}

/** The end of a broker's connection can fence it, on any controller. So only a client with the right may claim one. */
export function isPermittedHeartbeat(
  caller: Caller | null,
  command: Command,
): command is Extract<Command, { readonly kind: 'BrokerHeartbeat' }> {
  return command.kind === 'BrokerHeartbeat' && (caller === null || !isFailure(caller.authorizeParts(command)));
}

export function noteBroker(connection: ConnectedBroker, caller: Caller | null, command: Command): void {
  if (!connection.isIdentified && isPermittedHeartbeat(caller, command)) connection.noteCommand(command);
}

/** The sender for a request to the driver, or why the client may send none. */
export function senderOf(caller: Caller | null, origin: Origin, forwarder?: Caller | null): Sender | Failure {
  const client = clientOf(caller, forwarder);
  return client !== null && isFailure(client) ? client : senderWith(origin, client);
}

function clientOf(caller: Caller | null, forwarder: Caller | null | undefined): Client | Failure | null {
  const client = caller?.asClient() ?? null;
  const forwardedBy = forwarder?.asClient() ?? null;
  if (client === null || forwardedBy === null || isFailure(client)) return client;
  return isFailure(forwardedBy) ? forwardedBy : { ...client, forwardedBy };
}

function senderWith({ principal, address, systemUser }: Origin, client: Client | null): Sender {
  return systemUser === undefined ? { principal, address, client } : { principal, address, client, systemUser };
}
