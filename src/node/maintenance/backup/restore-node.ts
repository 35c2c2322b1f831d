/** Formats a controller's directory with the metadata of a lost quorum. */

import { stateError, usageError } from '../../../base/common-errors.ts';
import { QuorateError } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import { LOCK_SUFFIX } from '../../../base/platform.ts';
import type { AdminAccess } from '../../../client/admin.ts';
import type { CredentialOptions } from '../../../client/credentials.ts';
import type { NodeConfig } from '../../../config/config.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import {
  checkIdentity,
  checkWritable,
  formatRequest,
  inDirectory,
  whileLocked,
} from '../../../directories/format-node.ts';
import { type FormatOptions, type FormatPlan, planFormat } from '../../../directories/format-plan.ts';
import { loadKafkaIdentity } from '../../../directories/kafka-identity.ts';
import { refuseIfLed } from '../../../directories/live-quorum.ts';
import { refuseSilentMajority } from '../../../directories/silent-majority.ts';
import { restoreDirectory } from '../../../engine/storage/format.ts';
import { LOCK_FILE, META_PROPERTIES, TEMPORARY_SUFFIX } from '../../../engine/storage/layout.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { baseOf } from '../../../engine/storage/saved-snapshot.ts';
import { listSnapshots } from '../../../engine/storage/snapshot-files.ts';
import { unfinishedCommand } from '../../../engine/storage/unfinished-directory.ts';
import { missingSecrets, removalOf, secretText } from '../../../metadata/security/record-secrets.ts';
import { localLayout } from '../../../migration/adoption/node-layout.ts';
import { refuseStandIn } from '../../../migration/adoption/stand-in-files.ts';
import type { QuorumDescription } from '../../../schema/descriptions.ts';
import type { ConfigOptions } from '../../configured-node.ts';
import { readNode } from '../../read-config.ts';
import { refuseChangedDirectories } from '../storage/changed-directories.ts';
import { checkLocalBroker, positionText } from './local-broker.ts';
import { brokersSource, type CopyOptions, fileSource, type RestoreSource } from './restore-source.ts';
import { lackText } from './saved-file.ts';

export interface RestoreOptions extends FormatOptions, ConfigOptions, CredentialOptions, CopyOptions {
  readonly fromBrokers?: readonly string[];
  readonly changeClusterId?: true;
  readonly above?: OffsetAndEpoch;
  readonly withoutSecrets?: true;
  readonly allowOlder?: true;
  readonly trustIsr?: true;
  readonly dryRun?: true;
}

export interface Restore {
  readonly source: RestoreSource;
  readonly plan: FormatPlan;
  /** Where the new log begins. */
  readonly base: OffsetAndEpoch;
  /** The settings and users that were left out, because the source lacks their secrets. */
  readonly secretsToSet: readonly string[];
}

/**
 * The lock file, the entries of a new file system, and what a restore leaves if it is interrupted in its first step.
 */
const OF_AN_EMPTY_DIRECTORY: readonly string[] = [
  LOCK_FILE,
  `${LOCK_FILE}${LOCK_SUFFIX}`,
  'lost+found',
  `${META_PROPERTIES}${TEMPORARY_SUFFIX}`,
];

/** `file`: a saved file, unless the options name directories of brokers. */
export async function restoreNode(
  io: Host & AdminAccess,
  options: RestoreOptions,
  file: string | undefined,
): Promise<Restore> {
  const node = readNode(io, options);
  const broker = loadKafkaBroker(options.config);
  refuseChangedDirectories({ controller: node, broker });
  refuseStandIn(localLayout(node, broker), node.file);
  const source = readSource(options, file, node);
  const { state } = source;
  const secretsToSet = removeMissingSecrets(source, options);
  const clusterId = chooseClusterId(source, options, node, broker);
  const { metadataVersion } = state.features;
  const plan = { ...planFormat({ ...options, clusterId }, node, io.random, source.voters), metadataVersion };
  const saved = { id: source.end, state, lastContainedLogTimestampMs: source.lastAppendMs };
  const base = baseOf(
    saved,
    highest([source.end, ...source.seen, options.above ?? source.end]),
    options.trustIsr === true,
  );
  checkWritable(plan.dir);
  const wasInterrupted = checkEmpty(plan.dir, base.id, broker);
  const isAwaited = await refuseIfLed(io, options, node, {
    clusterId: plan.clusterId,
    todo: 'a restore would undo its newer changes. For a lost disk, see docs/change-the-quorum.md; to restore the whole cluster, stop every controller first',
    expects: (quorum) => awaitsNode(quorum, plan, base.id, wasInterrupted),
  });
  if (!isAwaited) await refuseSilentMajority(io, options, node, plan.clusterId);
  // The other voters are restored and running, so the broker may have their newer metadata.
  if (!isAwaited && !source.droppedBrokerIds.includes(node.nodeId)) checkLocalBroker(io, broker, source, options);
  if (options.dryRun !== true) {
    const request = { ...formatRequest(plan, io.wallMs()), base };
    whileLocked(plan.dir, () => inDirectory(plan.dir, (disk) => restoreDirectory(disk, request)));
  }
  return { source, plan, base: base.id, secretsToSet };
}

function readSource(options: RestoreOptions, file: string | undefined, node: NodeConfig): RestoreSource {
  const { fromBrokers, withoutBrokers, historyOf } = options;
  if (file === undefined && fromBrokers !== undefined) return brokersSource(fromBrokers, options, node);
  if (file === undefined || fromBrokers !== undefined) throw usageError('give either a saved file or --from-brokers');
  if (withoutBrokers !== undefined) throw usageError('--without-brokers needs --from-brokers');
  if (historyOf !== undefined) throw usageError('--history-of needs --from-brokers');
  return fileSource(file);
}

/** Removes settings and users whose secrets are redacted. Returns their names. */
function removeMissingSecrets({ state, secrets }: RestoreSource, options: RestoreOptions): readonly string[] {
  const missing = missingSecrets(state);
  if (missing.length === 0) return [];
  const names = missing.map(secretText);
  if (options.withoutSecrets !== true) {
    const todo = `${secrets.todo}, or add --without-secrets and set them again afterwards`;
    throw stateError(`${secrets.cause}: ${lackText(names)}; ${todo}`);
  }
  for (const secret of missing) state.apply(removalOf(secret), state.appliedEndOffset);
  return names;
}

/** Throws if the metadata, the options, the configuration and the node's broker do not name the same cluster. */
function chooseClusterId(
  source: RestoreSource,
  options: RestoreOptions,
  node: NodeConfig,
  broker: KafkaBroker | null,
): string {
  const ofBroker = broker === null ? null : inDirectory(broker.dirs[0], loadKafkaIdentity);
  const clusterId = options.clusterId?.trim() ?? node.clusterId ?? source.clusterId ?? ofBroker?.clusterId;
  if (clusterId === undefined) {
    const todo = "give the old cluster's id with -t. It is cluster.id in the file meta.properties of each broker";
    throw usageError(`${source.name} does not have the cluster id, because an earlier release saved it: ${todo}`);
  }
  if (source.clusterId !== null && source.clusterId !== clusterId && options.changeClusterId !== true) {
    const what = `${source.name} belongs to cluster ${source.clusterId}, but ${options.clusterId === undefined ? node.file : '-t'} names ${clusterId}`;
    const todo = 'To copy the metadata into another cluster on purpose, add --change-cluster-id';
    throw new QuorateError('INCONSISTENT_CLUSTER_ID', `${what}. ${todo}`);
  }
  if (broker !== null && ofBroker !== null)
    checkIdentity(ofBroker, { dir: broker.dirs[0], clusterId, nodeId: broker.nodeId });
  return clusterId;
}

/** The highest offset and the highest epoch, which may come from different positions. */
function highest(positions: readonly OffsetAndEpoch[]): OffsetAndEpoch {
  return {
    offset: offset(Math.max(...positions.map((each) => each.offset))),
    epoch: epoch(Math.max(...positions.map((each) => each.epoch))),
  };
}

/** Throws unless the directory is empty (false), or has only the files of an interrupted restore (true). */
function checkEmpty(dir: string, base: OffsetAndEpoch, broker: KafkaBroker | null): boolean {
  const disk = new NodeDisk(dir);
  if (unfinishedCommand(disk) === 'restore') return true;
  if (disk.list('').every((name) => OF_AN_EMPTY_DIRECTORY.includes(name))) return false;
  if (listSnapshots(disk).some((id) => id.offset === base.offset && id.epoch === base.epoch))
    throw stateError(
      `${dir} is not empty: it has already been restored at ${positionText(base)}. Start the controller`,
    );
  const away = broker === null ? 'away, or choose another dir' : "out of the broker's directories";
  throw stateError(`${dir} is not empty: a restore never overwrites; move it ${away}`);
}

/** Whether a quorum has started from this restore, or a later one, and this voter has not taken part in it yet. */
function awaitsNode(
  { leaderEpoch, voters }: QuorumDescription,
  { nodeId, directoryId }: FormatPlan,
  base: OffsetAndEpoch,
  wasInterrupted: boolean,
): boolean {
  const own = voters.find(({ id }) => id === nodeId);
  if (own === undefined || leaderEpoch <= base.epoch || own.lastFetchTimestampMs !== null) return false;
  return own.directoryId === null || (wasInterrupted && own.directoryId === directoryId);
}
