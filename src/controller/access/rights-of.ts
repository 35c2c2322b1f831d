import { assertNever } from '../../base/assert.ts';
import { AclRights } from './acl-rights.ts';
import type { AccessState, Client } from './client.ts';
import { PluginRights } from './plugin-rights.ts';
import type { Rights } from './rights.ts';

/** The rights of a client on a state, for one check; null: its roles decide. */
export function rightsOf(client: Client, state: AccessState): Rights | null {
  const { rules } = client;
  switch (rules.kind) {
    case 'roles':
      return null;
    case 'acls':
      return new AclRights(client, state, rules.allowsIfNoAcl);
    case 'plugin':
      return new PluginRights(rules.verdicts, state);
    default:
      return assertNever(rules);
  }
}
