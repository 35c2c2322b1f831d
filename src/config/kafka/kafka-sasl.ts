/** Reads from a Kafka .properties file how clients of a listener authenticate with passwords. */
import {
  isSaslMechanism,
  type NamedPassword,
  SASL_MECHANISMS,
  type SaslMechanism,
  type SaslUser,
} from '../../base/sasl.ts';
import type { SaslConfig } from '../config.ts';
import { shown } from '../config-problem.ts';
import type { KafkaFile } from './kafka-file.ts';
import {
  jaasKey,
  type Logins,
  loginUser,
  mechanismsKey,
  mechanismText,
  OR_JAAS_FILE,
  readLogins,
  serverSections,
} from './kafka-logins.ts';

const ENABLED = 'sasl.enabled.mechanisms';
const AMONG_CONTROLLERS = 'sasl.mechanism.controller.protocol';
const SEE_DOCS = "only the brokers' listeners can use OAuth and Kerberos: see docs/security.md";
const MODULES = {
  PLAIN: 'org.apache.kafka.common.security.plain.PlainLoginModule',
  SCRAM: 'org.apache.kafka.common.security.scram.ScramLoginModule',
};

/** `as`: the listener's name in the configuration. Returns null if the settings are invalid. */
export function readSasl(file: KafkaFile, name: string, as: string): SaslConfig | null {
  const mechanisms = readMechanisms(file, name);
  const at = `security.listeners.${as}.sasl`;
  const users: NamedPassword[] = [];
  const ways: SaslUser[] = [];
  for (const mechanism of mechanisms) {
    const key = jaasKey(name, mechanism);
    const logins = readModules(file, key, name, mechanism);
    if (mechanism === 'PLAIN') file.setBy(`${at}.users`, key);
    if (logins === null) continue;
    if (mechanism === 'PLAIN') users.push(...plainUsers(logins));
    const user = loginUser(logins);
    if (user !== null) ways.push({ mechanism, ...user });
  }
  const wanted = file.value(AMONG_CONTROLLERS);
  const controller = ways.find(({ mechanism }) => mechanism === wanted) ?? ways[0] ?? null;
  if (mechanisms.length > 0 && needsJava(file, name, wanted)) {
    file.refuse(AMONG_CONTROLLERS, `${mechanismText(wanted)}; allowed: ${mechanisms.join(', ')} (${SEE_DOCS})`);
  } else if (wanted !== null && ways.length > 0 && controller?.mechanism !== wanted) {
    const why = `there are no username and password for it in ${jaasKey(name, wanted)}`;
    file.refuse(AMONG_CONTROLLERS, `is ${shown(wanted)}, but ${why}`);
  }
  const controllerKey = jaasKey(name, controller?.mechanism ?? 'PLAIN');
  for (const part of ['', '.mechanism', '.name', '.password']) file.setBy(`${at}.controller${part}`, controllerKey);
  file.setBy(`${at}.mechanisms`, ENABLED);
  return mechanisms.length === 0 ? null : { mechanisms, controller, users };
}

/** Whether the nodes log in at this listener by a mechanism that only Kafka's controllers have. */
function needsJava(file: KafkaFile, listener: string, wanted: string | null): boolean {
  if (wanted !== null) return !isSaslMechanism(wanted);
  const isUsedByBroker = file.isForBroker && listener === file.controllerListeners[0];
  return isUsedByBroker && file.list(mechanismsKey(file, listener)).includes('GSSAPI');
}

function readMechanisms(file: KafkaFile, listener: string): readonly SaslMechanism[] {
  const key = mechanismsKey(file, listener);
  const written = file.list(key);
  const known = written.filter(isSaslMechanism);
  const allowed = SASL_MECHANISMS.join(', ');
  if (known.length === 0) {
    const what = written.length === 0 ? 'is not given, which means GSSAPI' : `is ${shown(written.join(','))}`;
    const where = key === ENABLED ? `, here or in listener.name.${listener.toLowerCase()}.${ENABLED}` : '';
    file.refuse(key, `${what}; allowed: ${allowed}${where} (${SEE_DOCS})`);
  } else if (known.length < written.length) {
    const others = written.filter((name) => !isSaslMechanism(name));
    file.warn(
      key,
      `${others.join(', ')} is ignored at the listener ${listener}, because controllers have only ${allowed}`,
    );
  }
  return [...new Set(known)];
}

/** The login modules for a mechanism. Only PLAIN needs one. Returns null after reporting a problem. */
function readModules(file: KafkaFile, key: string, listener: string, mechanism: SaslMechanism): Logins | null {
  const logins = readLogins(file, key, serverSections(listener));
  if (logins === null) return null;
  const wanted = mechanism === 'PLAIN' ? MODULES.PLAIN : MODULES.SCRAM;
  const [first] = logins.modules;
  if (first === undefined && mechanism === 'PLAIN') {
    const how = `${wanted} required username="…" password="…" user_NAME="…"; ${OR_JAAS_FILE}`;
    file.refuse(key, `is not given, so there are no users of PLAIN; allowed: ${how}`);
    return null;
  }
  // The section of a JAAS file has the modules of all mechanisms.
  if (first === undefined || logins.section !== null || first.name === wanted) return logins;
  file.refuse(key, `has another login module; allowed: ${wanted}`);
  return null;
}

/** If several modules have a user, the first one counts. */
function plainUsers({ modules }: Logins): readonly NamedPassword[] {
  const passwords = new Map<string, string>();
  for (const { options } of modules.filter(({ name }) => name === MODULES.PLAIN)) {
    for (const [option, password] of options) {
      const user = /^user_(.+)$/s.exec(option)?.[1];
      if (user !== undefined && !passwords.has(user)) passwords.set(user, password);
    }
  }
  return [...passwords].map(([name, password]) => ({ name, password }));
}
