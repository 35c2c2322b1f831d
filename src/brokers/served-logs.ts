/** Asks brokers where their replicas of a topic start and end. */
import { ERROR_NUMBERS, messageOf } from '../base/error.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { BrokerRejection } from './broker-errors.ts';
import { errorNameOf } from './core/error-name.ts';
import { DEBUGGING_REPLICA, EARLIEST, LATEST } from './replica-reader.ts';

export interface Replica {
  readonly brokerId: number;
  readonly partition: number;
}

export interface ServedLog {
  readonly startOffset: number;
  /** The leader epoch at the start; −1: the broker does not know it. */
  readonly startEpoch: number;
  readonly endOffset: number;
}

export interface ServedLogsQuery {
  readonly topic: string;
  readonly replicas: readonly Replica[];
}

/**
 * Returns the log of each replica, or a clause that says why its broker has not reported it. Throws if the brokers
 * reject the login, even if the list of replicas is empty.
 */
export async function servedLogs(
  brokers: BrokerConnections,
  { topic, replicas }: ServedLogsQuery,
): Promise<readonly (ServedLog | string)[]> {
  await brokers.all((broker) => listOffsets(broker, topic, [0], LATEST));
  const results = new Map<string, ServedLog | string>();
  const ask = async (brokerId: number): Promise<void> => {
    const broker = brokers.byId(brokerId);
    if (broker === undefined) return;
    const partitions = replicas.flatMap((each) => (each.brokerId === brokerId ? each.partition : []));
    const found = await logsOn(broker, topic, partitions).catch((thrown) => partitions.map(() => messageOf(thrown)));
    for (const [at, log] of found.entries()) results.set(`${brokerId} ${partitions[at]}`, log);
  };
  await Promise.all([...new Set(replicas.map(({ brokerId }) => brokerId))].map(ask));
  return replicas.map(({ brokerId, partition }) => results.get(`${brokerId} ${partition}`) ?? 'the broker is fenced');
}

async function logsOn(
  broker: BrokerConnection,
  topic: string,
  partitions: readonly number[],
): Promise<readonly (ServedLog | string)[]> {
  const starts = await listOffsets(broker, topic, partitions, EARLIEST);
  const ends = await listOffsets(broker, topic, partitions, LATEST);
  return partitions.map((partition) => {
    const [start, end] = [starts.get(partition), ends.get(partition)];
    if (start === undefined || end === undefined) return 'the response lacks the partition';
    const errorCode = start.errorCode || end.errorCode;
    if (errorCode !== ERROR_NUMBERS.NONE) return `the broker responds ${errorNameOf(errorCode)}`;
    return { startOffset: start.offset, startEpoch: start.leaderEpoch, endOffset: end.offset };
  });
}

/** By partition. */
async function listOffsets(
  broker: BrokerConnection,
  name: string,
  wanted: readonly number[],
  timestamp: number,
): Promise<ReadonlyMap<number, { readonly errorCode: number; readonly offset: number; readonly leaderEpoch: number }>> {
  const topics = [{ name, partitions: wanted.map((partitionIndex) => ({ partitionIndex, timestamp })) }];
  const response = await broker.request('ListOffsets', { replicaId: DEBUGGING_REPLICA, topics });
  const partitions = response.topics.flatMap((topic) => topic.partitions);
  if (partitions.some(({ errorCode }) => errorCode === ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED))
    throw new BrokerRejection('TOPIC_AUTHORIZATION_FAILED', name);
  return new Map(partitions.map((each) => [each.partitionIndex, each]));
}
