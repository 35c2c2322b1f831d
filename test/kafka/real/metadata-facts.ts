/** The metadata of a cluster as sorted lines, from Kafka's metadata shell and from Quorate's queries. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { succeeded } from '../../../src/base/error.ts';
import type { AdminClient } from '../../../src/client/admin-client.ts';
import { kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { metadataVersionName } from '../../../src/metadata/metadata-versions.ts';

const PARTITION = [
  ...(['replicas', 'directories', 'isr', 'removingReplicas', 'addingReplicas', 'elr', 'lastKnownElr'] as const),
  ...(['leader', 'leaderRecoveryState', 'leaderEpoch', 'partitionEpoch'] as const),
];
const ACL = [
  'resourceType',
  'resourceName',
  'patternType',
  'principal',
  'host',
  'operation',
  'permissionType',
] as const;
const BROKER = ['epoch', 'incarnationId', 'host', 'port', 'fenced', 'inControlledShutdown', 'directories'] as const;
/** Quorate keeps an ISR as a set. */
const SETS: readonly string[] = ['isr', 'elr', 'lastKnownElr'];

/** What `kafka-metadata-shell --snapshot FILE tree /image` shows. */
export async function factsOfShell(version: string, snapshot: string): Promise<readonly string[]> {
  const classPath = await kafkaClassPath(version, undefined, ['kafka-shell']);
  const line = ['-cp', classPath, 'org.apache.kafka.shell.MetadataShell', '--snapshot', snapshot, 'tree', '/image'];
  const { stdout } = await promisify(execFile)('java', line, { maxBuffer: 2 ** 28 });
  const path: string[] = [];
  const facts: string[] = [];
  for (const text of stdout.split('\n').filter((each) => each.trim() !== '')) {
    path.length = Math.min(path.length, text.search(/\S/) / 2);
    if (text.endsWith(':')) path.push(text.trim().slice(0, -1));
    else facts.push(...factsAt(path, text.trim()));
  }
  return facts.sort();
}

function factsAt([table = '', first = '', second = '', third = '']: readonly string[], text: string): string[] {
  const field = (name: string): unknown => {
    const [, list, single] = must(
      new RegExp(`\\b${name}=(?:\\[([^\\]]*)\\]|'?([^,')\\]]*))`).exec(text),
      `${name} in ${text}`,
    );
    return single ?? list?.split(', ').filter(Boolean);
  };
  if (table === 'topics' && first === 'byName' && third === 'id') return [`topic ${second} ${text}`];
  if (table === 'topics' && first === 'byName' && third !== 'name')
    return [`partition ${second} ${third} ${fields(PARTITION, field)}`];
  if (table === 'cluster' && first === 'brokers') return [`broker ${second} ${fields(BROKER, field)}`];
  if (table === 'acls') return [`acl ${fields(ACL, field)}`];
  if (table === 'configs') return [`config ${first} ${second} ${text === '[redacted]' ? 'secret' : text}`];
  if (table === 'clientQuotas') return [`quota ${first} ${second} ${Number(text)}`];
  if (table === 'scram') return [`user ${second} ${first}`];
  if (first === 'metadataVersion') return [`feature metadata.version ${text.replace(/^Optional\[(.*)\]$/, '$1')}`];
  return first.startsWith('finalized_') ? [`feature ${first.slice('finalized_'.length)} ${text}`] : [];
}

/** The same from the queries that Quorate's commands use. */
export async function factsOfQuorate(admin: AdminClient): Promise<readonly string[]> {
  const facts: string[] = [];
  for (const { name, topicId, partitions } of (await admin.describeTopics()).topics.map(succeeded)) {
    facts.push(`topic ${name} ${topicId}`);
    for (const each of partitions)
      facts.push(`partition ${name} ${each.partition} ${fields(PARTITION, (field) => each[field])}`);
  }
  for (const broker of (await admin.describeBrokers()).brokers.map(succeeded)) {
    const shown = {
      host: '',
      port: 0,
      ...broker.listeners[0],
      ...broker,
      epoch: broker.brokerEpoch,
      directories: broker.logDirs,
    };
    facts.push(`broker ${broker.brokerId} ${fields(BROKER, (field) => shown[field])}`);
  }
  const every = { resourceType: null, resourceName: null, patternType: null, principal: null, host: null };
  for (const acl of (await admin.describeAcls({ ...every, operation: null, permissionType: null })).acls)
    facts.push(`acl ${fields(ACL, (field) => acl[field])}`);
  for (const { entity, values } of (await admin.describeClientQuotas()).entries) {
    const name = entity.map((part) => `${part.type}(${part.name})`).join('_');
    for (const { key, value } of values) facts.push(`quota ${name} ${key} ${value}`);
  }
  for (const { user, result } of (await admin.describeUsers()).users)
    for (const { mechanism } of succeeded(result).credentials) facts.push(`user ${user} ${mechanism}`);
  for (const { name, level } of (await admin.describeFeatures()).features) {
    // The shell leaves out kraft.version, which is not in the metadata.
    if (level > 0 && name !== 'kraft.version')
      facts.push(`feature ${name} ${name === 'metadata.version' ? metadataVersionName(level) : level}`);
  }
  return [...facts, ...(await configFacts(admin))].sort();
}

async function configFacts(admin: AdminClient): Promise<readonly string[]> {
  const { resources } = await admin.execute({ kind: 'ListConfigResources', types: ['TOPIC', 'BROKER'] });
  const all = [
    { resourceType: 'BROKER', resourceName: '' } as const,
    ...resources.filter(({ resourceName }) => resourceName !== ''),
  ];
  const described = await admin.describeConfigs(all.map((resource) => ({ ...resource, names: null })));
  return described.resources.flatMap(({ resourceType, resourceName, result }) => {
    const ownSource = resourceName === '' ? 'DYNAMIC_DEFAULT_BROKER_CONFIG' : `DYNAMIC_${resourceType}_CONFIG`;
    const resource = resourceName === '' ? resourceType : `${resourceType}:${resourceName}`;
    const own = succeeded(result).configs.filter(({ source }) => source === ownSource);
    return own.map(({ name, value, isSensitive }) => `config ${resource} ${name} ${isSensitive ? 'secret' : value}`);
  });
}

function fields<Name extends string>(names: readonly Name[], read: (name: Name) => unknown): string {
  const textOf = (name: Name, value: unknown): string =>
    Array.isArray(value) && SETS.includes(name) ? value.toSorted().join() : String(value);
  return names.map((name) => `${name}=${textOf(name, read(name))}`).join(' ');
}
