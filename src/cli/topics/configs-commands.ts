/**
 * `quorate configs …`: settings of topics, brokers, groups and client metrics, with the flags and text of Kafka's tool.
 */

import { usageError } from '../../base/common-errors.ts';
import { isFailure, succeeded, throwFailure } from '../../base/error.ts';
import { HIDDEN } from '../../base/secret-configs.ts';
import { isSecretValue } from '../../base/settings/shown-value.ts';
import type { Admin } from '../../client/admin.ts';
import { kafkaBrokers } from '../../client/broker-requests.ts';
import { readAllTopics } from '../../client/partitions/read-topics.ts';
import type { ConfigDescription, ConfigResource, DescribeConfigsReply } from '../../schema/commands/commands.ts';
import type { Query } from '../../schema/commands/query.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { CONSISTENCY, notingReadFrom } from '../connection/consistency.ts';
import { confirmLosses, printLosses } from '../losses.ts';
import { DRY_RUN, gather, option } from '../options.ts';
import { changeLines, realChanges, type ValueChange } from '../value-changes.ts';
import { BrokerValues, type DescribedResource } from './broker-values.ts';
import { readConfigs } from './config-list.ts';

/** Entity types by the names that Kafka's tool uses. `source` is that of values that were set for one entity. */
const ENTITY_TYPES = {
  topics: { resourceType: 'TOPIC', source: 'DYNAMIC_TOPIC_CONFIG', singular: 'topic' },
  brokers: { resourceType: 'BROKER', source: 'DYNAMIC_BROKER_CONFIG', singular: 'broker' },
  groups: { resourceType: 'GROUP', source: 'GROUP_CONFIG', singular: 'group' },
  'client-metrics': { resourceType: 'CLIENT_METRICS', source: 'CLIENT_METRICS_CONFIG', singular: 'client-metrics' },
} as const;
type EntityType = keyof typeof ENTITY_TYPES;

/** Number of resources in one request, so that no reply is too large. */
const AT_ONCE = 100;

const ENTITY = [
  option('--entity-type <type>', 'kind of entity').choices(Object.keys(ENTITY_TYPES) as EntityType[]),
  option('--entity-name <name>', 'name of the entity'),
  option('--entity-default', 'with --entity-type brokers: the defaults for all brokers'),
  option('--topic <name>', 'the same as --entity-type topics --entity-name <name>'),
  option('--broker <id>', 'the same as --entity-type brokers --entity-name <id>'),
  option('--broker-defaults', 'the same as --entity-type brokers --entity-default'),
  option('--group <name>', 'the same as --entity-type groups --entity-name <name>'),
  option('--client-metrics <name>', 'the same as --entity-type client-metrics --entity-name <name>'),
] as const;
type EntityOptions = OptionsOf<typeof ENTITY>;

const ALTER = [
  ...ENTITY,
  option('--add-config <k=v,k=[v,v],…>', 'configs to change; put lists in brackets', gather),
  option('--add-config-file <file>', 'a .properties file with configs to change'),
  option('--delete-config <k,k,…>', 'configs to reset to their defaults', gather),
  option('--skip-broker-check', "store a broker's configs without asking Kafka's brokers to validate them first"),
  YES,
  DRY_RUN,
] as const;

const DESCRIBE = [
  ...ENTITY,
  CONSISTENCY,
  option('--all', 'show all configs, not only those that were changed'),
  option('--documentation', 'explain each config and its allowed values'),
  BROKER_COMMAND_CONFIG,
] as const;

export const CONFIGS_COMMANDS = group(
  command('alter', 'change configs', ALTER, alter),
  command('describe', 'show configs and where they come from', DESCRIBE, describe),
);

/** The selected entity. `name` null: all entities of the type. */
function entityOf(options: EntityOptions): { readonly type: EntityType; readonly name: string | null } {
  const { entityType, entityName, entityDefault, topic, broker, brokerDefaults, group, clientMetrics } = options;
  const named: { readonly type: EntityType; readonly name: string | null }[] = [];
  if (topic !== undefined) named.push({ type: 'topics', name: topic });
  if (broker !== undefined) named.push({ type: 'brokers', name: broker });
  if (brokerDefaults === true) named.push({ type: 'brokers', name: '' });
  if (group !== undefined) named.push({ type: 'groups', name: group });
  if (clientMetrics !== undefined) named.push({ type: 'client-metrics', name: clientMetrics });
  if (entityType !== undefined) {
    if (entityDefault === true && (entityName !== undefined || entityType !== 'brokers')) {
      throw usageError('--entity-default only works with --entity-type brokers');
    }
    named.push({ type: entityType, name: entityDefault === true ? '' : (entityName ?? null) });
  } else if (entityName !== undefined || entityDefault === true) {
    throw usageError('give --entity-type topics, brokers, groups or client-metrics');
  }
  const [entity] = named;
  if (entity === undefined || named.length > 1) {
    throw usageError('give one of --topic, --broker, --broker-defaults, --group and --entity-type');
  }
  if (entity.name === '' && entity.type !== 'brokers') throw usageError('the name is empty');
  return entity;
}

async function alter({ io, print }: CliContext, options: OptionsOf<typeof ALTER>): Promise<void> {
  const { type, name } = entityOf(options);
  if (name === null) throw usageError('--entity-name is missing: you can change only one entity at a time');
  const added = readConfigs(options.addConfig ?? [], options.addConfigFile);
  const deleted = (options.deleteConfig ?? []).flatMap((text) => text.split(',').map((key) => key.trim()));
  if (added.length + deleted.length === 0) {
    throw usageError('give --add-config, --add-config-file or --delete-config');
  }
  const dryRun = options.dryRun === true;
  const resource = { resourceType: ENTITY_TYPES[type].resourceType, resourceName: name };
  const configs = [
    ...added.map((config) => ({ ...config, operation: 'SET' as const })),
    ...deleted.map((each) => ({ name: each, operation: 'DELETE' as const, value: null })),
  ];
  const resources = [{ ...resource, configs }];
  const skip = options.skipBrokerCheck === true && ({ skipBrokerCheck: true } as const);
  const request = { kind: 'IncrementalAlterConfigs', resources, validateOnly: dryRun, ...skip } as const;
  const differences = await withAdmin(io, options, async (admin) => {
    if (!dryRun) await confirmLosses(io, admin, options, request);
    const [result] = (await admin.execute(request)).resources;
    throwFailure(result?.failure);
    if (result?.warning !== undefined) io.err(`warning: ${result.warning}\n`);
    if (!dryRun) return null;
    await printLosses(io, admin, request);
    return differencesOf(admin, type, name, configs);
  });
  const whose =
    name === '' ? 'default config for brokers in the cluster' : `config for ${ENTITY_TYPES[type].singular} ${name}`;
  const done = dryRun ? `The ${whose} can be updated.` : `Completed updating ${whose}.`;
  const shown = added.map((config) =>
    isSecretValue(resource.resourceType, config.name, config.value ?? '', null) ? { ...config, value: null } : config,
  );
  const data = { ...resource, added: shown, deleted, dryRun, ...(differences && { differences }) };
  print(data, () => [...(differences === null ? [] : changeLines(differences)), done]);
}

/** Compares with the configs that are set for this entity itself. A value of null deletes its config. */
async function differencesOf(
  admin: Admin,
  type: EntityType,
  resourceName: string,
  wanted: readonly { readonly name: string; readonly value: string | null }[],
): Promise<readonly ValueChange[]> {
  const { resourceType } = ENTITY_TYPES[type];
  const resources = [{ resourceType, resourceName, names: wanted.map(({ name }) => name) }];
  const reply = await admin.execute({ kind: 'DescribeConfigs', resources });
  const own = reply.resources
    .flatMap(({ result }) => succeeded(result).configs)
    .filter(({ source }) => source === ownSource(type, resourceName));
  return realChanges(
    wanted.map(({ name, value }) => {
      const stored = own.find((config) => config.name === name);
      const isSecret = stored?.isSensitive === true || isSecretValue(resourceType, name, value ?? '', null);
      const shown = (text: string | null): string | null => (isSecret ? HIDDEN : text);
      return {
        name,
        before: stored === undefined ? null : shown(stored.value),
        after: value === null ? null : shown(value),
      };
    }),
  );
}

function ownSource(type: EntityType, resourceName: string): ConfigDescription['source'] {
  return resourceName === '' ? 'DYNAMIC_DEFAULT_BROKER_CONFIG' : ENTITY_TYPES[type].source;
}

async function describe({ io, printList }: CliContext, options: OptionsOf<typeof DESCRIBE>): Promise<void> {
  const { type, name } = entityOf(options);
  const kind = options.all === true ? 'All' : 'Dynamic';
  await withAdmin(io, options, (admin) =>
    printList(
      described(io, admin, options, type, name),
      (resource) => resource,
      ({ configs, ...resource }) => [titleOf(kind, type, resource), ...configs.flatMap(configLines)],
    ),
  );
}

async function* described(
  io: CliIo,
  admin: Admin,
  options: OptionsOf<typeof DESCRIBE>,
  type: EntityType,
  name: string | null,
): AsyncGenerator<readonly DescribedResource[], void> {
  const { resourceType } = ENTITY_TYPES[type];
  const query = {
    kind: 'DescribeConfigs',
    ...(options.documentation === true && { includeDocumentation: true as const }),
    ...(options.all !== true && { onlyOwn: true as const }),
    ...queryOptionsOf(options),
  } as const;
  const names = name === null ? await namesOf(admin, type, queryOptionsOf(options)) : [name];
  async function* replies(): AsyncGenerator<DescribeConfigsReply, void> {
    for (let from = 0; from < Math.max(1, names.length); from += AT_ONCE) {
      const some = names.slice(from, from + AT_ONCE);
      const resources = some.map((resourceName) => ({ resourceType, resourceName, names: null }));
      yield await admin.execute({ ...query, resources });
    }
  }
  const brokerValues = options.all === true ? new BrokerValues(io, options, await kafkaBrokers(admin, options)) : null;
  for await (const { resources } of notingReadFrom(io, options, replies())) {
    const part: DescribedResource[] = [];
    for (const { result, ...resource } of resources) {
      // It was deleted after it was listed.
      if (name === null && isFailure(result) && result.code === 'UNKNOWN_TOPIC_OR_PARTITION') continue;
      const { configs } = succeeded(result);
      const own = ownSource(type, resource.resourceName);
      if (brokerValues !== null) part.push(await brokerValues.complete({ ...resource, configs }));
      else part.push({ ...resource, configs: configs.filter((config) => config.source === own) });
    }
    yield part;
  }
  for (const warning of brokerValues?.warnings ?? []) io.err(`warning: ${warning}\n`);
}

/** The names of all entities of this type. */
async function namesOf(admin: Admin, type: EntityType, requested: Query): Promise<readonly string[]> {
  if (type === 'topics')
    return (await readAllTopics(admin, { kind: 'ListTopics', ...requested })).topics.map(({ name }) => name);
  if (type === 'brokers') {
    const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null, ...requested });
    return [...brokers.map(({ brokerId }) => String(brokerId)), ''];
  }
  const types = [ENTITY_TYPES[type].resourceType];
  const { resources } = await admin.execute({ kind: 'ListConfigResources', types, ...requested });
  return resources.map(({ resourceName }) => resourceName);
}

function titleOf(kind: string, type: EntityType, { resourceName }: ConfigResource): string {
  if (resourceName === '') return 'Default configs for brokers in the cluster are:';
  return `${kind} configs for ${ENTITY_TYPES[type].singular} ${resourceName} are:`;
}

function configLines({ name, value, isSensitive, synonyms, documentation }: ConfigDescription): readonly string[] {
  const from = synonyms.map((synonym) => `${synonym.source}:${synonym.name}=${synonym.value ?? 'null'}`).join(', ');
  const line = `  ${name}=${value ?? 'null'} sensitive=${isSensitive} synonyms={${from}}`;
  return documentation === undefined ? [line] : [line, `      ${documentation}`];
}
