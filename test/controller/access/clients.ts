/** Clients and ACLs for the tests of the gate. */

import { ROLES, type Role } from '../../../src/base/roles.ts';
import type { AccessState, Client, Lag, PluginVerdicts, Rules } from '../../../src/controller/access/client.ts';
import type { Sight } from '../../../src/controller/access/hidden-topics.ts';
import { AclTable } from '../../../src/metadata/security/acls.ts';
import type { Acl, AclOperation } from '../../../src/metadata/security/security-records.ts';
import { named } from '../requests.ts';

interface ClientOptions extends Partial<Omit<Client, 'principal'>> {
  readonly isSuper?: boolean;
  readonly roles?: readonly Role[];
}

/** A user who has logged in at a listener with ACLs. */
export function client(user: string, { isSuper = false, roles = [], ...rest }: ClientOptions = {}): Client {
  return {
    principal: { name: `User:${user}`, subject: '', roles: new Set(isSuper ? ROLES : roles), isSuper, brokerId: null },
    host: '10.0.0.1',
    rules: { kind: 'acls', allowsIfNoAcl: false },
    isOnOpenListener: false,
    isCurrent: () => true,
    onRefusal: () => {},
    ...rest,
  };
}

/** An ACL for alice. `topic` null: it is about the cluster. */
export function allow(operation: AclOperation, topic: string | null, more: Partial<Acl> = {}): Acl {
  return {
    resourceType: topic === null ? 'CLUSTER' : 'TOPIC',
    resourceName: topic ?? 'kafka-cluster',
    patternType: 'LITERAL',
    principal: 'User:alice',
    host: '*',
    operation,
    permissionType: 'ALLOW',
    ...more,
  };
}

export function deny(operation: AclOperation, topic: string | null, more: Partial<Acl> = {}): Acl {
  return allow(operation, topic, { permissionType: 'DENY', ...more });
}

/** What a client sees that may describe all topics but these. Every topic exists. */
export function hiding(...hidden: readonly string[]): Sight {
  return { maySee: (name) => !hidden.includes(name), topics: { byName: () => ({}) } };
}

/** A state with these ACLs, and the topics orders and salaries. The id of a topic is `named` after it. */
export function accessState(acls: readonly Acl[] = [], lag: Lag | null = null): AccessState {
  const table = new AclTable();
  for (const [at, acl] of acls.entries()) table.add({ ...acl, id: named(`acl ${at}`) });
  const all = [{ name: 'orders' }, { name: 'salaries' }];
  const topics: AccessState['topics'] = {
    size: all.length,
    all: () => all,
    byId: (id) => all.find(({ name }) => named(name) === id),
    byName: (wanted) => all.find(({ name }) => name === wanted),
  };
  return { acls: table, topics, lag };
}

/** A Java authorizer. `verdictOn` gets an action such as "DESCRIBE orders", and returns null if it has no verdict. */
export function plugin(
  verdictOn: (action: string) => boolean | null,
  askAgain: PluginVerdicts['askAgain'] = () => {},
): Extract<Rules, { kind: 'plugin' }> {
  const verdicts: PluginVerdicts = {
    title: 'the authorizer com.example.Rules',
    className: 'com.example.Rules',
    verdictOn: ({ operation, resourceName }) => verdictOn(`${operation} ${resourceName}`),
    verdictsOnTopics: (operation, names) => {
      const byName = new Map(Array.from(names, (name) => [name, verdictOn(`${operation} ${name}`)]));
      return [...byName.values()].includes(null) ? null : (name) => byName.get(name) === true;
    },
    askAgain,
  };
  return { kind: 'plugin', verdicts };
}
