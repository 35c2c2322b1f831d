/** For `configs describe --all`: replaces defaults by the values that Kafka's brokers use. */

import { differingConfigs } from '../../base/settings/differing-configs.ts';
import { shownValue } from '../../base/settings/shown-value.ts';
import type { ConfigReport } from '../../brokers/config-reader.ts';
import { effectiveConfigs, isDynamic } from '../../brokers/effective-configs.ts';
import type { Admin } from '../../client/admin.ts';
import { type BrokerQueryOptions, kafkaBrokers, requestConfigs } from '../../client/broker-requests.ts';
import type { ConfigDescription, ConfigResource } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';

/** Number of resources in one request to the brokers. */
const AT_ONCE = 100;

export interface DescribedResource extends ConfigResource {
  /** `isAssumed`: no broker has confirmed the value, and a broker's own file may have another. */
  readonly configs: readonly (ConfigDescription & { readonly isAssumed?: true })[];
}

/** All resources have the same type. Prints a warning for values that are not known, or differ between brokers. */
export async function withBrokerValues(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  resources: readonly DescribedResource[],
): Promise<readonly DescribedResource[]> {
  const type = resources[0]?.resourceType;
  if (type === undefined || type === 'CLIENT_METRICS') return resources;
  const brokers = await kafkaBrokers(admin, options);
  if (typeof brokers !== 'string' && brokers.length === 0) return resources;
  const warnings = new Set<string>();
  const completed: DescribedResource[] = [];
  // Only a broker itself describes its settings.
  const step = type === 'BROKER' ? 1 : AT_ONCE;
  for (let from = 0; from < resources.length; from += step) {
    const some = resources.slice(from, from + step);
    const name = some[0]?.resourceName;
    const requested =
      type !== 'BROKER' || typeof brokers === 'string'
        ? brokers
        : brokers.filter(({ brokerId }) => `${brokerId}` === name);
    const query = { resources: some.map(({ configs: _, ...resource }) => resource), names: null };
    const response =
      name === '' ? 'see those of one broker with --broker' : await requestConfigs(io, options, requested, query);
    const reports = typeof response === 'string' ? [] : response;
    for (const [index, resource] of some.entries()) {
      const effective = effectiveConfigs(resource.configs, reports, index);
      for (const { config, difference } of effective)
        if (difference !== null) warnings.add(`the brokers differ in ${config.name}: ${difference}`);
      if (effective.some(({ isKnown }) => !isKnown)) {
        const why = typeof response === 'string' ? response : 'the brokers have not applied the latest change yet';
        warnings.add(
          `the brokers' own files may override the values from DEFAULT_CONFIG and STATIC_BROKER_CONFIG: ${why}`,
        );
      }
      for (const warning of ignoredValues(resource, reports)) warnings.add(warning);
      const listed = new Set(resource.configs.map((config) => config.name));
      const others = (reports[0]?.resources[index] ?? []).filter((one) => !listed.has(one.name) && !isDynamic(one));
      const configs = effective.map(({ config, isKnown }) =>
        isKnown ? config : { ...config, isAssumed: true as const },
      );
      completed.push({ ...resource, configs: [...configs, ...others].sort((a, b) => (a.name < b.name ? -1 : 1)) });
    }
  }
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  return completed;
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
