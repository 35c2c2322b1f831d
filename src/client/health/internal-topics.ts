/**
 * Finds the topics that Kafka's brokers cannot create for themselves, because there are too few brokers. A broker
 * creates one when a client first needs it, with the factor in its own file. Only the broker knows that factor.
 */
import { isFailure } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import type { ConfigQuery, ConfigReport } from '../../brokers/config-reader.ts';
import { acceptsNewReplicas, brokerKindOf } from '../../metadata/brokers.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { HealthAdmin } from './health-admin.ts';

/** Kafka's default for each of these topics. */
export const DEFAULT_INTERNAL_FACTOR = 3;
/** Brokers usually have the same settings, so a few speak for a large cluster. */
const MAX_QUERIED_BROKERS = 3;

const INTERNAL_TOPICS = [
  { name: '__consumer_offsets', setting: 'offsets.topic.replication.factor', effect: 'no consumer group can read' },
  {
    name: '__transaction_state',
    setting: 'transaction.state.log.replication.factor',
    effect: 'no transaction can begin',
  },
] as const;

/** The reports of these brokers; a text: why there are none. */
export type ConfigsOf = (
  brokers: readonly BrokerDescription[],
  query: ConfigQuery,
) => Promise<readonly ConfigReport[] | string>;

/** Kafka's brokers on which a new topic may get replicas. Fenced ones count, as they do for the controller. */
export function brokersForNewTopics(
  brokers: readonly (BrokerDescription & { readonly decommissioned: boolean })[],
): readonly BrokerDescription[] {
  return brokers.filter(
    (broker) => brokerKindOf(broker) === 'kafka' && !broker.decommissioned && acceptsNewReplicas(broker),
  );
}

/** One text for each topic that is missing and does not fit on `brokers`. None if no broker reports its settings. */
export async function internalTopicWarnings(
  admin: Pick<HealthAdmin, 'execute'>,
  brokers: readonly BrokerDescription[],
  configsOf: ConfigsOf,
): Promise<readonly string[]> {
  const serving = brokers.filter(({ fenced, sickness }) => !fenced && sickness === undefined);
  if (serving.length === 0) return [];
  const missing = await missingTopics(admin);
  if (missing.length === 0) return [];
  const names = missing.map(({ setting }) => setting);
  // Only a broker itself describes its settings.
  const reports = await Promise.all(
    serving.slice(0, MAX_QUERIED_BROKERS).map((broker) => {
      const resource = { resourceType: 'BROKER', resourceName: String(broker.brokerId) } as const;
      return configsOf([broker], { resources: [resource], names });
    }),
  );
  const configs = reports.flatMap((each) => (typeof each === 'string' ? [] : (each[0]?.resources[0] ?? [])));
  return missing.flatMap(({ name, setting, effect }) => {
    const factors = configs.filter((config) => config.name === setting).map(({ value }) => Number(value));
    const factor = Math.max(0, ...factors);
    if (factor <= brokers.length) return [];
    const cause = `${name} does not exist yet, and needs ${factor} replicas`;
    const wayOut = `add a broker, or set ${setting}=${brokers.length} in the brokers' files and restart them`;
    return [`with ${counted(brokers.length, 'broker')}, ${effect}: ${cause}; ${wayOut}`];
  });
}

/** A topic that the user may not describe does not count as missing. */
async function missingTopics(admin: Pick<HealthAdmin, 'execute'>): Promise<(typeof INTERNAL_TOPICS)[number][]> {
  const names = INTERNAL_TOPICS.map(({ name }) => ({ name }));
  const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: names });
  const isMissing = topics.map((topic) => isFailure(topic) && topic.code === 'UNKNOWN_TOPIC_OR_PARTITION');
  return INTERNAL_TOPICS.filter((_, at) => isMissing[at]);
}
