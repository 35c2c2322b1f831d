/** This controller's own settings and log level for Kafka's tools: `--entity-type brokers` and `broker-loggers`. */

import { type Failure, failure } from '../../../base/error.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { CONFIG_SOURCES, CONFIG_TYPES } from '../../../schema/commands/configs.ts';
import { onCluster } from '../../../schema/commands/needs.ts';
import type { Caller } from '../../access/caller.ts';
import type { OwnNode } from '../own-node.ts';
import type { Context } from '../serving.ts';

/** Kafka's number for this type of resource. */
export const BROKER_LOGGER = 8;
const ROOT = 'root';
/** The loggers of Kafka's controllers. Here they are names of one level. */
const LOGGERS: readonly string[] = [
  ROOT,
  'kafka',
  'kafka.controller',
  'org.apache.kafka',
  'org.apache.kafka.controller',
  'org.apache.kafka.controller.QuorumController',
  'org.apache.kafka.raft',
  'org.apache.kafka.raft.KafkaRaftClient',
];
/** The number of Kafka's DYNAMIC_BROKER_LOGGER_CONFIG. */
const SOURCE = 6;
const SET = 0;
const DELETE = 1;
/** Kafka's levels without an equivalent here. */
const OTHER_LEVELS: Readonly<Record<string, string>> = { trace: 'debug', fatal: 'error' };

type Changes = RequestBody<'IncrementalAlterConfigs'>['resources'][number]['configs'];
type Described = ResponseFields<'DescribeConfigs'>['results'][number]['configs'];

/**
 * Adds the settings in this controller's configuration to those of a node. Dynamic settings take precedence. `names`:
 * only these; null: all.
 */
export function withOwnConfigs(
  configs: Described,
  { configs: ownConfigs }: OwnNode,
  names: readonly string[] | null,
  includeSynonyms: boolean,
): Described {
  const merged = new Map(configs.map((config) => [config.name, config]));
  for (const { name, value, isDefault } of ownConfigs) {
    if (names !== null && !names.includes(name)) continue;
    const source = merged.get(name)?.configSource;
    if (source === CONFIG_SOURCES.DYNAMIC_BROKER_CONFIG || source === CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER_CONFIG)
      continue;
    const configSource = CONFIG_SOURCES[isDefault ? 'DEFAULT_CONFIG' : 'STATIC_BROKER_CONFIG'];
    const synonyms = includeSynonyms ? [{ name, value, source: configSource }] : [];
    merged.set(name, { name, value, readOnly: true, isDefault, configSource, isSensitive: false, synonyms });
  }
  return [...merged.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Why a client may not send this request for loggers; null: it may. */
export function loggerRefusal(
  caller: Caller | null,
  api: 'DescribeConfigs' | 'IncrementalAlterConfigs',
): Failure | null {
  if (caller === null) return null;
  return api === 'DescribeConfigs'
    ? caller.authorizeRequest(api, 'readOnly', onCluster('DESCRIBE_CONFIGS'))
    : caller.authorizeRequest(api, 'admin', onCluster('CLUSTER_ACTION'));
}

/** For a client that {@link loggerRefusal} has passed, like the next. */
export function describeLoggers(context: Context, nodeId: string): Described | Failure {
  const problem = nodeProblem(context, nodeId);
  if (problem !== null) return problem;
  const value = context.node.logLevel()?.toUpperCase() ?? null;
  if (value === null) return [];
  const about = { readOnly: false, configSource: SOURCE, isSensitive: false, configType: CONFIG_TYPES.STRING };
  return LOGGERS.map((name) => ({ name, value, synonyms: [], ...about }));
}

/** null: it succeeded, or (`validateOnly`) would succeed. */
export function alterLoggers(
  context: Context,
  nodeId: string,
  changes: Changes,
  validateOnly: boolean,
): Failure | null {
  const problem = nodeProblem(context, nodeId);
  if (problem !== null) return problem;
  const { node } = context;
  let level = node.logLevel();
  if (level === null)
    return failure('INVALID_CONFIG', 'the log level of this controller cannot be changed while it runs');
  for (const { name, configOperation, value } of changes) {
    if (!LOGGERS.includes(name))
      return failure('INVALID_CONFIG', `a controller has no logger '${name}'; allowed: ${LOGGERS.join(', ')}`);
    if (configOperation === DELETE && name !== ROOT) {
      level = null;
      continue;
    }
    if (configOperation !== SET)
      return failure('INVALID_REQUEST', `the level of ${name} cannot be changed by this operation; set it instead`);
    const wanted = (value ?? '').toLowerCase();
    const known = node.logLevels.includes(wanted) ? wanted : OTHER_LEVELS[wanted];
    if (known === undefined) {
      const allowed = [...node.logLevels, ...Object.keys(OTHER_LEVELS)].join(', ').toUpperCase();
      return failure('INVALID_CONFIG', `'${value}' is not a log level; allowed: ${allowed}`);
    }
    level = known;
  }
  if (!validateOnly) node.setLogLevel(level);
  return null;
}

function nodeProblem({ service }: Context, nodeId: string): Failure | null {
  const own = service.status().nodeId;
  if (nodeId === String(own)) return null;
  return failure(
    'INVALID_REQUEST',
    `this is controller ${own}, which does not manage the loggers of '${nodeId}'; ask that node`,
  );
}
