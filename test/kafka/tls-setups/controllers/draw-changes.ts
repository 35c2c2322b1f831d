/** Draws what an operator stores in the metadata of a running controller: ACLs, configs and passwords. */
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  CLUSTER_RESOURCE,
} from '../../../../src/metadata/security/security-records.ts';
import type { KafkaRequest } from '../../real/authorization/requests.ts';
import type { Quirks } from '../quirks.ts';
import {
  type ControllerFile,
  drawAddressLimits,
  type Listener,
  MAPPING_RULES,
  prefixOf,
  SASL_VALUES,
  TLS_VALUES,
  WIDE_LIMITS,
  withPrefix,
} from './draw-file.ts';
import { drawModule, MECHANISM_LISTS } from './draw-logins.ts';
import { KEY_STORES, type Settings, type Stores, TRUST_STORES } from './stores.ts';

export const NODE_ID = 1;
const BROKER_RESOURCE = 4;
const [SET, DELETE] = [0, 1];
const SCRAM_SHA_256 = 1;

export interface Change extends KafkaRequest {
  readonly text: string;
  /** Under these, a refusal is counted. */
  readonly keys: readonly string[];
  /** The configs that it sets for the node's id. null deletes one. */
  readonly ofNode?: Readonly<Record<string, string | null>>;
}

const PRINCIPALS = [
  ...['*', '*', 'ANONYMOUS', 'alice', 'alice', 'bob', 'admin', 'ALICE', 'partner-admin'],
  ...['CN=admin', 'CN=alice,OU=Apps,O=Example', 'CN=Bob, OU=Admins, O=Example'],
].map((name) => `User:${name}`);
const HOSTS = ['*', '*', '*', '*', '127.0.0.1', '127.0.0.2', '127.0.0.2', 'localhost', '127.0.0.2/31'];
const OPERATIONS = ['ALL', 'ALL', 'DESCRIBE', 'ALTER', 'CREATE', 'CLUSTER_ACTION', 'ALTER_CONFIGS'] as const;
const CLUSTER = ['CLUSTER', 'LITERAL', CLUSTER_RESOURCE] as const;
const TOPICS = [
  ['TOPIC', 'LITERAL', '*'],
  ['TOPIC', 'LITERAL', 'new'],
  ['TOPIC', 'PREFIXED', 'ne'],
] as const;

export function drawAcls(quirks: Quirks, { settings }: ControllerFile): readonly Change[] {
  if (!('authorizer.class.name' in settings)) return [];
  const silent = quirks.unlisted();
  return Array.from({ length: quirks.pick('ACLs', [0, 2, 4, 8]) }, (_, at): Change => {
    const [type, pattern, resourceName] = silent.choose(`topic ${at}`, 4, TOPICS) ?? CLUSTER;
    const permission = silent.pick(`permission ${at}`, ['ALLOW', 'ALLOW', 'DENY']);
    const operation = silent.pick(`operation ${at}`, OPERATIONS);
    const [principal, host] = [silent.pick(`principal ${at}`, PRINCIPALS), silent.pick(`host ${at}`, HOSTS)];
    const acl = {
      resourceType: ACL_RESOURCE_TYPES[type],
      resourceName,
      resourcePatternType: ACL_PATTERN_TYPES[pattern],
      principal,
      host,
      operation: ACL_OPERATIONS[operation],
      permissionType: ACL_PERMISSION_TYPES[permission],
    };
    const text = `${permission} ${operation} on ${type} ${pattern} ${resourceName} for ${principal} at ${host}`;
    return { api: 'CreateAcls', body: { creations: [acl] }, text, keys: ['an ACL'] };
  });
}

export function drawStored(quirks: Quirks, file: ControllerFile, stores: Stores): readonly Change[] {
  const silent = quirks.unlisted();
  const changes = Array.from({ length: quirks.pick('stored changes', [0, 1, 1, 2, 3]) }, (_, at) => {
    const listener = silent.pick(`listener ${at}`, file.listeners);
    const settings = drawConfigs(silent, `of change ${at}`, listener, file, stores);
    const resourceName = silent.has(`default ${at}`, 'max.connections.per.ip' in settings ? 2 : 6) ? '' : `${NODE_ID}`;
    const stored = configChange(resourceName, SET, settings);
    return silent.has(`undo ${at}`, 6) ? [stored, configChange(resourceName, DELETE, settings)] : [stored];
  });
  const hasScram = file.listeners.some(({ mechanisms }) => mechanisms.includes('SCRAM-SHA-256'));
  const removed = hasScram ? quirks.choose('removed user', 4, ['admin', 'alice']) : undefined;
  if (removed === undefined) return changes.flat();
  const body = { deletions: [{ name: removed, mechanism: SCRAM_SHA_256 }], upsertions: [] };
  return [...changes.flat(), { api: 'AlterUserScramCredentials', body, text: `remove ${removed}`, keys: ['a user'] }];
}

function drawConfigs(
  quirks: Quirks,
  where: string,
  { name, hasTls, mechanisms }: Listener,
  { storeType }: ControllerFile,
  stores: Stores,
): Settings {
  const prefix = quirks.has(`no prefix ${where}`, 8) ? '' : prefixOf(name);
  const oneOf = (values: Readonly<Record<string, readonly string[]>>): Settings => {
    const [key, choices] = quirks.pick(`key ${where}`, Object.entries(values));
    return { [prefix + key]: quirks.pick(`value ${where}`, choices) };
  };
  const trustStore = (): Settings =>
    withPrefix(prefix, stores.trustSettings(quirks.pick(`store ${where}`, TRUST_STORES), storeType));
  const ofTls = [
    trustStore,
    trustStore,
    trustStore,
    () => withPrefix(prefix, stores.keySettings(quirks.pick(`store ${where}`, KEY_STORES), storeType)),
    () => oneOf({ ...TLS_VALUES, 'ssl.principal.mapping.rules': MAPPING_RULES }),
  ];
  const ofSasl = [
    () => oneOf({ 'plain.sasl.jaas.config': [drawModule(quirks, where, 'PLAIN', null)] }),
    () => oneOf({ ...SASL_VALUES, 'sasl.enabled.mechanisms': MECHANISM_LISTS.map((list) => list.join(',')) }),
  ];
  const ofAll = [
    () => drawAddressLimits(quirks, where),
    () => drawAddressLimits(quirks, where),
    () => oneOf({ ...WIDE_LIMITS, 'max.connections.per.ip': ['0', '1000'] }),
  ];
  return quirks.pick(`kind ${where}`, [...ofAll, ...(hasTls ? ofTls : []), ...(mechanisms.length > 0 ? ofSasl : [])])();
}

function configChange(resourceName: string, configOperation: number, settings: Settings): Change {
  const configs = Object.entries(settings).map(([name, value]) => ({
    name,
    configOperation,
    value: configOperation === SET ? value : null,
  }));
  const words = configs.map(({ name, value }) => (value === null ? `no ${name}` : `${name}=${shortened(value)}`));
  return {
    api: 'IncrementalAlterConfigs',
    body: { resources: [{ resourceType: BROKER_RESOURCE, resourceName, configs }], validateOnly: false },
    text: `for ${resourceName === '' ? 'all nodes' : 'the node'}: ${words.join(' and ')}`,
    keys: Object.keys(settings),
    ...(resourceName !== '' && { ofNode: Object.fromEntries(configs.map(({ name, value }) => [name, value])) }),
  };
}

function shortened(value: string): string {
  return value.startsWith('-----') ? '(PEM)' : value.replace(/\w{100,}/, '…').replaceAll('\n', '\\n');
}
