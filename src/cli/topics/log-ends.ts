/** Asks Kafka's brokers for the log ends that the controller does not know, with the user's own login. */
import { isFailure, QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import { thisMachine } from '../../config/host-environment.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import { bestCandidate, electionLoss, type LogEnd, withoutUnknownLogEnd } from '../../metadata/partitions/log-end.ts';
import type { PartitionDescription, PartitionExplanation } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import type { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';

type Options = OptionsOf<[typeof BROKER_COMMAND_CONFIG]>;

type Described = Pick<PartitionDescription, 'leaderEpoch' | 'removingReplicas'>;

/** Whether the command asks the brokers itself. */
export function hasBrokerLogin(options: Options): boolean {
  return (options.brokerCommandConfig ?? options.commandConfig) !== undefined;
}

/** The explanations with the log ends of all available replicas, and with the elections that follow from these. */
export async function withLogEnds(
  io: CliIo,
  admin: Admin,
  options: Options,
  explained: readonly PartitionExplanation[],
): Promise<readonly PartitionExplanation[]> {
  const file = options.brokerCommandConfig ?? options.commandConfig;
  const lacks = (one: PartitionExplanation, id?: number): boolean =>
    one.replicas.some(({ brokerId, isAvailable, logEnd }) => isAvailable && !logEnd && brokerId === (id ?? brokerId));
  if (file === undefined || !explained.some((one) => lacks(one))) return explained;
  const [{ readKafkaClient }, { loginWith }, { requestLogEnds }] = await Promise.all([
    import('../../config/kafka/kafka-client.ts'),
    import('../../brokers/choose-login.ts'),
    import('../../brokers/request-log-ends.ts'),
  ]);
  const credentials = readKafkaClient(file, thisMachine.environment);
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null });
  const names = [...new Set(explained.map(({ topic }) => topic))].map((name) => ({ name }));
  const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: names });
  const described = new Map(
    topics
      .flatMap((topic) => (isFailure(topic) ? [] : [topic]))
      .flatMap(({ name: topic, topicId, partitions }) => partitions.map((one) => ({ ...one, topic, topicId })))
      .map((partition) => [nameOf(partition), partition]),
  );
  const found = new Map<string, LogEnd>();
  const queries = await io.openBrokers();
  for (const broker of brokers) {
    if (isFailure(broker) || brokerKindOf(broker) !== 'kafka') continue;
    const { brokerId } = broker;
    const wanted = explained.flatMap((one) => (lacks(one, brokerId) ? (described.get(nameOf(one)) ?? []) : []));
    if (wanted.length === 0) continue;
    const login = (): NonNullable<ReturnType<typeof loginWith>> => {
      const chosen = loginWith(broker, credentials);
      if (chosen !== null) return chosen;
      throw new QuorateError('INVALID_ARGUMENT', `it has no listener with the security.protocol of ${file}`);
    };
    const results = await requestLogEnds(queries, login, wanted);
    const reasons = new Set<string>();
    for (const [at, partition] of wanted.entries()) {
      const result = results[at];
      if (result !== undefined && 'reason' in result) reasons.add(result.reason);
      else if (result !== undefined) found.set(`${nameOf(partition)}/${brokerId}`, result);
    }
    for (const reason of reasons) io.err(`note: broker ${brokerId} has not reported its log ends: ${reason}\n`);
  }
  return explained.map((one) => completed(one, described.get(nameOf(one)), (id) => found.get(`${nameOf(one)}/${id}`)));
}

function completed(
  explained: PartitionExplanation,
  partition: Described | undefined,
  reported: (brokerId: number) => LogEnd | undefined,
): PartitionExplanation {
  const replicas = explained.replicas.map((replica) => {
    const logEnd = reported(replica.brokerId);
    return logEnd ? { ...replica, logEnd, words: withoutUnknownLogEnd(replica.words) } : replica;
  });
  if (!explained.uncleanElection.mayLoseRecords) return { ...explained, replicas };
  const logs = replicas.map(({ brokerId, isAvailable, logEnd = null }) => ({ brokerId, isAvailable, logEnd }));
  const leader = bestCandidate(logs, partition?.removingReplicas ?? []);
  const loss = leader === null ? null : electionLoss(leader, logs);
  return { ...explained, replicas, uncleanElection: loss ?? explained.uncleanElection };
}
