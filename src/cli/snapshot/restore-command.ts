/** `quorate snapshot restore`: formats a controller's directory with the metadata of a lost quorum. */
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { stateError, usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { NodeConfig } from '../../config/config.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import {
  checkIdentity,
  checkWritable,
  formatRequest,
  inDirectory,
  whileLocked,
} from '../../directories/format-node.ts';
import { type FormatPlan, planFormat } from '../../directories/format-plan.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { refuseIfLed } from '../../directories/live-quorum.ts';
import { restoreDirectory } from '../../engine/storage/format.ts';
import { LOCK_FILE, META_PROPERTIES, TEMPORARY_SUFFIX } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { baseOf } from '../../engine/storage/saved-snapshot.ts';
import { listSnapshots } from '../../engine/storage/snapshot-files.ts';
import { unfinishedCommand } from '../../engine/storage/unfinished-directory.ts';
import { missingSecrets, removalOf, secretText } from '../../metadata/security/record-secrets.ts';
import { localLayout } from '../../migration/adoption/node-layout.ts';
import { refuseStandIn } from '../../migration/adoption/stand-in-files.ts';
import { checkLocalBroker, positionText } from '../../node/backup/local-broker.ts';
import { brokersSource, fileSource, type RestoreSource } from '../../node/backup/restore-source.ts';
import { lackText } from '../../node/backup/saved-file.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { argument, idNumber, NODE, option } from '../options.ts';
import { readNode } from '../read-config.ts';
import { restoredPartitionsText, TRUST_ISR } from '../restored-partitions.ts';
import { FIRST_VOTERS } from '../storage/format-options.ts';
import { contentText } from '../storage/state-text.ts';
import { restoredJobText } from '../unfinished-moves.ts';
import { ALLOW_OLDER } from './allow-older.ts';

export const RESTORE = [
  argument('[file]', 'a saved file, the same for every controller'),
  option('--from-brokers <directory...>', "instead of a file: use the newest copy in these brokers' directories"),
  option('--without-brokers <id,…>', 'with --from-brokers: continue without the copies of these brokers', brokerIds),
  NODE,
  option('-t, --cluster-id <id>', "the old cluster's id, if the file of an earlier release does not have it"),
  option('--change-cluster-id', "accept a different cluster id; the old cluster's brokers then cannot join"),
  ...FIRST_VOTERS,
  option(
    '--above <offset-epoch>',
    'last known position of the old cluster, if it was recovered or restored after the file was saved',
    position,
  ),
  option('--without-secrets', 'accept metadata that lacks passwords; set them again afterwards'),
  ALLOW_OLDER,
  TRUST_ISR,
  option('--dry-run', 'check everything, write nothing'),
] as const;
type RestoreOptions = OptionsOf<typeof RESTORE>;

/**
 * The lock file, the entries of a new file system, and what a restore leaves if it is interrupted in its first step.
 */
const OF_AN_EMPTY_DIRECTORY: readonly string[] = [LOCK_FILE, 'lost+found', `${META_PROPERTIES}${TEMPORARY_SUFFIX}`];

function position(text: string): OffsetAndEpoch {
  const [, at, ofEpoch] = /^(\d{1,15})-(\d{1,9})$/.exec(text) ?? [];
  if (at === undefined) throw new InvalidArgumentError('allowed: an offset and an epoch, such as 1048724-1003');
  return { offset: offset(Number(at)), epoch: epoch(Number(ofEpoch)) };
}

function brokerIds(text: string): readonly number[] {
  return text.split(',').map(idNumber);
}

export async function restore(
  { io, print }: CliContext,
  options: RestoreOptions,
  file: string | undefined,
): Promise<void> {
  const node = readNode(io, options);
  const broker = loadKafkaBroker(options.config);
  refuseStandIn(localLayout(node, broker), node.file);
  const source = readSource(options, file, node);
  const { state } = source;
  const toSet = removeMissingSecrets(source, options);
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
  // The other voters are restored and running, so the broker may have their newer metadata.
  if (!isAwaited) checkLocalBroker(io, broker, source, options);
  const { dir, nodeId, directoryId, voters } = plan;
  const data = { dir, clusterId: plan.clusterId, nodeId, from: source.end, base: base.id, ...source.data };
  const begins = `at ${positionText(base.id)}; voters: ${(voters ?? []).map(({ id }) => id).join(', ')}.`;
  if (options.dryRun === true) {
    print({ ...data, dryRun: true }, () => [
      ...source.lines,
      `${dir} can be formatted for controller ${nodeId} with ${contentText(state)}.`,
      `The log would begin ${begins}`,
      ...restoredJobText(state),
      ...toSet,
    ]);
    return;
  }
  whileLocked(dir, () =>
    inDirectory(dir, (disk) => restoreDirectory(disk, { ...formatRequest(plan, io.wallMs()), base })),
  );
  print({ ...data, directoryId, metadataVersion, voters }, () => [
    ...source.lines,
    `Formatted ${dir} for controller ${nodeId} with ${contentText(state)}.`,
    `The log begins ${begins}`,
    ...source.nextSteps,
    ...restoredPartitionsText(state, options),
    ...restoredJobText(state),
    ...toSet,
  ]);
}

function readSource(options: RestoreOptions, file: string | undefined, node: NodeConfig): RestoreSource {
  const { fromBrokers, withoutBrokers } = options;
  if (file === undefined && fromBrokers !== undefined) return brokersSource(fromBrokers, withoutBrokers ?? [], node);
  if (file === undefined || fromBrokers !== undefined) throw usageError('give either a saved file or --from-brokers');
  if (withoutBrokers !== undefined) throw usageError('--without-brokers needs --from-brokers');
  return fileSource(file);
}

/** Removes settings and users whose secrets are redacted. Returns the lines that name them. */
function removeMissingSecrets({ state, secrets }: RestoreSource, options: RestoreOptions): readonly string[] {
  const missing = missingSecrets(state);
  if (missing.length === 0) return [];
  const names = missing.map(secretText);
  if (options.withoutSecrets !== true) {
    const todo = `${secrets.todo}, or add --without-secrets and set them again afterwards`;
    throw stateError(`${secrets.cause}: ${lackText(names)}; ${todo}`);
  }
  for (const secret of missing) state.apply(removalOf(secret), state.appliedEndOffset);
  return [`Set these again afterwards: ${names.join(', ')}.`];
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
