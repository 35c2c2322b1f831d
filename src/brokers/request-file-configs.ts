/** Asks a Kafka broker for the values that it would use if the log had none: those of its file, or Kafka's defaults. */
import type { BrokerRegistration } from '../metadata/brokers.ts';
import type { BrokerLogin } from './broker-login.ts';
import type { BrokerQueries } from './broker-queries.ts';
import { isDynamic } from './effective-configs.ts';

/** Resolves to the values by name, without the configs that have none. */
export type RequestFileConfigs = (
  broker: BrokerRegistration,
  names: readonly string[],
) => Promise<ReadonlyMap<string, string>>;

export function requestFileConfigs(
  brokers: Pick<BrokerQueries, 'ask'>,
  loginFor: (broker: BrokerRegistration) => BrokerLogin | Promise<BrokerLogin>,
): RequestFileConfigs {
  return async (broker, names) => {
    const resources = [{ resourceType: 'BROKER', resourceName: String(broker.brokerId) }] as const;
    const login = { ...(await loginFor(broker)), skipsLinkLocal: true } as const;
    const [report] = await brokers.ask(login, 'configs', { resources, names });
    const values = new Map<string, string>();
    for (const found of report?.resources[0] ?? []) {
      // The value in force may come from the log. The synonyms list the value of each source, the strongest first.
      const inFile = [found, ...found.synonyms].find((source) => source.name === found.name && !isDynamic(source));
      if (typeof inFile?.value === 'string') values.set(found.name, inFile.value);
    }
    return values;
  };
}
