/** DescribeConfigs: settings with their effective value and its source. ListConfigResources: the resources that have settings. */
import { assertNever } from '../../base/assert.ts';
import { isSecretSetting } from '../../base/secret-settings.ts';
import { sortedByKey } from '../../base/text-order.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigResourceType } from '../../metadata/records.ts';
import type {
  ConfigDescription,
  ConfigResource,
  ConfigSynonym,
  DescribeConfigsCommand,
  DescribeConfigsReply,
  ListConfigResourcesCommand,
} from '../../schema/commands/commands.ts';
import { AnswerRoom } from '../answer-room.ts';
import { type AnswerSteps, type Asked, type Items, inParts, StepWork } from '../answer-steps.ts';
import { listed } from '../values-in-order.ts';
import { BROKER_SETTINGS } from './broker-configs.ts';
import { SINGLE_BROKER_SETTINGS } from './broker-settings.ts';
import { resourceProblem, SETTINGS } from './config-resources.ts';
import { FORMER_TOPIC_SETTINGS, topicSettingsFor } from './former-topic-settings.ts';
import { brokerSettingFor, CLIENT_METRICS_SETTINGS, GROUP_SETTINGS, HIDDEN_GROUP_SETTINGS } from './other-configs.ts';
import { type Setting, TEXT, wantedOf } from './setting-types.ts';
import { TOPIC_SETTINGS } from './topic-configs.ts';
import { MIN_INSYNC_REPLICAS, UNCLEAN_LEADER_ELECTION } from './topic-settings.ts';

type Context = Pick<Asked, 'state' | 'options'>;

const UNKNOWN: Omit<Setting, 'what'> = { values: TEXT, defaultValue: null, brokerSetting: null };

/** The work to describe and send one setting of a resource. */
const DESCRIBE = 1_000;

export function listConfigResources(asked: Asked, { types }: ListConfigResourcesCommand): AnswerSteps {
  const items = listed(asked, {
    values: asked.state.configs.all(),
    isWanted: ({ resourceType }) => types.length === 0 || types.includes(resourceType),
    keyOf: ({ resourceName }) => resourceName,
    textsOf: ({ resourceName }) => [resourceName],
    itemOf: ({ resourceType, resourceName }) => ({ resourceType, resourceName }),
    cost: 0,
  });
  return inParts(items, (resources) => ({ kind: 'ListConfigResources', resources }));
}

/** Describes the settings of each resource. */
export function describeConfigs(asked: Asked, command: DescribeConfigsCommand): AnswerSteps {
  return inParts(describedResources(asked, command), (resources) => ({ kind: 'DescribeConfigs', resources }));
}

function* describedResources(
  asked: Asked,
  command: DescribeConfigsCommand,
): Items<DescribeConfigsReply['resources'][number]> {
  const room = new AnswerRoom(asked.options.maxAnswerBytes);
  const work = new StepWork(asked.options);
  for (const { names, ...resource } of command.resources) {
    const problem = resourceProblem(asked, resource);
    const all = problem === null ? settingsOf(asked, resource) : [];
    const documented = command.includeDocumentation === true;
    const configs = (names === null ? all : all.filter(({ name }) => names.includes(name))).map((config) =>
      documented ? withDocumentation(resource.resourceType, config) : config,
    );
    const tooMuch = room.refusesSettings(configs);
    if (tooMuch !== null) return tooMuch;
    yield { ...resource, result: problem ?? { configs } };
    if (work.spend(DESCRIBE * (1 + all.length))) yield null;
  }
  return null;
}

function settingsOf(context: Context, resource: ConfigResource): readonly ConfigDescription[] {
  switch (resource.resourceType) {
    case 'TOPIC':
      return topicSettings(context, resource.resourceName);
    case 'BROKER':
      return brokerSettings(context, resource.resourceName);
    case 'GROUP':
      return groupSettings(context, resource.resourceName);
    case 'CLIENT_METRICS':
      return clientMetricsSettings(context, resource.resourceName);
    default:
      return assertNever(resource.resourceType);
  }
}

/** The effective settings of a topic without settings of its own. */
export function defaultTopicConfigs(context: Context): readonly ConfigDescription[] {
  // No topic has an empty name.
  return topicSettings(context, '');
}

function topicSettings(context: Context, topic: string): ConfigDescription[] {
  const { configs, brokers } = context.state;
  const settings = new Map<string, Setting | undefined>(topicSettingsFor(brokers));
  // Clusters that were migrated from Kafka's controllers may have others.
  const others = [...configs.configsOf('TOPIC', topic).keys()].filter((name) => !settings.has(name));
  for (const name of others) settings.set(name, FORMER_TOPIC_SETTINGS.get(name));
  const sorted = others.length === 0 ? [...settings] : sortedByKey(settings);
  return sorted.map(([name, { values, defaultValue, brokerSetting } = UNKNOWN]) => {
    const source = brokerSetting ?? name;
    const dynamic = brokerSetting === null ? null : configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerSetting);
    return described(name, values.type, false, [
      { name, value: configs.valueOf('TOPIC', topic, name), source: 'DYNAMIC_TOPIC_CONFIG' },
      { name: source, value: dynamic, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
      { name: source, value: ownFile(context, name), source: 'STATIC_BROKER_CONFIG' },
      { name: source, value: defaultValue, source: 'DEFAULT_CONFIG' },
    ]);
  });
}

/** The value in this controller's configuration, for settings that the controller itself uses; null: Kafka's default. */
function ownFile({ options }: Context, name: string): string | null {
  const values: Readonly<Record<string, string>> = {
    [MIN_INSYNC_REPLICAS]: String(options.minInsyncReplicas),
    [UNCLEAN_LEADER_ELECTION]: String(options.uncleanLeaderElection),
  };
  const value = values[name] ?? null;
  return value === TOPIC_SETTINGS.get(name)?.defaultValue ? null : value;
}

function brokerSettings(context: Context, brokerId: string): ConfigDescription[] {
  const { state } = context;
  const isForAll = brokerId === DEFAULT_BROKER_RESOURCE;
  const defaults = state.configs.configsOf('BROKER', DEFAULT_BROKER_RESOURCE);
  const own = isForAll ? new Map() : state.configs.configsOf('BROKER', brokerId);
  // Settings for single brokers are usually in the brokers' own files, which are not known here.
  const unset =
    state.brokers.clusterKind() === 'kafka'
      ? [...BROKER_SETTINGS.keys()].filter((name) => !SINGLE_BROKER_SETTINGS.has(name))
      : [];
  const decided = [MIN_INSYNC_REPLICAS, UNCLEAN_LEADER_ELECTION].filter(
    (name) => isForAll && ownFile(context, name) !== null,
  );
  const names = [...own.keys(), ...defaults.keys(), ...unset, ...decided];
  return [...new Set(names)].sort().map((name) =>
    described(name, typeOfBrokerSetting(name), isSecretSetting(name), [
      { name, value: own.get(name) ?? null, source: 'DYNAMIC_BROKER_CONFIG' },
      { name, value: defaults.get(name) ?? null, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
      { name, value: isForAll ? ownFile(context, name) : null, source: 'STATIC_BROKER_CONFIG' },
      { name, value: BROKER_SETTINGS.get(name)?.defaultValue ?? null, source: 'DEFAULT_CONFIG' },
    ]),
  );
}

function typeOfBrokerSetting(name: string): ConfigDescription['type'] {
  return isSecretSetting(name) ? 'PASSWORD' : (BROKER_SETTINGS.get(name)?.values.type ?? 'STRING');
}

function groupSettings({ state }: Context, group: string): ConfigDescription[] {
  const own = state.configs.configsOf('GROUP', group);
  const shown = [...GROUP_SETTINGS].filter(([name]) => own.has(name) || !HIDDEN_GROUP_SETTINGS.has(name));
  return shown.map(([name, { values, defaultValue }]) => {
    const brokerSetting = brokerSettingFor(name);
    const dynamic =
      brokerSetting === null ? null : state.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerSetting);
    return described(name, values.type, false, [
      { name, value: own.get(name) ?? null, source: 'GROUP_CONFIG' },
      { name: brokerSetting ?? name, value: dynamic, source: 'DYNAMIC_DEFAULT_BROKER_CONFIG' },
      { name: brokerSetting ?? name, value: defaultValue, source: 'DEFAULT_CONFIG' },
    ]);
  });
}

function clientMetricsSettings({ state }: Context, name: string): ConfigDescription[] {
  const own = state.configs.configsOf('CLIENT_METRICS', name);
  return [...CLIENT_METRICS_SETTINGS].map(([setting, { values, defaultValue }]) =>
    described(setting, values.type, false, [
      { name: setting, value: own.get(setting) ?? null, source: 'CLIENT_METRICS_CONFIG' },
      { name: setting, value: defaultValue, source: 'DEFAULT_CONFIG' },
    ]),
  );
}

/** Adds what the setting does and which values it accepts. */
function withDocumentation(type: ConfigResourceType, config: ConfigDescription): ConfigDescription {
  const known = SETTINGS[type].get(config.name);
  return known === undefined
    ? config
    : { ...config, documentation: `${known.what} It takes ${wantedOf(known.values)}.` };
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
