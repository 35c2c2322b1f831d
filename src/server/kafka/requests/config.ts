/** Requests for settings of topics, brokers, groups and client metrics. */

import { type Failure, failure } from '../../../base/error.ts';
import { CONFIG_RESOURCE_TYPES, type ConfigResourceType } from '../../../metadata/records.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type {
  AlterConfigsReply,
  ConfigChange,
  ConfigDescription,
  ConfigOperation,
  ConfigResource,
  Replies,
} from '../../../schema/commands/commands.ts';
import { CONFIG_SOURCES, CONFIG_TYPES } from '../../../schema/commands/configs.ts';
import { problemOf } from '../errors.ts';
import { askForList, type Handler, run } from '../serving.ts';
import { alterLoggers, BROKER_LOGGER, describeLoggers, withOwnSettings } from './own-node.ts';

const OPERATIONS: readonly ConfigOperation[] = ['SET', 'DELETE', 'APPEND', 'SUBTRACT'];
const TYPE_NAMES = new Map(
  (Object.entries(CONFIG_RESOURCE_TYPES) as [ConfigResourceType, number][]).map(([name, number]) => [number, name]),
);

/** A resource as named in the request. */
interface Named {
  readonly resourceType: number;
  readonly resourceName: string;
}

export const alterConfigs: Handler<'AlterConfigs'> = ({ body }, context, answer) => {
  const { known, unknown, loggers } = sorted(body.resources);
  run(context, { kind: 'AlterConfigs', resources: known, validateOnly: body.validateOnly }, (reply, problem) =>
    answer({ responses: responses(reply?.resources ?? allFailed(known, problem), [...unknown, ...loggers]) }),
  );
};

export const incrementalAlterConfigs: Handler<'IncrementalAlterConfigs'> = ({ body }, context, answer) => {
  const { known, unknown, loggers } = sorted(body.resources);
  const ofLoggers = loggers.map(({ resourceType, resourceName, configs }) => ({
    resourceType,
    resourceName,
    ...problemOf(alterLoggers(context, resourceName, configs, body.validateOnly)),
  }));
  const odd: ConfigResource[] = [];
  const resources = known.flatMap(({ resourceType, resourceName, configs }) => {
    const changes = changesOf(configs);
    if (changes === null) odd.push({ resourceType, resourceName });
    return changes === null ? [] : [{ resourceType, resourceName, configs: changes }];
  });
  run(context, { kind: 'IncrementalAlterConfigs', resources, validateOnly: body.validateOnly }, (reply, problem) => {
    const oddOnes = allFailed(odd, failure('INVALID_REQUEST', 'there is no such operation on a setting'));
    const others = responses([...(reply?.resources ?? allFailed(resources, problem)), ...oddOnes], unknown);
    answer({ responses: [...others, ...ofLoggers] });
  });
};

type Change = RequestBody<'IncrementalAlterConfigs'>['resources'][number]['configs'][number];

/** null: one of the operations is unknown. */
function changesOf(configs: readonly Change[]): readonly ConfigChange[] | null {
  const changes: ConfigChange[] = [];
  for (const { name, configOperation, value } of configs) {
    const operation = OPERATIONS[configOperation];
    if (operation === undefined) return null;
    changes.push({ name, operation, value });
  }
  return changes;
}

export const describeConfigs: Handler<'DescribeConfigs'> = (request, context, answer) => {
  const { body } = request;
  const { known, unknown, loggers } = sorted(body.resources);
  const ofLoggers = loggers.map(({ resourceType, resourceName }) => {
    const result = describeLoggers(context, resourceName);
    const isFailure = 'code' in result;
    return { resourceType, resourceName, ...problemOf(isFailure ? result : null), configs: isFailure ? [] : result };
  });
  const resources = known.map(({ resourceType, resourceName, configurationKeys }) => ({
    resourceType,
    resourceName,
    names: configurationKeys,
  }));
  const documented = body.includeDocumentation ? ({ includeDocumentation: true } as const) : {};
  const own = String(context.service.status().nodeId);
  const told = (configs: readonly ConfigDescription[], asked: (typeof resources)[number] | undefined) => {
    const isBroker = asked?.resourceType === 'BROKER';
    const all = configs.map((config) => described(config, body, isBroker && asked.resourceName === ''));
    return isBroker && asked.resourceName === own
      ? withOwnSettings(all, context.node, asked.names, body.includeSynonyms)
      : all;
  };
  const resultsOf = (part: Pick<Replies['DescribeConfigs'], 'resources'>, first: number): readonly Result[] =>
    part.resources.map(({ resourceType, resourceName, result }, at) => ({
      resourceType: CONFIG_RESOURCE_TYPES[resourceType],
      resourceName,
      configs: 'code' in result ? [] : told(result.configs, resources[first + at]),
      ...problemOf('code' in result ? result : null),
    }));
  const command = { kind: 'DescribeConfigs', resources, ...documented } as const;
  askForList(request, 'results', context, command, resultsOf, (list, result) => {
    if (result !== null) list.add(resultsOf({ resources: resources.map((resource) => ({ result, ...resource })) }, 0));
    list.add(ofLoggers);
    list.add(unknown.map((resource) => ({ ...resource, ...problemOf(UNKNOWN_TYPE), configs: [] })));
    answer({ results: list.asField() });
  });
};

type Result = ResponseFields<'DescribeConfigs'>['results'][number];
type Described = Result['configs'][number];

/** `isForAllBrokers`: as in Kafka, built-in defaults are listed for a single broker or topic, but not for the default of all brokers. */
function described(
  config: ConfigDescription,
  { includeSynonyms }: RequestBody<'DescribeConfigs'>,
  isForAllBrokers: boolean,
): Described {
  const synonyms = config.synonyms.filter(({ source }) => !isForAllBrokers || source !== 'DEFAULT_CONFIG');
  return {
    name: config.name,
    value: config.value,
    readOnly: false,
    isDefault: config.source === 'DEFAULT_CONFIG',
    configSource: CONFIG_SOURCES[config.source],
    isSensitive: config.isSensitive,
    synonyms: includeSynonyms
      ? synonyms.map(({ name, value, source }) => ({ name, value, source: CONFIG_SOURCES[source] }))
      : [],
    configType: CONFIG_TYPES[config.type],
    documentation: config.documentation ?? null,
  };
}

const UNKNOWN_TYPE = failure('INVALID_REQUEST', 'there are no settings of resources of this type');

/** Sorts resources into those whose settings are stored here, loggers of nodes, and unknown types. */
function sorted<R extends Named>(
  resources: readonly R[],
): {
  readonly known: readonly (Omit<R, 'resourceType'> & ConfigResource)[];
  readonly loggers: readonly R[];
  readonly unknown: readonly Named[];
} {
  const known: (Omit<R, 'resourceType'> & ConfigResource)[] = [];
  const loggers: R[] = [];
  const unknown: Named[] = [];
  for (const resource of resources) {
    const resourceType = TYPE_NAMES.get(resource.resourceType);
    const { resourceName } = resource;
    if (resource.resourceType === BROKER_LOGGER) loggers.push(resource);
    else if (resourceType === undefined) unknown.push({ resourceType: resource.resourceType, resourceName });
    else known.push({ ...resource, resourceType });
  }
  return { known, loggers, unknown };
}

function allFailed(resources: readonly ConfigResource[], problem: Failure): AlterConfigsReply['resources'] {
  return resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, failure: problem }));
}

function responses(
  resources: AlterConfigsReply['resources'],
  unknown: readonly Named[],
): ResponseFields<'AlterConfigs'>['responses'] {
  return [
    ...resources.map(({ resourceType, resourceName, failure: problem }) => ({
      resourceType: CONFIG_RESOURCE_TYPES[resourceType],
      resourceName,
      ...problemOf(problem),
    })),
    ...unknown.map((resource) => ({ ...resource, ...problemOf(UNKNOWN_TYPE) })),
  ];
}
