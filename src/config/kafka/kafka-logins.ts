/**
 * Finds login modules where Kafka does: in a key `sasl.jaas.config`, or else in a section of the JAAS file that Java's
 * options name.
 */
import { messageOf } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import type { NamedPassword } from '../../base/sasl.ts';
import { shown } from '../config-problem.ts';
import { type LoginModule, readJaas, readJaasSections } from './jaas.ts';
import { javaProperties } from './jvm/java-properties.ts';
import type { KafkaFile } from './kafka-file.ts';

const JAAS_PROPERTY = 'java.security.auth.login.config';
/** Follows the form of a key's value in messages. */
export const OR_JAAS_FILE = `or a JAAS file, with -D${JAAS_PROPERTY}=FILE in KAFKA_OPTS`;

/** The options that Quorate reads. Others, such as `keyTab`, may use properties that only Java knows. */
const USED_OPTION = /^(username|password|tokenauth|user_.+)$/s;
const ENABLED = 'sasl.enabled.mechanisms';

export interface Logins {
  /** Empty: neither the key nor a JAAS file has any. */
  readonly modules: readonly LoginModule[];
  /** The section and the file that have them, for messages; null: they are not from a JAAS file. */
  readonly section: string | null;
}

/** What a key says about the mechanism of a login, for the message that rejects it. */
export function mechanismText(mechanism: string | null): string {
  return mechanism === null ? 'is not given, which means GSSAPI' : `is ${shown(mechanism)}`;
}

/** The key that lists the mechanisms of a listener: its own, or else the one for all listeners. */
export function mechanismsKey(file: KafkaFile, listener: string): string {
  const own = `listener.name.${listener.toLowerCase()}.${ENABLED}`;
  return file.value(own) === null ? ENABLED : own;
}

/** The key that has the login module of a listener for a mechanism. */
export function jaasKey(listener: string, mechanism: string): string {
  return `listener.name.${listener.toLowerCase()}.${mechanism.toLowerCase()}.sasl.jaas.config`;
}

/** The sections of a JAAS file that count for a listener. */
export function serverSections(listener: string): readonly string[] {
  return [`${listener.toLowerCase()}.KafkaServer`, 'KafkaServer'];
}

/** `sections`: the first one that the JAAS file has counts. Returns null after reporting a problem. */
export function readLogins(file: KafkaFile, key: string, sections: readonly string[]): Logins | null {
  const text = file.value(key);
  const found = text === null ? fromJaasFile(javaProperties(file.environment), sections) : fromKey(text);
  if (typeof found !== 'string') return found;
  file.refuse(key, found);
  return null;
}

/** The modules of a listener for a mechanism. An entry that only the broker can read has none, and is no error. */
export function tryLogins(file: KafkaFile, listener: string, mechanism: string): Logins {
  const problems = file.problems.length;
  const logins = readLogins(file, jaasKey(listener, mechanism), serverSections(listener));
  file.problems.length = problems;
  return logins ?? { modules: [], section: null };
}

/** The user as which Java's client logs in: that of the first module that has one, whatever the mechanism. */
export function loginUser({ modules }: Logins): NamedPassword | null {
  const [name, password] = ['username', 'password'].map((option) =>
    modules.map(({ options }) => options.get(option)).find((value) => value !== undefined),
  );
  return name === undefined || password === undefined ? null : { name, password };
}

/** Like {@link loginUser}, but reports a missing user as a problem of `key`. */
export function requireUser(file: KafkaFile, key: string, logins: Logins): NamedPassword | null {
  const user = loginUser(logins);
  if (user !== null) return user;
  const lacks = logins.modules.length === 0 ? 'names no login module' : 'lacks username or password';
  const what = logins.section === null ? lacks : `is not given, and ${logins.section} ${lacks}`;
  file.refuse(key, `${what}; allowed: … required username="…" password="…"; ${OR_JAAS_FILE}`);
  return null;
}

function fromKey(text: string): Logins | string {
  const module = readJaas(text);
  return typeof module === 'string' ? module : { modules: [module], section: null };
}

function fromJaasFile(properties: ReadonlyMap<string, string>, wanted: readonly string[]): Logins | string {
  // With a second `=`, Java reads no other JAAS file than this one.
  const path = properties.get(JAAS_PROPERTY)?.replace(/^=?(file:(\/\/(?=\/))?)?/, '');
  if (path === undefined) return { modules: [], section: null };
  const theFile = `is not given, and the JAAS file ${path}`;
  let text: string;
  try {
    text = readUserFile(path, 'config').toString();
  } catch (thrown) {
    return `${theFile} cannot be read: ${messageOf(thrown)}`;
  }
  const sections = readJaasSections(text);
  if (typeof sections === 'string') return `${theFile} has an error in ${sections}`;
  const section = wanted.find((name) => (sections.get(name)?.length ?? 0) > 0);
  if (section === undefined) return `${theFile} has no section ${wanted.join(' or ')}`;
  const modules: LoginModule[] = [];
  for (const { name, options } of sections.get(section) ?? []) {
    const expanded = new Map<string, string>();
    for (const [option, value] of options) {
      const filled = USED_OPTION.test(option) ? expand(value, properties) : value;
      if (filled === null)
        return `${theFile} uses a system property in ${option} that is not set with -D in KAFKA_OPTS`;
      expanded.set(option, filled);
    }
    modules.push({ name, options: expanded });
  }
  return { modules, section: `${section} in ${path}` };
}

/** Replaces `${name}` by the system property, as Java does in a JAAS file; null: one is not set. */
function expand(value: string, properties: ReadonlyMap<string, string>): string | null {
  let isComplete = true;
  const filled = value.replace(/\$\{([^{}]*)\}/g, (_, name: string) => {
    const found = name === '/' ? name : properties.get(name);
    isComplete &&= found !== undefined;
    return found ?? '';
  });
  return isComplete ? filled : null;
}
