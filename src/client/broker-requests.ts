/** Asks Kafka's brokers for what the controllers do not know, with the user's own login. */

import { caught, messageOf, QuorateError, succeeded } from '../base/error.ts';
import type { BrokerLogin } from '../brokers/broker-login.ts';
import type { BrokerQueries, BrokerQuery, QueryArguments, QueryResult } from '../brokers/broker-queries.ts';
import type { Credentials } from '../brokers/choose-login.ts';
import type { ConfigQuery, ConfigReport } from '../brokers/config-reader.ts';
import type { GroupObstacles, GroupOffsets } from '../brokers/group-offsets.ts';
import type { ServedLog, ServedLogsQuery } from '../brokers/served-logs.ts';
import { BOOTSTRAP_SERVER } from '../config/config.ts';
import { ENVIRONMENT } from '../config/environment/environment-source.ts';
import { thisMachine } from '../config/host-environment.ts';
import { brokerKindOf } from '../metadata/brokers.ts';
import { type BrokerMinimum, MIN_INSYNC_REPLICAS } from '../metadata/min-isr.ts';
import type { DirectoryOrder } from '../planner/broker-space.ts';
import type { BrokerDescription, Query } from '../schema/commands/commands.ts';
import { queryOptionsOf } from '../schema/commands/query.ts';
import type { Admin } from './admin.ts';
import type { ConfigsOf } from './health/internal-topics.ts';
import { type FindDefaults, findDefaults, findMinimums, type RequestReports } from './minimums/find-minimums.ts';
import type { SizesOf } from './moves/cluster-layout.ts';
import type { DisksOf } from './moves/cluster-space.ts';

/** Where the user's login for the brokers may be, and how the controllers are read. */
export interface BrokerQueryOptions extends Query {
  readonly config?: string;
  readonly bootstrapServer?: readonly string[];
  readonly bootstrapController?: readonly string[];
  readonly commandConfig?: string;
  readonly brokerCommandConfig?: string;
}

export interface BrokerClientAccess {
  /** Sends requests to Kafka's brokers. */
  openBrokers(): Promise<Pick<BrokerQueries, 'ask'>>;
}

/** The registered brokers if they are Kafka's; a text: why the controllers do not list them. */
export async function kafkaBrokers(
  admin: Admin,
  options: BrokerQueryOptions,
): Promise<readonly BrokerDescription[] | string> {
  try {
    const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null, ...queryOptionsOf(options) });
    return brokers.map(succeeded).filter((broker) => brokerKindOf(broker) === 'kafka');
  } catch (thrown) {
    // A user may have the right to describe a topic, but not the cluster.
    if (thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED') return thrown.message;
    throw thrown;
  }
}

/** The reports of those of `brokers` that serve and answer; a text: why there are none. */
export function requestConfigs(
  io: BrokerClientAccess,
  options: BrokerQueryOptions,
  brokers: readonly BrokerDescription[] | string,
  query: ConfigQuery,
): Promise<readonly ConfigReport[] | string> {
  return request(io, options, brokers, 'DescribeConfigs', 'configs', query);
}

export function configRequests(io: BrokerClientAccess, options: BrokerQueryOptions): ConfigsOf {
  return (brokers, query) => requestConfigs(io, options, brokers, query);
}

/** Requests the sizes of replicas from the brokers that are active at the first call. */
export function sizeRequests(io: BrokerClientAccess, admin: Admin, options: BrokerQueryOptions): SizesOf {
  let known: ReturnType<typeof kafkaBrokers> | undefined;
  return async (places) => {
    known ??= kafkaBrokers(admin, options);
    const brokers = await known;
    if (brokers.length === 0) return "only Kafka's brokers report them";
    return request(io, options, brokers, 'Describe on the cluster', 'replicaSizes', places);
  };
}

/** Requests the free space of the active brokers. */
export function diskRequests(io: BrokerClientAccess, admin: Admin, options: BrokerQueryOptions): DisksOf {
  return async (names, brokerIds) => {
    const all = await kafkaBrokers(admin, options);
    const brokers = typeof all === 'string' ? all : all.filter(({ brokerId }) => brokerIds?.includes(brokerId) ?? true);
    return brokers.length === 0 ? null : request(io, options, brokers, 'Describe on the cluster', 'diskReports', names);
  };
}

/** Resolves to why the broker has not accepted the orders, or null. */
export async function sendDirectoryOrders(
  io: BrokerClientAccess,
  options: BrokerQueryOptions,
  broker: BrokerDescription,
  orders: readonly DirectoryOrder[],
): Promise<string | null> {
  const report = await request(io, options, [broker], 'Alter on the cluster', 'orderDirectories', orders);
  if (typeof report === 'string') return report;
  const [error] = report.rejections?.values() ?? [];
  return error === undefined ? null : `it responds with ${error}`;
}

/** A text: why the brokers cannot be asked. */
export type GroupRequests = (
  query: 'commitOffsets' | 'groupObstacles',
  offsets: GroupOffsets,
) => Promise<GroupObstacles | string>;

/** Sends requests about groups to the brokers that are active at each call. */
export function groupRequests(io: BrokerClientAccess, admin: Admin, options: BrokerQueryOptions): GroupRequests {
  return async (query, offsets) =>
    request(io, options, await kafkaBrokers(admin, options), 'Read on the groups', query, offsets);
}

/** A text in place of the list: why the brokers cannot be asked. */
export type LogRequests = (query: ServedLogsQuery) => Promise<readonly (ServedLog | string)[] | string>;

/** Asks the brokers that are active at each call. */
export function logRequests(io: BrokerClientAccess, admin: Admin, options: BrokerQueryOptions): LogRequests {
  return async (query) =>
    request(io, options, await kafkaBrokers(admin, options), 'Describe on the topic', 'servedLogs', query);
}

/** `right`: what the login needs for this query. */
async function request<K extends BrokerQuery>(
  io: BrokerClientAccess,
  options: BrokerQueryOptions,
  brokers: readonly BrokerDescription[] | string,
  right: string,
  query: K,
  asked: QueryArguments<K>,
): Promise<QueryResult<K> | string> {
  if (typeof brokers === 'string') return brokers;
  const serving = brokers.filter(({ fenced }) => !fenced);
  if (serving.length === 0) return brokers.length === 1 ? 'the broker is fenced' : 'no broker is active';
  try {
    const login = await chooseLogin(options, serving);
    if (typeof login === 'string') return login;
    return await (await io.openBrokers()).ask(login, query, asked);
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    const isRefused = thrown.code.endsWith('_AUTHORIZATION_FAILED');
    return isRefused
      ? `the brokers reject the credentials, or their principal lacks the permission ${right}`
      : messageOf(thrown);
  }
}

/** The min.insync.replicas that each of these brokers uses. */
export function requestMinimums(
  io: BrokerClientAccess,
  admin: Pick<Admin, 'execute'>,
  options: BrokerQueryOptions,
  brokers: readonly BrokerDescription[],
): Promise<readonly BrokerMinimum[]> {
  return findMinimums(admin, brokers, minimumReports(io, options));
}

/** Requests the min.insync.replicas of topics without their own. */
export function defaultsRequests(io: BrokerClientAccess, admin: Admin, options: BrokerQueryOptions): FindDefaults {
  return async (topic) =>
    findDefaults(
      admin,
      topic,
      await kafkaBrokers(admin, options),
      minimumReports(io, options),
      queryOptionsOf(options),
    );
}

function minimumReports(io: BrokerClientAccess, options: BrokerQueryOptions): RequestReports {
  return (resource, brokers) =>
    requestConfigs(io, options, brokers, { resources: [resource], names: [MIN_INSYNC_REPLICAS] });
}

/**
 * Chooses the first login that the brokers have a listener for: the user's client file, the brokers' login in the
 * node's file, or none. A text: why there is none.
 */
async function chooseLogin(
  options: BrokerQueryOptions,
  brokers: readonly BrokerDescription[],
): Promise<BrokerLogin | string> {
  const [{ readKafkaClient }, { loadInterBrokerLogin }, { loginWith, NO_CREDENTIALS }] = await Promise.all([
    import('../config/kafka/kafka-client.ts'),
    import('../config/kafka/kafka-broker-login.ts'),
    import('../brokers/choose-login.ts'),
  ]);
  const file = options.brokerCommandConfig ?? options.commandConfig;
  const ofNode = options.config ?? (await defaultConfiguration(options));
  const candidates: readonly (() => Credentials | QuorateError | null)[] = [
    () => (file === undefined ? null : readKafkaClient(file, thisMachine.environment)),
    () => (ofNode === null ? null : caught(() => loadInterBrokerLogin(ofNode))),
    () => NO_CREDENTIALS,
  ];
  let problem = 'the brokers require authentication: give a client file with --broker-command-config';
  for (const read of candidates) {
    const credentials = read();
    if (credentials instanceof QuorateError) problem += ` (${credentials.message})`;
    if (credentials === null || credentials instanceof QuorateError) continue;
    const logins = brokers.flatMap((broker) => loginWith(broker, credentials) ?? []);
    const [first] = logins;
    if (first !== undefined) return { ...first, brokers: logins.flatMap((login) => login.brokers) };
  }
  return problem;
}

/**
 * The configuration that a command uses without -c, as in a container. null: the user has named the controllers, which
 * may be those of another cluster, so that the node's password must not go to their brokers.
 */
async function defaultConfiguration(options: BrokerQueryOptions): Promise<string | null> {
  const named = options.bootstrapServer ?? options.bootstrapController ?? thisMachine.environment[BOOTSTRAP_SERVER];
  if ((named ?? '').length > 0) return null;
  const { defaultFile } = await import('../config/load-config.ts');
  return defaultFile(thisMachine) ?? ENVIRONMENT;
}
