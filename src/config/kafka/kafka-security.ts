/**
 * Reads from a Kafka .properties file how the listeners of its controller are protected, in the shape of cluster.yaml.
 * Names and rules are Kafka's.
 */

import { asksForCertificate, type ListenerSecurity, QUORATE, type SaslConfig, type SecurityConfig } from '../config.ts';
import { shown } from '../config-problem.ts';
import { listItems } from '../plain-data.ts';
import { readAccessPlugins } from './access-plugins.ts';
import type { KafkaFile } from './kafka-file.ts';
import { AUTHORIZER_KEY, PROTOCOLS, type SslKey } from './kafka-keys.ts';
import { readSasl } from './kafka-sasl.ts';
import { readHostCheck, readStores } from './kafka-stores.ts';
import { readOtherRules, readVoterRules, rulesKeyOf } from './mapping-rules/read-rules.ts';
import { type ListenerProtocols, rejectRefusedKeys } from './refusals/refused-keys.ts';

const OPEN: ListenerSecurity = {
  protocol: 'plaintext',
  certificateFile: null,
  keyFile: null,
  keyPassword: null,
  caFile: null,
  checkHostName: true,
  sasl: null,
};

const ALL_USERS = ['User:*'];
/** The principal of clients that have not authenticated. */
const ANONYMOUS = 'User:ANONYMOUS';

/** The section `security`; null: all listeners are open. Without a listener QUORATE, the first one becomes it. */
export function readKafkaSecurity(file: KafkaFile, protocols: ListenerProtocols): object | null {
  rejectRefusedKeys(file, protocols);
  const plugins = readAccessPlugins(file, protocols);
  const byAcls = file.value(AUTHORIZER_KEY) !== null;
  if (!byAcls && plugins === null && [...protocols.values()].every((protocol) => protocol === 'PLAINTEXT')) return null;
  const main = protocols.has(QUORATE) ? QUORATE : [...protocols.keys()][0];
  const listeners: Record<string, ListenerSecurity> = {};
  for (const [name, protocol] of protocols) {
    const as = name === main ? QUORATE : name;
    const hasTls = protocol === 'SSL' || protocol === 'SASL_SSL';
    const hasSasl = protocol.startsWith('SASL');
    const transport = hasTls ? listenerSecurity(file, name, as, hasSasl) : OPEN;
    file.setBy(`security.listeners.${as}.protocol`, MAP);
    listeners[as] = hasSasl ? withSasl(transport, readSasl(file, name, as)) : transport;
  }
  const all = Object.values(listeners);
  const isMutual = all.some(({ protocol }) => protocol === 'mtls');
  const hasSasl = all.some(({ sasl }) => sasl !== null);
  for (const path of ['security.roles.controller', 'security.superUsers']) file.setBy(path, 'super.users');
  const rules = isMutual ? readMappingRules(file, main ?? QUORATE, listeners) : { principalRules: [] };
  file.setBy('security.authorizer', AUTHORIZER_KEY);
  file.setBy('security.allowEveryoneIfNoAclFound', 'allow.everyone.if.no.acl.found');
  // Separated by semicolons, because subjects have commas.
  const supers = listItems(file.value('super.users') ?? '', ';');
  const allowsIfNoAcl = byAcls && (file.switch('allow.everyone.if.no.acl.found') ?? false);
  if (byAcls && plugins === null && !isMutual && !hasSasl && !allowsIfNoAcl && !supers.includes(ANONYMOUS))
    file.warn(
      AUTHORIZER_KEY,
      `uses ACLs, but this listener does not authenticate clients: brokers and admins are all ${ANONYMOUS}, who may do nothing until an ACL allows it; add ${ANONYMOUS} to super.users, or authenticate clients`,
    );
  if (!byAcls && plugins === null && isMutual && !hasSasl && supers.length > 0) {
    const what = `is set without ${AUTHORIZER_KEY}: Kafka then allows every trusted certificate, but Quorate allows only these principals`;
    file.warn('super.users', `${what}; list all nodes and admins, or remove the key`);
  }
  return {
    listeners,
    client: shownByTools(listeners[QUORATE]),
    superUsers: isMutual || byAcls ? supers : [],
    ...rules,
    authorizer: byAcls ? 'acls' : 'roles',
    allowEveryoneIfNoAclFound: allowsIfNoAcl,
    ...(plugins && { plugins }),
    // Without an authorizer, Kafka allows authenticated clients everything.
    ...(!byAcls && (hasSasl || (isMutual && supers.length === 0))
      ? { roles: { controller: ALL_USERS, broker: ALL_USERS, admin: ALL_USERS } }
      : {}),
  };
}

/** `main`: the file's name for the listener that `listeners` has as QUORATE. */
function readMappingRules(
  file: KafkaFile,
  main: string,
  listeners: Readonly<Record<string, ListenerSecurity>>,
): Pick<SecurityConfig, 'principalRules' | 'rulesByListener'> {
  const mainKey = rulesKeyOf(file, main);
  const principalRules = readVoterRules(file, main);
  for (const index of principalRules.keys()) file.setBy(`security.principalRules[${index}].subject`, mainKey);
  const others = Object.keys(listeners).filter(
    (name) => name !== QUORATE && listeners[name]?.protocol === 'mtls' && rulesKeyOf(file, name) !== mainKey,
  );
  if (others.length === 0) return { principalRules };
  for (const name of others) file.setBy(`security.rulesByListener.${name}`, rulesKeyOf(file, name));
  return {
    principalRules,
    rulesByListener: Object.fromEntries(others.map((name) => [name, readOtherRules(file, name)])),
  };
}

/** In Kafka, a required certificate does not replace the login, and does not name the client. With `mtls` it would. */
function withSasl(transport: ListenerSecurity, sasl: SaslConfig | null): ListenerSecurity {
  if (transport.protocol !== 'mtls') return { ...transport, sasl };
  return { ...transport, protocol: 'tls', sasl: sasl && { ...sasl, needsCertificate: true } };
}

/** Tools that use the file of a controller authenticate like the controller. */
function shownByTools(listener: ListenerSecurity | undefined): object {
  const sasl = listener?.sasl?.controller ?? null;
  if (listener === undefined || !asksForCertificate(listener)) return { sasl };
  const { certificateFile, keyFile, keyPassword } = listener;
  return { certificateFile, keyFile, keyPassword, sasl };
}

const MAP = 'listener.security.protocol.map';

export function readProtocols(file: KafkaFile, listenerNames: readonly string[]): ListenerProtocols {
  const declared = new Map(
    file.list(MAP).map((mapping) => {
      const [name = '', protocol = ''] = mapping.split(':').map((part) => part.trim().toUpperCase());
      return [name, protocol] as const;
    }),
  );
  const isOpen = [...declared.values()].every((protocol) => protocol === 'PLAINTEXT');
  return new Map(
    listenerNames.map((name) => {
      const protocol = declared.get(name) ?? (PROTOCOLS.includes(name) ? name : 'PLAINTEXT');
      if (!isOpen && !declared.has(name)) file.warn(MAP, `does not name ${name}, so its protocol is ${protocol}`);
      if (PROTOCOLS.includes(protocol)) return [name, protocol];
      const allowed = PROTOCOLS.map((each) => `${name}:${each}`).join(', ');
      file.refuse(MAP, `${shown(`${name}:${protocol}`)} is not available; allowed: ${allowed}`);
      return [name, 'PLAINTEXT'];
    }),
  );
}

/** The key for this listener if it is set, or else the key for all listeners. */
function written(file: KafkaFile, name: string, key: SslKey): string {
  const own = `listener.name.${name.toLowerCase()}.${key}`;
  // An empty list lifts the restriction for this listener.
  const isList = key === 'ssl.enabled.protocols' || key === 'ssl.cipher.suites';
  return (isList ? file.has(own) : file.isSet(own)) ? own : key;
}

/**
 * `as`: its name in the configuration. `hasSasl`: clients use passwords. Then only the listener's own key can require
 * certificates.
 */
function listenerSecurity(file: KafkaFile, name: string, as: string, hasSasl: boolean): ListenerSecurity {
  const keyOf = (key: SslKey): string => written(file, name, key);
  const clientAuthKey = keyOf('ssl.client.auth');
  const clientAuth = file.value(clientAuthKey) ?? 'none';
  const usesClientAuth = !hasSasl || clientAuthKey !== 'ssl.client.auth';
  const protocol = usesClientAuth ? readProtocol(file, clientAuthKey, hasSasl) : 'tls';
  if (protocol === null) {
    const own = `listener.name.${name.toLowerCase()}.ssl.client.auth`;
    const where = clientAuthKey === own ? '' : `, here or in ${own}`;
    const allowed = `required (only clients with a certificate) or none${where}`;
    file.refuse(clientAuthKey, `is ${shown(clientAuth)}; allowed: ${allowed}`);
  }
  const at = `security.listeners.${as}.`;
  file.setBy(`${at}keyPassword`, keyOf('ssl.key.password'));
  const { java, ...files } = readStores(file, keyOf);
  for (const [name, key] of Object.entries(java.keys)) file.setBy(`${at}${name in files ? '' : 'java.'}${name}`, key);
  file.setBy(`${at}java.protocol`, keyOf('ssl.protocol'));
  file.setBy(`${at}java.requestsCertificate`, clientAuthKey);
  const requestsCertificate = usesClientAuth && clientAuth.toLowerCase() === 'requested';
  const { key: hostCheckKey, checkHostName } = readHostCheck(file, `listener.name.${name.toLowerCase()}.`);
  file.setBy(`${at}checkHostName`, hostCheckKey);
  return { protocol: protocol ?? 'tls', ...files, java: { ...java, requestsCertificate }, checkHostName, sasl: null };
}

function readProtocol(file: KafkaFile, key: string, hasSasl: boolean): 'tls' | 'mtls' | null {
  const clientAuth = file.value(key)?.toLowerCase() ?? 'none';
  if (clientAuth === 'required') return 'mtls';
  if (clientAuth === 'none') return 'tls';
  // An optional certificate only names the client, and with a login or without an authorizer that decides nothing.
  if (clientAuth !== 'requested' || (file.isSet(AUTHORIZER_KEY) && !hasSasl)) return null;
  file.warn(key, 'is requested, so clients need no certificate; to admit only clients with one, use required');
  return 'tls';
}
