/**
 * The verdict on a request that is not a command, such as a stream of the log, a change of the voters or a route of the
 * console.
 *
 * Invariants:
 * 1. A node that has not caught up serves super users, controllers and elections, and tells others to try again.
 * 2. While such a node knows no leader, it shows the state of the quorum to the clients whom the ACLs that it knows
 *    allow that, so that operators can find the cause. Its metrics need only a login, unless such an ACL denies them:
 *    it may not know the ACL for Prometheus yet, and Kafka's metrics need none.
 */
import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { COMMANDS } from '../../schema/commands/commands.ts';
import { type Need, onCluster } from '../../schema/commands/needs.ts';
import { AclRights } from './acl-rights.ts';
import type { AccessState, Client } from './client.ts';
import { denialsOf, denialText, LOGIN_ENDED, refuse } from './rights.ts';
import { rightsOf } from './rights-of.ts';
import { missingRole } from './role-rights.ts';

export interface OtherRequest {
  /** Kafka's name of the request, a gRPC method or an HTTP route. */
  readonly name: string;
  /** What the client needs if roles decide. */
  readonly role: Role;
  /** What ACLs must allow; null: nothing. */
  readonly need: Need | null;
}

const LOG_READS: readonly string[] = ['Follow', 'Fetch', 'FetchSnapshot'];
const ELECTIONS: readonly string[] = ['Vote', 'BeginQuorumEpoch', 'EndQuorumEpoch'];
const METRICS = 'GET /metrics';
/** Invariant 2. None of these shows a topic, a config, a user or an ACL. */
const STATE_OF_QUORUM: readonly string[] = [
  'DescribeCluster',
  'DescribeQuorum',
  'DescribeElectionHistory',
  'GET /api/quorum',
  'GET /api/elections',
  'GET /api/events',
];

/** A request with the need that corresponds to its role. */
export function requestWithRole(name: string, role: Role): OtherRequest {
  if (carriesCommands(name)) return { name, role, need: null };
  // Only members of the cluster may read the whole metadata.
  if (role === 'controller' || role === 'broker' || LOG_READS.includes(name))
    return { name, role, need: onCluster('CLUSTER_ACTION') };
  return { name, role, need: onCluster(role === 'admin' ? 'ALTER' : 'DESCRIBE') };
}

const ENVELOPE = requestWithRole('Envelope', 'broker');
export const FOLLOW: OtherRequest = requestWithRole('Follow', 'readOnly');
export const DESCRIBE_QUORUM: OtherRequest = requestWithRole('DescribeQuorum', 'readOnly');
export const CHANGE_VOTERS: OtherRequest = requestWithRole('ChangeVoters', 'admin');
export const TRANSFER_LEADERSHIP: OtherRequest = requestWithRole('TransferLeadership', 'admin');

/** Why a client may not send a request; null: it may. A refusal is reported to the client's log. */
export function authorizeRequest(client: Client, state: AccessState, request: OtherRequest): Failure | null {
  const { name, role, need } = request;
  if (!client.isCurrent()) return refuse(client, name, LOGIN_ENDED);
  const forwarding = refusalOfForwarder(client, state);
  if (forwarding !== null) return forwarding;
  const rights = rightsOf(client, state);
  // The console of one controller collects the logs of the others, after it has checked its own user.
  if (name === 'DescribeAuditLog' && isController(client, state)) return null;
  if (rights === null) {
    const reason = missingRole(client.principal, name, role);
    return reason === null ? null : refuse(client, name, reason);
  }
  if (need === null && carriesCommands(name)) return null;
  if (rights instanceof AclRights && rights.retry !== null)
    return isServedBeforeCatchingUp(rights, state, request) ? null : rights.retry;
  if (need === null || rights.allows(need) || rights.retry !== null) return rights.retry;
  return refuse(client, name, denialText(client, rights, need), denialsOf(client, rights, name, [need]));
}

/** Why the broker that has forwarded a client's request may not do so; null: it may, or there is none. */
export function refusalOfForwarder({ forwardedBy }: Client, state: AccessState): Failure | null {
  // A Java authorizer is asked about the Envelope only once, as in Kafka.
  return forwardedBy?.rules.kind === 'acls' ? authorizeRequest(forwardedBy, state, ENVELOPE) : null;
}

/** Whether ACLs or a plug-in allow it, without a refusal in the log. Always true if roles decide, which say less. */
export function allowsQuietly(client: Client, state: AccessState, need: Need): boolean {
  const rights = rightsOf(client, state);
  return rights === null || (rights.allowsQuietly(need) && rights.retry === null);
}

/** `Rights.denies`, without a refusal in the log. Always false if roles decide. */
export function denies(client: Client, state: AccessState, need: Need): boolean {
  const rights = rightsOf(client, state);
  return rights !== null && (rights.denies(need) || rights.retry !== null);
}

/** Each command gets a verdict of its own, when it is decided. */
function carriesCommands(name: string): boolean {
  return name === 'Commands' || name === 'Session' || name in COMMANDS;
}

function isController(client: Client, state: AccessState): boolean {
  const { rules, principal } = client;
  if (rules.kind === 'acls') return new AclRights(client, state, rules.allowsIfNoAcl).isController();
  return principal.roles.has('controller');
}

function isServedBeforeCatchingUp(rights: AclRights, { lag }: AccessState, { name, need }: OtherRequest): boolean {
  // Nobody catches up without an election. It shows no metadata, and takes no decision about it.
  if (ELECTIONS.includes(name)) return need !== null && rights.withOldAcls().allows(need);
  if (lag !== 'no leader') return false;
  if (name === METRICS) return need === null || rights.aclVerdict(need) !== 'DENY';
  return STATE_OF_QUORUM.includes(name) && (need === null || rights.withOldAcls().allows(need));
}
