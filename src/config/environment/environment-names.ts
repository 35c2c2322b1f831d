/**
 * Names of environment variables for settings: `QUORATE_` and the path in cluster.yaml, in capital letters, with `_`
 * between words. For controllers, the id of one may precede the key. Without an id, the variable applies to all
 * controllers.
 */
import { BOOTSTRAP_SERVER } from '../config.ts';
import type { ConfigPath } from '../config-problem.ts';
import { type SettingKind, settingKinds } from '../schema.ts';

export const PREFIX = 'QUORATE_';
/** The id of this process's controller. */
export const NODE_ID = 'QUORATE_NODE_ID';
/** For StatefulSets: the id is this number plus the one at the end of the host name. */
export const NODE_ID_BASE = 'QUORATE_NODE_ID_BASE';

/** What a variable sets. */
export interface Meaning {
  readonly kind: SettingKind;
  /** The path in the file. For settings of controllers, it is relative to the entry. */
  readonly path: ConfigPath;
  /** The controllers that it applies to: one id or all; null: it is not a setting of controllers. */
  readonly controllers: number | 'all' | null;
}

/** For example `QUORATE_TIMERS_FETCH_TIMEOUT_MS` for `timers.fetchTimeoutMs`. */
export function variableName(key: string): string {
  return (
    PREFIX +
    key
      .replace(/([a-z0-9])([A-Z])/g, '$1_$2')
      .replace(/[^A-Za-z0-9]/g, '_')
      .toUpperCase()
  );
}

const IN_CONTROLLERS = 'controllers.';
const IN_LISTENER = 'security.listeners.QUORATE.';
/** These lists of maps can only be set as a whole. */
const WHOLE = ['security.principalRules.', `${IN_LISTENER}sasl.users.`];
const kinds: readonly (readonly [key: string, kind: SettingKind])[] = [...settingKinds()].filter(
  ([key, kind]) => kind !== 'section' && key !== 'controllers.id' && !WHOLE.some((list) => key.startsWith(list)),
);

/** The settings of a controller or a listener, by the last part of the variable's name. */
const keysBelow = (prefix: string): ReadonlyMap<string, readonly [string, SettingKind]> =>
  new Map(
    kinds
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, kind]) => [key.slice(prefix.length), kind] as const)
      .map(([key, kind]) => [variableName(key).slice(PREFIX.length), [key, kind]]),
  );
const CONTROLLER_KEYS = keysBelow(IN_CONTROLLERS);
const LISTENER_KEYS = keysBelow(IN_LISTENER);

const PLAIN: ReadonlyMap<string, Meaning> = new Map(
  kinds
    .filter(([key]) => !key.startsWith(IN_CONTROLLERS) && !key.startsWith(IN_LISTENER))
    .map(([key, kind]) => [variableName(key), { kind, path: key.split('.'), controllers: null }]),
);

/** null: the variable sets nothing in cluster.yaml. */
export function meaningOf(variable: string): Meaning | null {
  return PLAIN.get(variable) ?? ofControllers(variable) ?? ofListener(variable);
}

/** For example `QUORATE_CONTROLLERS_DIR` or `QUORATE_CONTROLLERS_2_LISTENERS_QUORATE`. */
function ofControllers(variable: string): Meaning | null {
  const [, id, rest = ''] = /^QUORATE_CONTROLLERS_(?:(\d{1,10})_)?(.+)$/.exec(variable) ?? [];
  const controllers = id === undefined ? 'all' : Number(id);
  const whole = CONTROLLER_KEYS.get(rest);
  if (whole !== undefined) return { kind: whole[1], path: [whole[0]], controllers };
  for (const [name, [key, kind]] of CONTROLLER_KEYS) {
    if (kind === 'map' && rest.startsWith(`${name}_`))
      return { kind: 'value', path: [key, rest.slice(name.length + 1)], controllers };
  }
  return null;
}

/** For example `QUORATE_SECURITY_LISTENERS_CONTROLLER_PROTOCOL`. */
function ofListener(variable: string): Meaning | null {
  const [, rest = ''] = /^QUORATE_SECURITY_LISTENERS_(.+)$/.exec(variable) ?? [];
  for (const [name, [key, kind]] of LISTENER_KEYS) {
    if (rest.length > name.length + 1 && rest.endsWith(`_${name}`)) {
      const listener = rest.slice(0, -name.length - 1);
      return { kind, path: ['security', 'listeners', listener, ...key.split('.')], controllers: null };
    }
  }
  return null;
}

/** Candidates for suggestions after a mistyped name. */
export const KNOWN_VARIABLES: readonly string[] = [
  ...kinds.map(([key]) => variableName(key)),
  variableName('controllers.listeners.QUORATE'),
  variableName('controllers.advertised.QUORATE'),
  NODE_ID,
  NODE_ID_BASE,
  BOOTSTRAP_SERVER,
];

/** Variables that Kubernetes sets in each container for a service named quorate or quorate-…. */
const SERVICE_LINK = /_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT(_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)$/;
/** Variables for `bin/quorate`, for Strimzi's pods, and for the tests and benchmarks of this project. */
const FOR_OTHERS =
  /^QUORATE_(SIGHUP$|RESTARTED$|ENVIRONMENT_FILE$|KAFKA_CACHE$|HAND_BACK$|ON_BROKERS$|(FAULTS?|FUZZ|SHIM|SIM|BENCH)_)/;

/** Whether the variable has our prefix, but is not a setting. */
export function isForOthers(variable: string): boolean {
  return SERVICE_LINK.test(variable) || FOR_OTHERS.test(variable);
}
