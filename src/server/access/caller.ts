import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import type { Allowance } from '../../controller/access/allowance.ts';
import type { AllowedPart } from '../../controller/access/allowed-part.ts';
import type { PeerRequest } from '../../controller/access/authorize-peer.ts';
import type { Client } from '../../controller/access/client.ts';
import type { ServiceForClients } from '../../engine/driver/ports.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';

/** The controller or the broker that a request claims to come from. */
export interface Member {
  readonly id: number;
  /** Left out: the request names no registration. */
  readonly brokerEpoch?: number;
}

/** What a plug-in learns about a request. Only Kafka's protocol has more than its name. */
export interface RequestHead {
  /** Kafka's name of the request, the kind of a command, a gRPC method or an HTTP route. */
  readonly api: string;
  /** Only for the requests in `plugins/members.ts`. */
  readonly member?: Member | undefined;
  readonly apiVersion?: number;
  readonly clientId?: string | null;
  readonly correlationId?: number;
  readonly software?: { readonly name: string; readonly version: string };
}

/** The client of a request that a broker forwards. */
export interface Forwarded {
  /** null: it is not known. */
  readonly name: string | null;
  readonly isByToken: boolean;
  /** null: it may do everything. */
  readonly caller: Caller | null;
}

/** A client, as the listeners see it. Its verdicts come from `src/controller/access`. */
export interface Caller {
  /** `User:name`; null: the client has not authenticated, or no rule names it. */
  readonly name: string | null;
  /** The client has authenticated, by a trusted certificate or a password. */
  readonly isKnown: boolean;
  /** Not authenticated; `name` is the one that all such clients share. */
  readonly isAnonymous: boolean;
  /** If it may follow the metadata, it gets the secrets in it too. */
  readonly canReadSecrets: boolean;
  /** One of the super users. */
  readonly isSuper: boolean;
  /** A Java authorizer decides for it. */
  readonly hasJavaAuthorizer?: boolean;
  /** Its principal in the format of the principal builder, as base64. Secret: it can contain a token. */
  readonly serializedPrincipal?: string | null;
  /** What travels with its requests to the driver, or why all of them are refused. */
  asClient(): Client | Failure;
  /**
   * The verdict on a command on this node's newest state. Use it only if no driver of this node decides the command:
   * `submitFor` is the way to run one.
   */
  authorizeParts(command: Command): AllowedPart | Failure;
  /**
   * Why a request that is not a command is refused; `what` names it in the message. `need`: what ACLs must allow; null:
   * nothing; left out: the need that corresponds to the role. The verdict holds only until the next `await`.
   */
  authorizeRequest(what: string, role: Role, need?: Need | null): Failure | null;
  /** How large a request that is not small may be, or why it may not be sent; null: it has no limit of its own. */
  allowanceFor(request: string): Allowance | Failure | null;
  /** Why a request at the raft port is refused. */
  authorizePeer(request: PeerRequest): Failure | null;
  /** Whether ACLs allow it, without logging; always true if roles decide, which are not as detailed. */
  aclsAllow(need: Need): boolean;
  /** Whether ACLs or a Java authorizer refuse it, without logging. Without a name: for any resource of the type. */
  aclsDeny(need: Need): boolean;
  /**
   * The principal of this name, for which this caller sends requests; `host`: the address of that client. `serialized`:
   * see `serializedPrincipal`.
   */
  onBehalfOf(name: string, host: string, serialized?: string | null): Caller;
  /** The same client as a user of the console (see `Client.isAtConsole`). */
  atConsole(): Caller;
  /**
   * Only with Java plug-ins. Returns the caller for one request, which has a name and can decide what `check` asks.
   * `check` may run several times, and logs nothing. Consulting the result with the same `request` adds to it.
   */
  consult?(request: RequestHead, check: (caller: Caller) => unknown): Promise<Caller>;
  /** Only with Java plug-ins: what runs a command in place of the controller; null: the controller does. */
  serviceFor?(command: Command): Pick<ServiceForClients, 'submit'> | null;
  /** Only with Java plug-ins: whether the driver may find the verdicts on a command outdated. */
  mayAskAgain?(command: Command): boolean;
  /** Only with Java plug-ins, which get the bytes of a forwarded principal. */
  readForwarded?(principal: Uint8Array, host: string): Promise<Forwarded | Failure>;
}

export type Checks = Pick<
  Caller,
  'asClient' | 'allowanceFor' | 'authorizeParts' | 'authorizeRequest' | 'authorizePeer' | 'aclsAllow' | 'aclsDeny'
>;

/** The checks of a client that may do nothing. `why` is called for each. */
export function refusing(why: () => Failure): Checks {
  return {
    asClient: why,
    allowanceFor: why,
    authorizeParts: why,
    authorizeRequest: why,
    authorizePeer: why,
    aclsAllow: () => false,
    aclsDeny: () => true,
  };
}

/** {@link Caller.consult} for any caller. */
export async function consulted(
  caller: Caller,
  request: RequestHead,
  check: (caller: Caller) => unknown,
): Promise<Caller> {
  return caller.consult?.(request, check) ?? caller;
}

/** The result of a check, for code that can wait. `api` names the request. */
export async function decide<T>(caller: Caller, api: string, check: (caller: Caller) => T): Promise<T> {
  return check(await consulted(caller, { api }, check));
}
