import { resolve } from 'node:path';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import { shellWord } from '../../base/shell-word.ts';
import { baseSnapshotId } from '../../engine/storage/base-snapshot.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { foldDirectory } from '../../engine/storage/folded-directory.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { missingSecrets, secretText } from '../../metadata/record-secrets.ts';
import type { CliContext } from '../cli-context.ts';
import { stateError } from '../errors.ts';
import { type MetadataForKafka, newKafkaDirectory, writeForKafka } from '../migration/kafka-controller.ts';
import { checkDirectory, isDirectory } from '../new-file.ts';
import { argument, type GlobalOptions } from '../options.ts';
import { checkNotHeld, inDirectory } from '../storage/format-node.ts';
import { contentText } from '../storage/state-text.ts';
import { lacksSecrets, readSavedFile } from './saved-file.ts';

export const EXPORT = [
  argument('<from>', 'a saved file, or the directory of a stopped controller'),
  argument('<kafka-directory>', 'a directory that kafka-storage has formatted, and that was never used'),
] as const;

export function exportToKafka({ print }: CliContext, _options: GlobalOptions, source: string, target: string): void {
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
  const { id, state, lastContainedLogTimestampMs } = readSavedFile(path);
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
