/**
 * Keeps logins working whose names or passwords are not ASCII, in a Kafka file that is saved in UTF-8. Kafka reads such
 * a file as Latin-1, but earlier releases read it as UTF-8, and their clients and controllers still send that.
 */
import { createPrivateKey } from 'node:crypto';
import { readReference } from '../../base/file-reference.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { type CertificateFiles, type ListenerSecurity, QUORATE, type SecurityConfig } from '../config.ts';

/** `security` is the result of reading the file as Kafka does, and `earlier` that of reading it as UTF-8. */
export function withUtf8Logins(security: SecurityConfig, earlier: SecurityConfig): SecurityConfig {
  const merged = (name: string, listener: ListenerSecurity): ListenerSecurity =>
    withBothLogins(withKeyPassword(listener, earlier.listeners[name]), earlier.listeners[name]);
  const all = Object.entries(security.listeners).map(([name, listener]) => [name, merged(name, listener)] as const);
  const main = merged(QUORATE, security.listeners.QUORATE);
  const client = withKeyPassword(security.client, earlier.client);
  return {
    ...security,
    listeners: { ...Object.fromEntries(all), QUORATE: main },
    client: {
      ...client,
      sasl: client.sasl?.mechanism === 'PLAIN' ? (earlier.client.sasl ?? client.sasl) : client.sasl,
    },
    superUsers: [...new Set([...security.superUsers, ...earlier.superUsers])],
  };
}

/** PLAIN accepts both readings of a password. A controller sends the one that controllers of all releases accept. */
function withBothLogins(listener: ListenerSecurity, earlier: ListenerSecurity | undefined): ListenerSecurity {
  const { sasl } = listener;
  const other = earlier?.sasl ?? null;
  if (sasl === null || other === null) return listener;
  const { controller } = sasl;
  const isPlain = controller?.mechanism === 'PLAIN';
  const users = [...sasl.users, ...(isPlain ? [controller] : []), ...other.users];
  const distinct = new Map(users.map(({ name, password }) => [JSON.stringify([name, password]), { name, password }]));
  return {
    ...listener,
    sasl: { ...sasl, users: [...distinct.values()], controller: isPlain ? other.controller : controller },
  };
}

/** Takes the earlier reading of the password if it opens the key. */
function withKeyPassword<T extends CertificateFiles>(files: T, earlier: CertificateFiles | undefined): T {
  const keyPassword = earlier?.keyPassword ?? null;
  if (keyPassword === null || keyPassword === files.keyPassword || files.keyFile === null) return files;
  const { path, text } = readReference(files.keyFile);
  try {
    createPrivateKey({ key: text ?? readUserFile(path ?? '', 'store'), passphrase: keyPassword });
    return { ...files, keyPassword };
  } catch {
    // The password is Kafka's. If that fails too, the start reports it.
    return files;
  }
}
