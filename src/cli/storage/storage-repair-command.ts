/** `quorate storage repair`: lets a controller with damaged files copy the leader's data. */

import { usageError } from '../../base/common-errors.ts';
import type { NodeConfig } from '../../config/config.ts';
import { configFlag } from '../../config/environment/environment-source.ts';
import { roleOf } from '../../directories/repair-verdict.ts';
import type { RepairPlan } from '../../engine/storage/repair-directory.ts';
import type { Verification } from '../../engine/storage/verify-directory.ts';
import { repairNode } from '../../node/maintenance/storage/repair-node.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { idNumber, option } from '../options.ts';

/** Maximum number of damaged places that are listed. */
const MAX_LISTED_DAMAGE = 5;

export const REPAIR = [
  option('--node-id <id>', 'the controller to repair; it must be stopped', idNumber),
  option('--dry-run', 'show what the directory holds, whether it may be repaired and what would be done'),
  option('--yes', 'carry out the repair; you must give either this or --dry-run'),
] as const;
type RepairOptions = OptionsOf<typeof REPAIR>;

export async function repair({ io, print }: CliContext, options: RepairOptions): Promise<void> {
  const does = options.yes === true;
  if ((options.dryRun === true) === does)
    throw usageError('give --dry-run to see what would be done, or --yes to do it');
  const bootstrap = options.bootstrapServer ?? options.bootstrapController;
  const timeoutMs = options.timeout === undefined ? undefined : options.timeout * 1000;
  const { node, hasBroker, plan, quorum, found, brokerCopy } = await repairNode(io, {
    ...options,
    bootstrap,
    timeoutMs,
  });
  print({ ...dataOf(node, plan, quorum, found, does), ...(brokerCopy !== null && { brokerCopy }) }, () => [
    ...foundText(node, plan, found),
    ...(brokerCopy === null
      ? []
      : ["The broker's copy of the metadata, which this command does not repair:", `  ${brokerCopy}`]),
    ...leaderText(plan, quorum),
    ...(does ? doneText(plan) : planText(plan)),
    ...nextText(node, plan, quorum, hasBroker),
    ...(does ? [] : ['Nothing was changed. To do it, use --yes instead of --dry-run.']),
  ]);
}

function dataOf(node: NodeConfig, plan: RepairPlan, quorum: QuorumDescription, found: Verification, done: boolean) {
  const { identity, newDirectoryId, files, auditFile, asideDirectory, isResumed } = plan;
  return {
    dir: node.dir,
    ...identity,
    newDirectoryId,
    role: roleOf(identity, quorum),
    leaderId: quorum.leaderId,
    leaderEpoch: quorum.leaderEpoch,
    damage: found.damage,
    files,
    auditFile,
    asideDirectory,
    resumed: isResumed,
    done,
  };
}

function foundText(node: NodeConfig, { identity, isResumed }: RepairPlan, { damage }: Verification): string[] {
  const lines = [`Directory ${node.dir} of controller ${identity.nodeId}, directory id ${identity.directoryId}:`];
  if (isResumed) return [...lines, '  an earlier repair was interrupted, and will be continued'];
  if (damage.length === 0) return [...lines, '  its files are not damaged, but its state may be wrong'];
  for (const { path, position, what } of damage.slice(0, MAX_LISTED_DAMAGE))
    lines.push(`  damaged: ${path}${position === null ? '' : ` at byte ${position}`}: ${what}`);
  if (damage.length > MAX_LISTED_DAMAGE) lines.push(`  and ${damage.length - MAX_LISTED_DAMAGE} more places`);
  return lines;
}

function leaderText({ identity }: RepairPlan, quorum: QuorumDescription): string[] {
  const { leaderId, leaderEpoch, voters, highWatermark } = quorum;
  const lines = [
    'The quorum:',
    `  controller ${leaderId} leads epoch ${leaderEpoch}; the others have everything that is committed, up to offset ${highWatermark}`,
  ];
  if (roleOf(identity, quorum) === 'voter') {
    const left = voters.length - 1;
    lines.push(
      `  this is one of its ${voters.length} voters; until you run replace-controller, only the other ${left} vote`,
    );
  } else lines.push('  this directory has no vote');
  return lines;
}

function planText({ asideDirectory, newDirectoryId, auditFile }: RepairPlan): string[] {
  return [
    'What would be done:',
    `  all files are moved to ${asideDirectory}, nothing is deleted; ${auditFile} has a report`,
    `  the directory is formatted for the same node and cluster with a new directory id, such as ${newDirectoryId}`,
    'What it means:',
    '  this controller has no vote until you run replace-controller; if a majority of the voters is lost before that,',
    '  look for missing data in the files that were moved',
    'Next steps:',
  ];
}

function doneText({ asideDirectory, newDirectoryId, auditFile }: RepairPlan): string[] {
  return [
    `Done: the directory was formatted again, with directory id ${newDirectoryId}.`,
    `  ${auditFile} has a report; the old files are in ${asideDirectory}: keep both until the cluster is healthy.`,
    'Next:',
  ];
}

function nextText(
  { file, nodeId }: NodeConfig,
  { identity }: RepairPlan,
  quorum: QuorumDescription,
  hasBroker: boolean,
): string[] {
  const flag = configFlag(file);
  const replace = `quorate quorum replace-controller --controller-id ${nodeId}${flag}    # makes it a voter again`;
  return [
    // `quorate controller` would leave the broker of such a node stopped.
    hasBroker ? `quorate server${flag}` : `quorate controller${flag} --node-id ${nodeId}`,
    `quorate quorum describe --replication${flag}    # until it is an Observer with Lag 0`,
    ...(roleOf(identity, quorum) === 'voter' ? [replace] : []),
    `quorate cluster health${flag}`,
  ].map((step, index) => `  ${index + 1}. ${step}`);
}
