import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { AllowedPart } from './allowed-part.ts';

/** The rights of a client. The methods named `authorize…` log what they refuse. */
export interface Caller {
  /** `User:name`; null: the client has not authenticated, or no rule names it. */
  readonly name: string | null;
  /** The client has authenticated, by a trusted certificate or a password. */
  readonly isKnown: boolean;
  /** Not authenticated; `name` is the one that all such clients share. */
  readonly isAnonymous: boolean;
  /** The client may do more than read, and so gets the secrets in the metadata too. */
  readonly canReadSecrets: boolean;
  /** One of the super users. */
  readonly isSuper: boolean;
  /**
   * The part of a command that the client may execute, or why it may execute nothing. With ACLs, topics and resources
   * are refused one by one. `orRole`: a role that is sufficient too.
   */
  authorizeParts(command: Command, orRole?: Role | undefined): AllowedPart | Failure;
  /**
   * Why a request that is not a command is refused; `what` names it in the message. `need`: what ACLs must allow; null:
   * nothing; left out: the need that corresponds to the role.
   */
  authorizeRequest(what: string, role: Role, need?: Need | null): Failure | null;
  /** Whether ACLs allow it, without logging; always true if roles decide, which are not as detailed. */
  aclsAllow(need: Need): boolean;
  /** The principal of this name, for which this caller sends requests; `host`: the address of that client. */
  onBehalfOf(name: string, host: string): Caller;
}
