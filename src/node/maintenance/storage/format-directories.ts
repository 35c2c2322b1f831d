/** Formats the directories of a node before its first start, with the rules of Kafka's storage tool. */

import { stateError, usageError } from '../../../base/common-errors.ts';
import type { Host } from '../../../base/host.ts';
import type { AdminAccess } from '../../../client/admin.ts';
import type { CredentialOptions } from '../../../client/credentials.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import {
  formatBroker,
  formattableDirs,
  formattedDirs,
  readBrokerDirectories,
} from '../../../directories/broker-directories.ts';
import { refuseEmptyCluster } from '../../../directories/empty-cluster.ts';
import { defaultLevelsNote } from '../../../directories/feature-levels.ts';
import { checkIdentity, checkWritable, formatNode, readIdentity } from '../../../directories/format-node.ts';
import { type FormatOptions, type FormatPlan, warnOfClusterId } from '../../../directories/format-plan.ts';
import { refuseSecondQuorum } from '../../../directories/second-quorum.ts';
import { refuseKafkaMetadata } from '../../../migration/adoption/adopted-target.ts';
import { localLayout } from '../../../migration/adoption/node-layout.ts';
import { standInIdentity } from '../../../migration/adoption/stand-in-files.ts';
import type { ConfigOptions } from '../../configured-node.ts';
import { readNode } from '../../read-config.ts';
import { refuseChangedDirectories } from './changed-directories.ts';
import { firstUsers } from './first-users.ts';
import { lossByFormat, MOUNT_IT } from './missing-disk.ts';
import { planNewNode } from './new-node.ts';

export interface FormatRequest extends FormatOptions, ConfigOptions, CredentialOptions {
  readonly addScram?: readonly string[];
  readonly ignoreFormatted?: true;
  readonly dryRun?: true;
}

/** A directory of a Kafka broker. */
export interface DataDir {
  readonly dir: string;
  readonly clusterId: string;
  readonly nodeId: number;
}

/** What was formatted, or in a dry run would be. */
export interface Formatted {
  /** null: the node has no controller, or its directory was formatted before. */
  readonly controller: FormatPlan | null;
  readonly dataDirs: readonly DataDir[];
  readonly alreadyFormatted: readonly string[];
}

export async function formatDirectories(io: Host & AdminAccess, flags: FormatRequest): Promise<Formatted> {
  const broker = loadKafkaBroker(flags.config);
  if (broker !== null && !broker.hasController) return formatBrokerAlone(io, flags, broker);
  const node = readNode(io, flags);
  refuseChangedDirectories({ controller: node, broker });
  const standIn = standInIdentity(localLayout(node, broker));
  const identity = standIn ?? readIdentity(node.dir);
  if (broker !== null && standIn === null) refuseKafkaMetadata(broker, node.dir, node.file);
  const { plan, users: kept } = planNewNode(flags, node, identity === null ? broker : null, io.random);
  const users = [...kept, ...(await firstUsers(flags.addScram ?? []))];
  if (identity !== null) checkIdentity(identity, plan);
  const ofBroker = broker === null ? [] : formattedDirs(broker, plan.clusterId);
  const alreadyFormatted = [...(identity === null ? [] : [plan.dir]), ...ofBroker];
  await checkNoLoss(io, flags, broker);
  const controller = identity === null ? plan : null;
  if (controller !== null) {
    await refuseSecondQuorum(io, flags, node, controller);
    await refuseEmptyCluster(io, flags, node, controller);
  }
  checkNotFormatted(alreadyFormatted, flags);
  if (controller !== null) warnOfClusterId(io, controller);
  const dataDirs = broker === null ? [] : formatDataDirs(io, flags, broker, plan.clusterId);
  if (controller !== null) {
    if (flags.dryRun === true) checkWritable(controller.dir);
    else formatNode(controller, io.wallMs(), { users });
  }
  if (controller !== null && broker === null && node.hasKafkaKey !== undefined) noteDefaultLevels(io, flags);
  return { controller, dataDirs, alreadyFormatted };
}

/** A controller that joins a quorum gets the levels from it. */
function noteDefaultLevels(io: Host, { releaseVersion, feature = [], noInitialControllers }: FormatRequest): void {
  const note = noInitialControllers ? null : defaultLevelsNote(releaseVersion, feature);
  if (note !== null) io.err(`warning: ${note}\n`);
}

/** --ignore-formatted replaces a lost disk, as in Kafka. It must not be advised for a missing one. */
async function checkNoLoss(io: Host, { ignoreFormatted }: FormatRequest, broker: KafkaBroker | null): Promise<void> {
  const loss = broker === null ? null : await lossByFormat(broker);
  if (loss === null) return;
  if (ignoreFormatted !== true) throw stateError(`${loss}. ${MOUNT_IT}`);
  io.err(`warning: ${loss}. If that disk still exists, mount it before you start the node\n`);
}

function checkNotFormatted([first]: readonly string[], { ignoreFormatted }: FormatRequest): void {
  if (first === undefined || ignoreFormatted === true) return;
  const todo = 'Use --ignore-formatted to ignore this directory and format the others.';
  throw stateError(`Log directory ${first} is already formatted. ${todo}`);
}

/** Returns the directories that were formatted, or with --dry-run would be. */
function formatDataDirs(io: Host, flags: FormatRequest, broker: KafkaBroker, clusterId: string): readonly DataDir[] {
  for (const found of readBrokerDirectories(broker, clusterId))
    if (found.kind === 'failed')
      io.err(`warning: ${found.problem}. It is left alone, and the broker starts without it\n`);
  const dirs = flags.dryRun === true ? formattableDirs(broker, clusterId) : formatBroker(broker, clusterId, io.random);
  return dirs.map((dir) => ({ dir, clusterId, nodeId: broker.nodeId }));
}

async function formatBrokerAlone(io: Host, flags: FormatRequest, broker: KafkaBroker): Promise<Formatted> {
  if (flags.standalone === true || flags.initialControllers !== undefined)
    throw usageError(
      'this file has no controller (process.roles=broker): leave out --standalone and --initial-controllers',
    );
  const clusterId = flags.clusterId?.trim() ?? '';
  if (clusterId === '') throw usageError('give the cluster id of the controllers with -t');
  refuseChangedDirectories({ controller: null, broker });
  const already = formattedDirs(broker, clusterId);
  await checkNoLoss(io, flags, broker);
  checkNotFormatted(already, flags);
  return { controller: null, dataDirs: formatDataDirs(io, flags, broker, clusterId), alreadyFormatted: already };
}
