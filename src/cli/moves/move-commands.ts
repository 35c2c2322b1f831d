/**
 * `quorate brokers decommission` and `recommission`, `partitions rebalance`, and `topics alter --replication-factor`.
 */

import type { Admin } from '../../client/admin.ts';
import { keptVoteNote } from '../../client/voter-changes.ts';
import type { TopicDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { execute, withAdmin } from '../connection/cluster-access.ts';
import { argument, DRY_RUN, idNumber } from '../options.ts';
import { JOB_OPTIONS, type JobOptions } from './job-options.ts';
import { runJob } from './run-job.ts';

const IDS = argument('<ids...>', 'the ids of the brokers').argParser(
  (text, before: readonly number[] | undefined): readonly number[] => [...(before ?? []), idNumber(text)],
);
const RECOMMISSION = [DRY_RUN, argument('<id>', "the broker's id").argParser(idNumber)] as const;

export const DECOMMISSION_COMMAND = command(
  'decommission',
  'move all replicas off brokers, and place no new ones there',
  [...JOB_OPTIONS, IDS],
  decommission,
);
export const RECOMMISSION_COMMAND = command(
  'recommission',
  'let a decommissioned broker take replicas again',
  RECOMMISSION,
  recommission,
);
export const REBALANCE_COMMAND = command(
  'rebalance',
  'spread all partitions evenly over brokers, racks and disks, such as after adding a broker',
  JOB_OPTIONS,
  rebalance,
);

function decommission(context: CliContext, options: JobOptions, ids: readonly number[] | undefined): Promise<void> {
  const brokerIds = [...new Set(ids)];
  return withAdmin(context.io, options, async (admin) => {
    if (context.format === 'text') {
      const quorum = await admin.describeQuorum();
      for (const note of brokerIds.flatMap((id) => keptVoteNote(quorum, id) ?? [])) context.io.err(`note: ${note}\n`);
    }
    const ignoresRacks = options.disableRackAware === true;
    await runJob(context, admin, options, { type: 'DECOMMISSION', brokerIds, ignoresRacks });
  });
}

async function recommission(
  { io, print }: CliContext,
  options: OptionsOf<typeof RECOMMISSION>,
  brokerId: number,
): Promise<void> {
  const dryRun = options.dryRun === true;
  const { cancelledJobId } = await execute(io, options, { kind: 'RecommissionBroker', brokerId, validateOnly: dryRun });
  print({ id: brokerId, cancelledJobId: cancelledJobId === 0 ? null : cancelledJobId, dryRun }, () => [
    ...(cancelledJobId === 0 ? [] : [`Job ${cancelledJobId} ${dryRun ? 'would be' : 'is being'} cancelled.`]),
    dryRun
      ? `Broker ${brokerId} can be recommissioned.`
      : `Broker ${brokerId} takes replicas again. To give it its share, run: quorate partitions rebalance`,
  ]);
}

function rebalance(context: CliContext, options: JobOptions): Promise<void> {
  return withAdmin(context.io, options, (admin) =>
    runJob(context, admin, options, { type: 'REBALANCE', ignoresRacks: options.disableRackAware === true }),
  );
}

export async function changeReplicationFactor(
  context: CliContext,
  admin: Admin,
  options: JobOptions,
  topics: readonly TopicDescription[],
  factor: number,
): Promise<void> {
  const names = topics.map(({ name }) => name);
  const ignoresRacks = options.disableRackAware === true;
  await runJob(context, admin, options, { type: 'REPLICATION_FACTOR', topics: names, factor, ignoresRacks });
}
