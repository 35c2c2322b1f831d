/** The resources that can have configs, and which configs each type has. */
import { assertNever } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import { isApplicationConfig } from '../../base/settings/application-prefix.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigResourceType } from '../../metadata/records.ts';
import type { ConfigResource } from '../../schema/commands/commands.ts';
import type { ReadContext } from '../query-steps.ts';
import { BROKER_CONFIGS } from './broker-configs.ts';
import type { ConfigDefinitions } from './config-types.ts';
import { CLIENT_METRICS_CONFIGS, GROUP_CONFIGS, otherConfigProblem } from './other-configs.ts';
import { TOPIC_CONFIGS, topicConfigProblem } from './topic-configs.ts';

/** The known configs for each type of resource. Brokers may have others. */
export const CONFIG_DEFINITIONS: Readonly<Record<ConfigResourceType, ConfigDefinitions>> = {
  TOPIC: TOPIC_CONFIGS,
  BROKER: BROKER_CONFIGS,
  GROUP: GROUP_CONFIGS,
  CLIENT_METRICS: CLIENT_METRICS_CONFIGS,
};

/** The types of resources as messages name them. */
export const RESOURCE_NAMES = { GROUP: 'a group', CLIENT_METRICS: 'client metrics' } as const;

/** Why there is no such resource, or null if there is one. */
export function resourceProblem(
  { state, isController }: Pick<ReadContext, 'state' | 'isController'>,
  { resourceType, resourceName }: ConfigResource,
): Failure | null {
  switch (resourceType) {
    case 'TOPIC':
      if (state.topics.byName(resourceName) !== undefined) return null;
      if (resourceName === '') {
        const message = 'the topic name is empty; to change the default for all topics, set the config for all brokers';
        return failure('INVALID_REQUEST', message);
      }
      return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${resourceName}'; see the list of topics`);
    case 'BROKER':
      if (resourceName === DEFAULT_BROKER_RESOURCE) return null;
      if (!/^[0-9]{1,10}$/.test(resourceName)) {
        const message = `'${resourceName}' is not a broker id; give an integer, or an empty name for the default of all brokers`;
        return failure('INVALID_REQUEST', message);
      }
      if (state.brokers.get(Number(resourceName)) !== undefined || isController(Number(resourceName))) return null;
      return failure('BROKER_ID_NOT_REGISTERED', `broker ${resourceName} is not registered; see the list of brokers`);
    case 'CLIENT_METRICS':
    case 'GROUP':
      if (resourceName !== '') return null;
      return failure(
        'INVALID_REQUEST',
        `configs of ${RESOURCE_NAMES[resourceType]} need a resource name; there is no cluster-wide default`,
      );
    default:
      return assertNever(resourceType);
  }
}

/** The default of a list, or why items cannot be added to this config or taken from it. */
export function defaultListOf(type: ConfigResourceType, name: string): string | Failure {
  const known = CONFIG_DEFINITIONS[type].get(name);
  if (known?.values.type === 'LIST' && known.defaultValue !== null) return known.defaultValue;
  const message = `'${name}' is not a list, so items cannot be appended or subtracted; set the whole value`;
  return (known === undefined ? unknownConfigProblem(type, name) : null) ?? failure('INVALID_CONFIG', message);
}

function unknownConfigProblem(type: ConfigResourceType, name: string): Failure | null {
  if (type === 'BROKER' || (type === 'TOPIC' && isApplicationConfig(name))) return null;
  return type === 'TOPIC'
    ? topicConfigProblem(name, '')
    : otherConfigProblem(CONFIG_DEFINITIONS[type], RESOURCE_NAMES[type], name, '');
}
