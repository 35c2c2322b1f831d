/** The two inputs of a verdict: the client that sends a request, and the metadata on which it is decided. */
import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import type { ProvedUser, StoredPassword } from '../../base/sasl-login.ts';
import type { ReadonlyAclIndex } from '../../metadata/security/acl-index.ts';
import type { Attempt } from '../../metadata/security/authorize.ts';
import type { AclOperation, AclResourceType, DelegationToken } from '../../metadata/security/security-records.ts';
import type { KnownTopics } from '../../schema/commands/needs.ts';

/** A client with a certificate of a trusted authority or a login, or one that such a client names. */
export interface Principal {
  /** `User:name`; null: no rule names this subject. */
  readonly name: string | null;
  /** Most specific part first, such as `CN=x,OU=y`; empty: there is none. */
  readonly subject: string;
  readonly roles: ReadonlySet<Role>;
  /** One of the super users. */
  readonly isSuper: boolean;
  /** The only broker that it may act for; null: any. */
  readonly brokerId: number | null;
}

/** It travels with each request, up to the place where the request is decided. */
export interface Client {
  readonly principal: Principal;
  /** Its address, which ACLs can name. */
  readonly host: string;
  readonly rules: Rules;
  /** Its listener accepts clients that have not authenticated. */
  readonly isOnOpenListener: boolean;
  /** A role that is sufficient for this command too, such as `broker` for the creation of Kafka's internal topics. */
  readonly orRole?: Role;
  /** The broker that has named this client in an Envelope. It needs the right to do so until the request is decided. */
  readonly forwardedBy?: Client;
  /** It uses the console, which may have passed its request on without saying how it has logged in. */
  readonly isAtConsole?: true;
  /** Whether the password that it has logged in with is still valid. */
  readonly isCurrent: () => boolean;
  /** That password, if the metadata has it. For a forwarded request, both are those of the forwarder. */
  readonly password?: StoredPassword | undefined;
  /** The user of its connection, unless the credentials are in the metadata, which a broker can change. */
  readonly provedUser?: ProvedUser | undefined;
  /** Called for each request that is refused, in whole or in part, so that the node can log it. */
  readonly onRefusal: (refusal: Refusal) => void;
}

/** What decides about the clients of a listener. */
export type Rules =
  | { readonly kind: 'roles' }
  /** `allowsIfNoAcl`: everybody may use resources without ACLs. */
  | { readonly kind: 'acls'; readonly allowsIfNoAcl: boolean }
  | { readonly kind: 'plugin'; readonly verdicts: PluginVerdicts };

/** What a Java authorizer has said about one request. It runs in another process, so it is asked beforehand. */
export interface PluginVerdicts {
  /** Such as "the authorizer com.example.Rules". */
  readonly title: string;
  readonly className: string;
  /** null: the authorizer has not been asked about this action, or it had other ACLs then. */
  verdictOn(action: PluginAction, acls: AccessState['acls']): boolean | null;
  /** The same for a list, which can have all topics. Its denials are not logged. null: a verdict is missing. */
  verdictsOnTopics(
    operation: AclOperation,
    names: Iterable<string>,
    acls: AccessState['acls'],
  ): ((topic: string) => boolean) | null;
  /** Asks about the actions that had no verdict. Calls back once, later, also if the authorizer has failed. */
  askAgain(done: (problem: Failure | null) => void): void;
}

export interface PluginAction {
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly resourceName: string;
  /** False: the client has not named the resource, so a denial only leaves it out. */
  readonly logIfDenied: boolean;
}

/** The metadata on which a request is decided. */
export interface AccessState {
  readonly acls: { readonly index: ReadonlyAclIndex; readonly changeCount: number };
  readonly topics: KnownTopics & { readonly size?: number; all(): Iterable<{ readonly name: string }> };
  /** Left out: the number of partitions is not known. */
  readonly partitions?: { readonly liveRows: number };
  /** Left out: they are not known here, so a list of them shows none. */
  readonly delegationTokens?: { values(): Iterable<DelegationToken> };
  /** The names of the deleted topics that the nodes keep. Left out: only the active controller knows them. */
  readonly keptNames?: () => readonly string[];
  /** null: the node has caught up since its start. Otherwise its ACLs may be ones that were deleted long ago. */
  readonly lag: Lag | null;
}

/** Why a node has not caught up since its start. */
export type Lag = 'no leader' | 'behind the leader';

export interface Refusal {
  /** The kind of the command, or the name of another request. */
  readonly request: string;
  readonly message: string;
  /** Empty if no ACL or plug-in has decided. */
  readonly denials: readonly Denial[];
}

/** A denied action, with the facts that Kafka's authorizer logs. */
export interface Denial extends Attempt {
  /** Kafka's name of the request, such as `CreatePartitions`, or else the kind of the command. */
  readonly request: string;
  /** The ACL that denies it, in Kafka's words, or the class of a plug-in. */
  readonly rule: string;
  /** How often the request names the resource. Default: 1. */
  readonly count?: number;
}

/** The same client for a trial, whose refusals are not logged. */
export function unlogged(client: Client): Client {
  return { ...client, onRefusal: () => {} };
}
