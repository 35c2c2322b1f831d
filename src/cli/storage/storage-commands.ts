/** `quorate storage …`: works like Kafka's storage tool, offline, on directories of this machine. */

import { stateError, usageError } from '../../base/common-errors.ts';
import { randomUuid } from '../../base/uuid.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { metadataVersionName } from '../../config/metadata-versions.ts';
import {
  formatBroker,
  formattableDirs,
  formattedDirs,
  readBrokerDirectories,
} from '../../directories/broker-directories.ts';
import { checkIdentity, checkWritable, formatNode, readIdentity } from '../../directories/format-node.ts';
import { warnOfClusterId } from '../../directories/format-plan.ts';
import { refuseSecondQuorum } from '../../directories/second-quorum.ts';
import { refuseKafkaMetadata } from '../../migration/adoption/adopted-target.ts';
import { localLayout } from '../../migration/adoption/node-layout.ts';
import { standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import { planNewNode } from '../../node/new-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { NODE } from '../options.ts';
import { readNode } from '../read-config.ts';
import { firstUsers } from '../security/first-users.ts';
import { FORMAT } from './format-options.ts';
import { info } from './storage-info.ts';
import { REPAIR, repair } from './storage-repair-command.ts';

export const STORAGE_COMMANDS = group(
  command('random-uuid', 'print a new cluster id', [], printRandomUuid),
  command('info', "show which cluster and node a node's directories belong to", [NODE], info),
  command('format', "format a node's directories before its first start", FORMAT, format),
  command(
    'repair',
    "move a damaged controller's files aside, so that it copies the metadata from the leader; it has no vote until you run quorum replace-controller",
    REPAIR,
    repair,
  ),
);

function printRandomUuid({ io, print }: CliContext): void {
  const uuid = randomUuid(io.random);
  print({ uuid }, () => [uuid]);
}

async function format(context: CliContext, flags: OptionsOf<typeof FORMAT>): Promise<void> {
  const { io, print } = context;
  const broker = loadKafkaBroker(flags.config);
  if (broker !== null && !broker.hasController) {
    formatBrokerAlone(context, flags, broker);
    return;
  }
  const node = readNode(io, flags);
  const standIn = standInIdentity(localLayout(node, broker));
  const identity = standIn ?? readIdentity(node.dir);
  if (broker !== null && standIn === null) refuseKafkaMetadata(broker, node.dir, node.file);
  const { plan, users: kept } = planNewNode(flags, node, identity === null ? broker : null, io.random);
  const users = [...kept, ...(await firstUsers(flags.addScram ?? []))];
  if (identity !== null) checkIdentity(identity, plan);
  const ofBroker = broker === null ? [] : formattedDirs(broker, plan.clusterId);
  checkNotFormatted([...(identity === null ? [] : [plan.dir]), ...ofBroker], flags);
  if (identity !== null) {
    const dirs = broker === null ? [] : formatDataDirs(io, flags, broker, plan.clusterId);
    printFormatted(context, flags, dirs, [plan.dir, ...ofBroker]);
    return;
  }
  await refuseSecondQuorum(io, flags, node, plan);
  warnOfClusterId(io, plan);
  const dataDirs = broker === null ? [] : formatDataDirs(io, flags, broker, plan.clusterId);
  const dataLines = dataDirs.map((each) => dataDirText(each, flags));
  const { dir, clusterId, nodeId, directoryId, metadataVersion, voters } = plan;
  const release = metadataVersionName(metadataVersion);
  if (flags.dryRun === true) {
    checkWritable(dir);
    const own = { dir, clusterId, nodeId, metadataVersion, release };
    print({ formatted: [], wouldBeFormatted: [own, ...dataDirs] }, () => [
      `${dir} can be formatted for node ${nodeId} of cluster ${clusterId} with metadata.version ${release}.`,
      ...dataLines,
    ]);
    return;
  }
  formatNode(plan, io.wallMs(), { users });
  const own = { dir, clusterId, nodeId, directoryId, metadataVersion, release, voters };
  print({ formatted: [own, ...dataDirs], alreadyFormatted: ofBroker }, () => [
    `Formatting ${plan.dirKind} ${dir} with metadata.version ${release}.`,
    ...dataLines,
  ]);
}

/** A directory of a Kafka broker. */
interface DataDir {
  readonly dir: string;
  readonly clusterId: string;
  readonly nodeId: number;
}

function dataDirText({ dir }: DataDir, { dryRun }: OptionsOf<typeof FORMAT>): string {
  return dryRun === true
    ? `${dir} can be formatted for the Kafka broker.`
    : `Formatting data directory ${dir} for the Kafka broker.`;
}

function checkNotFormatted([first]: readonly string[], { ignoreFormatted }: OptionsOf<typeof FORMAT>): void {
  if (first === undefined || ignoreFormatted === true) return;
  const todo = 'Use --ignore-formatted to ignore this directory and format the others.';
  throw stateError(`Log directory ${first} is already formatted. ${todo}`);
}

/** Returns the directories that were formatted, or with --dry-run would be. */
function formatDataDirs(
  io: CliIo,
  flags: OptionsOf<typeof FORMAT>,
  broker: KafkaBroker,
  clusterId: string,
): readonly DataDir[] {
  for (const found of readBrokerDirectories(broker, clusterId))
    if (found.kind === 'failed')
      io.err(`warning: ${found.problem}. It is left alone, and the broker starts without it\n`);
  const dirs = flags.dryRun === true ? formattableDirs(broker, clusterId) : formatBroker(broker, clusterId, io.random);
  return dirs.map((dir) => ({ dir, clusterId, nodeId: broker.nodeId }));
}

function formatBrokerAlone(context: CliContext, flags: OptionsOf<typeof FORMAT>, broker: KafkaBroker): void {
  if (flags.standalone === true || flags.initialControllers !== undefined)
    throw usageError(
      'this file has no controller (process.roles=broker): leave out --standalone and --initial-controllers',
    );
  const clusterId = flags.clusterId?.trim() ?? '';
  if (clusterId === '') throw usageError('give the cluster id of the controllers with -t');
  const already = formattedDirs(broker, clusterId);
  checkNotFormatted(already, flags);
  printFormatted(context, flags, formatDataDirs(context.io, flags, broker, clusterId), already);
}

function printFormatted(
  { print }: CliContext,
  flags: OptionsOf<typeof FORMAT>,
  dirs: readonly DataDir[],
  already: readonly string[],
): void {
  const data =
    flags.dryRun === true ? { formatted: [], wouldBeFormatted: dirs } : { formatted: dirs, alreadyFormatted: already };
  print(data, () =>
    dirs.length === 0
      ? ['All of the log directories are already formatted.']
      : dirs.map((each) => dataDirText(each, flags)),
  );
}
