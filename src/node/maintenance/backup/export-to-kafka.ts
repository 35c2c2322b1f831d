/** Writes a cluster's metadata for controllers of Apache Kafka. */

import { stateError } from '../../../base/common-errors.ts';
import type { OffsetAndEpoch } from '../../../base/ids.ts';
import { shellWord } from '../../../base/text/shell-word.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { checkNotHeld, checkWritable, inDirectory } from '../../../directories/format-node.ts';
import { checkDirectory, isDirectory } from '../../../directories/new-file.ts';
import { checkOwner } from '../../../directories/ownership.ts';
import { baseSnapshotId, stateAfterRestore } from '../../../engine/storage/base-snapshot.ts';
import { holderOf, javaHolderOf } from '../../../engine/storage/directory-lock.ts';
import { loadQuorumState } from '../../../engine/storage/quorum-state-file.ts';
import { replayDirectory } from '../../../engine/storage/replayed-directory.ts';
import { missingSecrets, secretText } from '../../../metadata/security/record-secrets.ts';
import type { MetadataForKafka } from '../../../migration/kafka-files/kafka-controller.ts';
import { refuseRestoredPartitions, unfenceLeaders } from '../../../migration/kafka-files/unfinished-work.ts';
import { exportTarget, exportToDirectory } from './export-directory.ts';
import { lackText, readSavedFile } from './saved-file.ts';

/** Metadata to write. */
export interface ExportSource extends MetadataForKafka {
  /** null: a file of an earlier release. */
  readonly clusterId: string | null;
  /** The last known position of the log. */
  readonly seen: OffsetAndEpoch;
  /** Why the metadata may be older than what the brokers have, and what is safer; null: there is no sign of that. */
  readonly mayBeStale: { readonly cause: string; readonly todo: string } | null;
}

export interface ExportPlan {
  /** The directory of Kafka's controller, and whom it belongs to. */
  readonly directory: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly source: ExportSource;
}

/** `from`: the directory of a stopped controller, or a saved file. Checks everything, and writes nothing. */
export function planExport(from: string, directory: string): ExportPlan {
  checkDirectory(directory);
  checkOwner([directory]);
  const { clusterId, nodeId } = inDirectory(directory, exportTarget);
  checkNotHeld(directory, javaHolderOf(directory), 'stop it first');
  checkWritable(directory, 'write to');
  const source = isDirectory(from) ? ofController(from) : ofFile(from);
  if (source.clusterId !== null && source.clusterId !== clusterId) {
    const clusters = `${from} belongs to cluster ${source.clusterId}, the other directory to ${clusterId}`;
    throw stateError(`${clusters}: format that with -t ${shellWord(source.clusterId)}`);
  }
  refuseRestoredPartitions(source.state);
  unfenceLeaders(source.state);
  return { directory, clusterId, nodeId, source };
}

/** Returns what was left out. */
export function writeExport({ directory, source }: ExportPlan): readonly string[] {
  return inDirectory(directory, (disk) => exportToDirectory(disk, source));
}

function ofFile(path: string): ExportSource {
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

function ofController(directory: string): ExportSource {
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
