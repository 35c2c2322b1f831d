/** Asks Kafka's brokers for the settings that they use, which include those of their own files. */
import { ERROR_NUMBERS } from '../base/error.ts';
import { CONFIG_RESOURCE_TYPES } from '../metadata/records.ts';
import type { ResponseBody } from '../net/kafka/wire/apis.ts';
import { nameOfNumber } from '../net/kafka/wire/schema.ts';
import type { ConfigDescription, ConfigResource, ConfigSource } from '../schema/commands/commands.ts';
import { CONFIG_SOURCES, CONFIG_TYPES, type ConfigType } from '../schema/commands/configs.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { throwRejection } from './broker-errors.ts';

export interface ConfigQuery {
  readonly resources: readonly ConfigResource[];
  /** Only these settings; null: all. */
  readonly names: readonly string[] | null;
}

/** The settings that one broker uses. */
export interface ConfigReport {
  readonly brokerId: number;
  /** In the order of the query. A list is empty if the broker does not know the resource yet. */
  readonly resources: readonly (readonly ConfigDescription[])[];
}

type ReportedConfig = ResponseBody<'DescribeConfigs'>['results'][number]['configs'][number];

/** One report for each broker that answers. Throws if none does. */
export function configs(brokers: BrokerConnections, query: ConfigQuery): Promise<readonly ConfigReport[]> {
  return brokers.all((broker) => configsOf(broker, query));
}

export async function configsOf(broker: BrokerConnection, { resources, names }: ConfigQuery): Promise<ConfigReport> {
  const wanted = resources.map(({ resourceType, resourceName }) => ({
    resourceType: CONFIG_RESOURCE_TYPES[resourceType],
    resourceName,
    configurationKeys: names,
  }));
  const { results } = await broker.request('DescribeConfigs', { resources: wanted, includeSynonyms: true });
  for (const result of results)
    if (result.errorCode !== ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION) throwRejection(result);
  const byName = new Map(results.map((result) => [`${result.resourceType} ${result.resourceName}`, result.configs]));
  const found = wanted.map(({ resourceType, resourceName }) => byName.get(`${resourceType} ${resourceName}`) ?? []);
  return { brokerId: broker.brokerId, resources: found.map((reported) => reported.map(descriptionOf)) };
}

function descriptionOf(config: ReportedConfig): ConfigDescription {
  const { isSensitive } = config;
  const shown = (value: string | null): string | null => (isSensitive ? null : value);
  const sourceOf = (number: number): ConfigSource => nameOfNumber(CONFIG_SOURCES, number) ?? 'DEFAULT_CONFIG';
  return {
    name: config.name,
    value: shown(config.value),
    source: sourceOf(config.configSource),
    type: nameOfNumber<ConfigType>(CONFIG_TYPES, config.configType) ?? 'STRING',
    isSensitive,
    synonyms: config.synonyms.map(({ name, value, source }) => ({
      name,
      value: shown(value),
      source: sourceOf(source),
    })),
  };
}
