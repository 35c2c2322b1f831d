/** Loads a snapshot file as the state of a node: at once when the node starts, or in steps while it does other work. */
import type { OffsetAndEpoch } from '../../../base/ids.ts';
import { MetadataState } from '../../../metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import type { Disk } from '../../storage/disk.ts';
import { readSnapshot, SnapshotReader } from '../../storage/snapshot-files.ts';

/** Bytes that are read, decoded and applied at once: a few milliseconds, and little work for the garbage collector. */
const PIECE_BYTES = 64 * 1024;

/** Loads a snapshot into an empty state. Throws CORRUPT. */
export function loadState(disk: Disk, id: OffsetAndEpoch, state: MetadataState): void {
  readSnapshot(disk, id, PIECE_BYTES, (records) => applyAll(state, records, id));
  state.advanceTo(id.offset);
}

/** Calls `done` once, later, with the complete state. Stops without that call as soon as `isWanted` returns false. */
export function loadStateInSteps(
  disk: Disk,
  id: OffsetAndEpoch,
  isWanted: () => boolean,
  done: (result: MetadataState | Error) => void,
): void {
  const state = new MetadataState();
  const reader = new SnapshotReader(disk, id, PIECE_BYTES);
  const step = (): void =>
    reader.next((parts) => {
      if (!isWanted()) return;
      if (parts instanceof Error) done(parts);
      else if (parts === null) {
        state.advanceTo(id.offset);
        done(state);
      } else {
        for (const part of parts) if (part.kind === 'records') applyAll(state, part.records, id);
        step();
      }
    });
  step();
}

function applyAll(state: MetadataState, records: readonly MetadataRecord[], id: OffsetAndEpoch): void {
  for (const record of records) state.applySnapshotRecord(record, id.offset);
}
