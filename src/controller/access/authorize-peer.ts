/**
 * The verdict on a request of another controller, at the raft port.
 *
 * Invariants:
 * 1. Where clients authenticate, only the role `controller` takes part, which super users have. ACLs need a quorum, so
 *    they can only keep a controller out of it.
 * 2. Where they do not, a machine needs ClusterAction, as in Kafka. Without an ACL about it, a voter at its own address
 *    takes part all the same, because earlier releases have required no ACL there.
 * 3. A node that has not caught up there serves elections, and the fetches of voters that the first commit needs.
 */
import type { Failure } from '../../base/error.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import { AclRights } from './acl-rights.ts';
import { authorizeRequest, requestWithRole } from './authorize-request.ts';
import type { AccessState, Client } from './client.ts';
import { denialsOf, denialText, LOGIN_ENDED, refuse } from './rights.ts';
import { missingRole } from './role-rights.ts';

export interface PeerRequest {
  /** The stream: `Fetch` carries the log, and `Epoch` the elections. */
  readonly name: string;
  /** What this node knows about the controller that the request names; null: the stream is only being opened. */
  readonly sender: 'voter at its address' | 'voter elsewhere' | 'no voter' | null;
}

const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');

/** Why a client may not act as a controller; null: it may. A refusal is reported to the client's log. */
export function authorizePeer(client: Client, state: AccessState, request: PeerRequest): Failure | null {
  const { name } = request;
  const { rules, principal } = client;
  if (rules.kind !== 'acls') return authorizeRequest(client, state, requestWithRole(name, 'controller'));
  if (!client.isCurrent()) return refuse(client, name, LOGIN_ENDED);
  const rights = new AclRights(client, state, rules.allowsIfNoAcl);
  if (rights.isController()) return null;
  const noRole = missingRole(principal, name, 'controller');
  if (!client.isOnOpenListener && noRole !== null) return refuse(client, name, noRole);
  if (rights.retry !== null) return name === 'Fetch' && request.sender === 'no voter' ? rights.retry : null;
  if (rights.allows(CLUSTER_ACTION)) return null;
  const mayBeVoter = request.sender === null || request.sender === 'voter at its address';
  if (mayBeVoter && rights.aclVerdict(CLUSTER_ACTION) === null) return null;
  const message = `${denialText(client, rights, CLUSTER_ACTION)}. Allow it, or make that principal a super user`;
  return refuse(client, name, message, denialsOf(client, rights, name, [CLUSTER_ACTION]));
}
