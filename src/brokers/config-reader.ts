/** Asks Kafka's brokers for the settings that they use, which include those of their own files. */
import { describeConfigsV4 } from '@platformatic/kafka';
import { CONFIG_RESOURCE_TYPES } from '../metadata/records.ts';
import type { ConfigDescription, ConfigResource, ConfigSource } from '../schema/commands/commands.ts';
import { CONFIG_SOURCES, CONFIG_TYPES, type ConfigType } from '../schema/commands/configs.ts';
import type { BrokerAddress, BrokerConnections } from './broker-connections.ts';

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

export class ConfigReader {
  readonly #brokers: BrokerConnections;

  constructor(brokers: BrokerConnections) {
    this.#brokers = brokers;
  }

  /** One report for each broker that answers. Throws if none does. */
  async configs(query: ConfigQuery): Promise<readonly ConfigReport[]> {
    return (await this.#brokers.all((broker) => this.configsOf(broker, query))).responses;
  }

  async configsOf(broker: BrokerAddress, { resources, names }: ConfigQuery): Promise<ConfigReport> {
    const wanted = resources.map(({ resourceType, resourceName }) => ({
      resourceType: CONFIG_RESOURCE_TYPES[
        resourceType
      ] as describeConfigsV4.DescribeConfigsRequestResource['resourceType'],
      resourceName,
      configurationKeys: names === null ? null : [...names],
    }));
    const { results } = await this.#brokers.ask(broker, describeConfigsV4, wanted, true, false);
    const byName = new Map(results.map((result) => [`${result.resourceType} ${result.resourceName}`, result.configs]));
    const found = wanted.map(({ resourceType, resourceName }) => byName.get(`${resourceType} ${resourceName}`) ?? []);
    return { brokerId: broker.id, resources: found.map((configs) => configs.map(described)) };
  }
}

function described(config: describeConfigsV4.DescribeConfigsResponseConfig): ConfigDescription {
  const { isSensitive } = config;
  const shown = (value: string | null | undefined): string | null => (isSensitive ? null : (value ?? null));
  const sourceOf = (number: number): ConfigSource => nameOf(CONFIG_SOURCES, number) ?? 'DEFAULT_CONFIG';
  return {
    name: config.name,
    value: shown(config.value),
    source: sourceOf(config.configSource),
    type: nameOf<ConfigType>(CONFIG_TYPES, config.configType) ?? 'STRING',
    isSensitive,
    synonyms: config.synonyms.map(({ name, value, source }) => ({
      name,
      value: shown(value),
      source: sourceOf(source),
    })),
  };
}

function nameOf<Name extends string>(numbers: Readonly<Record<Name, number>>, number: number): Name | undefined {
  return (Object.keys(numbers) as Name[]).find((name) => numbers[name] === number);
}
