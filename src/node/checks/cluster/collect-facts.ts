/** Asks the controllers and the brokers for what `doctor --cluster` examines. It goes on if some of them fail. */

import { QuorateError, succeeded } from '../../../base/error.ts';
import { shownValue } from '../../../base/settings/shown-value.ts';
import type { Admin } from '../../../client/admin.ts';
import { explainAfterReading } from '../../../client/early-failover/explain-brokers.ts';
import { findHealth, proposed } from '../../../client/health/find-health.ts';
import type { ConfigsOf } from '../../../client/health/internal-topics.ts';
import { orWhy, refusedCaller, type SurveyedController, surveyControllers } from '../../../client/health/survey.ts';
import { allTopics } from '../../../client/partitions/all-topics.ts';
import { comingReplicas } from '../../../client/partitions/described-partitions.ts';
import { brokerKindOf } from '../../../metadata/brokers.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import type {
  BrokerDescription,
  BrokerExplanation,
  ConfigDescription,
  Query,
  TopicDescription,
} from '../../../schema/commands/commands.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import { type BrokerConfigs, type ClusterFacts, groupedBy, listed, type TopicSummary } from './cluster-facts.ts';

const BROKERS_AT_ONCE = 10;
const EXPLAINED_AT_ONCE = 100;
/** In a cluster of hundreds of brokers, the reports of all nodes take this long. */
const MAX_READING_MS = 20_000;
const MAX_DEGRADED_PER_TOPIC = 20;

export interface FactSources {
  readonly admin: Admin;
  readonly bootstrap: readonly string[];
  readonly configsOf: ConfigsOf;
  monotonicMs(): number;
  pause(ms: number): Promise<void>;
}

/** Throws UNREACHABLE if no controller responds, and CLUSTER_AUTHORIZATION_FAILED without Alter on the cluster. */
export async function collectFacts(sources: FactSources, includeLog: boolean): Promise<ClusterFacts> {
  const { admin, bootstrap, configsOf, monotonicMs } = sources;
  const survey = await surveyControllers(admin, bootstrap);
  const health = await findHealth(admin, survey, () => proposed(admin, monotonicMs));
  const query = queryFor({ health });
  const nodes = await Promise.all(survey.controllers.map((each) => describeNode(admin, each, includeLog)));
  const gaps = nodes.filter((node) => typeof node === 'string');
  const listOf = async <T>(what: string, read: () => Promise<readonly T[]>): Promise<readonly T[]> => {
    const found = await orWhy(read);
    if (typeof found !== 'string') return found;
    gaps.push(`the ${what} were not checked: ${found}; correct that, and run the command again`);
    return [];
  };
  const brokers = await listOf('brokers', async () =>
    (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null, ...query })).brokers.map(succeeded),
  );
  const explanations = await listOf('producers', () =>
    explainAfterReading(sources, MAX_READING_MS, () => explainBrokers(admin, brokers, query)),
  );
  const topics = await listOf('topics', () => summarizeTopics(admin, query));
  const [clusterConfigs = null] = await listOf('configs of the cluster', () => readClusterConfigs(admin, query));
  const reported = await readBrokerConfigs(brokers, configsOf);
  return {
    health,
    brokers,
    explanations,
    topics,
    clusterConfigs,
    nodes: nodes.filter((node) => typeof node !== 'string'),
    brokerConfigs: reported.brokerConfigs,
    gaps: [...gaps, ...reported.gaps],
  };
}

/** A bug report is needed most when no leader works. Then any controller says what it knows. */
export function queryFor({ health: { proposal } }: Pick<ClusterFacts, 'health'>): Query {
  return proposal === null || 'failed' in proposal ? { consistency: 'local' } : {};
}

async function describeNode(
  admin: Admin,
  { id, address, status }: SurveyedController,
  includeLog: boolean,
): Promise<NodeDescription | string> {
  const gap = `${id === null ? `the node at ${address}` : `node ${id}`} was not checked`;
  if (typeof status === 'string') return `${gap}: ${status}; start it, or run the command where it can be reached`;
  if (status.followsKafka) return `${gap}: it follows Kafka's controllers; finish the migration (docs/migrate.md)`;
  try {
    return await admin.describeNode(address, { includeLog });
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || refusedCaller(thrown)) throw thrown;
    const isOlder = thrown.code === 'UNSUPPORTED_VERSION';
    return `${gap}: ${isOlder ? 'it runs an older release; upgrade it' : `${thrown.message}; run quorate doctor there`}`;
  }
}

async function explainBrokers(
  admin: Admin,
  brokers: readonly BrokerDescription[],
  query: Query,
): Promise<readonly BrokerExplanation[]> {
  const ids = brokers.flatMap((broker) => (brokerKindOf(broker) === 'kafka' && !broker.fenced ? broker.brokerId : []));
  const explanations: BrokerExplanation[] = [];
  for (let from = 0; from < ids.length; from += EXPLAINED_AT_ONCE) {
    const brokerIds = ids.slice(from, from + EXPLAINED_AT_ONCE);
    const reply = await admin.execute({ kind: 'Explain', brokerIds, partitions: [], ...query });
    explanations.push(...reply.brokers.map(succeeded));
  }
  return explanations;
}

async function readBrokerConfigs(
  brokers: readonly BrokerDescription[],
  configsOf: ConfigsOf,
): Promise<Pick<ClusterFacts, 'brokerConfigs' | 'gaps'>> {
  const read = async (broker: BrokerDescription): Promise<BrokerConfigs | { nodeId: number; why: string }> => {
    const nodeId = broker.brokerId;
    const resources = [{ resourceType: 'BROKER', resourceName: String(nodeId) }] as const;
    const reports = await configsOf([broker], { resources, names: null });
    if (typeof reports === 'string') return { nodeId, why: reports };
    const configs = (reports[0]?.resources[0] ?? []).map(shownConfig);
    return configs.length === 0 ? { nodeId, why: 'the response was empty' } : { nodeId, configs };
  };
  const kafka = brokers.filter((broker) => brokerKindOf(broker) === 'kafka');
  const results: Awaited<ReturnType<typeof read>>[] = [];
  for (let from = 0; from < kafka.length; from += BROKERS_AT_ONCE)
    results.push(...(await Promise.all(kafka.slice(from, from + BROKERS_AT_ONCE).map(read))));
  const failed = results.filter((result) => 'why' in result);
  const gaps = groupedBy(failed, ({ why }) => why).map((group) => {
    const ids = group.map(({ nodeId }) => nodeId);
    return `the configs of ${listed('broker', ids)} were not checked: ${group[0].why}; correct that, and run the command again`;
  });
  return { brokerConfigs: results.filter((result) => 'configs' in result), gaps };
}

async function readClusterConfigs(admin: Admin, query: Query): Promise<readonly BrokerConfigs['configs'][]> {
  const resources = [{ resourceType: 'BROKER', resourceName: DEFAULT_BROKER_RESOURCE, names: null }] as const;
  const reply = await admin.execute({ kind: 'DescribeConfigs', resources, ...query });
  return reply.resources.map(({ result }) => succeeded(result).configs.map(shownConfig));
}

/** Kafka hides passwords and unknown keys, but not a login in a URL. */
function shownConfig({ name, value, source }: ConfigDescription): BrokerConfigs['configs'][number] {
  return { name, value: value && shownValue(name, value), source };
}

function summarizeTopics(admin: Admin, query: Query): Promise<readonly TopicSummary[]> {
  return Array.fromAsync(allTopics(admin, query), summaryOf);
}

/** Throws if the configs are hidden, because the checks would take them for defaults. */
function summaryOf({ name, configs, areConfigsHidden, partitions }: TopicDescription): TopicSummary {
  if (areConfigsHidden)
    throw new QuorateError('TOPIC_AUTHORIZATION_FAILED', `you lack the permission DescribeConfigs on topic ${name}`);
  const degraded = partitions.filter(({ leader, isr, replicas }) => leader < 0 || isr.length < replicas.length);
  return {
    name,
    configs: configs.map((config) => ({ ...config, value: config.value && shownValue(config.name, config.value) })),
    partitions: partitions.length,
    replicationFactor: partitions.reduce((lowest, each) => Math.min(lowest, comingReplicas(each).length), Infinity),
    degraded: degraded.slice(0, MAX_DEGRADED_PER_TOPIC),
  };
}
