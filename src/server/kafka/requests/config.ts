/** Requests for settings of topics, brokers, groups and client metrics. */

import { eachInSteps, mapInSteps, type Pausing } from '../../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import { CONFIG_RESOURCE_TYPES } from '../../../metadata/records.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { nameOfNumber } from '../../../net/kafka/wire/schema.ts';
import type {
  AlterConfigsCommand,
  AlterConfigsReply,
  ConfigChange,
  ConfigDescription,
  ConfigOperation,
  ConfigResource,
  IncrementalAlterConfigsCommand,
  Replies,
} from '../../../schema/commands/commands.ts';
import { CONFIG_SOURCES, CONFIG_TYPES } from '../../../schema/commands/configs.ts';
import { problemOf } from '../errors.ts';
import { askForList, type Context, type Handler, handlerInSteps, run } from '../serving.ts';
import { alterLoggers, BROKER_LOGGER, describeLoggers, loggerRefusal, withOwnConfigs } from './own-node.ts';

const OPERATIONS: readonly ConfigOperation[] = ['SET', 'DELETE', 'APPEND', 'SUBTRACT'];
const UNKNOWN_OPERATION = failure('INVALID_REQUEST', 'the config operation is not known');

/** A resource as named in the request. */
interface Named {
  readonly resourceType: number;
  readonly resourceName: string;
}

export const alterConfigs: Handler<'AlterConfigs'> = handlerInSteps(function* ({ body }, context, respond) {
  const { known, unknown, loggers } = yield* sorted(body.resources);
  const others = yield* mapInSteps([...unknown, ...loggers], ofUnknownType);
  change(context, { kind: 'AlterConfigs', resources: known, validateOnly: body.validateOnly }, (reply, problem) =>
    respond({ responses: responses(reply?.resources ?? known, problem, others) }),
  );
});

export const incrementalAlterConfigs: Handler<'IncrementalAlterConfigs'> = handlerInSteps(function* (
  { body },
  context,
  respond,
) {
  const { known, unknown, loggers } = yield* sorted(body.resources);
  const refusal = loggers.length === 0 ? null : loggerRefusal(context.caller, 'IncrementalAlterConfigs');
  const ofLoggers = loggers.map((logger) =>
    resultOf(logger, refusal ?? alterLoggers(context, logger.resourceName, logger.configs, body.validateOnly)),
  );
  const resources: IncrementalAlterConfigsCommand['resources'][number][] = [];
  const ofInvalid: Response[] = [];
  yield* eachInSteps(known, (resource) => {
    const { resourceType, resourceName } = resource;
    const configs = changesOf(resource.configs);
    if (configs === null) ofInvalid.push(responseOf(resource, UNKNOWN_OPERATION));
    else resources.push({ resourceType, resourceName, configs });
  });
  const others = [...ofInvalid, ...(yield* mapInSteps(unknown, ofUnknownType)), ...ofLoggers];
  change(context, { kind: 'IncrementalAlterConfigs', resources, validateOnly: body.validateOnly }, (reply, problem) =>
    respond({ responses: responses(reply?.resources ?? resources, problem, others) }),
  );
});

/**
 * Tools read a config back from a broker as soon as they have changed it. Kafka's controllers send records to the
 * brokers before the commit, and Quorate only after it. So the response waits a moment for the brokers.
 */
function change(
  context: Context,
  command: AlterConfigsCommand | IncrementalAlterConfigsCommand,
  done: (reply: Pick<AlterConfigsReply, 'resources'> | null, problem: Failure) => void,
): void {
  const { positions, service, turns } = context;
  run(context, command, (reply, problem) => {
    if (reply === null || command.validateOnly) done(reply, problem);
    else positions.afterFetches(service.status().stableOffset, turns, () => done(reply, problem));
  });
}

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

export const describeConfigs: Handler<'DescribeConfigs'> = handlerInSteps(function* (request, context, respond) {
  const { body } = request;
  const { known, unknown, loggers } = yield* sorted(body.resources);
  const refusal = loggers.length === 0 ? null : loggerRefusal(context.caller, 'DescribeConfigs');
  const ofLoggers = loggers.map((logger) => {
    const result = refusal ?? describeLoggers(context, logger.resourceName);
    return isFailure(result)
      ? { ...resultOf(logger, result), configs: [] }
      : { ...resultOf(logger, null), configs: result };
  });
  const resources = yield* mapInSteps(known, ({ resourceType, resourceName, configurationKeys }) => ({
    resourceType,
    resourceName,
    names: configurationKeys,
  }));
  const documented = body.includeDocumentation ? ({ includeDocumentation: true } as const) : {};
  const own = String(context.service.status().nodeId);
  const describe = (configs: readonly ConfigDescription[], requested: (typeof resources)[number] | undefined) => {
    const isBroker = requested?.resourceType === 'BROKER';
    const all = configs.map((config) => described(config, body, isBroker && requested.resourceName === ''));
    return isBroker && requested.resourceName === own
      ? withOwnConfigs(all, context.node, requested.names, body.includeSynonyms)
      : all;
  };
  const resultsOf = (part: Pick<Replies['DescribeConfigs'], 'resources'>, first: number): readonly Result[] =>
    part.resources.map(({ resourceType, resourceName, result }, at) => ({
      resourceType: CONFIG_RESOURCE_TYPES[resourceType],
      resourceName,
      configs: isFailure(result) ? [] : describe(result.configs, resources[first + at]),
      ...problemOf(isFailure(result) ? result : null),
    }));
  const command = { kind: 'DescribeConfigs', resources, ...documented } as const;
  askForList(request, 'results', context, command, resultsOf, (list, result) => {
    if (result !== null) list.add(resultsOf({ resources: resources.map((resource) => ({ result, ...resource })) }, 0));
    list.add(ofLoggers);
    list.add(unknown.map((resource) => ({ ...ofUnknownType(resource), configs: [] })));
    respond({ results: list.asField() });
  });
});

type Result = ResponseFields<'DescribeConfigs'>['results'][number];
type Described = Result['configs'][number];

/**
 * `isForAllBrokers`: as in Kafka, built-in defaults are listed for a single broker or topic, but not for the default of
 * all brokers.
 */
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

interface Sorted<R> {
  /** Resources whose settings are stored here. */
  readonly known: (Omit<R, 'resourceType'> & ConfigResource)[];
  readonly loggers: R[];
  readonly unknown: R[];
}

/** Sorts resources by their type. */
function* sorted<R extends Named>(resources: readonly R[]): Pausing<Sorted<R>> {
  const sorted: Sorted<R> = { known: [], loggers: [], unknown: [] };
  yield* eachInSteps(resources, (resource) => {
    const resourceType = nameOfNumber(CONFIG_RESOURCE_TYPES, resource.resourceType);
    if (resource.resourceType === BROKER_LOGGER) sorted.loggers.push(resource);
    else if (resourceType === undefined) sorted.unknown.push(resource);
    else sorted.known.push({ ...resource, resourceType });
  });
  return sorted;
}

type Response = ResponseFields<'AlterConfigs'>['responses'][number];

function resultOf({ resourceType, resourceName }: Named, problem: Failure | null): Response {
  return { resourceType, resourceName, ...problemOf(problem) };
}

function ofUnknownType(resource: Named): Response {
  return resultOf(resource, failure('INVALID_REQUEST', 'this resource type has no configs'));
}

function responseOf({ resourceType, resourceName }: ConfigResource, problem: Failure | null): Response {
  return resultOf({ resourceType: CONFIG_RESOURCE_TYPES[resourceType], resourceName }, problem);
}

/** `resources`: those of the reply. Without a reply they are those of the command, and all have the `problem`. */
function responses(
  resources: readonly (ConfigResource & { readonly failure?: Failure | null })[],
  problem: Failure,
  others: readonly Response[],
): readonly Response[] {
  return converted([...resources, ...others], (one) =>
    'errorCode' in one ? one : responseOf(one, one.failure === undefined ? problem : one.failure),
  );
}
