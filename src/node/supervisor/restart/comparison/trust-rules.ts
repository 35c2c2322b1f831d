/**
 * The rules about logins and permissions. The node's old setup stands for the other nodes: old and new
 * must accept each other, and new must accept new. Pure.
 */
import { shownName } from '../../../../base/settings/shown-value.ts';
import { AUTHORIZER_KEY, BUILDER_KEY, POLICY_KEYS } from '../../../../config/kafka/kafka-keys.ts';
import { keptListeners, type ListenerSetup, type NodeSetup, never, type Objection, risky } from './node-setup.ts';

const OPEN_KEY = 'allow.everyone.if.no.acl.found';
const CLIENT_AUTH = 'ssl.client.auth';
const RENAMES =
  /(?:^|\.)(ssl\.principal\.mapping\.rules|principal\.builder\.class|sasl\.kerberos\.principal\.to\.local\.rules)$/;
const TOKEN_KEY = 'delegation.token.secret.key';

export function* trustObjections(old: NodeSetup, next: NodeSetup): Iterable<Objection> {
  yield* authorizerObjections(old, next);
  for (const [before, after] of keptListeners(old, next)) {
    if (before.protocol !== after.protocol) continue;
    yield* startObjections(before, after);
    yield* clientAuthObjections(before, after);
    yield* loginObjections(before, after);
  }
  yield* principalObjections(old, next);
  for (const key of Object.values(POLICY_KEYS))
    if (old.values[key] && !next.values[key]) yield risky(key, 'its rules would no longer apply', 'Keep the policy');
  for (const key of Object.keys({ ...old.values, ...next.values })) {
    if (old.values[key] === next.values[key]) continue;
    const renaming = RENAMES.exec(key)?.[1];
    if (renaming !== undefined && hasAuthorizer(next))
      yield risky(renaming, 'clients and nodes may get other names', 'Add ACLs and super users for those first');
    else if (renaming === BUILDER_KEY)
      yield risky(renaming, 'forwarded requests fail while two formats are in use', 'Keep the format of principals');
    if (key === TOKEN_KEY && old.values[key])
      yield risky(key, 'all delegation tokens would become invalid', 'Let them expire first');
  }
}

function hasAuthorizer({ values }: NodeSetup): boolean {
  return Boolean(values[AUTHORIZER_KEY]);
}

function deniesByDefault(setup: NodeSetup): boolean {
  return hasAuthorizer(setup) && setup.values[OPEN_KEY]?.toLowerCase() !== 'true';
}

function* authorizerObjections(old: NodeSetup, next: NodeSetup): Iterable<Objection> {
  if (hasAuthorizer(old) && old.values[AUTHORIZER_KEY] !== next.values[AUTHORIZER_KEY])
    yield risky(AUTHORIZER_KEY, 'the ACLs would no longer apply', 'Keep the authorizer');
  else if (deniesByDefault(old) && !deniesByDefault(next))
    yield risky(OPEN_KEY, 'every client could use all that has no ACL', 'Add ACLs instead');
  else if (!deniesByDefault(old) && deniesByDefault(next)) {
    const key = hasAuthorizer(old) ? OPEN_KEY : AUTHORIZER_KEY;
    yield risky(key, 'clients without an ACL would be denied', `Add their ACLs first, while ${OPEN_KEY}=true`);
  }
  const removed = old.superUsers.filter((user) => !next.superUsers.includes(user));
  if (removed.length > 0)
    yield risky('super.users', `it would lack ${removed.join(';')}`, 'Keep all nodes and operators in the list');
}

function* principalObjections(old: NodeSetup, next: NodeSetup): Iterable<Objection> {
  for (const { serves, principal } of next.listeners) {
    // Without an authorizer, only a controller with certificates looks at the super users.
    if (principal === null || (!hasAuthorizer(next) && (serves !== 'controllers' || next.superUsers.length === 0)))
      continue;
    const before = old.listeners.find((listener) => listener.serves === serves)?.principal;
    const what = `this node would connect to other ${serves} as ${principal.name}`;
    const procedure = 'Add it to super.users on all nodes, and restart them, before this change';
    if (!principal.isSuper && deniesByDefault(next) && !hasAuthorizer(old))
      yield never(AUTHORIZER_KEY, `${what}, which could do nothing`, 'Add all nodes and operators to super.users');
    else if (before?.isSuper !== true) continue;
    else if (before.name === principal.name && !principal.isSuper)
      yield demotionObjection(next, `${what}, which would no longer be a super user`);
    else if (before.name !== principal.name && !(principal.isSuper && old.superUsers.includes(principal.name)))
      yield risky('super.users', `${what}, which is no super user there`, procedure);
  }
}

/** A controller must be a super user to vote. For a broker, ACLs are enough. */
function demotionObjection(next: NodeSetup, what: string): Objection {
  return next.roles === 'broker' && hasAuthorizer(next)
    ? risky('super.users', what, 'Run quorate acls add --broker for it first')
    : never('super.users', what, 'Keep it in the list');
}

function* startObjections(before: ListenerSetup, { name, faultyKeys }: ListenerSetup): Iterable<Objection> {
  for (const key of faultyKeys.filter((each) => !before.faultyKeys.includes(each))) {
    if (key.endsWith('.type'))
      yield risky(key, 'Kafka could not read the store', 'Write PEM for a PEM file, and for no other');
    else yield risky('sasl.jaas.config', `a mechanism of ${name} would have no login module`, `Set ${shownName(key)}`);
  }
}

function* clientAuthObjections(before: ListenerSetup, after: ListenerSetup): Iterable<Objection> {
  const { name, bound, serves, needsCertificate } = after;
  if (bound === null || before.needsCertificate === needsCertificate) return;
  if (!needsCertificate) yield risky(CLIENT_AUTH, `${name} would no longer ask who connects`, 'Keep it at required');
  else if (serves === 'clients')
    yield risky(CLIENT_AUTH, `${name} would reject clients without a certificate`, 'Give each client one first');
}

function* loginObjections(before: ListenerSetup, after: ListenerSetup): Iterable<Objection> {
  const { name, serves, bound } = after;
  if (bound === null) return;
  const lost = before.mechanisms.filter((mechanism) => !after.mechanisms.includes(mechanism));
  if (accepts(before, before) && !(accepts(before, after) && accepts(after, before) && accepts(after, after))) {
    const procedure = 'Add the new mechanism or user beside the old one, and restart, before you use it';
    yield never('sasl.jaas.config', `old and new ${serves} could not authenticate to each other at ${name}`, procedure);
  } else if (lost.length > 0)
    yield risky(
      'sasl.enabled.mechanisms',
      `${name} would reject authentication by ${lost.join(', ')}`,
      'Move its clients to another mechanism first',
    );
  else if (before.users.some((user) => !hasUser(after, user)))
    yield risky(
      'sasl.jaas.config',
      `${name} would reject a password that works now`,
      'Move its clients to another user first',
    );
}

/** Passwords that are not in the file are left to the proof. */
function accepts(server: ListenerSetup, { login }: ListenerSetup): boolean {
  if (login === null) return true;
  if (!server.mechanisms.includes(login.mechanism)) return false;
  return (
    login.mechanism !== 'PLAIN' || server.users.length === 0 || (login.user !== null && hasUser(server, login.user))
  );
}

function hasUser({ users }: ListenerSetup, { name, password }: ListenerSetup['users'][number]): boolean {
  return users.some((user) => user.name === name && user.password === password);
}
