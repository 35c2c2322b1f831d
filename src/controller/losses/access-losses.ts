/**
 * Whom a change of ACLs or passwords would lock out: a registered broker, or the author of the request.
 *
 * Invariants:
 * 1. Only a client that has the right before the change can lose it.
 * 2. An author is locked out if it could not undo the change, which needs Alter on the cluster.
 * 3. Missing evidence is no evidence. Nobody knows what a Java authorizer will say, or how a silent broker logs in.
 * 4. After any accepted change of ACLs, each known broker may send heartbeats, and the author may change ACLs.
 */
import type { Failure } from '../../base/error.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import { AclIndex } from '../../metadata/security/acl-index.ts';
import {
  type Acl,
  ALL_USERS,
  SCRAM_MECHANISMS,
  type ScramCredential,
  type ScramMechanism,
} from '../../metadata/security/security-records.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import { AclRights } from '../access/acl-rights.ts';
import type { Client } from '../access/client.ts';
import type { Decision } from '../context.ts';
import { isAccepted, refusal } from '../risks.ts';

type Context = Pick<Decision, 'state' | 'author' | 'brokerClients'>;

/** A client, and the operation on the cluster without which it is locked out. */
interface Dependent {
  readonly who: string;
  readonly client: Client;
  readonly operation: 'CLUSTER_ACTION' | 'ALTER';
}

/** As `kafka-acls` spells them. */
const OPERATION_NAMES = { CLUSTER_ACTION: 'ClusterAction', ALTER: 'Alter' } as const;

/** Why the ACLs on the cluster must not become `after`, or null. */
export function accessLossByAcls(context: Context, after: readonly Acl[]): Failure | null {
  const { state, author, brokerClients } = context;
  if (isAccepted(state, 'lock-out')) return null;
  const dependents: Dependent[] = brokerClients
    .known()
    .map(([brokerId, client]) => ({ who: `broker ${brokerId}`, client, operation: 'CLUSTER_ACTION' }));
  if (author !== null) dependents.push({ who: 'you', client: author, operation: 'ALTER' });
  const principals = new Set([ALL_USERS, ...dependents.map(({ client }) => client.principal.name)]);
  const index = new AclIndex();
  // Of the ACLs for other principals, it only matters whether there is one.
  for (const [at, acl] of after.entries())
    if (at === 0 || principals.has(acl.principal)) index.add({ ...acl, id: ZERO_UUID });
  const losing = dependents.filter(({ client, operation }) => {
    const { rules } = client;
    if (rules.kind !== 'acls') return false;
    const allows = (acls: typeof state.acls.index): boolean =>
      new AclRights(
        client,
        { acls: { index: acls, changeCount: 0 }, topics: state.topics, lag: null },
        rules.allowsIfNoAcl,
      ).allows(onCluster(operation));
    return allows(state.acls.index) && !allows(index);
  });
  // One broker stands for all, so that the message stays short.
  const named = losing.filter(({ operation }, at) => losing[at - 1]?.operation !== operation);
  if (named.length === 0) return null;
  const losses = named.map(({ who, client: { principal, host }, operation }) => {
    return `${who} (${principal.name ?? principal.subject} at ${host}) would lose ${OPERATION_NAMES[operation]}`;
  });
  const cure = 'Keep or add ACLs that allow this, at the latest in the same request, and none that denies it';
  return refusal('lock-out', `no ACL was changed, because ${losses.join(', and ')} on the cluster. ${cure}`);
}

/** Why a user must not lose the passwords for `removed`, and get those in `added`, or null. */
export function accessLossByPassword(
  { state, author, brokerClients }: Context,
  user: string,
  removed: readonly ScramMechanism[],
  added: readonly ScramCredential[],
): Failure | null {
  if (isAccepted(state, 'lock-out')) return null;
  const changesKey = ({ mechanism, storedKey }: ScramCredential): boolean => {
    const before = state.scramCredentials.of(user, mechanism)?.storedKey;
    return before?.length !== storedKey.length || before.some((byte, at) => byte !== storedKey[at]);
  };
  const replaced = added.filter(changesKey).map(({ mechanism }) => mechanism);
  for (const [brokerId, password] of brokerClients.passwordsOf(user)) {
    const isAmong = (mechanisms: readonly string[]): boolean => mechanisms.includes(password.mechanism);
    // A broker whose password is old already may get it back by this request (invariant 1).
    if (!isAmong(removed) && (!isAmong(replaced) || password.isOld())) continue;
    const when = isAmong(removed) ? 'without that password' : 'at the next fail-over if that password changes';
    const cure = 'First add another user, and restart each broker with it';
    return refusal('lock-out', `broker ${brokerId} authenticates as ${user}, and would be fenced ${when}. ${cure}`);
  }
  const remains = (mechanism: ScramMechanism): boolean =>
    added.some((each) => each.mechanism === mechanism) ||
    (!removed.includes(mechanism) && state.scramCredentials.of(user, mechanism) !== null);
  if (
    author === null ||
    !isLoggedInAs(author, user) ||
    (Object.keys(SCRAM_MECHANISMS) as ScramMechanism[]).some(remains)
  )
    return null;
  return refusal(
    'lock-out',
    `you are authenticated as ${user}, and would lose your last password. Let another admin remove it`,
  );
}

/** Neither a broker nor a console says how the client whose request it forwards has logged in, so its name must do. */
function isLoggedInAs({ forwardedBy, isAtConsole, principal, password }: Client, user: string): boolean {
  return forwardedBy !== undefined || isAtConsole === true
    ? principal.name === `User:${user}`
    : password?.user === user;
}
