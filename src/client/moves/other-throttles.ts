/** Names the throttles that affect a job, but that another client has set. Tools often leave theirs behind. */
import { isFailure, QuorateError } from '../../base/error.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import {
  findThrottles,
  firstOf,
  limitsText,
  type PartitionCopy,
  unthrottleCommand,
} from '../../metadata/moves/found-throttles.ts';
import { gainedBy } from '../../metadata/moves/move-tables.ts';
import {
  FOLLOWER_RATE,
  FOLLOWER_REPLICAS,
  LEADER_RATE,
  LEADER_REPLICAS,
  throttledEntries,
} from '../../metadata/moves/throttles.ts';
import type {
  ConfigResource,
  DescribeMoveJobsCommand,
  MoveJobDescription,
  PartitionMove,
} from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';

const LISTS: readonly string[] = [LEADER_REPLICAS, FOLLOWER_REPLICAS];
const RATES: readonly string[] = [LEADER_RATE, FOLLOWER_RATE];

type Admin = Pick<AdminClient, 'execute'>;
type Query = Omit<DescribeMoveJobsCommand, 'kind'>;
type Configs = Pick<ConfigsView, 'valueOf'>;

/** For a plan. `throttle`: the job's own, in bytes per second; 0: none. */
export async function plannedThrottleNotes(
  admin: Admin,
  moves: readonly PartitionMove[],
  throttle: number,
): Promise<readonly string[]> {
  const copies = copiesOf(moves);
  if (copies.length === 0) return [];
  if (throttle === 0) return limitNotes(await readThrottles(admin, topicsOf(copies), copies), copies, throttle);

  // The job's rates apply to every replica that any topic lists.
  const topics = await topicsWithConfigs(admin);
  const configs = await readThrottles(admin, topics, copies);
  const listing = topics.filter((topic) =>
    LISTS.some((name) => throttledEntries(configs.valueOf('TOPIC', topic, name) ?? '').size > 0),
  );
  const rated = brokersOf(copies).filter((id) => RATES.some((name) => configs.valueOf('BROKER', id, name) !== null));
  const shared = `topic ${firstOf(listing)} already lists throttled replicas, whose traffic counts against the job's throttle`;
  return [
    ...(listing.length === 0 ? [] : [`${shared}. ${removalText(listing)}`]),
    ...(rated.length === 0
      ? []
      : [`broker ${firstOf(rated)} already has a throttled rate, which the job replaces until it ends`]),
  ];
}

/** For the moves that a job has in progress. */
export async function runningThrottleNotes(
  admin: Admin,
  job: MoveJobDescription,
  query: Query,
): Promise<readonly string[]> {
  const copies = copiesOf(job.movesInProgress);
  if (copies.length === 0) return [];
  return limitNotes(await readThrottles(admin, topicsOf(copies), copies, query), copies, job.throttleBytesPerSecond);
}

function limitNotes(configs: Configs, copies: readonly PartitionCopy[], throttle: number): readonly string[] {
  // The job's own rates are never below its throttle.
  const found = findThrottles(configs, copies).filter((each) => throttle === 0 || each.bytesPerSecond < throttle);
  if (found.length === 0) return [];
  const topics = topicsOf(found);
  const note = `another client's throttle limits the copies of topic ${firstOf(topics)}: ${limitsText(found)}`;
  // A job with a throttle would set its lists again.
  return [throttle === 0 ? `${note}. ${removalText(topics)}` : note];
}

function removalText([first = '', ...others]: readonly string[]): string {
  return `If it was left behind, run${others.length === 0 ? '' : ' this for each topic'}: ${unthrottleCommand(first)}`;
}

function copiesOf(moves: readonly PartitionMove[]): readonly PartitionCopy[] {
  return moves
    .map((move) => ({ topic: move.topic, partition: move.partition, senders: move.from, receivers: gainedBy(move) }))
    .filter(({ receivers }) => receivers.length > 0);
}

function topicsOf(items: readonly { readonly topic: string }[]): readonly string[] {
  return [...new Set(items.map(({ topic }) => topic))];
}

/** The names of their config resources. */
function brokersOf(copies: readonly PartitionCopy[]): readonly string[] {
  const brokerIds = new Set(copies.flatMap(({ senders, receivers }) => [...senders, ...receivers]));
  return [...brokerIds].sort((a, b) => a - b).map(String);
}

async function topicsWithConfigs(admin: Admin): Promise<readonly string[]> {
  try {
    const { resources } = await admin.execute({ kind: 'ListConfigResources', types: ['TOPIC'] });
    return resources.map(({ resourceName }) => resourceName);
  } catch (thrown) {
    if (thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED') return [];
    throw thrown;
  }
}

/** The user may lack the right to see configs, and may move replicas all the same. Such configs count as not set. */
async function readThrottles(
  admin: Admin,
  topics: readonly string[],
  copies: readonly PartitionCopy[],
  query: Query = {},
): Promise<Configs> {
  const brokers = [DEFAULT_BROKER_RESOURCE, ...brokersOf(copies)];
  const { resources } = await admin.execute({
    kind: 'DescribeConfigs',
    ...query,
    resources: [
      ...topics.map((resourceName) => ({ resourceType: 'TOPIC', resourceName, names: LISTS }) as const),
      ...brokers.map((resourceName) => ({ resourceType: 'BROKER', resourceName, names: RATES }) as const),
    ],
  });
  const keyOf = (type: ConfigResource['resourceType'], resource: string, name: string): string =>
    `${type} ${resource} ${name}`;
  const values = new Map<string, string | null>();
  for (const { resourceType, resourceName, result } of resources) {
    for (const { name, value, source } of isFailure(result) ? [] : result.configs)
      if (source !== 'DEFAULT_CONFIG') values.set(keyOf(resourceType, resourceName, name), value);
  }
  return { valueOf: (type, resource, name) => values.get(keyOf(type, resource, name)) ?? null };
}
