/** `quorate storage …`: works like Kafka's storage tool, offline, on directories of this machine. */

import { existsSync, statSync } from 'node:fs';
import { QuorateError } from '../../base/error.ts';
import { randomUuid } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka-broker.ts';
import { metadataVersionName } from '../../config/metadata-versions.ts';
import { nodeConfig } from '../../config/node-config.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { gather, NODE, type NodeOptions, option, storedAs, usageError } from '../options.ts';
import { refuseIfLed } from '../quorum/living-quorum.ts';
import { readConfig } from '../read-config.ts';
import { firstUsers } from '../security/first-users.ts';
import { shownToControllers } from '../tls-options.ts';
import { formatBroker, formattedDirs, refuseKafkaMetadata } from './broker-directories.ts';
import { checkIdentity, checkWritable, formatNode, identityProblem, readIdentity } from './format-node.ts';
import { type FormatPlan, planFormat, warnOfClusterId } from './format-plan.ts';
import { STORAGE_REPAIR_COMMAND } from './storage-repair-command.ts';

/** Under its usual name, commander would take it for the opposite of --initial-controllers. */
const JOINS_LATER = storedAs(
  'noInitialControllers',
  option('-N, --no-initial-controllers', 'not one of the first voters; joins later'),
);

const FORMAT = [
  NODE,
  option('-t, --cluster-id <id>', 'id of the cluster, the same for all its nodes'),
  option('-g, --ignore-formatted', 'do nothing if the directory is already formatted'),
  option('-r, --release-version <release>', 'start with the feature levels of this Kafka release, such as 3.9'),
  option('-f, --feature <name=level>', 'start with this level of a feature; repeatable', gather),
  option('-S, --add-scram <mechanism=[name=…,password=…]>', 'start with this user; repeatable', gather),
  option('-s, --standalone', 'make this the only voter; add others later'),
  option('-I, --initial-controllers <id@host:port:dirId,…>', 'the first voters, with their directory ids'),
  JOINS_LATER,
  option('--dry-run', 'check everything, write nothing'),
] as const;
type FormatFlags = OptionsOf<typeof FORMAT>;

export const STORAGE_COMMANDS = group(
  command('random-uuid', 'print a new cluster id', [], printRandomUuid),
  command('info', "show what a controller's directory holds", [NODE], info),
  command('format', "format a controller's directory before its first start", FORMAT, format),
  STORAGE_REPAIR_COMMAND,
);

function printRandomUuid({ io, print }: CliContext): void {
  const uuid = randomUuid(io.random);
  print({ uuid }, () => [uuid]);
}

async function format(context: CliContext, flags: FormatFlags): Promise<void> {
  const { io, print } = context;
  const broker = loadKafkaBroker(flags.config);
  if (broker !== null && !broker.hasController) {
    formatBrokerAlone(context, flags, broker);
    return;
  }
  const config = readConfig(io, flags);
  const node = nodeConfig(config, flags.nodeId ?? null);
  const plan = planFormat(flags, node, io.random);
  const users = await firstUsers(flags.addScram ?? []);
  const identity = readIdentity(plan.dir);
  if (identity !== null) checkIdentity(identity, plan);
  if (broker !== null) refuseKafkaMetadata(broker, plan.dir, node.file);
  const ofBroker = broker === null ? [] : formattedDirs(broker, plan.clusterId);
  checkNotFormatted([...(identity === null ? [] : [plan.dir]), ...ofBroker], flags);
  if (identity !== null) {
    const dirs = broker === null ? [] : formatDataDirs(io, flags, broker, plan.clusterId);
    printFormatted(context, flags, dirs, [plan.dir, ...ofBroker]);
    return;
  }
  // First voters from the configuration join a quorum that already works. With these options, they would form a second one.
  if (flags.standalone === true || flags.initialControllers !== undefined) {
    await refuseIfLed(io, node, {
      clusterId: plan.clusterId,
      ...(await shownToControllers(flags, config)),
      todo: 'this controller would create a second one with the same cluster id. To let it join, format it with --no-initial-controllers (docs/change-the-quorum.md)',
      expects: (quorum) => isAwaited(quorum, plan),
    });
  }
  warnOfClusterId(io, plan);
  const release = metadataVersionName(plan.metadataVersion);
  const dataDirs = broker === null ? [] : formatDataDirs(io, flags, broker, plan.clusterId);
  if (flags.dryRun === true) {
    checkWritable(plan.dir);
    const { dir, clusterId, nodeId, metadataVersion } = plan;
    const own = { dir, clusterId, nodeId, metadataVersion, release };
    print({ formatted: [], wouldBeFormatted: [own, ...dataDirs] }, () => [
      `${dir} can be formatted for node ${nodeId} of cluster ${clusterId} with metadata.version ${release}.`,
      ...dataDirs.map((each) => dataDirText(each, flags)),
    ]);
    return;
  }
  formatNode(plan, io.wallMs(), undefined, users);
  const { dir, clusterId, nodeId, directoryId, metadataVersion, voters } = plan;
  const data = {
    formatted: [{ dir, clusterId, nodeId, directoryId, metadataVersion, release, voters }, ...dataDirs],
    alreadyFormatted: ofBroker,
  };
  print(data, () => [
    `Formatting ${plan.dirKind} ${dir} with metadata.version ${release}.`,
    ...dataDirs.map((each) => dataDirText(each, flags)),
  ]);
}

/** A directory of a Kafka broker. */
interface DataDir {
  readonly dir: string;
  readonly clusterId: string;
  readonly nodeId: number;
}

function dataDirText({ dir }: DataDir, { dryRun }: FormatFlags): string {
  return dryRun === true
    ? `${dir} can be formatted for the Kafka broker.`
    : `Formatting data directory ${dir} for the Kafka broker.`;
}

function checkNotFormatted([first]: readonly string[], { ignoreFormatted }: FormatFlags): void {
  if (first === undefined || ignoreFormatted === true) return;
  const todo = 'Use --ignore-formatted to ignore this directory and format the others.';
  throw new QuorateError('STORAGE_STATE', `Log directory ${first} is already formatted. ${todo}`);
}

/** Returns the directories that were formatted, or with --dry-run would be. */
function formatDataDirs(io: CliIo, flags: FormatFlags, broker: KafkaBroker, clusterId: string): readonly DataDir[] {
  const formatted = formattedDirs(broker, clusterId);
  if (flags.dryRun !== true) formatBroker(broker, clusterId, io.random);
  const dirs = broker.dirs.filter((dir) => !formatted.includes(dir));
  return dirs.map((dir) => ({ dir, clusterId, nodeId: broker.nodeId }));
}

function formatBrokerAlone(context: CliContext, flags: FormatFlags, broker: KafkaBroker): void {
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
  flags: FormatFlags,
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

/** Whether the quorum waits for this directory: it belongs to one of the first voters, which has not fetched yet. */
function isAwaited({ voters }: QuorumDescription, { nodeId, directoryId }: FormatPlan): boolean {
  return voters.some(
    (voter) => voter.id === nodeId && voter.directoryId === directoryId && voter.lastFetchTimestampMs === null,
  );
}

function info(context: CliContext, options: NodeOptions): void {
  const { io, print } = context;
  const node = nodeConfig(readConfig(io, options), options.nodeId ?? null);
  const { directories, metadata, problem } = inspect(node);
  const fields = Object.entries(metadata ?? {}).map(([key, value]) => `${key}=${value}`);
  const problems = problem === null ? [] : [problem];
  print({ directories, metadata, problems }, () => [
    ...directories.flatMap((dir) => ['Found log directory:', `  ${dir}`, '']),
    ...(metadata === null ? [] : [`Found metadata: {${fields.join(', ')}}`, '']),
    ...problems.flatMap((text) => ['Found problem:', `  ${text}`, '']),
  ]);
  if (problem !== null) context.exitWith(EXIT_CODES.failed);
}

interface Inspection {
  readonly directories: readonly string[];
  /** The content of meta.properties, sorted by key. */
  readonly metadata: Readonly<Record<string, string | number>> | null;
  readonly problem: string | null;
}

function inspect({ dir, clusterId, nodeId }: NodeConfig): Inspection {
  if (!existsSync(dir)) return { directories: [], metadata: null, problem: `${dir} does not exist` };
  if (!statSync(dir).isDirectory()) return { directories: [], metadata: null, problem: `${dir} is not a directory` };
  const directories = [dir];
  try {
    const identity = readIdentity(dir);
    if (identity === null) return { directories, metadata: null, problem: `${dir} is not formatted.` };
    const metadata = {
      'cluster.id': identity.clusterId,
      'directory.id': identity.directoryId,
      'node.id': identity.nodeId,
      version: 1,
    };
    return { directories, metadata, problem: identityProblem(identity, { dir, clusterId, nodeId }) };
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return { directories, metadata: null, problem: thrown.message };
  }
}
