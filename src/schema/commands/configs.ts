/** Commands for settings of topics, brokers and other resources, with Kafka's names and semantics. */
import { assertNever } from '../../base/assert.ts';
import { CONFIG_RESOURCE_TYPES, type ConfigResourceType } from '../../metadata/records.ts';
import type { AclOperation } from '../../metadata/security/security-records.ts';
import {
  absentAs,
  bool,
  enumOf,
  failed,
  inlineOutcome,
  mapped,
  onlyTrue,
  optional,
  repeated,
  string,
  wrappedList,
} from '../fields.ts';
import { joined, type Message, message } from '../message.ts';
import type { AnyFields, Shape, ValueOf } from '../shape.ts';
import { type Changes, type CommandOf, change, query, type ReplyOf } from './declared.ts';
import { type Need, onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

const resourceType = enumOf<ConfigResourceType>(CONFIG_RESOURCE_TYPES);

const configResource = message({
  resourceType: [1, resourceType],
  /** A topic's name, a broker's id as text, a group, a client metrics subscription; for BROKER, '' is the default of all brokers. */
  resourceName: [2, string],
});
/** A resource with settings. */
export interface ConfigResource extends ValueOf<typeof configResource> {}

/** A message about one resource, which is in field 1. */
function ofResource<F extends AnyFields>(fields: F): Message<ConfigResource & Shape<F>> {
  return joined<ConfigResource, F>([1, configResource], fields);
}

function needOf({ resourceType, resourceName }: ConfigResource, operation: AclOperation): Need {
  switch (resourceType) {
    case 'TOPIC':
    case 'GROUP':
      return { operation, resourceType, resourceName };
    case 'BROKER':
    case 'CLIENT_METRICS':
      return onCluster(operation);
    default:
      return assertNever(resourceType);
  }
}

const alteredResource = ofResource({ failure: [2, optional(failed)] });

const ALTERED = {
  /** In the order of the request; null: done. An invalid setting refuses its whole resource, but no other. */
  resources: [1, repeated(alteredResource)],
} as const;

function altered({ resources }: Shape<typeof ALTERED>): Changes {
  const items = resources.map(({ resourceType, resourceName, failure }) => ({
    name: `${resourceType} ${resourceName}`,
    failure,
  }));
  return { event: 'configs-altered', items };
}

export const sentConfig = message({ name: [1, string], value: [2, optional(string)] });

/** Replaces all settings of the resources. */
export const alterConfigs = change('AlterConfigs', {
  field: 11,
  request: { resources: [1, repeated(ofResource({ configs: [2, repeated(sentConfig)] }))], validateOnly: [2, bool] },
  reply: ALTERED,
  needs: ({ resources }) => resources.map((each) => needOf(each, 'ALTER_CONFIGS')),
  changes: altered,
});
export type AlterConfigsCommand = CommandOf<typeof alterConfigs>;
export type AlterConfigsReply = ReplyOf<typeof alterConfigs>;

/** APPEND adds items to a list, and SUBTRACT removes them. */
export type ConfigOperation = 'SET' | 'DELETE' | 'APPEND' | 'SUBTRACT';

const configChange = message({
  name: [1, string],
  operation: [2, enumOf<ConfigOperation>({ SET: 1, DELETE: 2, APPEND: 3, SUBTRACT: 4 }, { unset: 'SET' })],
  /** Ignored for DELETE. */
  value: [3, optional(string)],
});
export interface ConfigChange extends ValueOf<typeof configChange> {}

/** Changes single settings. */
export const incrementalAlterConfigs = change('IncrementalAlterConfigs', {
  field: 12,
  request: { resources: [1, repeated(ofResource({ configs: [2, repeated(configChange)] }))], validateOnly: [2, bool] },
  reply: ALTERED,
  needs: ({ resources }) => resources.map((each) => needOf(each, 'ALTER_CONFIGS')),
  changes: altered,
});
export type IncrementalAlterConfigsCommand = CommandOf<typeof incrementalAlterConfigs>;
export type IncrementalAlterConfigsReply = ReplyOf<typeof incrementalAlterConfigs>;

/** Kafka's numbers for the source of a setting. */
export const CONFIG_SOURCES = {
  DYNAMIC_TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  CLIENT_METRICS_CONFIG: 7,
  GROUP_CONFIG: 8,
} as const;

export type ConfigSource = keyof typeof CONFIG_SOURCES;

/** Kafka's numbers for the types of settings. */
export const CONFIG_TYPES = {
  BOOLEAN: 1,
  STRING: 2,
  INT: 3,
  LONG: 5,
  DOUBLE: 6,
  LIST: 7,
  PASSWORD: 9,
} as const;

export type ConfigType = keyof typeof CONFIG_TYPES;

const configSynonym = message({
  name: [1, string],
  /** null: it is a secret, or there is none. */
  value: [2, optional(string)],
  source: [3, enumOf<ConfigSource>(CONFIG_SOURCES, { unset: 'DEFAULT_CONFIG', unknown: 'DEFAULT_CONFIG' })],
});
export interface ConfigSynonym extends ValueOf<typeof configSynonym> {}

const sentDescription = message({
  name: [1, string],
  type: [2, enumOf<ConfigType>(CONFIG_TYPES, { unset: 'STRING', unknown: 'STRING' })],
  isSensitive: [3, bool],
  /** All possible sources of the value, the effective one first. */
  synonyms: [4, repeated(configSynonym)],
  /** The description. Left out: not requested, or the setting is not known here. */
  documentation: [5, absentAs(undefined, string)],
});
/** A setting with its effective value, as far as controllers know it: a broker's own configuration file is not included. */
export interface ConfigDescription extends ConfigSynonym, ValueOf<typeof sentDescription> {}

/** The value and its source are not sent, because the first synonym has them. */
const configDescription = mapped(
  sentDescription,
  (sent): ConfigDescription => {
    const [inForce] = sent.synonyms;
    return { ...sent, value: inForce?.value ?? null, source: inForce?.source ?? 'DEFAULT_CONFIG' };
  },
  (config) => config,
);

export const describeConfigs = query('DescribeConfigs', {
  field: 13,
  request: {
    /** `names`: only these settings; null: all. */
    resources: [1, repeated(ofResource({ names: [2, optional(wrappedList(string))] }))],
    /** Whether to return descriptions of the settings. */
    includeDocumentation: [3, absentAs(undefined, onlyTrue)],
    consistency: [2, consistency],
  },
  reply: {
    /** In the order of the request; settings in ascending order of name. */
    resources: [1, repeated(ofResource({ result: inlineOutcome({ configs: [2, repeated(configDescription)] }, 3) }))],
    readFrom: [2, readFrom],
  },
  needs: ({ resources }) => resources.map((each) => needOf(each, 'DESCRIBE_CONFIGS')),
});
export type DescribeConfigsCommand = CommandOf<typeof describeConfigs>;
export type DescribeConfigsReply = ReplyOf<typeof describeConfigs>;

/** Lists the resources with settings of their own. */
export const listConfigResources = query('ListConfigResources', {
  field: 31,
  request: {
    /** Only resources of these types; empty: of every type. */
    types: [1, repeated(resourceType)],
    consistency: [2, consistency],
  },
  reply: {
    /** In ascending order of name. */
    resources: [1, repeated(configResource)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE_CONFIGS')],
});
export type ListConfigResourcesCommand = CommandOf<typeof listConfigResources>;
export type ListConfigResourcesReply = ReplyOf<typeof listConfigResources>;
