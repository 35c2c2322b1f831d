/**
 * `quorate quorum recover`: creates a new quorum from one surviving directory after a majority is lost for good. Works
 * offline.
 */

import { usageError } from '../../base/common-errors.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { RecoveryPlan } from '../../engine/storage/recover-quorum.ts';
import { summaryOf } from '../../metadata/state-summary.ts';
import { recoverNode } from '../../node/maintenance/backup/recover-node.ts';
import { readNode } from '../../node/read-config.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { idNumber, option } from '../options.ts';
import { restoredPartitionsText, TRUST_ISR } from '../restored-partitions.ts';
import { ALLOW_OLDER } from '../snapshot/allow-older.ts';
import { countsText } from '../storage/state-text.ts';
import { restoredJobText } from '../unfinished-moves.ts';

export const RECOVER = [
  YES,
  option('--node-id <id>', 'the controller that survived; it must be stopped', idNumber),
  option('--dry-run', 'show what the directory holds, what may be lost and what would be done'),
  ALLOW_OLDER,
  TRUST_ISR,
  option(
    '--accept-data-loss',
    'carry out the recovery; metadata changes that only the lost controllers had are permanently lost',
  ),
] as const;

export async function recover({ io, print }: CliContext, options: OptionsOf<typeof RECOVER>): Promise<void> {
  if ((options.dryRun === true) === (options.acceptDataLoss === true))
    throw usageError('give --dry-run to see what may be lost, or --accept-data-loss to do it');
  const node = readNode(io, options);
  const what = `Controller ${node.nodeId} will be the only voter, with the log in ${node.dir}`;
  const plan = await recoverNode(io, node, options, ({ found }) =>
    confirm(io, options, `${what}. Changes after offset ${found.end.offset} will be lost`, true),
  );
  const done = options.acceptDataLoss === true;
  print(planData(node, plan, done), () => [
    ...foundText(node, plan),
    ...lossText(plan),
    ...(done ? doneText(plan) : todoText(plan)),
    ...(done ? restoredPartitionsText(plan.found.state, options) : []),
    ...(done ? restoredJobText(plan.found.state) : []),
  ]);
}

function planData(node: NodeConfig, { found, base, voter, auditFile, asideDirectory }: RecoveryPlan, done: boolean) {
  const { end, lastAppendMs, newestEpoch, openTransactionOffsets, voters, state, report } = found;
  return {
    dir: node.dir,
    nodeId: voter.id,
    found: {
      logEndOffset: end.offset,
      lastEpoch: end.epoch,
      lastAppendMs,
      newestEpoch,
      openTransactionOffsets,
      cutBytes: report.cutBytes,
      voters: voters.map(({ id, directoryId }) => ({ id, directoryId })),
      ...summaryOf(state),
    },
    base,
    auditFile,
    asideDirectory,
    done,
  };
}

function foundText(node: NodeConfig, { found, voter }: RecoveryPlan): string[] {
  const { end, lastAppendMs, voters, state } = found;
  const { topics, partitions, brokers } = summaryOf(state);
  const when = lastAppendMs === null ? 'at an unknown time' : timeText(lastAppendMs);
  return [
    `Directory ${node.dir} of controller ${voter.id}:`,
    `  log ends at offset ${end.offset}, epoch ${end.epoch}, written ${when}`,
    `  voters: ${voters.map(({ id }) => id).join(', ')}`,
    `  ${countsText({ topics, partitions, brokers })}`,
  ];
}

function lossText({ found }: RecoveryPlan): string[] {
  const { end, openTransactionOffsets, report } = found;
  const lines = [
    'What may be lost:',
    `  changes that the other controllers committed after offset ${end.offset}: compare this with every remaining`,
    '  directory (--dry-run on each), and recover the one with the highest epoch, then the highest offset',
  ];
  if (openTransactionOffsets > 0)
    lines.push(`  ${openTransactionOffsets} records of an unfinished transaction at the end`);
  if (report.cutBytes > 0) lines.push(`  ${report.cutBytes} bytes of an incomplete last write`);
  return lines;
}

function todoText({ base, voter, asideDirectory }: RecoveryPlan): string[] {
  return [
    'What would be done:',
    `  the log starts again at offset ${base.offset}, epoch ${base.epoch}, with controller ${voter.id} as the only voter`,
    `  the old files go to ${asideDirectory}`,
    'Nothing was changed. To do it, use --accept-data-loss instead of --dry-run.',
  ];
}

function doneText({ base, voter, auditFile, asideDirectory }: RecoveryPlan): string[] {
  return [
    `Done: the log begins at offset ${base.offset}, epoch ${base.epoch}, and controller ${voter.id} is the only voter.`,
    `  ${auditFile} has a report; the old files are in ${asideDirectory}.`,
    "Next: start this controller. Never start the others with their old metadata: move each controller's directory away",
    '(beside a broker only __cluster_metadata-1, since the rest of log.dirs has the messages). Then format them with',
    '--no-initial-controllers --ignore-formatted, start them, and make them voters with quorum add-controller.',
    'Brokers whose registration was lost must be restarted.',
  ];
}
