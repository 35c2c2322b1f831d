/** Clients and ACLs for the tests of the gate. */

import { ROLES, type Role } from '../../../src/base/roles.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import type { Sight } from '../../../src/controller/access/hidden-topics.ts';
import type { Acl, AclOperation } from '../../../src/metadata/security/security-records.ts';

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
