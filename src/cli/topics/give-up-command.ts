/** `quorate partitions give-up`: starts lost partitions again, empty, on other brokers. */
import { usageError } from '../../base/common-errors.ts';
import { counted } from '../../base/text/sentences.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import {
  type GivenUpPartition,
  type GiveUpRequest,
  type GiveUpResult,
  giveUp,
  planGiveUp,
} from '../../client/partitions/give-up.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { argument, DRY_RUN, idNumber, option } from '../options.ts';
import { partitionNamed } from './explain-commands.ts';

const GIVE_UP = [
  option('--broker <id>', 'all lost partitions that have a replica on this broker', idNumber),
  YES,
  DRY_RUN,
  argument('[topic-partitions...]', 'such as t-0'),
] as const;
type GiveUpOptions = OptionsOf<typeof GIVE_UP>;

export const GIVE_UP_COMMAND = command(
  'give-up',
  'recreate partitions that have lost all their replicas as empty partitions on other brokers; their messages are lost',
  GIVE_UP,
  run,
);

async function run(context: CliContext, options: GiveUpOptions, names: readonly string[] | undefined): Promise<void> {
  const { io, print } = context;
  const request = requestOf(options, names ?? []);
  const dryRun = options.dryRun === true;
  await withAdmin(io, options, async (admin) => {
    const plan = await planGiveUp(admin, request);
    if (dryRun || plan.length === 0) {
      print({ dryRun, partitions: plan }, () => (plan.length === 0 ? [NONE_LOST] : plan.map(planLine)));
      return;
    }
    const losing = plan.filter(({ losesMessages }) => losesMessages).length;
    if (losing > 0) {
      const what = [...plan.map(planLine), `The messages of ${counted(losing, 'partition')} will be lost for good`];
      // Unlike other commands, this one never takes the lack of a terminal for a yes.
      if (io.ask === null && options.yes !== true)
        throw usageError(`nothing was changed. ${what.join('\n')}. To agree, add --yes`);
      await confirm(io, options, what);
    }
    // A broker may have returned while the user was reading.
    const confirmed = options.yes === true || losing === 0 ? plan : await planGiveUp(admin, { partitions: plan });
    const results = await giveUp(admin, confirmed);
    print({ dryRun, partitions: results }, () => results.map(resultLine));
    if (results.some(({ failure }) => failure !== null)) context.exitWith(EXIT_CODES.failed);
  });
}

const NONE_LOST = 'No partition of this broker is lost.';

function requestOf({ broker }: GiveUpOptions, names: readonly string[]): GiveUpRequest {
  if ((broker === undefined) === (names.length === 0)) throw usageError('either name partitions, or give --broker');
  return broker === undefined ? { partitions: names.map(partitionNamed) } : { brokerId: broker };
}

function planLine(partition: GivenUpPartition): string {
  const [lost, next] = [partition.lostReplicas.join(', '), partition.replicas.join(', ')];
  if (!partition.losesMessages)
    return `${nameOf(partition)} has a new leader, and drops its replica on broker ${lost}.`;
  return `${nameOf(partition)} loses the messages that are on broker ${lost}, and starts again on broker ${next}.`;
}

function resultLine(result: GiveUpResult): string {
  const { failure, leader, lostReplicas } = result;
  if (failure !== null) return `Failed: ${failure.message}. Run the command again.`;
  if (lostReplicas.includes(leader))
    return `Broker ${leader} has returned and leads ${nameOf(result)}, which now moves with its messages.`;
  return `Gave up the messages of ${nameOf(result)}. Broker ${leader} leads it now.`;
}
