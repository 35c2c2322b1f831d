/**
 * Moves a follower's damaged or wrong files aside, and formats its directory with a new directory id, so that it copies
 * the leader's data. The follower must be stopped, and the quorum must have a leader that can commit without it.
 */

import { stateError } from '../../../base/common-errors.ts';
import { caught, QuorateError } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { randomUuid, type Uuid } from '../../../base/uuid.ts';
import { type AdminAccess, withConnection } from '../../../client/admin.ts';
import { type CredentialOptions, clientCredentials } from '../../../client/credentials.ts';
import { orWhy } from '../../../client/health/survey.ts';
import type { NodeConfig } from '../../../config/config.ts';
import { loadKafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { checkIdentity, checkWritable, inDirectory } from '../../../directories/format-node.ts';
import { otherControllers } from '../../../directories/live-quorum.ts';
import { repairRefusal } from '../../../directories/repair-verdict.ts';
import { lockDirectory } from '../../../engine/storage/directory-lock.ts';
import { readFormatted } from '../../../engine/storage/format.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { planRepair, type RepairPlan, repairDirectory } from '../../../engine/storage/repair-directory.ts';
import { replayDirectory } from '../../../engine/storage/replayed-directory.ts';
import { type Verification, verifyDirectory } from '../../../engine/storage/verify-directory.ts';
import { DEFAULT_METADATA_VERSION } from '../../../metadata/metadata-versions.ts';
import { localLayout } from '../../../migration/adoption/node-layout.ts';
import { refuseStandIn } from '../../../migration/adoption/stand-in-files.ts';
import type { VoterSet } from '../../../raft/membership/voters.ts';
import type { QuorumDescription } from '../../../schema/descriptions.ts';
import type { ConfigOptions } from '../../configured-node.ts';
import { readNode } from '../../read-config.ts';
import { verifyCopyBeside } from '../broker-copy/verify-copy.ts';
import { refuseChangedDirectories } from './changed-directories.ts';

/** How long to wait for the leader. */
const LEADER_WAIT_MS = 5000;

export interface RepairRequest extends ConfigOptions, CredentialOptions {
  readonly dryRun?: true;
  /** Where the leader is asked; default: at the other controllers of the configuration. */
  readonly bootstrap: readonly string[] | undefined;
  readonly timeoutMs: number | undefined;
}

export interface Repair {
  readonly node: NodeConfig;
  readonly hasBroker: boolean;
  readonly plan: RepairPlan;
  readonly quorum: QuorumDescription;
  /** The directory as it was before. */
  readonly found: Verification;
  /** What is wrong with the broker's copy of the metadata, which the repair does not change. */
  readonly brokerCopy: string | null;
}

export async function repairNode(io: Host & AdminAccess, options: RepairRequest): Promise<Repair> {
  const node = readNode(io, options);
  const broker = loadKafkaBroker(options.config);
  refuseChangedDirectories({ controller: node, broker });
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
    // A copy that cannot be read must not keep the controller from being repaired.
    const copy = await orWhy(() => verifyCopyBeside(node.dir, () => askLeader(io, node, options)));
    const brokerCopy = typeof copy === 'string' ? `it could not be checked: ${copy}` : (copy?.message ?? null);
    if (options.dryRun !== true)
      repairDirectory(disk, plan, { wallMs: io.wallMs(), metadataVersion: DEFAULT_METADATA_VERSION });
    return { node, hasBroker: broker !== null, plan, quorum, found, brokerCopy };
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
async function askLeader(io: AdminAccess, node: NodeConfig, options: RepairRequest): Promise<QuorumDescription> {
  const bootstrap = options.bootstrap ?? otherControllers(node);
  const keep = 'this directory may hold data that no other controller has: leave it as it is, and see docs/disaster.md';
  if (bootstrap.length === 0) {
    const what = `${node.file} has no controller other than ${node.nodeId}, so there is no leader to repair it from`;
    throw stateError(`${what}; ${keep}`);
  }
  const timeoutMs = options.timeoutMs ?? LEADER_WAIT_MS;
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
