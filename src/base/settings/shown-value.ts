/**
 * Decides whether the value of a setting or an environment variable may be shown. The name of a plug-in's key need not
 * say that it holds a secret. So a value is hidden unless it is known to be harmless.
 */
import { HIDDEN, isSecretConfig } from '../secret-configs.ts';
import { isApplicationConfig } from './application-prefix.ts';
import { HARMLESS_KEYS } from './harmless-keys.ts';
import { HARMLESS_VARIABLES, isKnownJavaOption, OPTION_VARIABLES } from './harmless-variables.ts';
import { isLikeKey, shownKey } from './key-names.ts';

const LISTENER_PREFIX = /^listener\.name\.[^.]+\.((plain|gssapi|oauthbearer|scram-sha-\d+)\.)?/;
const VARIABLE = /^[A-Z\d]*(_[A-Z\d]*)+$/;
const NUMBER_OR_SWITCH = /^\s*(-?[\d.]+|true|false)\s*$/i;
/** A login or a query in a URL, or the next line of the file after a stray backslash. */
const FOREIGN_PART = /[=@?#\n]/;
/** Those signs are usual in the values of these keys. */
const KEY_WITH_SIGNS = /^(super\.users|controller\.quorum\.voters)$|(\.rules|Pattern)$/;
const URL_OR_NEXT_LINE = /:\/\/|\.[a-z][\w-]*\s*=|\n/i;
const LOGIN_OR_QUERY = /:\/\/[^\s/]*@|:\/\/\S*\?/;
/** Java keeps blanks between quotes. */
const OPTION = /(?:"[^"]*"?|'[^']*'?|[^\s"'])+/g;
const OPTION_NAME = /^-(D[\w.-]+|XX:\w+|javaagent:[^=]+\.jar)=/;

/** `name`: a key of server.properties, a config of a topic, or a variable. Java's options are shown one by one. */
export function shownValue(name: string, value: string): string {
  if (!OPTION_VARIABLES.has(name)) return isHarmless(name, value) ? value : HIDDEN;
  return value.replace(OPTION, (option) =>
    isKnownJavaOption(option) ? option : (OPTION_NAME.exec(option)?.[0] ?? '') + HIDDEN,
  );
}

/** The parts of a value that {@link shownValue} hides. */
export function hiddenParts(name: string, value: string): readonly string[] {
  if (!OPTION_VARIABLES.has(name)) return isHarmless(name, value) ? [] : [value];
  const hidden = (value.match(OPTION) ?? []).filter((option) => !isKnownJavaOption(option));
  return hidden.map((option) => option.replace(/["']/g, '').replace(OPTION_NAME, ''));
}

/** A key or a variable, without the secret that a broken line has made a part of it. */
export function shownName(name: string): string {
  if (isKnownKey(name) || HARMLESS_VARIABLES.has(name) || VARIABLE.test(name)) return name;
  return isLikeKey(name) ? shownKey(name) : HIDDEN;
}

export function isHarmless(name: string, value: string): boolean {
  const key = keyOf(name);
  if (isKnownKey(key) || HARMLESS_VARIABLES.has(name))
    return !(KEY_WITH_SIGNS.test(key) ? URL_OR_NEXT_LINE : FOREIGN_PART).test(value);
  return key.startsWith('quorate.') && !isSecretConfig(key) && NUMBER_OR_SWITCH.test(value);
}

/** The kind of the cluster's brokers; null: it is not known, as for a single record of the log. */
type ClusterKind = 'native' | 'kafka' | null;

/**
 * The rule for a config that is stored in the metadata, wherever it is shown. Quorate and applications choose
 * their own names, so those are taken at their word. Only known names can be stored for groups and client metrics.
 * Kafka's brokers hide every config of a topic that they do not know, so in their cluster no such name is trusted.
 */
export function isSecretValue(resourceType: string, name: string, value: string, brokers: ClusterKind): boolean {
  if (resourceType !== 'BROKER' && resourceType !== 'TOPIC') return isSecretConfig(name);
  if (resourceType === 'TOPIC' && brokers === 'kafka') return !isHarmless(name, value);
  const isOwn = isApplicationConfig(name) || name.startsWith('quorate.');
  return isOwn ? isSecretConfig(name) || LOGIN_OR_QUERY.test(value) : !isHarmless(name, value);
}

export function shownStoredValue(resourceType: string, name: string, value: string, brokers: ClusterKind): string {
  return isSecretValue(resourceType, name, value, brokers) ? HIDDEN : value;
}

/** Whether the key is known to hold no secret, also behind the prefix of a listener. */
export function isKnownKey(key: string): boolean {
  return HARMLESS_KEYS.has(key.replace(LISTENER_PREFIX, '')) || /^config\.providers\.[^.]+\.class$/.test(key);
}

/** The key that a variable sets, or else the name itself. */
function keyOf(name: string): string {
  const written = /^(?:KAFKA_(?:CFG_)?|(?=QUORATE_))(\w+)$/.exec(name)?.[1];
  return written?.toLowerCase().replace(/_{1,3}/g, ({ length }) => '._-'.charAt(length - 1)) ?? name;
}
