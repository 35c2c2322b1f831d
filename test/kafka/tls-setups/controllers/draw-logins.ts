/** Draws how clients log in at a listener: its mechanisms, and JAAS entries as people copy them. */
import type { NamedPassword, SaslMechanism, SaslUser } from '../../../../src/base/sasl.ts';
import type { Quirks } from '../quirks.ts';
import type { Settings } from './stores.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule';
/** Longer than the smaller limit for a login that is drawn. */
const LONG_PASSWORD = 'c'.repeat(1500);

/** A super user that makes the changes. */
export const OPERATOR_LOGIN: NamedPassword = { name: 'operator', password: 'operator-pw' };
export const NODE_LOGIN: NamedPassword = { name: 'node', password: 'node-pw' };
/** The nodes' `password` in a file whose users have another one. */
export const STALE_NODE_LOGIN: NamedPassword = { name: 'node', password: 'node-old' };

/** The users of SCRAM that a new cluster has. */
export const SCRAM_USERS: readonly (readonly [SaslMechanism, string])[] = [
  ['SCRAM-SHA-256', 'operator'],
  ['SCRAM-SHA-512', 'operator'],
  ['SCRAM-SHA-256', 'node'],
  ['SCRAM-SHA-512', 'node'],
  ['SCRAM-SHA-256', 'admin'],
  ['SCRAM-SHA-512', 'admin'],
  ['SCRAM-SHA-256', 'alice'],
  ['SCRAM-SHA-512', 'bob'],
];

/** What clients try: each pair that a set-up can contain, and some that none does. */
export const LOGINS: readonly NamedPassword[] = [
  NODE_LOGIN,
  STALE_NODE_LOGIN,
  { name: 'admin', password: 'admin-pw' },
  { name: 'admin', password: 'admin-secret' },
  { name: 'admin', password: 'alice-pw' },
  { name: 'alice', password: 'alice-pw' },
  { name: 'alice', password: 'alice-secret' },
  { name: 'Alice', password: 'alice-pw' },
  { name: 'bob', password: 'bob-pw' },
  { name: 'bob', password: '' },
  { name: 'carol', password: LONG_PASSWORD },
];

export const MECHANISM_LISTS: readonly (readonly SaslMechanism[])[] = [
  ['PLAIN'],
  ['PLAIN'],
  ['SCRAM-SHA-256'],
  ['SCRAM-SHA-512'],
  ['PLAIN', 'SCRAM-SHA-256'],
  ['SCRAM-SHA-512', 'PLAIN'],
  ['SCRAM-SHA-256', 'SCRAM-SHA-512', 'PLAIN'],
];

const LEFT_IN = [
  '',
  'username="admin" password="admin-secret"',
  'username="admin" password="admin-secret"',
  'username="alice" password="alice-secret"',
  'username="node" password="node-pw"',
];

const USERS = [
  'user_admin="admin-pw" user_alice="alice-pw" user_bob="bob-pw"',
  `user_admin="admin-pw" user_alice="alice-pw" user_carol="${LONG_PASSWORD}"`,
  'user_admin="admin-secret" user_alice="alice-secret"',
  'user_bob="bob-pw"',
  'user_alice="alice-secret" user_bob="" user_alice="alice-pw"',
  'user_admin="admin-pw" /* user_alice="alice-pw" */ user_bob="bob-pw"',
  'user_admin="admin-pw"\n// user_bob="bob-pw"\nuser_alice="alice-pw"',
  'user_admin="admin-pw" user_alice=alice-pw user_bob = "bob-pw"',
  'USER_admin="admin-pw" user_Alice="alice-pw" user_bob="bob-pw "',
];

/** One login module. `where` names it in the list of quirks. `own`: the login of the nodes, if they use this module. */
export function drawModule(quirks: Quirks, where: string, mechanism: SaslMechanism, own: NamedPassword | null): string {
  const flag = quirks.choose(`flag ${where}`, 12, ['sufficient', 'optional', 'REQUIRED']) ?? 'required';
  const login = own ? `username="${own.name}" password="${own.password}"` : quirks.pick(`left ${where}`, LEFT_IN);
  // Users in a module of SCRAM mean nothing, but they come along with a copied entry.
  const hasUsers = mechanism === 'PLAIN' || quirks.has(`users ${where}`, 6);
  const users = hasUsers ? USERS[quirks.pick(`users ${where}, list`, [...USERS.keys()])] : '';
  // Java reads single quotes only in a key.
  const quoted = quirks.has(`single quotes ${where}`, 20) ? users?.replaceAll('"', "'") : users;
  const staff =
    own === null || mechanism !== 'PLAIN'
      ? []
      : quirks.has('no user_node', 12)
        ? [OPERATOR_LOGIN]
        : [OPERATOR_LOGIN, NODE_LOGIN];
  const ofStaff = staff.map(({ name, password }) => `user_${name}="${password}"`);
  return `${[mechanism === 'PLAIN' ? PLAIN : SCRAM, flag, login, ...ofStaff, quoted].filter(Boolean).join(' ')};`;
}

export interface ListenerLogins {
  /** Without the listener's prefix. */
  readonly settings: Settings;
  /** Its section of the JAAS file; null: it has none. */
  readonly section: string | null;
}

/** `ofNodes`: the login that the nodes use at this listener. */
export function drawLogins(
  quirks: Quirks,
  listener: string,
  mechanisms: readonly SaslMechanism[],
  ofNodes: SaslUser | null,
): ListenerLogins {
  const moduleOf = (mechanism: SaslMechanism, place: string): string => {
    const own = mechanism === ofNodes?.mechanism ? ofNodes : null;
    return drawModule(quirks, `in ${place} of ${listener} for ${mechanism}`, mechanism, own);
  };
  const place = quirks.choose(`JAAS of ${listener} in`, 3, ['a section', 'a section', 'a section and keys']);
  const inKeys = place === undefined ? mechanisms : place === 'a section' ? [] : mechanisms.slice(0, 1);
  const settings: Record<string, string> = {};
  for (const mechanism of inKeys) settings[`${mechanism.toLowerCase()}.sasl.jaas.config`] = moduleOf(mechanism, 'key');
  if (quirks.has(`JAAS key of ${listener} without a mechanism`, 10))
    settings['sasl.jaas.config'] = moduleOf('PLAIN', 'bare key');
  if (!mechanisms.includes('PLAIN') && quirks.has(`JAAS key of ${listener} for disabled PLAIN`, 4))
    settings['plain.sasl.jaas.config'] = moduleOf('PLAIN', 'key');
  if (place === undefined) return { settings, section: null };
  const modules = mechanisms.map((mechanism) => moduleOf(mechanism, 'section'));
  if (quirks.has(`further module of ${listener}`, 4)) modules.push(moduleOf('PLAIN', 'further module'));
  return { settings, section: modules.join('\n') };
}
