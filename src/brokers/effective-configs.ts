/** Combines the settings that the controllers have with those that Kafka's brokers report. Pure. */
import type { ConfigDescription, ConfigSource } from '../schema/commands/commands.ts';
import type { ConfigReport } from './config-reader.ts';

export interface EffectiveConfig {
  readonly config: ConfigDescription;
  /** False: no broker has reported it, and a broker's own file may have another value. */
  readonly isKnown: boolean;
  /** Which broker has which value, if they differ; otherwise null. */
  readonly difference: string | null;
}

/** Values from these sources are the same on all brokers, and the controllers have the newest. */
const SET_FOR_RESOURCE: ReadonlySet<ConfigSource> = new Set([
  'DYNAMIC_TOPIC_CONFIG',
  'GROUP_CONFIG',
  'CLIENT_METRICS_CONFIG',
]);

export function isSetForResource({ source }: Pick<ConfigDescription, 'source'>): boolean {
  return SET_FOR_RESOURCE.has(source);
}

/** Whether the value was set in the cluster, and so overrides the brokers' files. */
export function isDynamic({ source }: Pick<ConfigDescription, 'source'>): boolean {
  return source !== 'STATIC_BROKER_CONFIG' && source !== 'DEFAULT_CONFIG';
}

/** `stored`: what the controllers have for the resource with this `index` in the reports. */
export function effectiveConfigs(
  stored: readonly ConfigDescription[],
  reports: readonly ConfigReport[],
  index: number,
): readonly EffectiveConfig[] {
  return stored.map((config) => {
    const reported = reports.flatMap(({ brokerId, resources }) => {
      const found = resources[index]?.find(({ name }) => name === config.name);
      return found === undefined || isOutdated(found, config) ? [] : [{ brokerId, found }];
    });
    const [first] = reported;
    if (first === undefined) {
      // A broker that reports other settings of the resource, but not this one, is of a release without it.
      const isMissing = ({ resources }: ConfigReport): boolean => {
        const configs = resources[index] ?? [];
        return configs.length > 0 && configs.every(({ name }) => name !== config.name);
      };
      return { config, isKnown: isDynamic(config) || reports.some(isMissing), difference: null };
    }
    const differ = reported.some(({ found }) => found.value !== first.found.value);
    const each = reported.map(({ brokerId, found }) => `broker ${brokerId} has ${found.value}`);
    return {
      config: { ...config, ...withTrueSource(first.found, config) },
      isKnown: true,
      difference: differ ? each.join(', ') : null,
    };
  });
}

/**
 * Kafka calls a value a default, and lists no synonyms, if the broker's file has it in another unit, as in
 * log.retention.hours.
 */
function withTrueSource(reported: ConfigDescription, stored: ConfigDescription): ConfigDescription {
  const byDefault = stored.synonyms.find(({ source }) => source === 'DEFAULT_CONFIG') ?? stored;
  const isFromFile =
    reported.source === 'DEFAULT_CONFIG' &&
    !isDynamic(stored) &&
    reported.synonyms.length === 0 &&
    reported.value !== null &&
    reported.value !== byDefault.value;
  return isFromFile ? { ...reported, source: 'STATIC_BROKER_CONFIG' } : reported;
}

/** Whether the broker has not applied the latest change of this setting yet. */
function isOutdated(reported: ConfigDescription, stored: ConfigDescription): boolean {
  if (reported.source === stored.source) return isDynamic(stored) && reported.value !== stored.value;
  if (isSetForResource(stored) || isSetForResource(reported)) return true;
  // For a topic, the controllers do not include what was set for a single broker.
  return reported.source !== 'DYNAMIC_BROKER_CONFIG' && (isDynamic(stored) || isDynamic(reported));
}
