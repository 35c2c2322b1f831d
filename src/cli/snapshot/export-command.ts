/** `quorate snapshot export`: writes a cluster's metadata for controllers of Apache Kafka. */
import { resolve } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { timeText } from '../../base/text/time-text.ts';
import { checkNotHeld, checkWritable, inDirectory } from '../../directories/format-node.ts';
import { checkDirectory, isDirectory } from '../../directories/new-file.ts';
import { baseSnapshotId, stateAfterRestore } from '../../engine/storage/base-snapshot.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { missingSecrets, secretText } from '../../metadata/security/record-secrets.ts';
import type { MetadataForKafka } from '../../migration/kafka-files/kafka-controller.ts';
import { exportTarget, exportToDirectory } from '../../node/backup/export-directory.ts';
import { lackText, readSavedFile } from '../../node/backup/saved-file.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { argument } from '../options.ts';
import { refuseRestoredPartitions } from '../restored-partitions.ts';
import { contentText } from '../storage/state-text.ts';
import { unfinishedMoveWarnings } from '../unfinished-moves.ts';

export const EXPORT = [
  argument('<from>', 'the directory of the stopped controller that led last, or a saved file'),
  argument('<kafka-directory>', 'a directory that kafka-storage has formatted, and that was never used'),
  YES,
] as const;

/** Metadata to write. */
interface Source extends MetadataForKafka {
  /** null: a file of an earlier release. */
  readonly clusterId: string | null;
  /** The last known position of the log. */
  readonly seen: OffsetAndEpoch;
  /** Why the metadata may be older than what the brokers have, and what is safer; null: there is no sign of that. */
  readonly mayBeStale: { readonly cause: string; readonly todo: string } | null;
}

export async function exportToKafka(
  { io, print }: CliContext,
  options: OptionsOf<typeof EXPORT>,
  sourcePath: string,
  target: string,
): Promise<void> {
  const [from, directory] = [resolve(sourcePath), resolve(target)];
  checkDirectory(directory);
  const { clusterId, nodeId } = inDirectory(directory, exportTarget);
  checkNotHeld(directory, javaHolderOf(directory), 'stop it first');
  checkWritable(directory, 'write to');
  const source = isDirectory(from) ? ofController(from) : ofFile(from);
  const { id, seen, state, mayBeStale } = source;
  if (source.clusterId !== null && source.clusterId !== clusterId) {
    const clusters = `${from} belongs to cluster ${source.clusterId}, the other directory to ${clusterId}`;
    throw stateError(`${clusters}: format that with -t ${shellWord(source.clusterId)}`);
  }
  refuseRestoredPartitions(state);
  for (const warning of unfinishedMoveWarnings(state)) io.err(warning);
  if (mayBeStale !== null) {
    const risk =
      "Kafka's controllers trust its ISRs, replicas and epochs: if these have changed since, messages can be lost";
    const warning = `warning: ${mayBeStale.cause}. ${risk}. ${mayBeStale.todo}`;
    if (options.yes === true) io.err(`${warning}\n`);
    await confirm(io, options, warning);
  }
  const leftOut = inDirectory(directory, (disk) => exportToDirectory(disk, source));
  print({ directory, clusterId, nodeId, from: seen, base: id, leftOut }, () => [
    `${directory} has ${contentText(state)} for controller ${nodeId} of cluster ${clusterId}.`,
    ...leftOut.map((what) => `Left out: ${what}.`),
    "Export the same metadata to every Kafka controller, then start them. Quorate's controllers must not run any more.",
  ]);
}

function ofFile(path: string): Source {
  const { id: seen, clusterId, state, lastContainedLogTimestampMs } = readSavedFile(path);
  const missing = missingSecrets(state).map(secretText);
  if (missing.length > 0) {
    const what = `${path} was saved with the role readOnly: ${lackText(missing)}`;
    throw stateError(`${what}; export a file saved with the role admin`);
  }
  const id = baseSnapshotId(seen);
  const mayBeStale = {
    cause: `${path} has the metadata of ${timeText(lastContainedLogTimestampMs)}`,
    todo: "It is safer to restore the file with Quorate, wait until all partitions have leaders, and export the leader's directory",
  };
  const raised = stateAfterRestore(state, id, { from: seen, trustIsr: true });
  return { id, clusterId, seen, state: raised, lastContainedLogTimestampMs, mayBeStale };
}

function ofController(directory: string): Source {
  checkNotHeld(directory, holderOf(directory), 'stop all controllers first');
  const { metaProperties, end, state, lastAppendMs } = inDirectory(directory, replayDirectory);
  const { clusterId, nodeId } = metaProperties;
  const leaderId = inDirectory(directory, loadQuorumState)?.leaderId ?? nodeId;
  const follower = {
    cause: `controller ${nodeId} was a follower when it stopped, so ${directory} may lack the last changes`,
    todo: `It is safer to export the directory of controller ${leaderId}, which led`,
  };
  return {
    id: baseSnapshotId(end),
    clusterId,
    seen: end,
    state,
    lastContainedLogTimestampMs: lastAppendMs ?? 0,
    mayBeStale: leaderId === nodeId ? null : follower,
  };
}
