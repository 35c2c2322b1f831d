/** The keys of a Kafka file that Quorate's controllers use. The lists follow from the table of Kafka's settings. */
import { SASL_MECHANISMS } from '../../base/sasl.ts';
import { ACCEPTED_LOSSES } from '../../base/settings/accepted-risks.ts';
import { obeyedKeys } from '../../base/settings/kafka/find-setting.ts';
import { type SettingKind, settingKinds } from '../schema.ts';
import { SETTINGS } from '../settings.ts';

export const OWN_PREFIX = 'quorate.';
const SECTIONS = [...Object.keys(SETTINGS), 'metrics', 'console'];

/** The settings of cluster.yaml that a Kafka file can have as `quorate.PATH`, by that key. */
export const OWN_SETTINGS: ReadonlyMap<string, SettingKind> = new Map(
  [...settingKinds()]
    .filter(([path]) => SECTIONS.some((section) => path.startsWith(`${section}.`)))
    .map(([path, kind]) => [OWN_PREFIX + path, kind]),
);

/** The address of the console, metrics and probes. This key is Quorate's own, and Kafka ignores it. */
export const HTTP_KEY = 'quorate.http.listener';
/** Lists keys that are ignored although they protect something in Kafka. This key is Quorate's own, too. */
export const IGNORED_KEYS_KEY = 'quorate.ignored.keys';
export const POLICY_KEYS = {
  topic: 'create.topic.policy.class.name',
  configs: 'alter.config.policy.class.name',
} as const;
export const AUTHORIZER_KEY = 'authorizer.class.name';
export const BUILDER_KEY = 'principal.builder.class';

/** A listener with one of these names has this protocol, unless the file says otherwise. */
export const PROTOCOLS: readonly string[] = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];

export type SslKey = `ssl.${string}`;

export const MAX_REAUTH_KEY = 'connections.max.reauth.ms';
export const TOKEN_SECRET_KEY = 'delegation.token.secret.key';
/** The name of the same key until Kafka 3.9. */
export const TOKEN_MASTER_KEY = 'delegation.token.master.key';
export const ZOOKEEPER_MIGRATION_KEY = 'zookeeper.metadata.migration.enable';

/** Keys for a single listener, after `listener.name.NAME.` */
export const LISTENER_KEYS: readonly string[] = [
  ...obeyedKeys(({ ofListener }) => ofListener === true),
  ...SASL_MECHANISMS.map((mechanism) => `${mechanism.toLowerCase()}.sasl.jaas.config`),
];

/** Keys that are used if a listener has another protocol than PLAINTEXT, or if there are ACLs. */
const SECURITY_KEYS = obeyedKeys(({ read }) => read === 'ifSecured');

/** Keys that are always used. */
export const USED_KEYS: readonly string[] = [
  ...obeyedKeys(({ read }) => read === 'always'),
  HTTP_KEY,
  IGNORED_KEYS_KEY,
  ACCEPTED_LOSSES,
];

export const KAFKA_KEYS: readonly string[] = [...USED_KEYS, ...SECURITY_KEYS];

/** Keys that Kafka's classes read for a login. */
const JAVA_LOGIN_KEY =
  /^([\w-]+\.)?sasl\.(kerberos|oauthbearer|login|(client|server)\.callback)\.|^(gssapi|oauthbearer)\./;

/** Whether the key is about security, for all listeners or for a single one. */
export function isSecurityKey(key: string): boolean {
  const ofListener = /^listener\.name\.[^.]+\.(.+)$/.exec(key)?.[1];
  if (JAVA_LOGIN_KEY.test(ofListener ?? key) || ofListener?.endsWith(MAX_REAUTH_KEY)) return true;
  return ofListener === undefined ? SECURITY_KEYS.includes(key) : LISTENER_KEYS.includes(ofListener);
}

/** Whether a broker ignores the key, so that on a node with both roles it is meant for the controller. */
export function isOnlyForController(key: string, controllerListeners: readonly string[]): boolean {
  const [, listener, ofListener = ''] = /^listener\.name\.([^.]+)\.(.+)$/.exec(key) ?? [];
  // The broker uses the keys about TLS and SASL to connect to the controllers.
  if (listener !== undefined)
    return controllerListeners.includes(listener.toUpperCase()) && !/(^|\.)(ssl|sasl)\./.test(ofListener);
  return /^(controller\.(performance|quorum\.(append|election))\.|unclean\.leader\.election\.interval)/.test(key);
}

/** Keys whose values are directories. */
export const DIRECTORY_KEYS: readonly string[] = ['log.dirs', 'log.dir', 'metadata.log.dir', 'cordoned.log.dirs'];

/** The variable for a key in Kafka's container images. */
export function imageVariableOf(key: string): string {
  return `KAFKA_${key.toUpperCase().replaceAll('_', '__').replaceAll('-', '___').replaceAll('.', '_')}`;
}
