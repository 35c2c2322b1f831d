/** Draws the file of a secured controller. */
import type { SaslMechanism, SaslUser } from '../../../../src/base/sasl.ts';
import type { Quirks } from '../quirks.ts';
import { drawLogins, MECHANISM_LISTS, NODE_LOGIN, STALE_NODE_LOGIN } from './draw-logins.ts';
import { type Settings, STORE_TYPES, type Stores, type StoreType, TRUST_STORES } from './stores.ts';

export interface Listener {
  readonly name: string;
  readonly hasTls: boolean;
  /** Empty: it has no SASL. */
  readonly mechanisms: readonly SaslMechanism[];
}

export interface ControllerFile {
  readonly listeners: readonly Listener[];
  readonly storeType: StoreType;
  /** All but the node's id, ports and directory. */
  readonly settings: Settings;
  readonly jaasFile: string | null;
  /** The login of the nodes at the first listener. */
  readonly ofNodes: SaslUser | null;
}

/** The changes come from here, so every list of addresses has it. */
export const OPERATOR_ADDRESS = '127.0.0.9';
export const CLIENT_ADDRESSES = ['127.0.0.1', '127.0.0.2', '127.0.0.3'] as const;
/** Each is used once, to count how many connections it may hold. */
export const COUNTED_ADDRESSES = ['127.0.0.11', '127.0.0.12', '127.0.0.13'] as const;
/** Kafka counts a connection until a moment after its end. With a smaller limit, that could keep the next one out. */
export const SMALL_LIMIT = 5;

const PROTOCOLS = ['PLAINTEXT', 'SSL', 'SSL', 'SSL', 'SASL_PLAINTEXT', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;

export const MAPPING_RULES = [
  'DEFAULT',
  'RULE:^CN=([^,]*).*$/$1/',
  'RULE:^CN=([^,]*).*$/$1/L,DEFAULT',
  'RULE:^CN=([^,]*).*$/$1/U',
  'RULE:^CN=(.*)$/partner-$1/',
  'RULE:^CN=(.*?),OU=Apps.*$/$1/, DEFAULT',
  'RULE:^CN=(node)$/$1/,RULE:^.*OU=Admins.*$/admin/',
  'RULE:^CN=(?<user>[a-z]+).*$/$1/',
  'RULE:(?i)^cn=(node|bob).*$/$1/L',
];

/** Each with the values that people give it, for all listeners or for one. */
export const TLS_VALUES: Readonly<Record<string, readonly string[]>> = {
  'ssl.client.auth': ['required', 'required', 'required', 'required', 'none', 'none', 'requested'],
  'ssl.enabled.protocols': ['TLSv1.3', 'TLSv1.2', 'TLSv1.2,TLSv1.3'],
  'ssl.cipher.suites': [
    'TLS_AES_256_GCM_SHA384',
    'TLS_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384',
    'TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
  ],
};

export const SASL_VALUES: Readonly<Record<string, readonly string[]>> = {
  'sasl.server.max.receive.size': ['1024', '65536'],
  'connections.max.reauth.ms': ['3600000'],
};

/** No client reaches these limits, because Kafka would only make it wait. They show whether Quorate refuses the key. */
export const WIDE_LIMITS: Readonly<Record<string, readonly string[]>> = {
  'max.connections': ['1000'],
  'max.connection.creation.rate': ['10000'],
};

/** The operator, and the node under every rule. */
const STAFF = ['User:operator', 'User:node', 'User:CN=node', 'User:NODE', 'User:partner-node'];
const SUPER_USERS = [
  'User:admin;User:CN=admin',
  'User:admin;User:CN=admin',
  'User:admin',
  'User:CN=admin',
  ' User:admin ; User:CN=alice,OU=Apps,O=Example;',
  'User:admin,User:alice',
  'User:*',
];

export function drawFile(quirks: Quirks, stores: Stores): ControllerFile {
  const names = ['CONTROLLER', 'TOOLS', 'PARTNER'].slice(0, quirks.pick('listeners', [1, 2, 2, 3]));
  const protocols = names.map((name) => quirks.pick(`protocol of ${name}`, PROTOCOLS));
  const hasSasl = protocols.some((protocol) => protocol.startsWith('SASL'));
  const forAll = hasSasl ? quirks.pick('mechanisms', MECHANISM_LISTS) : [];
  const listeners = names.map((name, at): Listener => {
    const protocol = protocols[at] ?? '';
    const mechanisms = protocol.startsWith('SASL') && quirks.choose(`mechanisms of ${name}`, 2, MECHANISM_LISTS);
    return { name, hasTls: protocol.endsWith('SSL'), mechanisms: mechanisms === false ? [] : (mechanisms ?? forAll) };
  });
  const hasTls = listeners.some((listener) => listener.hasTls);
  const storeType = hasTls ? quirks.pick('stores', STORE_TYPES) : 'PEM';
  const ofNodes = drawNodeLogin(quirks, listeners);
  const sasl = hasSasl ? drawSasl(quirks, listeners, forAll, ofNodes) : { settings: {}, jaasFile: null };
  const settings = {
    'controller.listener.names': names.join(','),
    'listener.security.protocol.map': names.map((name, at) => `${name}:${protocols[at]}`).join(','),
    ...(hasTls && drawTls(quirks, listeners, stores, storeType)),
    ...sasl.settings,
    ...drawAuthorizer(quirks, listeners),
    ...(quirks.has('limits by address', 4) && drawAddressLimits(quirks, 'in the file')),
    ...drawValues(quirks, '', 10, { ...WIDE_LIMITS, 'connections.max.idle.ms': ['300000'] }),
    ...drawValues(quirks, prefixOf('CONTROLLER'), 20, WIDE_LIMITS),
  };
  return { listeners, storeType, settings, jaasFile: sasl.jaasFile, ofNodes };
}

export function prefixOf(listener: string): string {
  return `listener.name.${listener.toLowerCase()}.`;
}

export function withPrefix(prefix: string, settings: Settings): Settings {
  return Object.fromEntries(Object.entries(settings).map(([key, value]) => [prefix + key, value]));
}

export function drawAddressLimits(quirks: Quirks, where: string): Settings {
  const counted = COUNTED_ADDRESSES.map((address) => `${address}:${SMALL_LIMIT}`).join(',');
  const [max, overrides] = quirks.pick(`addresses ${where}`, [
    ['0', '127.0.0.1:1000'],
    ['0', '127.0.0.1:1000,127.0.0.2:1000'],
    ['0', 'localhost:1000, 127.0.0.3 : 1000'],
    ['0', '127.0.0.2:1000'],
    [null, '127.0.0.2:0'],
    [null, `127.0.0.3:0,${counted}`],
    [`${SMALL_LIMIT}`, '127.0.0.1:1000'],
  ]);
  return {
    ...(max !== null && { 'max.connections.per.ip': max }),
    'max.connections.per.ip.overrides': `${overrides},${OPERATOR_ADDRESS}:1000`,
  };
}

/** Each key is set in one of `oneIn` set-ups. */
function drawValues(
  quirks: Quirks,
  prefix: string,
  oneIn: number,
  values: Readonly<Record<string, readonly string[]>>,
): Settings {
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, choices]) => {
      const value = quirks.choose(prefix + key, oneIn, choices);
      return value === undefined ? [] : [[prefix + key, value]];
    }),
  );
}

function drawTls(quirks: Quirks, listeners: readonly Listener[], stores: Stores, type: StoreType): Settings {
  const withRoot = TRUST_STORES.filter((trusted) => trusted.startsWith('root'));
  const rules = { 'ssl.principal.mapping.rules': MAPPING_RULES };
  const settings = {
    ...stores.formatSettings(type),
    ...stores.keySettings('node', type),
    ...stores.trustSettings(quirks.pick('trusts', withRoot), type),
    'ssl.client.auth': 'required',
    ...drawValues(quirks, '', 6, TLS_VALUES),
    ...drawValues(quirks, '', 2, rules),
  };
  for (const [at, { name, hasTls }] of listeners.entries()) {
    if (!hasTls) continue;
    const prefix = prefixOf(name);
    const trusted = quirks.choose(`${name} trusts`, 3, at === 0 ? withRoot : TRUST_STORES);
    const keys = quirks.choose(`${name} presents`, 8, ['renewed-node']);
    Object.assign(
      settings,
      trusted && withPrefix(prefix, stores.trustSettings(trusted, type)),
      keys && withPrefix(prefix, stores.keySettings(keys, type)),
      drawValues(quirks, prefix, 5, TLS_VALUES),
      drawValues(quirks, prefix, 3, rules),
    );
  }
  return settings;
}

function drawNodeLogin(quirks: Quirks, [first]: readonly Listener[]): SaslUser | null {
  const mechanism = first?.mechanisms[0];
  if (mechanism === undefined) return null;
  return { mechanism, ...(quirks.has("stale password in the nodes' login", 12) ? STALE_NODE_LOGIN : NODE_LOGIN) };
}

function drawSasl(
  quirks: Quirks,
  listeners: readonly Listener[],
  forAll: readonly SaslMechanism[],
  ofNodes: SaslUser | null,
): Pick<ControllerFile, 'settings' | 'jaasFile'> {
  const settings: Record<string, string> = {
    'sasl.enabled.mechanisms': forAll.join(','),
    ...(ofNodes && { 'sasl.mechanism.controller.protocol': ofNodes.mechanism }),
    ...drawValues(quirks, '', 6, SASL_VALUES),
  };
  const sections = new Map<string, string>();
  for (const [at, { name, mechanisms }] of listeners.entries()) {
    if (mechanisms.length === 0) continue;
    const prefix = prefixOf(name);
    const logins = drawLogins(quirks, name, mechanisms, at === 0 ? ofNodes : null);
    Object.assign(settings, withPrefix(prefix, logins.settings), drawValues(quirks, prefix, 10, SASL_VALUES));
    if (mechanisms !== forAll) settings[`${prefix}sasl.enabled.mechanisms`] = mechanisms.join(',');
    if (logins.section === null) continue;
    const isOwn = sections.has('KafkaServer') || quirks.has(`own section of ${name}`, 2);
    sections.set(isOwn ? `${name.toLowerCase()}.KafkaServer` : 'KafkaServer', logins.section);
  }
  const jaasFile = [...sections].map(([name, modules]) => `${name} {\n${modules}\n};\n`).join('');
  return { settings, jaasFile: jaasFile === '' ? null : jaasFile };
}

function drawAuthorizer(quirks: Quirks, [first]: readonly Listener[]): Settings {
  const isOpen = first?.hasTls === false && first.mechanisms.length === 0;
  const anonymous = quirks.has('anonymous super user', 8) !== isOpen ? ['User:ANONYMOUS'] : [];
  const others =
    quirks.choose('odd super user', 16, ['user:admin', 'Group:alice', 'bob']) ??
    quirks.pick('super users', SUPER_USERS);
  const hasAuthorizer = !quirks.has('no authorizer', 6);
  if (!hasAuthorizer && quirks.has('no super users', 2)) return {};
  return {
    ...(hasAuthorizer && { 'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer' }),
    'super.users': [...STAFF, ...anonymous, others].join(';'),
    ...drawValues(quirks, '', 3, { 'allow.everyone.if.no.acl.found': ['true', 'true', 'TRUE', 'false'] }),
  };
}
