/** Reads from a Kafka .properties file how clients of a controller's listener log in. */
import { isSaslMechanism, type NamedPassword, type SaslUser } from '../../base/sasl.ts';
import { QUORATE, type SaslConfig } from '../config.ts';
import { shown } from '../config-problem.ts';
import { CONTROLLER_MECHANISM_KEY, prefixOf } from './inter-broker-keys.ts';
import type { KafkaFile } from './kafka-file.ts';
import { MAX_REAUTH_KEY } from './kafka-keys.ts';
import {
  jaasKey,
  type Logins,
  loginUser,
  mechanismsKey,
  mechanismText,
  OR_JAAS_FILE,
  readLogins,
  serverSections,
  tryLogins,
} from './kafka-logins.ts';
import {
  hasJavaModule,
  hasServerHandler,
  KERBEROS,
  logsInByJava,
  mechanismPrefix,
  missingModuleText,
  PLAIN_MODULE,
  SCRAM_MODULE,
  SERVER_HANDLER,
} from './login-classes.ts';

/** One mechanism that a listener accepts. */
interface Accepted {
  readonly mechanism: string;
  readonly isCheckedInJava: boolean;
  /** How the node would log in by it; null: it cannot. */
  readonly login: SaslUser | 'java' | null;
  readonly users: readonly NamedPassword[];
}

/** `as`: the listener's name in the configuration. Returns null if the settings are invalid. */
export function readSasl(file: KafkaFile, name: string, as: string): SaslConfig | null {
  const written = file.list(mechanismsKey(file, name));
  const enabled = written.length === 0 ? [KERBEROS] : [...new Set(written)];
  const hasPasswords = enabled.some(isSaslMechanism);
  const isForNodes = as === QUORATE || name === file.controllerListeners[0];
  const usesKerberos = isForNodes && enabled.includes(KERBEROS) && (file.isForBroker || !hasPasswords);
  const wanted = file.value(CONTROLLER_MECHANISM_KEY) ?? (usesKerberos ? KERBEROS : null);
  const problems = file.problems.length;
  const accepted = enabled
    .filter((mechanism) => mechanism === wanted || !hasPasswords || !warnIfUnusable(file, name, mechanism))
    .flatMap((mechanism) => readMechanism(file, name, mechanism) ?? []);
  if (file.problems.length > problems) return null;
  warnOfUnusedHandlers(file, name);
  // A node logs in nowhere else. There, Kafka ignores `username` and `password`, so files keep those of an example.
  const own = isForNodes ? chooseOwn(file, name, accepted, wanted) : null;
  const at = `security.listeners.${as}.sasl`;
  const controllerKey = jaasKey(name, own?.mechanism ?? 'PLAIN');
  for (const part of ['', '.mechanism', '.name', '.password']) file.setBy(`${at}.controller${part}`, controllerKey);
  file.setBy(`${at}.users`, jaasKey(name, 'PLAIN'));
  file.setBy(`${at}.mechanisms`, 'sasl.enabled.mechanisms');
  const checked = (inJava: boolean): readonly string[] =>
    accepted.filter(({ isCheckedInJava }) => isCheckedInJava === inJava).map(({ mechanism }) => mechanism);
  const ofNodes = own?.isCheckedInJava === true ? own.mechanism : null;
  return {
    mechanisms: checked(false).filter(isSaslMechanism),
    controller: own === null || own.login === 'java' ? null : own.login,
    users: accepted.flatMap(({ users }) => users),
    ...readSessionLimits(file, name, enabled),
    ...(checked(true).length > 0 && { java: { listener: name, mechanisms: checked(true), ofNodes } }),
  };
}

function readSessionLimits(
  file: KafkaFile,
  listener: string,
  mechanisms: readonly string[],
): Pick<SaslConfig, 'maxReauthMs'> {
  const limits = mechanisms.flatMap((mechanism) => {
    const keys = [mechanismPrefix(listener, mechanism), prefixOf(listener)].map((prefix) => prefix + MAX_REAUTH_KEY);
    const key = keys.find((each) => file.isSet(each));
    if (key === undefined) return [];
    const text = file.value(key) ?? '';
    if (/^[+-]?\d{1,19}$/.test(text)) return [[mechanism, Number(text)] as const];
    file.warn(key, `is ${shown(text)}, and is ignored; write a whole number of milliseconds`);
    return [];
  });
  return limits.length === 0 ? {} : { maxReauthMs: Object.fromEntries(limits) };
}

/** The mechanism by which this node logs in; null: there is none. */
function chooseOwn(
  file: KafkaFile,
  listener: string,
  accepted: readonly Accepted[],
  wanted: string | null,
): Accepted | null {
  const usable = accepted.filter(({ login }) => login !== null);
  if (wanted === null) {
    const withPasswords = accepted.filter(({ mechanism }) => isSaslMechanism(mechanism));
    const candidates = usable.filter((each) => each.mechanism === KERBEROS || withPasswords.length === 0);
    return withPasswords.find(({ login }) => login !== null) ?? candidates[0] ?? null;
  }
  const own = usable.find(({ mechanism }) => mechanism === wanted) ?? null;
  if (own === null && !isSaslMechanism(wanted)) {
    const allowed = accepted.map(({ mechanism }) => mechanism).join(', ');
    file.refuse(
      CONTROLLER_MECHANISM_KEY,
      `is ${shown(wanted)}, which ${listener} does not accept; allowed: ${allowed}`,
    );
  } else if (own === null && usable.some(({ login }) => login !== 'java')) {
    const why = `there are no username and password for it in ${jaasKey(listener, wanted)}`;
    file.refuse(CONTROLLER_MECHANISM_KEY, `is ${shown(wanted)}, but ${why}`);
  }
  return own;
}

/** For a mechanism beside passwords. A list for all listeners often has one that is meant only for the brokers. */
function warnIfUnusable(file: KafkaFile, listener: string, mechanism: string): boolean {
  if (isSaslMechanism(mechanism)) return false;
  // Without a handler, Kafka accepts tokens that any client can make.
  const lacksHandler = mechanism === 'OAUTHBEARER' && !hasServerHandler(file, listener, mechanism);
  const missing = [
    ...(hasJavaModule(tryLogins(file, listener, mechanism)) ? [] : [jaasKey(listener, mechanism)]),
    ...(lacksHandler ? [mechanismPrefix(listener, mechanism) + SERVER_HANDLER] : []),
  ];
  if (missing.length === 0) return false;
  const way = `to accept it there, set ${missing.join(' and ')}`;
  file.warn(mechanismsKey(file, listener), `${mechanism} is ignored at the listener ${listener}; ${way}`);
  return true;
}

function warnOfUnusedHandlers(file: KafkaFile, listener: string): void {
  const way = `to use it at ${listener}, write ${prefixOf(listener)}MECHANISM.${SERVER_HANDLER}`;
  for (const key of [SERVER_HANDLER, prefixOf(listener) + SERVER_HANDLER])
    if (file.isSet(key)) file.warn(key, `has no effect, as in Kafka; ${way}`);
}

/** Returns null after reporting a problem. */
function readMechanism(file: KafkaFile, listener: string, mechanism: string): Accepted | null {
  const key = jaasKey(listener, mechanism);
  const logins = readLogins(file, key, serverSections(listener));
  if (logins === null) return null;
  const hasHandler = hasServerHandler(file, listener, mechanism);
  // Java does not have the users of SCRAM that are in the metadata.
  if ((hasHandler || !mechanism.startsWith('SCRAM')) && logsInByJava(file, listener, mechanism, logins))
    return { mechanism, isCheckedInJava: true, login: 'java', users: [] };
  if (!isSaslMechanism(mechanism)) {
    const listKey = mechanismsKey(file, listener);
    const what = `${mechanismText(file.value(listKey))}, but ${key} ${missingModuleText(mechanism)}`;
    file.refuse(listKey, `${what}; or else PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 here`);
    return null;
  }
  checkModules(file, key, mechanism, logins);
  const user = loginUser(logins);
  const users = mechanism === 'PLAIN' && !hasHandler ? plainUsers(logins) : [];
  return { mechanism, isCheckedInJava: hasHandler, login: user && { mechanism, ...user }, users };
}

/** Only PLAIN needs a module. The section of a JAAS file has those of all mechanisms. */
function checkModules(file: KafkaFile, key: string, mechanism: string, { modules: [first], section }: Logins): void {
  const wanted = mechanism === 'PLAIN' ? PLAIN_MODULE : SCRAM_MODULE;
  if (first === undefined && mechanism === 'PLAIN') {
    const how = `${wanted} required username="…" password="…" user_NAME="…"; ${OR_JAAS_FILE}`;
    file.refuse(key, `is not given, so there are no users of PLAIN; allowed: ${how}`);
  } else if (first !== undefined && section === null && first.name !== wanted)
    file.refuse(key, `has another login module; allowed: ${wanted}`);
}

/** If several modules have a user, the first one counts. As in Kafka, nobody can log in with an empty password. */
function plainUsers({ modules }: Logins): readonly NamedPassword[] {
  const passwords = new Map<string, string>();
  for (const { options } of modules.filter(({ name }) => name === PLAIN_MODULE)) {
    for (const [option, password] of options) {
      const user = /^user_(.+)$/s.exec(option)?.[1];
      if (user !== undefined && !passwords.has(user)) passwords.set(user, password);
    }
  }
  return [...passwords].filter(([, password]) => password !== '').map(([name, password]) => ({ name, password }));
}
