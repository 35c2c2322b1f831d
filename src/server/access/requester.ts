/** Adds the requester to commands that depend on it. It is known from the connection and not part of the message. */

import type { Command } from '../../schema/commands/commands.ts';
import { ANONYMOUS } from '../../schema/commands/tokens.ts';
import type { Caller } from './caller.ts';

export type CallerIdentity = Pick<Caller, 'name' | 'isAnonymous' | 'isSuper'>;

/** The command with its requester. `caller` null: clients do not authenticate, and everybody may do everything. */
export function withRequester(caller: CallerIdentity | null, command: Command): Command {
  switch (command.kind) {
    case 'CreateDelegationToken':
    case 'RenewDelegationToken':
    case 'ExpireDelegationToken': {
      // With a token, an anonymous client could log in under the shared name on listeners that require a password.
      const name = caller?.isAnonymous === true ? null : caller?.name;
      return { ...command, requester: { principal: name ?? ANONYMOUS, mayAll: caller?.isSuper ?? true } };
    }
    default:
      return command;
  }
}
