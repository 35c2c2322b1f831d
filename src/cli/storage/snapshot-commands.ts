/** `quorate snapshot …`: saves all metadata to a file, starts a new quorum from it, and exchanges it with Kafka's controllers. */

import { readdirSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { QuorateError } from '../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { shellWord } from '../../base/shell-word.ts';
import { timeText } from '../../base/time-text.ts';
import { savedSnapshotBytes } from '../../client/metadata-snapshot.ts';
import { baseSnapshotId } from '../../engine/storage/base-snapshot.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { foldDirectory } from '../../engine/storage/folded-directory.ts';
import { LOCK_FILE } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { baseOf, readSavedSnapshot, type SavedSnapshot } from '../../engine/storage/saved-snapshot.ts';
import { missingSecrets, removalOf, secretText } from '../../metadata/record-secrets.ts';
import { summaryOf } from '../../metadata/state-summary.ts';
import type { CliContext } from '../cli-context.ts';
import { withAdmin } from '../cluster-access.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { stateError } from '../errors.ts';
import { type MetadataForKafka, newKafkaDirectory, writeForKafka } from '../migration/kafka-controller.ts';
import { checkLevel, readKafkaMetadata } from '../migration/kafka-metadata.ts';
import { checkDirectory, checkNewFile, isDirectory, writeNewLargeFile } from '../new-file.ts';
import { argument, type GlobalOptions, NODE, option } from '../options.ts';
import { refuseIfLed } from '../quorum/living-quorum.ts';
import { readNode } from '../read-config.ts';
import { checkNotHeld, checkWritable, formatNode, inDirectory } from './format-node.ts';
import { FIRST_VOTERS, planFormat } from './format-plan.ts';
import { contentText } from './state-text.ts';

const SAVE = [argument('<file>', 'must not exist yet')] as const;

const IMPORT = [
  argument('<kafka-directory>', "metadata.log.dir of one of Kafka's controllers, or the first of its log.dirs"),
  argument('<file>', 'must not exist yet; snapshot restore takes it'),
  option('--dry-run', 'read and check everything, write nothing'),
] as const;

const EXPORT = [
  argument('<from>', 'a saved file, or the directory of a stopped controller'),
  argument('<kafka-directory>', 'a directory that kafka-storage has formatted, and that was never used'),
] as const;

const RESTORE = [
  argument('<file>', 'the saved file, the same for every controller'),
  NODE,
  option('-t, --cluster-id <id>', "the old cluster's id, so that its brokers can rejoin"),
  ...FIRST_VOTERS,
  option(
    '--above <offset-epoch>',
    'last known position of the old cluster, if it was recovered or restored after the file was saved',
    position,
  ),
  option(
    '--without-secrets',
    'accept a file that lacks passwords because a user with the role readOnly saved it; set them again afterwards',
  ),
  option('--dry-run', 'check everything, write nothing'),
] as const;

export const SNAPSHOT_COMMANDS = group(
  command('save', 'save all metadata of the running cluster to a file', SAVE, save),
  command('status', 'check a saved file, and show what it holds', [argument('<file>')], status),
  command('import', "save the metadata of Kafka's own controllers to a file; stop them first", IMPORT, importKafka),
  command('export', 'write the metadata into the directory of a Kafka controller', EXPORT, exportToKafka),
  command('restore', "format a controller's directory with the metadata of a saved file", RESTORE, restore),
);

/** An empty directory may have these: the lock file of a command that found nothing, and what a new file system has. */
const OF_AN_EMPTY_DIRECTORY: readonly string[] = [LOCK_FILE, 'lost+found'];

function position(text: string): OffsetAndEpoch {
  const [, at, ofEpoch] = /^(\d{1,15})-(\d{1,9})$/.exec(text) ?? [];
  if (at === undefined) throw new InvalidArgumentError('allowed: an offset and an epoch, such as 1048724-1003');
  return { offset: offset(Number(at)), epoch: epoch(Number(ofEpoch)) };
}

async function save({ io, print }: CliContext, options: GlobalOptions, file: string): Promise<void> {
  const path = resolve(file);
  checkNewFile(path);
  const saved = await withAdmin(io, options, async (admin) => {
    const { endOffset, epoch, missingSecrets, bytes } = await admin.snapshot();
    const sizeBytes = writeNewLargeFile(path, bytes, io.random);
    return { file: path, endOffset, epoch, sizeBytes, missingSecrets };
  });
  print(saved, () => [
    `Saved everything below offset ${saved.endOffset} (epoch ${saved.epoch}) to ${path}, ${saved.sizeBytes} bytes.`,
  ]);
  if (saved.missingSecrets.length === 0) return;
  io.err(
    `warning: ${lackText(saved.missingSecrets)}. The role readOnly cannot read them: use the role admin to save a complete backup\n`,
  );
}

function status({ print }: CliContext, _options: GlobalOptions, file: string): void {
  const saved = read(file);
  const { id, sizeBytes, lastContainedLogTimestampMs } = saved;
  const summary = summaryOf(saved.state);
  const lastAppend = timeText(lastContainedLogTimestampMs);
  const missing = missingSecrets(saved.state).map(secretText);
  const data = { endOffset: id.offset, epoch: id.epoch, sizeBytes, lastAppend, ...summary, missingSecrets: missing };
  print(data, () => [
    `End offset: ${id.offset}, epoch ${id.epoch}`,
    `Last append: ${lastAppend}`,
    `Size: ${sizeBytes} bytes, all checksums correct`,
    `Content: ${contentText(saved.state)}`,
    ...(missing.length === 0 ? [] : [`Saved with the role readOnly: ${lackText(missing)}`]),
  ]);
}

async function restore({ io, print }: CliContext, options: OptionsOf<typeof RESTORE>, file: string): Promise<void> {
  const saved = read(file);
  const missing = missingSecrets(saved.state);
  if (missing.length > 0 && options.withoutSecrets !== true) {
    const todo = 'use a file saved with the role admin, or add --without-secrets and set them again afterwards';
    throw lacksSecrets(file, missing.map(secretText), todo);
  }
  const toSet = missing.length === 0 ? [] : [`Set these again afterwards: ${missing.map(secretText).join(', ')}.`];
  for (const secret of missing) saved.state.apply(removalOf(secret), saved.state.appliedEndOffset);
  const node = readNode(io, options);
  const { metadataVersion } = summaryOf(saved.state);
  const plan = { ...planFormat(options, node, io.random), metadataVersion };
  if (isDirectory(plan.dir) && readdirSync(plan.dir).some((name) => !OF_AN_EMPTY_DIRECTORY.includes(name))) {
    const what = `${plan.dir} is not empty`;
    throw stateError(`${what}: a restore never overwrites; move it away, or choose another dir`);
  }
  await refuseIfLed(io, options, node, {
    clusterId: plan.clusterId,
    todo: 'a restore would undo all changes since this file was saved. For a lost disk, see docs/change-the-quorum.md; to restore the whole cluster, stop every controller first',
  });
  const base = baseOf(saved, options.above ?? null);
  if (options.dryRun === true) {
    checkWritable(plan.dir);
    const data = { dir: plan.dir, nodeId: plan.nodeId, from: saved.id, base: base.id, dryRun: true };
    print(data, () => [
      `${plan.dir} can be formatted for controller ${plan.nodeId} with ${contentText(saved.state)}.`,
      ...toSet,
    ]);
    return;
  }
  formatNode(plan, io.wallMs(), { base });
  const { dir, clusterId, nodeId, directoryId, voters } = plan;
  const data = { dir, clusterId, nodeId, directoryId, metadataVersion, voters, from: saved.id, base: base.id };
  const ids = (voters ?? []).map(({ id }) => id).join(', ');
  print(data, () => [
    `Formatted ${dir} for controller ${nodeId} with ${contentText(saved.state)}.`,
    `The log begins at offset ${base.id.offset}, epoch ${base.id.epoch}; voters: ${ids}.`,
    'Restore the same file on every voter, then start them. The old controllers must not run any more.',
    'Restart brokers that registered after the file was saved.',
    ...toSet,
  ]);
}

function read(file: string): SavedSnapshot {
  const path = resolve(file);
  return inDirectory(dirname(path), (disk) => readSavedSnapshot(disk, basename(path)));
}

/** `quorate snapshot import`: saves the metadata of Apache Kafka's own controllers to a file. */
function importKafka({ io, print }: CliContext, options: OptionsOf<typeof IMPORT>, from: string, file: string): void {
  const [directory, path] = [resolve(from), resolve(file)];
  checkNewFile(path);
  checkDirectory(directory);
  const holder = javaHolderOf(directory);
  if (holder !== null) {
    const what = `process ${holder} still uses ${directory}`;
    throw stateError(`${what}: stop all of Kafka's controllers first; brokers may keep running`);
  }
  const found = inDirectory(directory, readKafkaMetadata);
  checkLevel(found);
  const { clusterId, nodeId, end, state, lastAppendMs } = found;
  const isDry = options.dryRun === true;
  const head = { endOffset: end.offset, epoch: end.epoch, lastContainedLogTimestampMs: lastAppendMs };
  const sizeBytes = isDry ? null : writeNewLargeFile(path, savedSnapshotBytes(state, head), io.random);
  const lastAppend = timeText(lastAppendMs);
  const data = { file: path, clusterId, nodeId, endOffset: end.offset, epoch: end.epoch, lastAppend, sizeBytes };
  print({ ...data, ...summaryOf(state), dryRun: isDry }, () => [
    `Controller ${nodeId} of cluster ${clusterId} has ${contentText(state)}.`,
    `Its log ends at offset ${end.offset}, epoch ${end.epoch}; last append: ${lastAppend}.`,
    ...(isDry
      ? [
          'Run this for each controller. Import from the one with the highest epoch; if several have it, from the one with the highest offset.',
        ]
      : [
          `Saved to ${path}, ${sizeBytes} bytes. On each controller's machine, with an empty directory:`,
          `    quorate snapshot restore ${shellWord(basename(path))} -t ${shellWord(clusterId)} -c controller.properties`,
        ]),
  ]);
}

/** `quorate snapshot export`: writes a cluster's metadata for controllers of Apache Kafka. The way back from `snapshot import`. */
function exportToKafka({ print }: CliContext, _options: GlobalOptions, source: string, target: string): void {
  const [from, directory] = [resolve(source), resolve(target)];
  checkDirectory(directory);
  const { clusterId, nodeId } = inDirectory(directory, newKafkaDirectory);
  checkNotHeld(directory, javaHolderOf(directory), 'stop it first');
  const { seen, state, lastContainedLogTimestampMs } = isDirectory(from) ? ofController(from, clusterId) : ofFile(from);
  const id = baseSnapshotId(seen);
  const leftOut = writeForKafka(new NodeDisk(directory), { id, state, lastContainedLogTimestampMs });
  const data = { directory, clusterId, nodeId, from: seen, base: id, leftOut };
  print(data, () => [
    `${directory} has ${contentText(state)} for controller ${nodeId} of cluster ${clusterId}.`,
    ...leftOut.map((what) => `Left out: ${what}.`),
    "Export the same metadata to every Kafka controller, then start them. Quorate's controllers must not run any more.",
  ]);
}

/** Metadata to write. */
interface Source extends Omit<MetadataForKafka, 'id'> {
  /** The last known position of the log. */
  readonly seen: OffsetAndEpoch;
}

function ofFile(path: string): Source {
  const { id, state, lastContainedLogTimestampMs } = read(path);
  const missing = missingSecrets(state).map(secretText);
  if (missing.length > 0) throw lacksSecrets(path, missing, 'export a file saved with the role admin');
  return { seen: id, state, lastContainedLogTimestampMs };
}

function ofController(directory: string, clusterId: string): Source {
  checkNotHeld(directory, holderOf(directory), 'stop all controllers first');
  const { metaProperties, end, state, lastAppendMs } = inDirectory(directory, foldDirectory);
  if (metaProperties.clusterId !== clusterId) {
    const clusters = `${directory} belongs to cluster ${metaProperties.clusterId}, the other directory to ${clusterId}`;
    throw stateError(`${clusters}: format that with -t ${shellWord(metaProperties.clusterId)}`);
  }
  return { seen: end, state, lastContainedLogTimestampMs: lastAppendMs ?? 0 };
}

// Messages about snapshots that lack secrets, because a user with the role readOnly saved them.

/** Maximum number of secrets that a message names. */
const MAX_NAMED = 10;

/** `missing`: which secrets, in words. */
function lackText(missing: readonly string[]): string {
  const more = missing.length > MAX_NAMED ? ` and ${missing.length - MAX_NAMED} more` : '';
  return `it lacks ${missing.slice(0, MAX_NAMED).join(', ')}${more}`;
}

/** The error of a command that needs complete metadata. */
function lacksSecrets(file: string, missing: readonly string[], todo: string): QuorateError {
  return stateError(`${file} was saved with the role readOnly: ${lackText(missing)}; ${todo}`);
}
