/** `quorate brokers explain` and `quorate partitions explain`: print the controller's explanation of a state. */

import { usageError } from '../../base/common-errors.ts';
import { failure, succeeded } from '../../base/error.ts';
import { textTable } from '../../base/text/text-table.ts';
import { earlyFailoverFacts } from '../../client/early-failover/early-failover-text.ts';
import { explainAfterReading } from '../../client/early-failover/explain-brokers.ts';
import type { TopicPartition } from '../../client/partitions/described-partitions.ts';
import { logEndText } from '../../metadata/partitions/log-end.ts';
import type { BrokerExplanation, PartitionExplanation } from '../../schema/commands/commands.ts';
import type { ReplicaExplanation } from '../../schema/commands/explanations.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { askOn, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { argument, idNumber, option } from '../options.ts';
import { withLogEnds } from './log-ends.ts';

/** The command is also run in an outage, so it does not wait for the logs of a large cluster. */
const MAX_READING_MS = 4_000;
const LABEL_WIDTH = 18;

export const PARTITION = [
  CONSISTENCY,
  BROKER_COMMAND_CONFIG,
  option('--topic <name>', 'with --partition: instead of the argument'),
  option('--partition <n>', 'the number of the partition', idNumber),
  argument('[topic-partition]', 'such as t-0'),
] as const;

export async function explainBroker({ io, print }: CliContext, options: ReadOptions, id: number): Promise<void> {
  const brokers = await withAdmin(io, options, (admin) =>
    explainAfterReading(io, MAX_READING_MS, async () => {
      const reply = await askOn(io, admin, options, { kind: 'Explain', brokerIds: [id], partitions: [] });
      return reply.brokers.map(succeeded);
    }),
  );
  const broker = succeeded(brokers[0] ?? NOTHING);
  const facts = earlyFailoverFacts(broker).map(([label, text]) => `${`${label}:`.padEnd(LABEL_WIDTH)}${text}`);
  print(broker, () => [...stateLines(broker), ...(facts.length === 0 ? [] : ['', ...facts])]);
}

/** `name` is topic-partition, as other commands print it. */
export async function explainPartition(
  { io, print }: CliContext,
  options: OptionsOf<typeof PARTITION>,
  name: string | undefined,
): Promise<void> {
  const requested = [chosenPartition(options, name)];
  const partition = await withAdmin(io, options, async (admin) => {
    const { partitions } = await askOn(io, admin, options, { kind: 'Explain', brokerIds: [], partitions: requested });
    const explained = succeeded(partitions[0] ?? NOTHING);
    return (await withLogEnds(io, admin, options, [explained]))[0] ?? explained;
  });
  const hasLogEnds = partition.replicas.some(({ logEnd }) => logEnd !== undefined);
  print(partition, () => [
    ...stateLines(partition),
    '',
    ...textTable(partition.replicas, {
      Replica: (replica) => replica.brokerId,
      Standing: (replica) => replica.standing,
      Available: (replica) => (replica.isAvailable ? 'yes' : 'no'),
      ...(hasLogEnds && { LogEnd: ({ logEnd }: ReplicaExplanation) => (logEnd ? logEndText(logEnd) : 'not known') }),
      InWords: (replica) => replica.words,
    }),
    '',
    `Preferred election:  ${partition.preferredElection.words}`,
    `Unclean election:    ${partition.uncleanElection.words}`,
  ]);
}

function chosenPartition({ topic, partition }: OptionsOf<typeof PARTITION>, name: string | undefined): TopicPartition {
  if (name === undefined && topic !== undefined && partition !== undefined) return { topic, partition };
  if (name === undefined || topic !== undefined || partition !== undefined)
    throw usageError('name one partition: either as t-0, or with --topic t --partition 0');
  return partitionNamed(name);
}

/** Parses topic-partition. */
export function partitionNamed(name: string): TopicPartition {
  const [, named, number] = /^(.+)-(\d{1,10})$/.exec(name) ?? [];
  if (named === undefined)
    throw usageError(`'${name}' is not a partition: write the topic, '-' and a number, such as t-0`);
  return { topic: named, partition: Number(number) };
}

const NOTHING = failure('UNKNOWN_SERVER_ERROR', 'the response contains no explanation');

function stateLines({ summary, reason, remedy }: BrokerExplanation | PartitionExplanation): readonly string[] {
  return [
    summary,
    ...(reason === null ? [] : [`Why:        ${reason}`]),
    ...(remedy === null ? [] : [`What helps: ${remedy}`]),
  ];
}
