/** `quorate brokers disks` and `brokers empty-disk`. */
import { bytesText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { textTable } from '../../base/text/text-table.ts';
import { diskRequests } from '../../client/broker-requests.ts';
import { listKept } from '../../client/kept/kept-topics.ts';
import { type Cordon, liftCommand, storeCordon } from '../../client/moves/cordon.ts';
import { type DiskSources, type Emptying, prepareEmptying, readDisks } from '../../client/moves/empty-disk.ts';
import { findMetadataDirectory } from '../../client/moves/metadata-directory.ts';
import { splitPartitionName } from '../../metadata/moves/move-tables.ts';
import type { LogDirectory } from '../../planner/broker-space.ts';
import { runningCopies } from '../../planner/copy-pace.ts';
import { freeText } from '../../schema/disk-space-text.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { argument, DRY_RUN, idNumber } from '../options.ts';
import { hostOf } from '../topics/kept-commands.ts';
import { metadataText, removalLines } from './disk-removal-text.ts';
import { NO_FOLLOW, THROTTLE } from './job-options.ts';
import { meterOf, runPreparedJob } from './run-job.ts';

const ID = argument('<id>', "the broker's id").argParser(idNumber);
const PATHS = argument('<directories...>', 'the log directories on that disk, as quorate brokers disks shows them');
const DISKS = [BROKER_COMMAND_CONFIG, ID] as const;
const EMPTY_DISK = [THROTTLE, NO_FOLLOW, BROKER_COMMAND_CONFIG, YES, DRY_RUN, ID, PATHS] as const;

export const DISKS_COMMAND = command(
  'disks',
  "show a broker's log directories, and which replica is in which, the largest first",
  DISKS,
  showDisks,
);
export const EMPTY_DISK_COMMAND = command(
  'empty-disk',
  'move all replicas of a disk to the other disks of its broker, so that it can be removed',
  EMPTY_DISK,
  emptyDisk,
);

async function showDisks({ io, print }: CliContext, options: OptionsOf<typeof DISKS>, id: number): Promise<void> {
  const { report, metadataDirectory } = await withAdmin(io, options, async (admin) => ({
    report: await readDisks({ admin, disksOf: diskRequests(io, admin, options) }, id),
    metadataDirectory: await findMetadataDirectory(io, admin, options, id),
  }));
  const { directories, hasFailedDirectory = false } = report;
  const copies = runningCopies(report);
  const replicas = [...report.replicas]
    .sort(([a, one], [b, other]) => other.bytes - one.bytes || (a < b ? -1 : 1))
    .map(([name, { bytes, directory }]) => ({
      ...splitPartitionName(name),
      bytes,
      directory: directories[directory]?.path ?? null,
      movingTo: copies.get(name)?.target.path ?? null,
    }));
  print({ id, directories, hasFailedDirectory, metadataDirectory, replicas }, () => [
    ...textTable(directories, {
      Directory: ({ path }) => path,
      Replicas: (directory) => directory.replicas,
      Size: ({ bytes }) => bytesText(bytes),
      Free: freeText,
      ...(directories.some((directory) => cordonText(directory) !== 'no') && { Cordoned: cordonText }),
    }),
    ...directories.flatMap((directory) => (directory.isCordonIgnored ? ignoredCordonText(id, directory) : [])),
    ...(hasFailedDirectory ? [`Another directory has failed. See: quorate brokers explain ${id}`] : []),
    metadataText(metadataDirectory),
    '',
    ...textTable(replicas, {
      Partition: ({ topic, partition }) => `${topic}-${partition}`,
      Size: ({ bytes }) => bytesText(bytes),
      Directory: ({ directory, movingTo }) => (movingTo === null ? directory : `${directory} -> ${movingTo}`),
    }),
  ]);
}

function cordonText({ isCordoned, isCordonIgnored }: LogDirectory): string {
  if (isCordoned) return 'yes';
  return isCordonIgnored ? 'not in force' : 'no';
}

function ignoredCordonText(brokerId: number, { path, configuredAs }: LogDirectory): string {
  const wayOut =
    configuredAs === undefined
      ? `To renew the cordon, run: quorate brokers empty-disk ${brokerId} ${shellWord(path)}`
      : `Write ${path} instead of ${configuredAs} in log.dirs and in the cordon.`;
  return `The broker ignores the cordon of ${path}, so new replicas may go there. ${wayOut}`;
}

function emptyDisk(
  context: CliContext,
  options: OptionsOf<typeof EMPTY_DISK>,
  brokerId: number,
  paths: readonly string[],
): Promise<void> {
  const { io, print } = context;
  return withAdmin(io, options, async (admin) => {
    const sources = { admin, disksOf: diskRequests(io, admin, options), meter: meterOf(context, options) };
    const emptying = await prepareEmptying(sources, brokerId, paths, options.throttle ?? 0);
    const { prepared, cordon } = emptying;
    const metadataDirectory = await findMetadataDirectory(io, admin, options, brokerId);
    // A topic may be deleted while the job runs, so this is asked for at the end.
    const removal = async (): Promise<readonly string[]> =>
      removalLines(emptying, metadataDirectory, (await listKept(hostOf(io), admin)).topics);
    const plan = { ...prepared.plan, notes: [...cordonNotes(emptying), ...prepared.plan.notes] };
    const beforeStart = (): Promise<void> => storeCordon(admin, cordon, false);
    if (prepared.command !== null) {
      const job = { ...prepared, command: prepared.command, plan };
      const afterCompletion = (): Promise<readonly string[]> => resultLines(context, sources, emptying, removal);
      await runPreparedJob(context, admin, options, job, { beforeStart, afterCompletion });
      return;
    }
    const dryRun = options.dryRun === true;
    const added = cordon?.added ?? [];
    if (!dryRun && added.length > 0) {
      await confirm(io, options, `Broker ${brokerId} will put no new replicas into ${added.join(', ')}`);
      await beforeStart();
    }
    const steps = await removal();
    print({ dryRun, plan, jobId: null, job: null }, () => [
      ...(dryRun ? plan.notes : spellingNotes(cordon)).map((note) => `note: ${note}`),
      ...steps,
    ]);
  });
}

function cordonNotes({ paths, cordon }: Emptying): readonly string[] {
  if (cordon === null)
    return [`these brokers cannot cordon a directory, so a new replica may still be put into ${paths.join(', ')}`];
  if (cordon.added.length === 0) return [];
  const undo = liftCommand(cordon.brokerId, cordon.others);
  return [
    `the command cordons ${cordon.added.join(', ')}, and that stays if the job is cancelled. To undo it, run: ${undo}`,
    ...spellingNotes(cordon),
  ];
}

function spellingNotes(cordon: Cordon | null): readonly string[] {
  return (cordon?.respelled ?? []).map(
    (entry) =>
      `Kafka 4.3 and 4.4 ignore the cordon of a directory that log.dirs spells as ${entry}, so a new replica may still be put there`,
  );
}

/** A replica may have been created after the plan was made. */
async function resultLines(
  context: CliContext,
  sources: DiskSources,
  emptying: Emptying,
  removal: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const { brokerId, paths } = emptying;
  const { directories } = await readDisks(sources, brokerId);
  const left = directories.reduce((sum, { path, replicas }) => sum + (paths.includes(path) ? replicas : 0), 0);
  if (left === 0) return removal();
  context.exitWith(EXIT_CODES.unhealthy);
  return [`Broker ${brokerId} still has ${counted(left, 'replica')} in ${paths.join(', ')}. Run the command again.`];
}
