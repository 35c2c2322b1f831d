/**
 * `quorate storage repair`: moves a follower's damaged or wrong files aside, and formats its directory with a new
 * directory id, so that it copies the leader's data. The follower must be stopped, and the quorum must have a leader
 * that can commit without it.
 */

import { stateError, usageError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import { randomUuid, type Uuid } from '../../base/uuid.ts';
import { withConnection } from '../../client/admin.ts';
import { clientCredentials } from '../../client/credentials.ts';
import type { NodeConfig } from '../../config/config.ts';
import { configFlag } from '../../config/environment/environment-source.ts';
import { loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { DEFAULT_METADATA_VERSION } from '../../config/metadata-versions.ts';
import { checkIdentity, checkWritable, inDirectory } from '../../directories/format-node.ts';
import { otherControllers } from '../../directories/live-quorum.ts';
import { repairRefusal, roleOf } from '../../directories/repair-verdict.ts';
import { lockDirectory } from '../../engine/storage/directory-lock.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { planRepair, type RepairPlan, repairDirectory } from '../../engine/storage/repair-directory.ts';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { type Verification, verifyDirectory } from '../../engine/storage/verify-directory.ts';
import { localLayout } from '../../migration/adoption/node-layout.ts';
import { refuseStandIn } from '../../migration/adoption/stand-in-files.ts';
import type { VoterSet } from '../../raft/membership/voters.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { idNumber, option } from '../options.ts';
import { readNode } from '../read-config.ts';

/** How long to wait for the leader. */
const LEADER_WAIT_MS = 5000;
/** Maximum number of damaged places that are listed. */
const MAX_LISTED_DAMAGE = 5;

export const REPAIR = [
  option('--node-id <id>', 'the controller to repair; it must be stopped', idNumber),
  option('--dry-run', 'show what the directory holds, whether it may be repaired and what would be done'),
  option('--yes', 'do it'),
] as const;
type RepairOptions = OptionsOf<typeof REPAIR>;

export async function repair({ io, print }: CliContext, options: RepairOptions): Promise<void> {
  const does = options.yes === true;
  if ((options.dryRun === true) === does)
    throw usageError('give --dry-run to see what would be done, or --yes to do it');
  const node = readNode(io, options);
  const broker = loadKafkaBroker(options.config);
  const hasBroker = broker !== null;
  refuseStandIn(localLayout(node, broker), node.file);
  checkWritable(node.dir, 'repair');
  const lock = lockDirectory(node.dir);
  try {
    const disk = new NodeDisk(node.dir);
    const plan = plannedFor(node.dir, randomUuid(io.random));
    checkIdentity(plan.identity, node);
    const quorum = await askLeader(io, node, options);
    const refusal = repairRefusal(plan.identity, quorum, () => ownVoters(disk));
    if (refusal !== null) throw stateError(`${refusal}. Nothing was changed`);
    const found = verifyDirectory(disk);
    if (does) repairDirectory(disk, plan, { wallMs: io.wallMs(), metadataVersion: DEFAULT_METADATA_VERSION });
    print(dataOf(node, plan, quorum, found, does), () => [
      ...foundText(node, plan, found),
      ...leaderText(plan, quorum),
      ...(does ? doneText(plan) : planText(plan)),
      ...nextText(node, plan, quorum, hasBroker),
      ...(does ? [] : ['Nothing was changed. To do it, use --yes instead of --dry-run.']),
    ]);
  } finally {
    lock.release();
  }
}

function plannedFor(dir: string, newDirectoryId: Uuid): RepairPlan {
  const plan = caught(() => inDirectory(dir, (disk) => planRepair(disk, newDirectoryId)));
  if (!(plan instanceof QuorateError)) return plan;
  if (plan.code !== 'CORRUPT') throw plan;
  const todo = 'Nothing was changed: treat it as a lost disk (docs/change-the-quorum.md)';
  throw stateError(`${plan.message}. So it is not known which controller this is, or how it voted. ${todo}`, {
    cause: plan,
  });
}

/**
 * Throws if there is no leader: then the quorum may have to be recovered from this directory. What the leader commits
 * now, while this controller is stopped, is on a majority without it, and so is everything before.
 */
async function askLeader(io: CliIo, node: NodeConfig, options: RepairOptions): Promise<QuorumDescription> {
  const bootstrap = options.bootstrapServer ?? options.bootstrapController ?? otherControllers(node);
  const keep = 'this directory may hold data that no other controller has: leave it as it is, and see docs/disaster.md';
  if (bootstrap.length === 0) {
    const what = `${node.file} has no controller other than ${node.nodeId}, so there is no leader to repair it from`;
    throw stateError(`${what}; ${keep}`);
  }
  const timeoutMs = options.timeout === undefined ? LEADER_WAIT_MS : options.timeout * 1000;
  const shown = await clientCredentials(options, node);
  try {
    return await withConnection(io, { bootstrap, timeoutMs, ...shown }, async (admin) => {
      await admin.execute({ kind: 'CheckHealth' });
      const quorum = await admin.describeQuorum();
      if (quorum.ledByKafka) throw stateError("Kafka's controllers still lead this cluster");
      return quorum;
    });
  } catch (thrown) {
    // Wrong files or options say nothing about the quorum.
    if (!(thrown instanceof QuorateError) || thrown.code === 'INVALID_ARGUMENT') throw thrown;
    const what = `no leader can commit without this controller (${thrown.message})`;
    throw stateError(`${what}; ${keep}`, { cause: thrown });
  }
}

/** The newest voters that can be read from the directory, or else the first ones; empty: neither can be read. */
function ownVoters(disk: NodeDisk): VoterSet {
  for (const read of [() => replayDirectory(disk).voters, () => readFormatted(disk).bootstrapVoters ?? []]) {
    const voters = caught(read);
    // An error is expected here, because the directory is damaged.
    if (!(voters instanceof QuorateError)) return voters;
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
