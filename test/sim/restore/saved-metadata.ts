/** Passes saved metadata through the storage code of `snapshot restore` and `quorum recover`, and reads the result. */
import { must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { baseSnapshotId } from '../../../src/engine/storage/base-snapshot.ts';
import { type FormatRequest, formatDirectory, restoreDirectory } from '../../../src/engine/storage/format.ts';
import { planRecovery, recoverQuorum } from '../../../src/engine/storage/recover-quorum.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { readRestorePoint } from '../../../src/engine/storage/restore-point.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { RestorePoint } from '../../../src/metadata/partitions/restored-partitions.ts';
import { SUPPORTED_KRAFT_VERSIONS } from '../../../src/raft/membership/voters.ts';
import { named } from '../../controller/requests.ts';
import { CLUSTER_ID } from '../../controller/world.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { simEndpoint } from '../world/network.ts';
import { SAVED_EPOCH } from './controllers.ts';

export interface RestoredDirectory {
  readonly state: MetadataState;
  readonly point: RestorePoint;
}

/** The directory after `snapshot restore` from a backup. */
export function afterRestore(saved: MetadataState, trustIsr: boolean): RestoredDirectory {
  const disk = new MemoryDisk();
  const from = { offset: offset(saved.appliedEndOffset), epoch: SAVED_EPOCH };
  const base = { id: baseSnapshotId(from), state: saved, lastContainedLogTimestampMs: 0, restore: { from, trustIsr } };
  restoreDirectory(disk, { ...formatRequest(saved), base });
  return readDirectory(disk);
}

/** The directory after `quorum recover` on a voter whose epoch is `missedElections` ahead of its log. */
export function afterRecovery(saved: MetadataState, missedElections: number, trustIsr: boolean): RestoredDirectory {
  const disk = new MemoryDisk();
  const id = { offset: offset(saved.appliedEndOffset), epoch: SAVED_EPOCH };
  const base = { id, state: saved, lastContainedLogTimestampMs: 0, tail: [] };
  formatDirectory(disk, { ...formatRequest(saved), base, lastEpoch: epoch(SAVED_EPOCH + missedElections) });
  recoverQuorum(disk, planRecovery(replayDirectory(disk), [simEndpoint(1)]), 0, trustIsr);
  return readDirectory(disk);
}

function readDirectory(disk: MemoryDisk): RestoredDirectory {
  return { state: replayDirectory(disk).state, point: must(readRestorePoint(disk), 'a restore leaves its point') };
}

function formatRequest({ features: { metadataVersion } }: MetadataState): FormatRequest {
  return {
    properties: { clusterId: CLUSTER_ID, nodeId: 1, directoryId: named('controller 1') },
    bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: metadataVersion }],
    metadataVersion,
    voters: [1, 2, 3].map((id) => ({
      id,
      directoryId: null,
      endpoints: [simEndpoint(id)],
      kraftVersion: SUPPORTED_KRAFT_VERSIONS,
    })),
    wallMs: 0,
  };
}
