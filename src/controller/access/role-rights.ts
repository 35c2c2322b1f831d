/** Decides by the roles in the configuration. These verdicts do not depend on the metadata. */
import type { Role } from '../../base/roles.ts';
import { COMMANDS, type Command } from '../../schema/commands/commands.ts';
import type { Client, Principal } from './client.ts';

/** Why the roles of a client do not allow a command; null: they do. */
export function missingRoleFor({ principal, orRole }: Client, command: Command): string | null {
  // A node that has a controller reports with the login of that controller.
  if (command.kind === 'ReportNode' && principal.roles.has('controller')) return null;
  if (orRole !== undefined && principal.roles.has(orRole)) return null;
  return managesOwnTokens(command) ? null : missingRole(principal, command.kind, COMMANDS[command.kind].role);
}

/** Why a principal may not do `what`, which requires `role`; null: it may. */
export function missingRole({ name, subject, roles }: Principal, what: string, role: Role): string | null {
  if (roles.has(role) || (role === 'readOnly' && roles.size > 0)) return null;
  const whose = subject === '' ? 'a certificate without a subject' : `the certificate of ${subject}`;
  const who = name === null ? `${whose}, which matches no principal rule,` : name;
  const has = roles.size === 0 ? 'has no role' : `has the role ${[...roles].join(', ')}`;
  return `${who} ${has}, but ${what} needs ${role} (security.roles of the controllers)`;
}

/** Why a broker's certificate does not match the broker in a command; null: it does. */
export function wrongBroker({ name, brokerId: boundId }: Principal, command: Command): string | null {
  const brokerId = boundId === null ? null : actingBroker(command);
  if (brokerId === null || boundId === brokerId) return null;
  return `${name} may act only for broker ${boundId}, not for broker ${brokerId} (security.roles.broker of the controllers)`;
}

/** The broker for which a command speaks; null: none. */
function actingBroker(command: Command): number | null {
  switch (command.kind) {
    case 'RegisterBroker':
    case 'BrokerHeartbeat':
    case 'AlterPartition':
    case 'AllocateProducerIds':
    case 'AssignReplicasToDirs':
      return command.brokerId;
    case 'ReportNode':
      return command.nodeId;
    default:
      return null;
  }
}

/** Whether a user manages only its own tokens, which requires no role. The controller checks the owner. */
function managesOwnTokens(command: Command): boolean {
  switch (command.kind) {
    case 'CreateDelegationToken':
      return command.owner === null || command.owner === command.requester?.principal;
    case 'RenewDelegationToken':
    case 'ExpireDelegationToken':
      return true;
    default:
      return false;
  }
}
