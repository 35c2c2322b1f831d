/** Passes saved metadata through the storage code of `snapshot restore` and `quorum recover`, and reads the result. */
import { epoch, offset } from '../../../src/base/ids.ts';
import { baseSnapshotId } from '../../../src/engine/storage/base-snapshot.ts';
import { type FormatRequest, formatDirectory, restoreDirectory } from '../../../src/engine/storage/format.ts';
import { planRecovery, recoverQuorum } from '../../../src/engine/storage/recover-quorum.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { SUPPORTED_KRAFT_VERSIONS } from '../../../src/raft/membership/voters.ts';
import { named } from '../../controller/requests.ts';
import { CLUSTER_ID } from '../../controller/world.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { simEndpoint } from '../world/network.ts';

const SAVED_EPOCH = epoch(1);

/** The state after `snapshot restore` from a backup. */
export function restoredState(saved: MetadataState, trustIsr: boolean): MetadataState {
  const disk = new MemoryDisk();
  const from = { offset: offset(saved.appliedEndOffset), epoch: SAVED_EPOCH };
  const base = { id: baseSnapshotId(from), state: saved, lastContainedLogTimestampMs: 0, restore: { from, trustIsr } };
  restoreDirectory(disk, { ...formatRequest(saved), base });
  return replayDirectory(disk).state;
}

/** The state after `quorum recover` on a voter whose epoch is `missedElections` ahead of its log. */
export function recoveredState(saved: MetadataState, missedElections: number, trustIsr: boolean): MetadataState {
  const disk = new MemoryDisk();
  const id = { offset: offset(saved.appliedEndOffset), epoch: SAVED_EPOCH };
  const base = { id, state: saved, lastContainedLogTimestampMs: 0, tail: [] };
  formatDirectory(disk, { ...formatRequest(saved), base, lastEpoch: epoch(SAVED_EPOCH + missedElections) });
  recoverQuorum(disk, planRecovery(replayDirectory(disk), [simEndpoint(1)]), 0, trustIsr);
  return replayDirectory(disk).state;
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
