/** Reads the setup of a node from its files. What only Java can read is left out. */
import { readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { caught, QuorateError, systemCodeOf } from '../../../../base/error.ts';
import { readReference } from '../../../../base/file-reference.ts';
import { readUserFile } from '../../../../base/io/user-file.ts';
import { type Address, addressText, parseAddress } from '../../../../config/address.ts';
import { asksForCertificate, type CertificateFiles, type NodeConfig, QUORATE } from '../../../../config/config.ts';
import { ENVIRONMENT } from '../../../../config/environment/environment-source.ts';
import { workingDirectoryOf } from '../../../../config/host-environment.ts';
import {
  CONTROLLER_MECHANISM_KEY,
  interBrokerListener,
  MECHANISM_KEY,
  prefixOf,
  protocolOf,
} from '../../../../config/kafka/inter-broker-keys.ts';
import { readListenerStores } from '../../../../config/kafka/kafka-broker-login.ts';
import type { KafkaFile } from '../../../../config/kafka/kafka-file.ts';
import { openKafkaFile } from '../../../../config/kafka/kafka-input.ts';
import { OWN_PREFIX, PROTOCOLS } from '../../../../config/kafka/kafka-keys.ts';
import { listenerName } from '../../../../config/kafka/kafka-listeners.ts';
import {
  jaasKey,
  type Logins,
  loginUser,
  mechanismsKey,
  readLogins,
  serverSections,
} from '../../../../config/kafka/kafka-logins.ts';
import { readBrokerRules } from '../../../../config/kafka/mapping-rules/read-rules.ts';
import { quorateAddresses, securityAt } from '../../../../config/listeners.ts';
import { readConfigFile } from '../../../../config/load-config.ts';
import { listItems } from '../../../../config/plain-data.ts';
import { certificatesOf, PEM_CERTIFICATE } from '../../../../net/tls/read-certificates.ts';
import { trustedIn } from '../../../../net/tls/tls-context.ts';
import { readTlsFiles, type TlsMaterial } from '../../../../net/tls/tls-files.ts';
import { tlsMaterialInUse } from '../../../../net/tls/tls-source.ts';
import { type AccessRules, Principals } from '../../../../server/access/principals.ts';
import type { ConfiguredNode } from '../../../configured-node.ts';
import { controllerSettings } from '../../description/node-settings.ts';
import { kafkaHomeOf } from '../installation.ts';
import type { ListenerSetup, NodeSetup, Stores, Values } from './node-setup.ts';

const DEFAULT_MECHANISM = 'GSSAPI';
const NO_ROLES: AccessRules['roles'] = { controller: [], broker: [], admin: [], readOnly: [] };

type Unnamed = Omit<ListenerSetup, 'principal'>;

export function readSetup(node: ConfiguredNode, wallMs: number): NodeSetup {
  const { controller, broker, around } = node;
  const file = kafkaFileOf(node);
  const home = kafkaHomeOf(around.environment, broker !== null, workingDirectoryOf(around));
  return {
    isClosedByDefault: true,
    nodeId: node.nodeId,
    roles: [broker && 'broker', controller && 'controller'].filter(Boolean).join(),
    written: writtenValues(file, controller),
    values: Object.fromEntries(file?.written().map(({ key, value }) => [key, file.value(key) ?? value.trim()]) ?? []),
    metadataDir: withoutLinks(controller === null ? broker.dirs[0] : controller.dir),
    logDirs: broker?.logDirs.map(withoutLinks) ?? [],
    backupDir: controller?.backup.dir ?? null,
    jars: home === null ? null : ifPresent(() => readdirSync(join(home, 'libs'))),
    http: (controller ?? broker).http,
    controllers: controller === null ? broker.controllers.map(addressText) : otherControllers(controller),
    listeners: [
      ...(controller === null ? [] : controllerListeners(controller, wallMs)),
      ...(file === null ? [] : brokerListeners(node, file, wallMs)),
    ],
    superUsers: file === null ? (controller?.security.superUsers ?? []) : superUsersIn(file),
  };
}

function kafkaFileOf({ file: name, around, broker, controller }: ConfiguredNode): KafkaFile | null {
  if (broker === null && controller?.kafkaConfigs === undefined) return null;
  return openKafkaFile({ name, ...(name === ENVIRONMENT ? { text: null } : readConfigFile(name)) }, around);
}

function writtenValues(file: KafkaFile | null, controller: NodeConfig | null): Values {
  if (file !== null) return Object.fromEntries(file.written().map(({ key, value }) => [key, value.trim()]));
  const settings = controller === null ? [] : controllerSettings(controller).shown;
  return Object.fromEntries(settings.map(({ name, value }) => [OWN_PREFIX + name, value]));
}

function superUsersIn(file: KafkaFile): readonly string[] {
  return listItems(file.value('super.users') ?? '', ';');
}

function otherControllers({ controllers, bootstrapServers, nodeId }: NodeConfig): readonly string[] {
  const listed = controllers.flatMap(({ id, endpoints }) => (id === nodeId ? [] : quorateAddresses(endpoints)));
  return [...listed, ...bootstrapServers.map(addressText)];
}

function controllerListeners(config: NodeConfig, wallMs: number): readonly ListenerSetup[] {
  return config.ports.map(({ names, host, port, security }) => {
    const { protocol, sasl } = security;
    const name = names.find((each) => each !== QUORATE) ?? QUORATE;
    const user = sasl?.controller ?? null;
    const mechanism = user?.mechanism ?? sasl?.java?.ofNodes ?? null;
    const listener: Unnamed = {
      name,
      serves: names.includes(QUORATE) || names.includes(config.kafkaListenerName) ? 'controllers' : 'clients',
      bound: { host, port },
      advertised: config.endpoints.find((endpoint) => names.includes(endpoint.name)) ?? null,
      protocol: `${sasl === null ? '' : 'SASL_'}${protocol === 'plaintext' ? 'PLAINTEXT' : 'SSL'}`,
      needsCertificate: asksForCertificate(security),
      ...readStores(protocol === 'plaintext' ? null : security, wallMs),
      faultyKeys: [],
      mechanisms: [...(sasl?.mechanisms ?? []), ...(sasl?.java?.mechanisms ?? [])],
      users: sasl?.users ?? [],
      login: mechanism === null ? null : { mechanism, user },
    };
    return { ...listener, principal: principalAt(listener, securityAt(config.security, names)) };
  });
}

function brokerListeners(node: ConfiguredNode, file: KafkaFile, wallMs: number): readonly ListenerSetup[] {
  const read = (name: string, bound: Address | null, serves: ListenerSetup['serves']): ListenerSetup => {
    const valueOfKey = (key: string): string | null => file.value(prefixOf(name) + key) ?? file.value(key);
    const protocol = PROTOCOLS.find((known) => known === protocolOf(file, name)) ?? 'PLAINTEXT';
    const clientAuth =
      protocol === 'SSL' ? valueOfKey('ssl.client.auth') : file.value(`${prefixOf(name)}ssl.client.auth`);
    const files = readListenerStores(file, name, workingDirectoryOf(node.around));
    const listener: Unnamed = {
      ...{ name, serves, bound, protocol },
      advertised: file.isSet('advertised.listeners') ? advertisedAddress(file, name) : bound,
      needsCertificate: files !== null && clientAuth?.toLowerCase() === 'required',
      ...readStores(files, wallMs),
      faultyKeys: [
        ...(files === null ? [] : mistypedStores(files, valueOfKey)),
        ...(bound !== null && protocol.startsWith('SASL') ? missingModules(file, name) : []),
      ],
      ...(protocol.startsWith('SASL') ? readSasl(file, name, serves) : { mechanisms: [], users: [], login: null }),
    };
    // Only Java knows what a builder does. And only the controllers know whom they ask for a certificate.
    const principalRules = readBrokerRules(file, name);
    if (principalRules === null || valueOfKey('principal.builder.class') !== null || bound === null)
      return { ...listener, principal: null };
    const rules = { roles: NO_ROLES, principalRules, superUsers: superUsersIn(file), isKafkaFile: true };
    return { ...listener, principal: principalAt(listener, rules) };
  };
  const own = (node.broker?.listeners ?? []).map(({ name, ...bound }) =>
    read(name, bound, name === interBrokerListener(file) ? 'brokers' : 'clients'),
  );
  const dialled = node.controller === null ? file.controllerListeners.slice(0, 1) : [];
  return [...own, ...dialled.map((name) => read(name, null, 'controllers'))];
}

function advertisedAddress(file: KafkaFile, name: string): Address | null {
  const item = file.list('advertised.listeners').find((each) => listenerName(each) === name);
  return parseAddress(item?.replace(/^.*:\/\//, '') ?? '');
}

function readSasl(
  file: KafkaFile,
  name: string,
  serves: ListenerSetup['serves'],
): Pick<ListenerSetup, 'mechanisms' | 'users' | 'login'> {
  const loginsOf = (mechanism: string): Logins =>
    readLogins(file, jaasKey(name, mechanism), serverSections(name)) ?? { modules: [], section: null };
  const enabled = file.list(mechanismsKey(file, name));
  const mechanism = file.value(serves === 'brokers' ? MECHANISM_KEY : CONTROLLER_MECHANISM_KEY) ?? DEFAULT_MECHANISM;
  const options = loginsOf('PLAIN').modules.flatMap((module) => [...module.options]);
  return {
    mechanisms: enabled.length === 0 ? [DEFAULT_MECHANISM] : enabled,
    users: options.flatMap(([key, password]) =>
      key.startsWith('user_') ? [{ name: key.slice('user_'.length), password }] : [],
    ),
    login: serves === 'clients' ? null : { mechanism, user: loginUser(loginsOf(mechanism)) },
  };
}

function principalAt(
  { serves, protocol, login, needsCertificate, tls }: Unnamed,
  rules: AccessRules,
): ListenerSetup['principal'] {
  if (serves === 'clients') return null;
  const principals = new Principals(rules);
  const shown = ({ name, subject, isSuper }: ReturnType<Principals['named']>): ListenerSetup['principal'] => ({
    name: name ?? subject,
    isSuper,
  });
  if (protocol.startsWith('SASL')) return login?.user ? shown(principals.named(`User:${login.user.name}`)) : null;
  if (!needsCertificate) return shown(principals.named('User:ANONYMOUS'));
  const [own] = certificatesOf(tls?.own ?? '');
  return own === undefined ? null : shown(principals.of(own));
}

/** Quorate recognises PEM by its content. Kafka needs the type, in capital letters. */
function mistypedStores(files: CertificateFiles, valueOfKey: (key: string) => string | null): readonly string[] {
  return Object.entries({ 'ssl.keystore.type': files.certificateFile, 'ssl.truststore.type': files.caFile }).flatMap(
    ([key, file]) => {
      const path = file && readReference(file).path;
      const text = path === null ? null : ifPresent(() => readUserFile(path, 'store').toString('latin1'));
      return text === null || text.includes('-----BEGIN ') === (valueOfKey(key) === 'PEM') ? [] : [key];
    },
  );
}

function missingModules(file: KafkaFile, name: string): readonly string[] {
  const keys = file.list(mechanismsKey(file, name)).map((mechanism) => jaasKey(name, mechanism));
  return keys.filter((key) => !file.isSet(key) && readLogins(file, key, serverSections(name))?.modules.length === 0);
}

function readStores(files: CertificateFiles | null, wallMs: number): Pick<ListenerSetup, 'tls' | 'tlsProblem'> {
  if (files === null) return { tls: null, tlsProblem: null };
  const read = caught(() => readTlsFiles(files, wallMs));
  if (read instanceof QuorateError) return { tls: null, tlsProblem: read.message };
  return { tls: storesOf(files, read), tlsProblem: null };
}

/** A running node may have reloaded its stores since its start, or refused their new content. */
export function withStoresInUse(setup: NodeSetup): NodeSetup {
  const inUse = (atStart: Stores): Stores => {
    const material = caught(() => tlsMaterialInUse(atStart.files));
    // The check of the new setup reports files that cannot be read.
    return material instanceof QuorateError ? atStart : storesOf(atStart.files, material);
  };
  return { ...setup, listeners: setup.listeners.map((one) => ({ ...one, tls: one.tls && inUse(one.tls) })) };
}

function storesOf(files: CertificateFiles, { context }: TlsMaterial): Stores {
  const certificatesIn = (text: string): string => (text.match(PEM_CERTIFICATE) ?? []).join('\n');
  return {
    files,
    context,
    own: certificatesIn(context.cert ?? ''),
    trusted: certificatesIn(trustedIn(context) || rootCertificates.join()),
  };
}

/** At a first start, the directory may not exist yet. */
function withoutLinks(dir: string): string {
  return ifPresent(() => realpathSync(dir)) ?? join(withoutLinks(dirname(dir)), basename(dir));
}

function ifPresent<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
