/**
 * Answers of the active controller: partitions that are being moved, feature levels, settings, users and ACLs, and why
 * a broker or a partition is in its state. Also this controller's snapshot.
 */
import { isFailure } from '../../base/error.ts';
import { naturalOrder } from '../../base/text/natural-order.ts';
import type { ConfigReport } from '../../brokers/config-reader.ts';
import { effectiveConfigs, isDynamic } from '../../brokers/effective-configs.ts';
import { METADATA_VERSION } from '../../metadata/features.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import type { Acl } from '../../metadata/security/security-records.ts';
import type { ConfigResource, ConfigSource } from '../../schema/commands/commands.ts';
import type {
  ExplainedBroker,
  ExplainedPartition,
  FeatureList,
  Move,
  Page,
  Setting,
  SettingList,
  SnapshotState,
  UserRow,
} from './api.ts';
import { withCommandLine } from './command-line.ts';
import { type ConsoleReader, unlessFailed } from './console-client.ts';
import type { ControllerNode } from './console-node.ts';
import type { Query } from './query.ts';
import { partitionRow } from './topic-rows.ts';

const EVERY_ACL = {
  ...{ resourceType: null, resourceName: null, patternType: null },
  ...{ principal: null, host: null, operation: null, permissionType: null },
} as const;

/** Where the value of a setting comes from. */
const SOURCES: Readonly<Partial<Record<ConfigSource, string>>> = {
  DYNAMIC_TOPIC_CONFIG: 'this topic',
  DYNAMIC_BROKER_CONFIG: 'this broker',
  DYNAMIC_DEFAULT_BROKER_CONFIG: 'all brokers',
  STATIC_BROKER_CONFIG: 'file of the controllers',
  DEFAULT_CONFIG: 'default',
};
const FLAGS = { TOPIC: '--topic', BROKER: '--broker' } as const;

export async function moves(client: ConsoleReader, query: Query): Promise<Page<Move>> {
  const { topics } = await client.execute({ kind: 'ListPartitionReassignments', topics: null });
  const { state } = client.node.driver.inspect();
  const defaults = client.node.metrics.survey.minimums();
  const { offset, limit } = query.page();
  const items: Move[] = [];
  let total = 0;
  for (const { name, partitions } of topics) {
    const shown = partitions.slice(Math.max(0, offset - total), Math.max(0, offset + limit - total));
    total += partitions.length;
    const topic = shown.length === 0 ? undefined : state.topics.byName(name);
    // The topic may have been deleted since.
    for (const { partition } of shown)
      if (topic !== undefined && partition < topic.partitionCount)
        items.push({ topic: name, ...partitionRow(state, defaults, topic, partition) });
  }
  return { total, items, ...withCommandLine(client.node, 'partitions', 'reassign', 'list') };
}

export async function features(client: ConsoleReader): Promise<FeatureList> {
  const { features } = await client.execute({ kind: 'DescribeFeatures' });
  const items = features.map(({ name, level, minVersion, maxVersion }) => ({
    name,
    level,
    levels: Array.from({ length: maxVersion - minVersion + 1 }, (_, index) => {
      const each = minVersion + index;
      return { level: each, name: name === METADATA_VERSION ? metadataVersionName(each) : String(each) };
    }),
  }));
  return { items, ...withCommandLine(client.node, 'features', 'describe') };
}

export function snapshot(node: ControllerNode): SnapshotState {
  const { driver, metrics } = node;
  const { snapshot, log } = driver.inspect();
  return {
    snapshot: snapshot && {
      endOffset: snapshot.id.offset,
      epoch: snapshot.id.epoch,
      bytes: snapshot.sizeBytes,
      wallMs: metrics.snapshotMs,
    },
    logStartOffset: log.startOffset,
    logEndOffset: log.endOffset,
    ...withCommandLine(node, 'snapshot', 'save', 'metadata.checkpoint'),
  };
}

/** Parameters `text`, `offset`, `limit`. */
export async function users(client: ConsoleReader, query: Query): Promise<Page<UserRow>> {
  const { users } = await client.execute({ kind: 'DescribeUserScramCredentials', users: null });
  const rows = users.map(({ user, result }): UserRow => {
    return { name: user, mechanisms: isFailure(result) ? [] : result.credentials.map(({ mechanism }) => mechanism) };
  });
  rows.sort((a, b) => naturalOrder(a.name, b.name));
  const fits = searchOf(query);
  const found = rows.filter(({ name }) => fits(name));
  return page(client, found, query, 'users', 'list');
}

/** Parameters `text`, `offset`, `limit`. */
export async function acls(client: ConsoleReader, query: Query): Promise<Page<Acl>> {
  const { acls } = await client.execute({ kind: 'DescribeAcls', filter: EVERY_ACL });
  const fits = searchOf(query);
  const found = acls.filter(({ principal, resourceName }) => fits(`${principal} ${resourceName}`));
  return page(client, found, query, 'acls', 'list');
}

/** Throws the controllers' errors, such as UNKNOWN_TOPIC_OR_PARTITION. */
export async function settings(
  client: ConsoleReader,
  resourceType: keyof typeof FLAGS,
  resourceName: string,
  askBrokers: (resource: ConfigResource) => Promise<readonly ConfigReport[] | string | null>,
): Promise<SettingList> {
  const resource = { resourceType, resourceName };
  const resources = [{ ...resource, names: null }];
  const reply = await client.execute({ kind: 'DescribeConfigs', resources, includeDocumentation: true });
  const { configs } = unlessFailed(reply.resources[0]?.result);
  const reports = await askBrokers(resource);
  const effective = effectiveConfigs(configs, typeof reports === 'string' ? [] : (reports ?? []), 0);
  const items = effective.map(({ config, isKnown, difference }): Setting => {
    const { name, value, isSensitive, source, documentation } = config;
    return {
      name,
      value,
      isSecret: isSensitive,
      isAssumed: reports !== null && !isKnown,
      difference,
      source: sourceText(resourceType, source, reports !== null && isKnown),
      isChanged: isDynamic(config),
      documentation: documentation ?? null,
    };
  });
  const problem =
    typeof reports === 'string' ? `the settings in the brokers' own files are not known (${reports})` : null;
  return {
    items,
    problem,
    ...withCommandLine(client.node, 'configs', 'describe', FLAGS[resourceType], resourceName, '--all'),
  };
}

function sourceText(resourceType: keyof typeof FLAGS, source: ConfigSource, isFromBroker: boolean): string {
  if (isFromBroker && source === 'STATIC_BROKER_CONFIG') return "broker's file";
  if (resourceType === 'TOPIC' && source === 'DYNAMIC_BROKER_CONFIG') return 'a single broker';
  return SOURCES[source] ?? source.toLowerCase().replaceAll('_', ' ');
}

/** Throws BROKER_ID_NOT_REGISTERED. */
export async function explainBroker(client: ConsoleReader, id: number): Promise<ExplainedBroker> {
  const { brokers } = await client.execute({ kind: 'Explain', brokerIds: [id], partitions: [] });
  return { ...unlessFailed(brokers[0]), ...withCommandLine(client.node, 'brokers', 'explain', `${id}`) };
}

/** Throws UNKNOWN_TOPIC_OR_PARTITION. */
export async function explainPartition(
  client: ConsoleReader,
  topic: string,
  partition: number,
): Promise<ExplainedPartition> {
  const requested = [{ topic, partition }];
  const { partitions } = await client.execute({ kind: 'Explain', brokerIds: [], partitions: requested });
  return {
    ...unlessFailed(partitions[0]),
    ...withCommandLine(client.node, 'partitions', 'explain', `${topic}-${partition}`),
  };
}

function page<T>(client: ConsoleReader, all: readonly T[], query: Query, ...command: readonly string[]): Page<T> {
  const { offset, limit } = query.page();
  return { total: all.length, items: all.slice(offset, offset + limit), ...withCommandLine(client.node, ...command) };
}

function searchOf(query: Query): (text: string) => boolean {
  const wanted = query.text('text').toLowerCase();
  return (text) => wanted === '' || text.toLowerCase().includes(wanted);
}
