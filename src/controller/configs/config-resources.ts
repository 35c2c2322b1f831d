/** The resources that can have settings, and which settings each type has. */
import { assertNever } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigResourceType } from '../../metadata/records.ts';
import type { ConfigResource } from '../../schema/commands/commands.ts';
import type { Asked } from '../answer-steps.ts';
import { BROKER_SETTINGS } from './broker-configs.ts';
import { CLIENT_METRICS_SETTINGS, GROUP_SETTINGS, otherConfigProblem } from './other-configs.ts';
import type { Settings } from './setting-types.ts';
import { TOPIC_SETTINGS, topicConfigProblem } from './topic-configs.ts';

/** The known settings for each type of resource. Brokers may have others. */
export const SETTINGS: Readonly<Record<ConfigResourceType, Settings>> = {
  TOPIC: TOPIC_SETTINGS,
  BROKER: BROKER_SETTINGS,
  GROUP: GROUP_SETTINGS,
  CLIENT_METRICS: CLIENT_METRICS_SETTINGS,
};

/** The types of resources as messages name them. */
export const IN_WORDS = { GROUP: 'a group', CLIENT_METRICS: 'client metrics' } as const;

/** Why there is no such resource, or null if there is one. */
export function resourceProblem(
  { state, isController }: Pick<Asked, 'state' | 'isController'>,
  { resourceType, resourceName }: ConfigResource,
): Failure | null {
  switch (resourceType) {
    case 'TOPIC':
      if (state.topics.byName(resourceName) !== undefined) return null;
      if (resourceName === '') {
        const message = 'settings of a topic need its name; those of all topics are settings of all brokers';
        return failure('INVALID_REQUEST', message);
      }
      return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${resourceName}'; see the list of topics`);
    case 'BROKER':
      if (resourceName === DEFAULT_BROKER_RESOURCE) return null;
      if (!/^[0-9]{1,10}$/.test(resourceName)) {
        const message = `'${resourceName}' is no broker id; give a whole number, or nothing for the default of all brokers`;
        return failure('INVALID_REQUEST', message);
      }
      if (state.brokers.get(Number(resourceName)) !== undefined || isController(Number(resourceName))) return null;
      return failure('BROKER_ID_NOT_REGISTERED', `broker ${resourceName} is not registered; see the list of brokers`);
    case 'CLIENT_METRICS':
    case 'GROUP':
      if (resourceName !== '') return null;
      return failure('INVALID_REQUEST', `settings of ${IN_WORDS[resourceType]} need its name; there are none for all`);
    default:
      return assertNever(resourceType);
  }
}

/** The default of a list, or why items cannot be added to this setting or taken from it. */
export function defaultListOf(type: ConfigResourceType, name: string): string | Failure {
  const known = SETTINGS[type].get(name);
  if (known?.values.type === 'LIST' && known.defaultValue !== null) return known.defaultValue;
  const message = `'${name}' is no list that items can be added to or taken from; set it as a whole`;
  return (known === undefined ? unknownSettingProblem(type, name) : null) ?? failure('INVALID_CONFIG', message);
}

function unknownSettingProblem(type: ConfigResourceType, name: string): Failure | null {
  if (type === 'BROKER') return null;
  return type === 'TOPIC' ? topicConfigProblem(name, '') : otherConfigProblem(SETTINGS[type], IN_WORDS[type], name, '');
}
