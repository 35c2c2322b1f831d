/** Decides which logins of a Kafka file need Java. Quorate itself has PLAIN and SCRAM with Kafka's usual classes. */
import { isSaslMechanism, type JavaLogin } from '../../base/sasl.ts';
import { prefixOf } from './inter-broker-keys.ts';
import type { KafkaFile } from './kafka-file.ts';
import { type Logins, loginUser, OR_JAAS_FILE } from './kafka-logins.ts';

const SECURITY = 'org.apache.kafka.common.security';
export const PLAIN_MODULE: string = `${SECURITY}.plain.PlainLoginModule`;
export const SCRAM_MODULE: string = `${SECURITY}.scram.ScramLoginModule`;
/** Kafka's default, wherever a key names mechanisms. */
export const KERBEROS = 'GSSAPI';
export const SERVER_HANDLER = 'sasl.server.callback.handler.class';
const CLIENT_HANDLER = 'sasl.client.callback.handler.class';

const USUAL_CLASSES = [
  PLAIN_MODULE,
  SCRAM_MODULE,
  `${SECURITY}.plain.internals.PlainServerCallbackHandler`,
  `${SECURITY}.authenticator.SaslClientCallbackHandler`,
  `${SECURITY}.authenticator.DefaultLogin`,
];

/** `listener` null, here and below: the file is a client's. */
export function javaLoginIn(file: KafkaFile, listener: string | null, mechanism: string): JavaLogin {
  return { mechanism, file: file.source().file, listener, properties: () => file.originals() };
}

export function mechanismPrefix(listener: string | null, mechanism: string): string {
  return listener === null ? '' : `${prefixOf(listener)}${mechanism.toLowerCase()}.`;
}

export function hasServerHandler(file: KafkaFile, listener: string, mechanism: string): boolean {
  return isUnusual(file.value(mechanismPrefix(listener, mechanism) + SERVER_HANDLER));
}

/** Whether there is a login module for more than passwords. */
export function hasJavaModule({ modules }: Logins): boolean {
  return modules.some(({ name }) => isUnusual(name));
}

/** Says of a key for login modules that {@link hasJavaModule} is false. */
export function missingModuleText(mechanism: string): string {
  return `names no login module for ${mechanism}; allowed: its module, as for Kafka, ${OR_JAAS_FILE}`;
}

/** Whether only Java can log in as a client with these modules. */
export function logsInByJava(file: KafkaFile, listener: string | null, mechanism: string, logins: Logins): boolean {
  if (!isSaslMechanism(mechanism)) return hasJavaModule(logins);
  const prefix = mechanismPrefix(listener, mechanism);
  const classes = [
    (listener === null ? null : file.value(prefixOf(listener) + CLIENT_HANDLER)) ?? file.value(CLIENT_HANDLER),
    file.value(`${prefix}sasl.login.class`),
    file.value(`${prefix}sasl.login.callback.handler.class`),
  ];
  // The section of a JAAS file has the modules of all mechanisms.
  const hasOnlyOtherModules = logins.modules.every(({ name }) => isUnusual(name));
  if (logins.modules.length === 0 || !(hasOnlyOtherModules || classes.some(isUnusual))) return false;
  const user = loginUser(logins);
  if (user === null) return true;
  if (listener === null) return classes.some(isUnusual);
  if (hasServerHandler(file, listener, mechanism)) return true;
  // A node needs no handler for a password that works as it is written.
  return logins.modules.some(({ options }) => (options.get(`user_${user.name}`) ?? user.password) !== user.password);
}

function isUnusual(className: string | null): boolean {
  return className !== null && !USUAL_CLASSES.includes(className);
}
