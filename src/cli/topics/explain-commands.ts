/** `quorate brokers explain` and `quorate partitions explain`: print the controller's explanation of a state. */
import { failure, succeeded } from '../../base/error.ts';
import { logEndText } from '../../metadata/log-end.ts';
import type { BrokerExplanation, PartitionExplanation } from '../../schema/commands/commands.ts';
import type { ReplicaExplanation } from '../../schema/commands/explanations.ts';
import type { CliContext } from '../cli-context.ts';
import { withAdmin } from '../cluster-access.ts';
import type { OptionsOf } from '../command.ts';
import { ask, askOn, CONSISTENCY, type ReadOptions } from '../consistency.ts';
import { usageError } from '../errors.ts';
import { argument, idNumber } from '../options.ts';
import { textTable } from '../text-table.ts';
import { BROKER_COMMAND_CONFIG, withLogEnds } from './log-ends.ts';

export const BROKER = [CONSISTENCY, argument('<id>', "the broker's id").argParser(idNumber)] as const;
export const PARTITION = [CONSISTENCY, BROKER_COMMAND_CONFIG, argument('<topic-partition>', 'such as t-0')] as const;

export async function explainBroker({ io, print }: CliContext, options: ReadOptions, id: number): Promise<void> {
  const { brokers } = await ask(io, options, { kind: 'Explain', brokerIds: [id], partitions: [] });
  const broker = succeeded(brokers[0] ?? NOTHING);
  print(broker, () => stateLines(broker));
}

/** `name` is topic-partition, as other commands print it. */
export async function explainPartition(
  { io, print }: CliContext,
  options: OptionsOf<typeof PARTITION>,
  name: string,
): Promise<void> {
  const [, topic, number] = /^(.+)-(\d{1,10})$/.exec(name) ?? [];
  if (topic === undefined)
    throw usageError(`'${name}' is not a partition: write the topic, '-' and a number, such as t-0`);
  const asked = [{ topic, partition: Number(number) }];
  const partition = await withAdmin(io, options, async (admin) => {
    const { partitions } = await askOn(io, admin, options, { kind: 'Explain', brokerIds: [], partitions: asked });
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

const NOTHING = failure('UNKNOWN_SERVER_ERROR', 'the answer explains nothing');

function stateLines({ summary, reason, remedy }: BrokerExplanation | PartitionExplanation): readonly string[] {
  return [
    summary,
    ...(reason === null ? [] : [`Why:        ${reason}`]),
    ...(remedy === null ? [] : [`What helps: ${remedy}`]),
  ];
}
