/** Commands for settings of topics, brokers and other resources, with Kafka's names and semantics. */

import { assertNever } from '../../base/assert.ts';
import type { Failure } from '../../base/error.ts';
import { CONFIG_RESOURCE_TYPES, type ConfigResourceType } from '../../metadata/records.ts';
import type { AclOperation } from '../../metadata/security/security-records.ts';
import { failed, inlineOutcome } from '../failures.ts';
import {
  absentAs,
  bool,
  enumOf,
  localOnly,
  mapped,
  onlyTrue,
  optional,
  repeated,
  string,
  wrappedList,
} from '../fields.ts';
import { joined, type Message, message } from '../message.ts';
import type { PolicyVerdicts } from '../policy-request.ts';
import type { AnyFields, Shape } from '../shape.ts';
import { type Changes, change, query } from './declared.ts';
import { type Need, onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

const resourceType = enumOf<ConfigResourceType>(CONFIG_RESOURCE_TYPES);

/** A resource that has configs. */
export interface ConfigResource {
  readonly resourceType: ConfigResourceType;
  /**
   * The name of a topic, a group or a client metrics subscription, or a broker's id as a string. For BROKER, '' is the
   * default of all brokers.
   */
  readonly resourceName: string;
}

const configResource = message<ConfigResource>({
  resourceType: [1, resourceType],
  resourceName: [2, string],
});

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

/** The result of changing the configs of one resource. */
export interface AlteredResource extends ConfigResource {
  /** null: all its changes were made. One invalid config fails the whole resource, but no other resource. */
  readonly failure: Failure | null;
  /** Which of Kafka's brokers could not try the change, and why. Left out: there is none. */
  readonly warning?: string;
}

const alteredResource = ofResource({ failure: [2, optional(failed)], warning: [3, absentAs(undefined, string)] });

const ALTERED = { resources: [1, repeated(alteredResource)] } as const;

function altered({ resources }: { readonly resources: readonly AlteredResource[] }): Changes {
  const items = resources.values().map(({ resourceType, resourceName, failure }) => ({
    name: `${resourceType} ${resourceName}`,
    failure,
  }));
  return { event: 'configs-altered', items };
}

/** A config and its value. */
export interface ConfigEntry {
  /** For example `retention.ms`. */
  readonly name: string;
  readonly value: string | null;
}

export const sentConfig = message<ConfigEntry>({ name: [1, string], value: [2, optional(string)] });

/** Replaces all configs of the resources. */
export interface AlterConfigsCommand {
  readonly kind: 'AlterConfigs';
  readonly resources: readonly (ConfigResource & {
    /** All configs that the resource is to have. */
    readonly configs: readonly ConfigEntry[];
  })[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
  /** The verdicts of the user's policies. The server adds them. */
  readonly policy?: PolicyVerdicts;
  /** Stores the configs of Kafka's brokers without letting the brokers try them first. */
  readonly skipBrokerCheck?: true;
  /** The results of the brokers' trials. The server adds them. */
  readonly trials?: readonly AlteredResource[];
}

/** The reply to {@link AlterConfigsCommand}. */
export interface AlterConfigsReply {
  readonly kind: 'AlterConfigs';
  /** In the order of the request. */
  readonly resources: readonly AlteredResource[];
}

export const alterConfigs = change<AlterConfigsCommand, AlterConfigsReply>('AlterConfigs', {
  field: 11,
  request: {
    resources: [1, repeated(ofResource({ configs: [2, repeated(sentConfig)] }))],
    validateOnly: [2, bool],
    policy: localOnly,
    skipBrokerCheck: [3, absentAs(undefined, onlyTrue)],
    trials: localOnly,
  },
  reply: ALTERED,
  needs: ({ resources }) => resources.map((each) => needOf(each, 'ALTER_CONFIGS')),
  changes: altered,
});

/** APPEND adds items to a list, and SUBTRACT removes them. */
export type ConfigOperation = 'SET' | 'DELETE' | 'APPEND' | 'SUBTRACT';

/** A change of one config. */
export interface ConfigChange {
  /** For example `retention.ms`. */
  readonly name: string;
  readonly operation: ConfigOperation;
  /** Ignored for DELETE. */
  readonly value: string | null;
}

const configChange = message<ConfigChange>({
  name: [1, string],
  operation: [
    2,
    enumOf<ConfigOperation>(
      {
        SET: 1,
        /** Back to the default. */
        DELETE: 2,
        APPEND: 3,
        SUBTRACT: 4,
      },
      { unset: 'SET' },
    ),
  ],
  value: [3, optional(string)],
});

/** Changes single configs, and keeps the others. */
export interface IncrementalAlterConfigsCommand {
  readonly kind: 'IncrementalAlterConfigs';
  readonly resources: readonly (ConfigResource & { readonly configs: readonly ConfigChange[] })[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
  /** The verdicts of the user's policies. The server adds them. */
  readonly policy?: PolicyVerdicts;
  /** Stores the configs of Kafka's brokers without letting the brokers try them first. */
  readonly skipBrokerCheck?: true;
  /** The results of the brokers' trials. The server adds them. */
  readonly trials?: readonly AlteredResource[];
}

/** The reply to {@link IncrementalAlterConfigsCommand}. */
export interface IncrementalAlterConfigsReply {
  readonly kind: 'IncrementalAlterConfigs';
  /** In the order of the request. */
  readonly resources: readonly AlteredResource[];
}

export const incrementalAlterConfigs = change<IncrementalAlterConfigsCommand, IncrementalAlterConfigsReply>(
  'IncrementalAlterConfigs',
  {
    field: 12,
    request: {
      resources: [1, repeated(ofResource({ configs: [2, repeated(configChange)] }))],
      validateOnly: [2, bool],
      policy: localOnly,
      skipBrokerCheck: [3, absentAs(undefined, onlyTrue)],
      trials: localOnly,
    },
    reply: ALTERED,
    needs: ({ resources }) => resources.map((each) => needOf(each, 'ALTER_CONFIGS')),
    changes: altered,
  },
);

/** Where the value of a config comes from. */
export type ConfigSource =
  | 'DYNAMIC_TOPIC_CONFIG'
  | 'DYNAMIC_BROKER_CONFIG'
  | 'DYNAMIC_DEFAULT_BROKER_CONFIG'
  | 'STATIC_BROKER_CONFIG'
  | 'DEFAULT_CONFIG'
  | 'CLIENT_METRICS_CONFIG'
  | 'GROUP_CONFIG';

/** Kafka's numbers for the source of a setting. */
export const CONFIG_SOURCES = {
  DYNAMIC_TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  /** The configuration of the controllers. */
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  CLIENT_METRICS_CONFIG: 7,
  GROUP_CONFIG: 8,
} as const satisfies Record<ConfigSource, number>;

/** How the value of a config is parsed. */
export type ConfigType = 'BOOLEAN' | 'STRING' | 'INT' | 'LONG' | 'DOUBLE' | 'LIST' | 'PASSWORD';

/** Kafka's numbers for the types of settings. */
export const CONFIG_TYPES = {
  BOOLEAN: 1,
  STRING: 2,
  INT: 3,
  LONG: 5,
  DOUBLE: 6,
  LIST: 7,
  PASSWORD: 9,
} as const satisfies Record<ConfigType, number>;

/** The value that one source gives to a config. */
export interface ConfigSynonym {
  /** The name of the config in that source, such as `log.retention.ms` for a topic's `retention.ms`. */
  readonly name: string;
  /** null: it is a secret, or there is no value. */
  readonly value: string | null;
  readonly source: ConfigSource;
}

const configSynonym = message<ConfigSynonym>({
  name: [1, string],
  value: [2, optional(string)],
  source: [3, enumOf<ConfigSource>(CONFIG_SOURCES, { unset: 'DEFAULT_CONFIG', unknown: 'DEFAULT_CONFIG' })],
});

/** A config with its effective value, as far as controllers know it. A broker's own file is not included. */
export interface ConfigDescription {
  readonly name: string;
  /** null: it is a secret, or there is no value. */
  readonly value: string | null;
  /** Where the value comes from. */
  readonly source: ConfigSource;
  readonly type: ConfigType;
  /** The value is a secret, and is never returned. */
  readonly isSensitive: boolean;
  /** All possible sources of the value, the effective one first. */
  readonly synonyms: readonly ConfigSynonym[];
  /** What the config does. Left out: not requested, or the controller does not know the config. */
  readonly documentation?: string;
}

const sentDescription = message<Omit<ConfigDescription, 'value' | 'source'>>({
  name: [1, string],
  type: [2, enumOf<ConfigType>(CONFIG_TYPES, { unset: 'STRING', unknown: 'STRING' })],
  isSensitive: [3, bool],
  synonyms: [4, repeated(configSynonym)],
  documentation: [5, absentAs(undefined, string)],
});

/** The value and its source are not sent, because the first synonym has them. */
const configDescription = mapped(
  sentDescription,
  (sent): ConfigDescription => {
    const [inForce] = sent.synonyms;
    return Object.assign(sent, { value: inForce?.value ?? null, source: inForce?.source ?? 'DEFAULT_CONFIG' });
  },
  (config) => config,
);

/** The configs of one resource. */
export interface DescribedResource extends ConfigResource {
  /** The configs are in ascending order of name. */
  readonly result:
    | {
        /** In ascending order of name. The controller does not know a broker's own file. */
        readonly configs: readonly ConfigDescription[];
      }
    | Failure;
}

/** Describes the configs of resources. */
export interface DescribeConfigsCommand extends Query {
  readonly kind: 'DescribeConfigs';
  /** `names` selects configs; null: all. */
  readonly resources: readonly (ConfigResource & {
    /** null: all configs. */
    readonly names: readonly string[] | null;
  })[];
  /** Also returns what each config does. */
  readonly includeDocumentation?: true;
  /** Of a topic, only the configs that it overrides. Controllers before 0.10.0 ignore this field. */
  readonly onlyOwn?: true;
}

/** The reply to {@link DescribeConfigsCommand}. */
export interface DescribeConfigsReply extends QueryReply {
  readonly kind: 'DescribeConfigs';
  /** In the order of the request. */
  readonly resources: readonly DescribedResource[];
}

export const describeConfigs = query<DescribeConfigsCommand, DescribeConfigsReply>('DescribeConfigs', {
  field: 13,
  servedBy: 'any controller',
  request: {
    resources: [1, repeated(ofResource({ names: [2, optional(wrappedList(string))] }))],
    includeDocumentation: [3, absentAs(undefined, onlyTrue)],
    consistency: [2, consistency],
    onlyOwn: [4, absentAs(undefined, onlyTrue)],
  },
  reply: {
    resources: [1, repeated(ofResource({ result: inlineOutcome({ configs: [2, repeated(configDescription)] }, 3) }))],
    readFrom: [2, readFrom],
  },
  needs: ({ resources }) => resources.map((each) => needOf(each, 'DESCRIBE_CONFIGS')),
});

/** Lists the resources that have configs of their own. */
export interface ListConfigResourcesCommand extends Query {
  readonly kind: 'ListConfigResources';
  /** Only resources of these types; empty: of every type. */
  readonly types: readonly ConfigResourceType[];
}

/** The reply to {@link ListConfigResourcesCommand}. */
export interface ListConfigResourcesReply extends QueryReply {
  readonly kind: 'ListConfigResources';
  /** In ascending order of name. */
  readonly resources: readonly ConfigResource[];
}

export const listConfigResources = query<ListConfigResourcesCommand, ListConfigResourcesReply>('ListConfigResources', {
  field: 31,
  servedBy: 'any controller',
  request: {
    types: [1, repeated(resourceType)],
    consistency: [2, consistency],
  },
  reply: {
    resources: [1, repeated(configResource)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE_CONFIGS')],
});

/** PENDING: the broker has just started, or its configs have just changed. UNKNOWN: it cannot be asked. */
export type ConfigCheckState = 'PENDING' | 'DIFFERS' | 'UNKNOWN';

/** Why a Kafka broker is not known to use the configs that are stored for it. */
export interface ConfigCheck {
  readonly state: ConfigCheckState;
  /** With DIFFERS: the configs for which it uses another value, in ascending order. */
  readonly names: readonly string[];
  /** With UNKNOWN: why it cannot be asked. */
  readonly problem: string | null;
}

export const configCheck = message<ConfigCheck>({
  state: [1, enumOf<ConfigCheckState>({ PENDING: 1, DIFFERS: 2, UNKNOWN: 3 })],
  names: [2, repeated(string)],
  problem: [3, optional(string)],
});
