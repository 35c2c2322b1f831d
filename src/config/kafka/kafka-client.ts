/**
 * Reads the file that Kafka's tools take with `--command-config`: the TLS settings and the login of a client. Where
 * Java's keys are missing, those of librdkafka count.
 */

import { messageOf, QuorateError } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { type ClientLogin, isSaslMechanism, SASL_MECHANISMS } from '../../base/sasl.ts';
import type { CertificateFiles } from '../config.ts';
import { configError, shown } from '../config-problem.ts';
import type { Environment } from '../environment/placeholders.ts';
import { fileText } from '../file-text.ts';
import { withPaths } from '../listeners.ts';
import { findStores } from './kafka-directories.ts';
import { KafkaFile } from './kafka-file.ts';
import { PROTOCOLS } from './kafka-keys.ts';
import { mechanismText, readLogins, requireUser } from './kafka-logins.ts';
import { readHostCheck, readStores } from './kafka-stores.ts';
import { javaLoginIn, KERBEROS, logsInByJava, missingModuleText } from './login-classes.ts';
import { readProperties } from './properties-text.ts';

/** A file with one of these keys is not a Java client's. */
const LIBRDKAFKA_KEYS = ['ssl.ca.location', 'ssl.certificate.location', 'sasl.mechanisms', 'sasl.username'];

export interface KafkaClient {
  /** null: plain text. */
  readonly tls: (CertificateFiles & { readonly checkHostName?: boolean }) | null;
  /** null: no login. */
  readonly sasl: ClientLogin | null;
}

/** Throws INVALID_ARGUMENT. The message shows no passwords. */
export function readKafkaClient(path: string, environment: Environment): KafkaClient {
  let bytes: Uint8Array;
  try {
    bytes = readUserFile(path, 'config');
  } catch (thrown) {
    throw new QuorateError('INVALID_ARGUMENT', `cannot read ${path}: ${messageOf(thrown)}`);
  }
  const properties = readProperties(fileText(bytes, 'latin1') ?? '').map((each) => ({ ...each, variable: null }));
  const file = new KafkaFile(path, properties, environment, { mayStartJava: true });
  findStores(file, process.cwd());
  const protocol = (file.value('security.protocol') ?? 'PLAINTEXT').toUpperCase();
  if (!PROTOCOLS.includes(protocol))
    file.refuse('security.protocol', `is ${shown(protocol)}; allowed: ${PROTOCOLS.join(', ')}`);
  const client = {
    tls: protocol.endsWith('SSL') ? certificates(file, process.cwd()) : null,
    sasl: protocol.startsWith('SASL') ? login(file) : null,
  };
  if (file.problems.length > 0) throw configError(file.source(), file.problems);
  return client;
}

function certificates(file: KafkaFile, base: string): KafkaClient['tls'] {
  const { certificateFile, keyFile, keyPassword, caFile, java } = readStores(file);
  const authorities = file.value('ssl.ca.location');
  const files = {
    certificateFile: certificateFile ?? file.value('ssl.certificate.location'),
    keyFile: keyFile ?? file.value('ssl.key.location'),
    keyPassword,
    // With `probe`, librdkafka trusts the system's authorities, as this client does without a file.
    caFile: caFile ?? (authorities === 'probe' ? null : authorities),
  };
  // librdkafka has OpenSSL's rules, and its own names for cipher suites.
  const isForJava = !LIBRDKAFKA_KEYS.some((key) => file.isSet(key));
  return { ...withPaths(files, base), checkHostName: readHostCheck(file).checkHostName, ...(isForJava && { java }) };
}

function login(file: KafkaFile): ClientLogin | null {
  const mechanismKey =
    !file.isSet('sasl.mechanism') && file.isSet('sasl.mechanisms') ? 'sasl.mechanisms' : 'sasl.mechanism';
  const mechanism = file.value(mechanismKey) ?? KERBEROS;
  const key = 'sasl.jaas.config';
  if (isSaslMechanism(mechanism) && !file.isSet(key) && (file.isSet('sasl.username') || file.isSet('sasl.password'))) {
    const [name, password] = [file.value('sasl.username'), file.value('sasl.password')];
    if (name !== null && password !== null) return { mechanism, name, password };
    file.refuse(
      name === null ? 'sasl.username' : 'sasl.password',
      'is missing; authentication needs both a user and a password',
    );
    return null;
  }
  const logins = readLogins(file, key, ['KafkaClient']);
  if (logins === null) return null;
  if (logins.modules.some(({ options }) => options.get('tokenauth') === 'true')) {
    const why = 'has tokenauth="true", but controllers accept delegation tokens only from Kafka\'s clients';
    file.refuse(key, `${why}; allowed: a user with a password`);
    return null;
  }
  if (logsInByJava(file, null, mechanism, logins)) return javaLoginIn(file, null, mechanism);
  if (!isSaslMechanism(mechanism)) {
    const what = `${mechanismText(file.value(mechanismKey))}, but ${key} ${missingModuleText(mechanism)}`;
    file.refuse(mechanismKey, `${what}; or else one of ${SASL_MECHANISMS.join(', ')} here`);
    return null;
  }
  const found = requireUser(file, key, logins);
  return found === null ? null : { mechanism, ...found };
}
