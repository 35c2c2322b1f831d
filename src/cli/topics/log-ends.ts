/** Asks Kafka's brokers for the log ends that the controller does not know, with the user's own login. */

import { isFailure, QuorateError } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Admin } from '../../client/admin.ts';
import { namedTopics } from '../../client/partitions/all-topics.ts';
import { type NamedPartition, nameOf } from '../../client/partitions/described-partitions.ts';
import { thisMachine } from '../../config/host-environment.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import {
  bestLeader,
  bestRestoredLeader,
  electionLoss,
  type ReportedLog,
  withoutUnknownLogEnd,
} from '../../metadata/partitions/log-end.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import type { PartitionDescription, PartitionExplanation } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import type { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';

type Options = OptionsOf<[typeof BROKER_COMMAND_CONFIG]>;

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
  const lacks = ({ replicas }: PartitionExplanation): boolean => replicas.some((one) => one.isAvailable && !one.logEnd);
  // An explanation has too little of a log to compare it, so the replicas that have reported are asked again.
  const isWanted = (one: PartitionExplanation, id: number): boolean =>
    lacks(one) && one.replicas.some(({ brokerId, isAvailable }) => isAvailable && brokerId === id);
  if (file === undefined || !explained.some(lacks)) return explained;
  const [{ readKafkaClient }, { loginWith }, { requestLogEnds }] = await Promise.all([
    import('../../config/kafka/kafka-client.ts'),
    import('../../brokers/choose-login.ts'),
    import('../../brokers/request-log-ends.ts'),
  ]);
  const credentials = readKafkaClient(file, thisMachine.environment);
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null });
  const byTopic = Map.groupBy(explained, ({ topic }) => topic);
  const described = new Map<string, NamedPartition & { readonly topicId: Uuid }>();
  for await (const { name: topic, topicId, partitions } of namedTopics(admin, byTopic.keys(), true))
    for (const one of (byTopic.get(topic) ?? []).flatMap(({ partition }) => partitions[partition] ?? []))
      described.set(nameOf({ topic, partition: one.partition }), { ...one, topic, topicId });
  const found = new Map<string, ReportedLog>();
  const queries = await io.openBrokers();
  for (const broker of brokers) {
    if (isFailure(broker) || brokerKindOf(broker) !== 'kafka') continue;
    const { brokerId } = broker;
    const wanted = explained.flatMap((one) => (isWanted(one, brokerId) ? (described.get(nameOf(one)) ?? []) : []));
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
  partition: PartitionDescription | undefined,
  reported: (brokerId: number) => ReportedLog | undefined,
): PartitionExplanation {
  const replicas = explained.replicas.map((replica) => {
    const log = reported(replica.brokerId);
    if (log === undefined) return replica;
    return { ...replica, logEnd: { offset: log.offset, epoch: log.epoch }, words: withoutUnknownLogEnd(replica.words) };
  });
  const { leader, mayLoseRecords } = explained.uncleanElection;
  if (!mayLoseRecords || leader === null || partition === undefined) return { ...explained, replicas };
  const logs = replicas.map(({ brokerId, isAvailable }) => ({
    brokerId,
    isAvailable,
    logEnd: reported(brokerId) ?? null,
  }));
  const loss = electionLoss((isRestored(partition) ? bestRestoredLeader : bestLeader)(leader, logs), replicas);
  return { ...explained, replicas, uncleanElection: loss ?? explained.uncleanElection };
}
