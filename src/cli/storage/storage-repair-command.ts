/**
 * `quorate storage repair`: moves a follower's damaged or wrong files aside, and formats its directory with a new directory id, so that
 * it copies the leader's data. The follower must be stopped, and the quorum must have a leader that can commit without it.
 */

import { QuorateError } from '../../base/error.ts';
import { randomUuid, type Uuid } from '../../base/uuid.ts';
import type { Config, NodeConfig } from '../../config/config.ts';
import { configFlag } from '../../config/environment-source.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { DEFAULT_METADATA_VERSION } from '../../config/metadata-versions.ts';
import { nodeConfig } from '../../config/node-config.ts';
import { lockDirectory } from '../../engine/storage/directory-lock.ts';
import { foldDirectory } from '../../engine/storage/folded-directory.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { planRepair, type RepairPlan, repairDirectory } from '../../engine/storage/repair-directory.ts';
import { type Verification, verifyDirectory } from '../../engine/storage/verify-directory.ts';
import type { VoterSet } from '../../raft/voters.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { idNumber, option, usageError } from '../options.ts';
import { readConfig } from '../read-config.ts';
import { shownToControllers } from '../tls-options.ts';
import { checkIdentity, checkWritable } from './format-node.ts';
import { repairRefusal, roleOf } from './repair-verdict.ts';

/** How long to wait for the leader. */
const LEADER_WAIT_MS = 5000;
/** Maximum number of damaged places that are listed. */
const TOLD_DAMAGE = 5;

const REPAIR = [
  option('--node-id <id>', 'the controller to repair; it must be stopped', idNumber),
  option('--dry-run', 'show what the directory holds, whether it may be repaired and what would be done'),
  option('--yes', 'do it'),
] as const;
type RepairOptions = OptionsOf<typeof REPAIR>;

export const STORAGE_REPAIR_COMMAND = command(
  'repair',
  "move a damaged controller's files aside, so that it copies the metadata from the leader; it has no vote until you run quorum replace-controller",
  REPAIR,
  repair,
);

async function repair({ io, print }: CliContext, options: RepairOptions): Promise<void> {
  const does = options.yes === true;
  if ((options.dryRun === true) === does)
    throw usageError('give --dry-run to see what would be done, or --yes to do it');
  const config = readConfig(io, options);
  const node = nodeConfig(config, options.nodeId ?? null);
  checkWritable(node.dir, 'repair');
  const lock = lockDirectory(node.dir);
  try {
    const disk = new NodeDisk(node.dir);
    const plan = plannedFor(node.dir, disk, randomUuid(io.random));
    checkIdentity(plan.identity, node);
    const quorum = await askLeader({ io }, node, options, config);
    const refusal = repairRefusal(plan.identity, quorum, () => ownVoters(disk));
    if (refusal !== null) throw new QuorateError('STORAGE_STATE', `${refusal}. Nothing was changed`);
    const found = verifyDirectory(disk);
    if (does) repairDirectory(disk, plan, { wallMs: io.wallMs(), metadataVersion: DEFAULT_METADATA_VERSION });
    print(dataOf(node, plan, quorum, found, does), () => [
      ...foundText(node, plan, found),
      ...leaderText(plan, quorum),
      ...(does ? doneText(plan) : planText(plan)),
      ...nextText(node, plan, quorum),
      ...(does ? [] : ['Nothing was changed. To do it, use --yes instead of --dry-run.']),
    ]);
  } finally {
    lock.release();
  }
}

function plannedFor(dir: string, disk: NodeDisk, newDirectoryId: Uuid): RepairPlan {
  try {
    return planRepair(disk, newDirectoryId);
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    if (thrown.code !== 'CORRUPT') throw new QuorateError(thrown.code, `${dir}: ${thrown.message}`, { cause: thrown });
    const what = `${dir}: ${thrown.message}. So its controller and its vote are not known`;
    const todo = 'Nothing was changed: treat it as a lost disk (docs/change-the-quorum.md)';
    throw new QuorateError('STORAGE_STATE', `${what}. ${todo}`, { cause: thrown });
  }
}

/**
 * Throws if there is no leader: then the quorum may have to be recovered from this directory. What the leader commits now, while this
 * controller is stopped, is on a majority without it, and so is everything before.
 */
async function askLeader(
  { io }: Pick<CliContext, 'io'>,
  node: NodeConfig,
  options: RepairOptions,
  config: Config,
): Promise<QuorumDescription> {
  const named = options.bootstrapServer ?? options.bootstrapController;
  const others = node.controllers.filter(({ id }) => id !== node.nodeId);
  const bootstrap = named ?? others.flatMap(({ endpoints }) => quorateAddresses(endpoints));
  const keep = 'this directory may hold data that no other has: leave it as it is, and see docs/disaster.md';
  if (bootstrap.length === 0) {
    const what = `${node.file} has no other controller than ${node.nodeId}, so there is no leader to repair it from`;
    throw new QuorateError('STORAGE_STATE', `${what}; ${keep}`);
  }
  const timeoutMs = options.timeout === undefined ? LEADER_WAIT_MS : options.timeout * 1000;
  const shown = await shownToControllers(options, config);
  try {
    const admin = await io.openAdmin({ bootstrap, timeoutMs, ...shown });
    try {
      await admin.execute({ kind: 'CheckHealth' });
      return await admin.describeQuorum();
    } finally {
      await admin.close();
    }
  } catch (thrown) {
    // Wrong files or options say nothing about the quorum.
    if (!(thrown instanceof QuorateError) || thrown.code === 'INVALID_ARGUMENT') throw thrown;
    throw new QuorateError(
      'STORAGE_STATE',
      `no leader can commit without this controller (${thrown.message}); ${keep}`,
      { cause: thrown },
    );
  }
}

/** The newest voters that can be read from the directory, or else the first ones; empty: neither can be read. */
function ownVoters(disk: NodeDisk): VoterSet {
  for (const read of [() => foldDirectory(disk).voters, () => readFormatted(disk).bootstrapVoters ?? []]) {
    try {
      return read();
    } catch (thrown) {
      // The directory is probably damaged: that is why it is repaired.
      if (!(thrown instanceof QuorateError)) throw thrown;
    }
  }
  return [];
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
  for (const { path, position, what } of damage.slice(0, TOLD_DAMAGE))
    lines.push(`  damaged: ${path}${position === null ? '' : ` at byte ${position}`}: ${what}`);
  if (damage.length > TOLD_DAMAGE) lines.push(`  and ${damage.length - TOLD_DAMAGE} more places`);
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

function nextText(node: NodeConfig, { identity }: RepairPlan, quorum: QuorumDescription): string[] {
  const id = identity.nodeId;
  const steps = [
    `quorate controller${configFlag(node.file)} --node-id ${id}`,
    `quorate quorum describe --replication${configFlag(node.file)}    # until it is an Observer with Lag 0`,
  ];
  if (roleOf(identity, quorum) === 'voter')
    steps.push(
      `quorate quorum replace-controller --controller-id ${id}${configFlag(node.file)}    # makes it a voter again`,
    );
  steps.push(`quorate cluster health${configFlag(node.file)}`);
  return steps.map((step, index) => `  ${index + 1}. ${step}`);
}
