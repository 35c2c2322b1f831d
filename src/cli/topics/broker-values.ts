/** For `configs describe --all`: replaces defaults by the values that Kafka's brokers use. */

import { differingConfigs } from '../../base/settings/differing-configs.ts';
import { shownValue } from '../../base/settings/shown-value.ts';
import type { ConfigReport } from '../../brokers/config-reader.ts';
import { effectiveConfigs, isDynamic, isSetForResource } from '../../brokers/effective-configs.ts';
import { type BrokerQueryOptions, type kafkaBrokers, requestConfigs } from '../../client/broker-requests.ts';
import type { ConfigDescription, ConfigResource } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';

/** `isAssumed`: no broker has confirmed the value, and a broker's own file may have another. */
type ShownConfig = ConfigDescription & { readonly isAssumed?: true };

export interface DescribedResource extends ConfigResource {
  readonly configs: readonly ShownConfig[];
}

type Brokers = Awaited<ReturnType<typeof kafkaBrokers>>;

/**
 * Completes resources of one type. What a topic or a group inherits from a broker is the same for all of them. So the
 * brokers are asked about one only if it has a config that no earlier one had from the same source.
 */
export class BrokerValues {
  /** About values that are not known, or differ between brokers. */
  readonly warnings: Set<string> = new Set();
  readonly #io: CliIo;
  readonly #options: BrokerQueryOptions;
  readonly #brokers: Brokers;
  /** What the brokers have reported for earlier resources, by {@link keyOf}. */
  readonly #reported = new Map<string, ShownConfig>();
  /** The configs that the brokers know, and the controllers do not. */
  #others: readonly ConfigDescription[] = [];

  constructor(io: CliIo, options: BrokerQueryOptions, brokers: Brokers) {
    this.#io = io;
    this.#options = options;
    this.#brokers = brokers;
  }

  async complete(resource: DescribedResource): Promise<DescribedResource> {
    if (resource.resourceType === 'CLIENT_METRICS' || this.#brokers.length === 0) return resource;
    const configs = this.#likeEarlier(resource) ?? (await this.#ask(resource));
    const listed = new Set(configs.map(({ name }) => name));
    const others = this.#others.filter(({ name }) => !listed.has(name));
    return { ...resource, configs: [...configs, ...others].sort((a, b) => (a.name < b.name ? -1 : 1)) };
  }

  /** Returns null if the brokers must be asked. */
  #likeEarlier({ resourceType, configs }: DescribedResource): readonly ShownConfig[] | null {
    if (resourceType === 'BROKER') return null;
    const found: ShownConfig[] = [];
    for (const config of configs) {
      const earlier = this.#reported.get(keyOf(config));
      if (earlier === undefined) return null;
      const synonyms = (): ShownConfig['synonyms'] => [...config.synonyms.slice(0, 1), ...earlier.synonyms.slice(1)];
      found.push(isSetForResource(config) ? { ...earlier, value: config.value, synonyms: synonyms() } : earlier);
    }
    return found;
  }

  async #ask(resource: DescribedResource): Promise<readonly ShownConfig[]> {
    const response = await this.#request(resource);
    const reports = typeof response === 'string' ? [] : response;
    const effective = effectiveConfigs(resource.configs, reports, 0);
    for (const { config, difference } of effective)
      if (difference !== null) this.warnings.add(`the brokers differ in ${config.name}: ${difference}`);
    const isComplete = effective.every(({ isKnown }) => isKnown);
    if (!isComplete) {
      const why = typeof response === 'string' ? response : 'the brokers have not applied the latest change yet';
      this.warnings.add(
        `the brokers' own files may override the values from DEFAULT_CONFIG and STATIC_BROKER_CONFIG: ${why}`,
      );
    }
    for (const warning of ignoredValues(resource, reports)) this.warnings.add(warning);
    const listed = new Set(resource.configs.map(({ name }) => name));
    this.#others = (reports[0]?.resources[0] ?? []).filter((one) => !listed.has(one.name) && !isDynamic(one));
    const shown = effective.map(({ config, isKnown }) => (isKnown ? config : { ...config, isAssumed: true as const }));
    // Brokers that have not heard of this topic yet may know the next one.
    if (!isComplete && typeof response !== 'string') this.#reported.clear();
    else for (const [at, stored] of resource.configs.entries()) this.#reported.set(keyOf(stored), shown[at] ?? stored);
    return shown;
  }

  /** A text says why there are no reports. */
  async #request({ resourceType, resourceName }: ConfigResource): Promise<readonly ConfigReport[] | string> {
    if (resourceName === '') return 'see those of one broker with --broker';
    // Only a broker itself describes its settings.
    const asked =
      resourceType !== 'BROKER' || typeof this.#brokers === 'string'
        ? this.#brokers
        : this.#brokers.filter(({ brokerId }) => `${brokerId}` === resourceName);
    return requestConfigs(this.#io, this.#options, asked, { resources: [{ resourceType, resourceName }], names: null });
  }
}

function keyOf({ name, source, isSensitive }: ConfigDescription): string {
  return `${source} ${isSensitive} ${name}`;
}

function ignoredValues({ resourceType, configs }: DescribedResource, [report]: readonly ConfigReport[]): string[] {
  if (resourceType !== 'BROKER' || report === undefined) return [];
  const stored = new Map(
    configs.filter(isDynamic).flatMap(({ name, value }) => (value === null ? [] : [[name, value]])),
  );
  return differingConfigs(stored, report.resources[0] ?? []).map(
    ({ name, value }) =>
      `broker ${report.brokerId} uses ${name}=${value === null ? 'null' : shownValue(name, value)}, and not the stored ${stored.get(name)}`,
  );
}
