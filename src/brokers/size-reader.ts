/** Asks Kafka's brokers how large their replicas are, and how full their disks. */

import { isAbsolute } from 'node:path/posix';
import { LIGHT_ITEMS_PER_STEP, PAUSE, type Pausing } from '../base/collections/steps.ts';
import { QuorateError } from '../base/error.ts';
import { inTurns } from '../base/io/in-turns.ts';
import { filledItemsOf } from '../base/settings/config-values.ts';
import { CORDONED_LOG_DIRS } from '../metadata/configs.ts';
import { splitPartitionName } from '../metadata/moves/move-tables.ts';
import type { ResponseBody } from '../net/kafka/wire/apis.ts';
import type { DiskReport, DiskTotals, LogDirectory, StoredReplica } from '../planner/broker-space.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { BrokerRejection, throwRejection } from './broker-errors.ts';
import { byTopic } from './by-topic.ts';
import { configsOf } from './config-reader.ts';
import { isSameDirectory } from './directory-names.ts';
import type { DiskUsage, ReplicaPlace } from './readings.ts';

type ReportedDirectory = ResponseBody<'DescribeLogDirs'>['results'][number];
type Partition = Omit<ReplicaPlace, 'brokerId'>;

/** A request with more names would take long to encode. */
const MAX_NAMED_PARTITIONS = 10_000;

/**
 * The bytes of each replica, in order; null: its broker does not answer, or does not have it. Throws if no broker
 * answers.
 */
export async function replicaSizes(
  brokers: BrokerConnections,
  places: readonly ReplicaPlace[],
): Promise<readonly (number | null)[]> {
  const byBroker = Map.groupBy(places, ({ brokerId }) => brokerId);
  const responses = await brokers.all(async (broker) => {
    const reported = await describeLogDirs(broker, byBroker.get(broker.brokerId) ?? []);
    return [broker.brokerId, { current: await inTurns(replicasIn(reported)), future: futuresIn(reported) }] as const;
  });
  const stored = new Map(responses);
  return places.map(
    (place) => stored.get(place.brokerId)?.[place.isFuture ? 'future' : 'current'].get(nameOf(place))?.bytes ?? null,
  );
}

/** The log directories of the one broker of the login, and the replicas in them. */
export async function disks({ first: broker }: BrokerConnections, _: null): Promise<DiskUsage> {
  return inTurns(usageOf(await describeLogDirs(broker, null)));
}

function* usageOf(reported: readonly ReportedDirectory[]): Pausing<DiskUsage> {
  const futures = futuresIn(reported);
  const directories: DiskUsage['directories'][number][] = [];
  const replicas: DiskUsage['replicas'][number][] = [];
  for (const directory of reported) {
    const { logDir: path, errorCode, totalBytes, usableBytes: freeBytes } = directory;
    const before = replicas.length;
    for (const { name: topic, partitions } of directory.topics) {
      for (const { partitionIndex: partition, partitionSize: bytes, isFutureKey } of partitions) {
        if (isFutureKey) continue;
        const movingTo = reported[futures.get(nameOf({ topic, partition }))?.directory ?? -1]?.logDir ?? null;
        if (replicas.push({ topic, partition, bytes, directory: path, movingTo }) % LIGHT_ITEMS_PER_STEP === 0)
          yield PAUSE;
      }
    }
    const volume = totalBytes > 0 ? { totalBytes, freeBytes } : null;
    const hasFailed = errorCode !== 0;
    directories.push({ path, hasFailed, replicas: replicas.length - before, bytes: bytesOf(directory), volume });
  }
  return { directories, replicas };
}

/**
 * One report for each broker that answers, with its replicas of these partitions (`topic-partition`); null: of all.
 * Leaves out failed directories. Throws if no broker answers.
 */
export function diskReports(
  brokers: BrokerConnections,
  names: Iterable<string> | null,
): Promise<readonly DiskReport[]> {
  const wanted = names === null ? null : new Set(names);
  return brokers.all((broker) => diskReport(broker, wanted));
}

export async function diskReport(broker: BrokerConnection, wanted: ReadonlySet<string> | null): Promise<DiskReport> {
  // The response has all replicas of the broker. It must not stay in memory during the next request.
  const { paths, ...report } = await describeLogDirs(broker, null).then(async (reported) => {
    const working = reported.filter(isWorking);
    const futures = futuresIn(working);
    return {
      paths: reported.map(({ logDir }) => logDir),
      brokerId: broker.brokerId,
      directories: logDirectories(broker, working),
      replicas: await inTurns(replicasIn(working, wanted)),
      ...(futures.size > 0 && { futures }),
      ...(working.length < reported.length && { hasFailedDirectory: true as const }),
    };
  });
  return { ...report, directories: await withConfigs(broker, paths, report.directories) };
}

/**
 * The free space of the one broker of the login, and its replicas of these partitions (`topic-partition`). The
 * directories count only these.
 */
export async function partialReport(
  { first: broker }: BrokerConnections,
  names: ReadonlySet<string>,
): Promise<DiskReport> {
  const left = [...names];
  const topicsByPath = new Map<string, ReportedDirectory['topics']>();
  let working: readonly ReportedDirectory[];
  do {
    const reported = await describeLogDirs(broker, left.splice(0, MAX_NAMED_PARTITIONS).map(splitPartitionName));
    working = reported.filter(isWorking).map((directory) => {
      const topics = [...(topicsByPath.get(directory.logDir) ?? []), ...directory.topics];
      topicsByPath.set(directory.logDir, topics);
      return { ...directory, topics };
    });
  } while (left.length > 0);
  const directories = logDirectories(broker, working);
  return { brokerId: broker.brokerId, directories, replicas: await inTurns(replicasIn(working)) };
}

/** The free space of the one broker of the login. A request for no partitions makes it measure no log. */
export async function diskTotals({ first: broker }: BrokerConnections, _: null): Promise<DiskTotals> {
  const reported = await describeLogDirs(broker, []);
  const directories = logDirectories(broker, reported.filter(isWorking));
  return { directories, hasFailedDirectory: directories.length < reported.length };
}

function isWorking({ errorCode }: ReportedDirectory): boolean {
  return errorCode === 0;
}

function logDirectories(
  { brokerId }: BrokerConnection,
  working: readonly ReportedDirectory[],
): readonly LogDirectory[] {
  if (working.length === 0 || working.some(({ totalBytes, usableBytes }) => totalBytes <= 0 || usableBytes < 0))
    throw new QuorateError('INVALID_ARGUMENT', `broker ${brokerId} does not know the size of its disks`);
  return working.map((directory) => {
    const { logDir: path, topics, totalBytes, usableBytes: freeBytes, isCordoned } = directory;
    const replicas = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
    return { path, totalBytes, freeBytes, replicas, bytes: bytesOf(directory), isCordoned };
  });
}

/** A directory that has failed has an error of its own, and the others are still valid. `wanted` null: all replicas. */
export async function describeLogDirs(
  broker: BrokerConnection,
  wanted: readonly Partition[] | null,
): Promise<readonly ReportedDirectory[]> {
  const topics =
    wanted && byTopic(wanted).map(([{ topic }, all]) => ({ topic, partitions: all.map(({ partition }) => partition) }));
  const response = await broker.request('DescribeLogDirs', { topics });
  throwRejection(response);
  return response.results;
}

/** Adds what the broker's configs say about each directory. `paths`: those of its response, also the failed ones. */
async function withConfigs(
  broker: BrokerConnection,
  paths: readonly string[],
  directories: readonly LogDirectory[],
): Promise<readonly LogDirectory[]> {
  if (paths.length === 1) return directories;
  const [cordoned = [], logDirs = [], logDir = []] = await configLists(broker, [
    CORDONED_LOG_DIRS,
    'log.dirs',
    'log.dir',
  ]);
  const entries = [...new Set(logDirs.length > 0 ? logDirs : logDir)];
  return directories.map((directory) => {
    const { path, isCordoned } = directory;
    const entry = entryOf(entries, paths, path) ?? path;
    const isListed = cordoned.some((each) => each === '*' || each === entry || isSameDirectory(each, path));
    return {
      ...directory,
      ...(isListed && !isCordoned && { isCordonIgnored: true }),
      ...(entry !== path && { configuredAs: entry }),
    };
  });
}

/** Brokers that have cordons respond in the order of log.dirs. Only that order identifies a relative entry. */
function entryOf(entries: readonly string[], paths: readonly string[], path: string): string | undefined {
  const entry = entries[paths.indexOf(path)];
  if (entry !== undefined && !isAbsolute(entry) && path.endsWith(`/${entry.split('/').filter(Boolean).join('/')}`))
    return entry;
  return entries.find((each) => isSameDirectory(each, path));
}

async function configLists(broker: BrokerConnection, names: readonly string[]): Promise<(readonly string[])[]> {
  const resources = [{ resourceType: 'BROKER', resourceName: String(broker.brokerId) }] as const;
  try {
    const [configs = []] = (await configsOf(broker, { resources, names })).resources;
    return names.map((wanted) => filledItemsOf(configs.find(({ name }) => name === wanted)?.value ?? ''));
  } catch (thrown) {
    // The login may lack the right to see configs. The free space is still worth knowing.
    if (thrown instanceof BrokerRejection) return [];
    throw thrown;
  }
}

/** By name, without the copies that are on their way between directories. `wanted` null: all. */
function* replicasIn(
  directories: readonly ReportedDirectory[],
  wanted: ReadonlySet<string> | null = null,
): Pausing<ReadonlyMap<string, StoredReplica>> {
  const stored = new Map<string, StoredReplica>();
  if (wanted?.size === 0) return stored;
  let seen = 0;
  for (const [directory, { topics }] of directories.entries()) {
    for (const { name: topic, partitions } of topics) {
      for (const { partitionIndex: partition, partitionSize: bytes, isFutureKey } of partitions) {
        if (++seen % LIGHT_ITEMS_PER_STEP === 0) yield PAUSE;
        const name = nameOf({ topic, partition });
        if (!isFutureKey && (wanted?.has(name) ?? true)) stored.set(name, { bytes, directory });
      }
    }
  }
  return stored;
}

/** The copies that are on their way between directories, by name. */
function futuresIn(directories: readonly ReportedDirectory[]): ReadonlyMap<string, StoredReplica> {
  const futures = new Map<string, StoredReplica>();
  for (const [directory, { topics }] of directories.entries()) {
    for (const { name: topic, partitions } of topics) {
      for (const { partitionIndex: partition, partitionSize: bytes, isFutureKey } of partitions)
        if (isFutureKey) futures.set(nameOf({ topic, partition }), { bytes, directory });
    }
  }
  return futures;
}

function bytesOf({ topics }: ReportedDirectory): number {
  let bytes = 0;
  for (const { partitions } of topics) for (const { partitionSize } of partitions) bytes += partitionSize;
  return bytes;
}

function nameOf({ topic, partition }: Partition): string {
  return `${topic}-${partition}`;
}
