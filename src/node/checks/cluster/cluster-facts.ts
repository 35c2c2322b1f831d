/** What `doctor --cluster` knows about a cluster, and how its rules read that. */
import { firstNames } from '../../../base/text/sentences.ts';
import type { HealthFindings } from '../../../client/health/health-verdict.ts';
import type {
  BrokerDescription,
  BrokerExplanation,
  ConfigDescription,
  PartitionDescription,
  TopicDescription,
} from '../../../schema/commands/commands.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import type { Finding } from '../doctor-finding.ts';

const MAX_NAMED = 5;

export interface ClusterFacts {
  readonly health: HealthFindings;
  readonly brokers: readonly BrokerDescription[];
  /** Of the Kafka brokers that are not fenced. */
  readonly explanations: readonly Pick<BrokerExplanation, 'brokerId' | 'earlyFailover'>[];
  /** The nodes with a controller that have responded. */
  readonly nodes: readonly NodeDescription[];
  /** The Kafka brokers that have responded. */
  readonly brokerConfigs: readonly BrokerConfigs[];
  readonly topics: readonly TopicSummary[];
  /** The configs that are stored for all brokers; null: they could not be read. */
  readonly clusterConfigs: BrokerConfigs['configs'] | null;
  /** What could not be read, each with the reason and a way out. */
  readonly gaps: readonly string[];
}

export interface BrokerConfigs {
  readonly nodeId: number;
  readonly configs: readonly Pick<ConfigDescription, 'name' | 'value' | 'source'>[];
}

export interface TopicSummary extends Pick<TopicDescription, 'name' | 'configs'> {
  readonly partitions: number;
  /** The lowest of its partitions, once their moves have ended. */
  readonly replicationFactor: number;
  /** The first partitions that lack a leader, or have a replica out of sync. */
  readonly degraded: readonly PartitionDescription[];
}

/** null: it is not set, or is secret. */
export function valueIn(settings: readonly Pick<ConfigDescription, 'name' | 'value'>[], name: string): string | null {
  return settings.find((each) => each.name === name)?.value ?? null;
}

/** Whether the node reads a cluster.yaml. Advice must then name its settings, and not Kafka's keys. */
export function hasYaml({ settings }: Pick<NodeDescription, 'settings'>): boolean {
  return /\.ya?ml$/.test(valueIn(settings, 'file') ?? '');
}

/** Such as "node 1" and "nodes 1, 2". */
export function listed(what: string, names: readonly (string | number)[]): string {
  return `${what}${names.length === 1 ? '' : 's'} ${firstNames(names.map(String), MAX_NAMED)}`;
}

export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => string): readonly (readonly [T, ...T[]])[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

/** A finding about one node. */
export type NodeFinding = Finding & { readonly nodeId: number };

export function onEach<T extends { readonly nodeId: number }>(
  nodes: readonly T[],
  examine: (node: T) => Iterable<Finding>,
): readonly NodeFinding[] {
  return nodes.flatMap((node) => [...examine(node)].map((finding) => ({ ...finding, nodeId: node.nodeId })));
}

/** Nodes usually share a mistake, so equal findings become one that names them all. */
export function merged(findings: readonly NodeFinding[]): readonly Finding[] {
  return groupedBy(findings, ({ message }) => message).map((group) => {
    const [{ check, status, message }] = group;
    const ids = [...new Set(group.map(({ nodeId }) => nodeId))].sort((a, b) => a - b);
    return { check, status, message: `${listed('node', ids)}: ${message}` };
  });
}
