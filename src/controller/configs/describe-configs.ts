/**
 * DescribeConfigs: configs with their effective value and its source. ListConfigResources: the resources that have
 * configs.
 */

import { assertNever } from '../../base/assert.ts';
import { isSecretConfig } from '../../base/secret-configs.ts';
import { isHarmless, isSecretValue } from '../../base/settings/shown-value.ts';
import { compareText } from '../../base/text/text-order.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import type { ConfigResourceType } from '../../metadata/records.ts';
import type {
  ConfigDescription,
  ConfigResource,
  ConfigSynonym,
  DescribeConfigsCommand,
  DescribeConfigsReply,
  ListConfigResourcesCommand,
} from '../../schema/commands/commands.ts';
import { type Items, inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { ResponseSizeBudget } from '../response-size-budget.ts';
import { listed } from '../values-in-order.ts';
import { SINGLE_BROKER_CONFIGS } from './broker-config-definitions.ts';
import { BROKER_CONFIGS } from './broker-configs.ts';
import { CONFIG_DEFINITIONS, resourceProblem } from './config-resources.ts';
import { type ConfigDefinition, TEXT, wantedOf } from './config-types.ts';
import { FORMER_TOPIC_CONFIGS, topicConfigsFor } from './former-topic-configs.ts';
import { brokerConfigFor, CLIENT_METRICS_CONFIGS, GROUP_CONFIGS, HIDDEN_GROUP_CONFIGS } from './other-configs.ts';
import { UNCLEAN_LEADER_ELECTION } from './replication-rules.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';

type Context = Pick<ReadContext, 'state' | 'options'>;
/** null: all configs. */
type Names = readonly string[] | null;
/** The descriptions of the configs that a topic does not set. All topics of a response share them. */
type Defaults = Map<string, ConfigDescription>;

const UNKNOWN: Omit<ConfigDefinition, 'what'> = { values: TEXT, defaultValue: null, brokerConfig: null };

/** The work to describe and send one config of a resource. */
const DESCRIBE = 1_000;

export function listConfigResources(context: ReadContext, { types }: ListConfigResourcesCommand): QuerySteps {
  const items = listed(context, {
    values: context.state.configs.all(),
    isWanted: ({ resourceType }) => types.length === 0 || types.includes(resourceType),
    keyOf: ({ resourceName }) => resourceName,
    textsOf: ({ resourceName }) => [resourceName],
    itemOf: ({ resourceType, resourceName }) => ({ resourceType, resourceName }),
    cost: DESCRIBE,
  });
  return inParts(items, (resources) => ({ kind: 'ListConfigResources', resources }));
}

/** Describes the configs of each resource. */
export function describeConfigs(context: ReadContext, command: DescribeConfigsCommand): QuerySteps {
  return inParts(describedResources(context, command), (resources) => ({ kind: 'DescribeConfigs', resources }));
}

function* describedResources(
  context: ReadContext,
  command: DescribeConfigsCommand,
): Items<DescribeConfigsReply['resources'][number]> {
  const budget = new ResponseSizeBudget(context.options.maxResponseBytes);
  const work = new StepWork(context.options);
  const defaults: Defaults = new Map();
  for (const { resourceType, resourceName, names: asked } of command.resources) {
    const resource = { resourceType, resourceName };
    const names = command.onlyOwn && resourceType === 'TOPIC' ? ownNames(context, resourceName, asked) : asked;
    const problem = resourceProblem(context, resource);
    const all = problem === null ? configsOf(context, resource, names, defaults) : [];
    const documented = command.includeDocumentation === true;
    const configs = (names === null ? all : all.filter(({ name }) => names.includes(name))).map((config) =>
      documented ? withDocumentation(resource.resourceType, config) : config,
    );
    const tooMuch = budget.reserveConfigs(configs);
    if (tooMuch !== null) return tooMuch;
    yield { resourceType, resourceName, result: problem ?? { configs } };
    if (work.spend(DESCRIBE * (1 + all.length))) yield null;
  }
  return null;
}

function ownNames({ state }: Context, topic: string, asked: Names): Names {
  return [...state.configs.configsOf('TOPIC', topic).keys()].filter((name) => asked?.includes(name) ?? true);
}

/** Contains at least those of `names` that the resource has. */
function configsOf(
  context: Context,
  resource: ConfigResource,
  names: Names,
  defaults: Defaults,
): readonly ConfigDescription[] {
  switch (resource.resourceType) {
    case 'TOPIC':
      return topicConfigs(context, resource.resourceName, names, defaults);
    case 'BROKER':
      return brokerConfigs(context, resource.resourceName);
    case 'GROUP':
      return groupConfigs(context, resource.resourceName);
    case 'CLIENT_METRICS':
      return clientMetricsConfigs(context, resource.resourceName);
    default:
      return assertNever(resource.resourceType);
  }
}

/** The effective configs of a topic without configs of its own. */
export function defaultTopicConfigs(context: Context): readonly ConfigDescription[] {
  // No topic has an empty name.
  return topicConfigs(context, '', null, new Map());
}

function topicConfigs(context: Context, topic: string, names: Names, defaults: Defaults): ConfigDescription[] {
  const known = topicConfigsFor(context.state.brokers);
  const own = context.state.configs.configsOf('TOPIC', topic);
  // Those of the application, and what a cluster has brought along from Kafka's controllers.
  const others = [...own.keys()].filter((name) => !known.has(name));
  const wanted = [...known.keys(), ...others].filter((name) => names === null || names.includes(name));
  if (others.length > 0) wanted.sort(compareText);
  const describe = (name: string): ConfigDescription =>
    topicConfig(context, name, own.get(name) ?? null, known.get(name) ?? FORMER_TOPIC_CONFIGS.get(name));
  return wanted.map((name) => (own.has(name) ? describe(name) : defaults.getOrInsertComputed(name, describe)));
}

function topicConfig(
  context: Context,
  name: string,
  own: string | null,
  { values, defaultValue, brokerConfig }: Omit<ConfigDefinition, 'what'> = UNKNOWN,
): ConfigDescription {
  const { configs, brokers } = context.state;
  const source = brokerConfig ?? name;
  const isSensitive = own !== null && isSecretValue('TOPIC', name, own, brokers.clusterKind());
  const dynamic = brokerConfig === null ? null : configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerConfig);
  return described(name, values.type, isSensitive, [
    { name, value: own, source: 'DYNAMIC_TOPIC_CONFIG' },
    { name: source, value: dynamic, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
    { name: source, value: ownFile(context, name), source: 'STATIC_BROKER_CONFIG' },
    { name: source, value: defaultValue, source: 'DEFAULT_CONFIG' },
  ]);
}

/** The default for a topic's config in this controller's configuration; null: Kafka's default. */
function ownFile({ options }: Context, name: string): string | null {
  const values: Readonly<Record<string, string>> = {
    [MIN_INSYNC_REPLICAS]: String(options.minInsyncReplicas),
    [UNCLEAN_LEADER_ELECTION]: String(options.uncleanLeaderElection),
  };
  const { brokerConfig = null, defaultValue } = TOPIC_CONFIGS.get(name) ?? {};
  const value = values[name];
  if (value !== undefined) return value === defaultValue ? null : value;
  return brokerConfig === null ? null : (options.topicDefaults.get(brokerConfig) ?? null);
}

function brokerConfigs(context: Context, brokerId: string): ConfigDescription[] {
  const { state } = context;
  const isForAll = brokerId === DEFAULT_BROKER_RESOURCE;
  const defaults = state.configs.configsOf('BROKER', DEFAULT_BROKER_RESOURCE);
  const own = isForAll ? new Map() : state.configs.configsOf('BROKER', brokerId);
  // Configs for single brokers are usually in the brokers' own files, which are not known here.
  const unset =
    state.brokers.clusterKind() === 'kafka'
      ? [...BROKER_CONFIGS.keys()].filter((name) => !SINGLE_BROKER_CONFIGS.has(name))
      : [];
  const decided = [MIN_INSYNC_REPLICAS, UNCLEAN_LEADER_ELECTION].filter(
    (name) => isForAll && ownFile(context, name) !== null,
  );
  const names = [...own.keys(), ...defaults.keys(), ...unset, ...decided];
  return [...new Set(names)].sort().map((name) =>
    describedWithoutSecrets(name, typeOfBrokerConfig(name), [
      { name, value: own.get(name) ?? null, source: 'DYNAMIC_BROKER_CONFIG' },
      { name, value: defaults.get(name) ?? null, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
      { name, value: decided.includes(name) ? ownFile(context, name) : null, source: 'STATIC_BROKER_CONFIG' },
      { name, value: BROKER_CONFIGS.get(name)?.defaultValue ?? null, source: 'DEFAULT_CONFIG' },
    ]),
  );
}

function typeOfBrokerConfig(name: string): ConfigDescription['type'] {
  return isSecretConfig(name) ? 'PASSWORD' : (BROKER_CONFIGS.get(name)?.values.type ?? 'STRING');
}

function groupConfigs({ state }: Context, group: string): ConfigDescription[] {
  const own = state.configs.configsOf('GROUP', group);
  const shown = [...GROUP_CONFIGS].filter(([name]) => own.has(name) || !HIDDEN_GROUP_CONFIGS.has(name));
  return shown.map(([name, { values, defaultValue }]) => {
    const brokerConfig = brokerConfigFor(name);
    const dynamic =
      brokerConfig === null ? null : state.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerConfig);
    return described(name, values.type, false, [
      { name, value: own.get(name) ?? null, source: 'GROUP_CONFIG' },
      { name: brokerConfig ?? name, value: dynamic, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
      { name: brokerConfig ?? name, value: defaultValue, source: 'DEFAULT_CONFIG' },
    ]);
  });
}

function clientMetricsConfigs({ state }: Context, name: string): ConfigDescription[] {
  const own = state.configs.configsOf('CLIENT_METRICS', name);
  return [...CLIENT_METRICS_CONFIGS].map(([definition, { values, defaultValue }]) =>
    described(definition, values.type, false, [
      { name: definition, value: own.get(definition) ?? null, source: 'CLIENT_METRICS_CONFIG' },
      { name: definition, value: defaultValue, source: 'DEFAULT_CONFIG' },
    ]),
  );
}

/** Adds what the config does and which values it accepts. */
function withDocumentation(type: ConfigResourceType, config: ConfigDescription): ConfigDescription {
  const known = CONFIG_DEFINITIONS[type].get(config.name);
  return known === undefined
    ? config
    : { ...config, documentation: `${known.what} It takes ${wantedOf(known.values)}.` };
}

/** Like Kafka's brokers, it hides the value of a key that it does not know. */
function describedWithoutSecrets(
  name: string,
  type: ConfigDescription['type'],
  sources: readonly ConfigSynonym[],
): ConfigDescription {
  const isSensitive = type === 'PASSWORD' || sources.some(({ value }) => value !== null && !isHarmless(name, value));
  return described(name, type, isSensitive, sources);
}

function described(
  name: string,
  type: ConfigDescription['type'],
  isSensitive: boolean,
  sources: readonly ConfigSynonym[],
): ConfigDescription {
  const synonyms = sources
    .filter(({ value }) => value !== null)
    .map((synonym) => (isSensitive ? { ...synonym, value: null } : synonym));
  const [inForce] = synonyms;
  const { value, source } = inForce ?? { value: null, source: 'DEFAULT_CONFIG' };
  return { name, value, source, type, isSensitive, synonyms };
}
