/** Starts the production controller from saved metadata: after a fail-over, a restore or a recovery. */
import { epoch, offset } from '../../../src/base/ids.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { baseSnapshotId, stateAfterRestore } from '../../../src/engine/storage/base-snapshot.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { snapshotContent } from '../../../src/metadata/snapshot-content.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import { World } from '../../controller/world.ts';

export const TOPIC = 'messages';
export const PARTITIONS = [0, 1, 2];
export const OPTIONS = { requestsLogEnds: true, brokerSessionTimeoutMs: 2_000, brokerHeartbeatIntervalMs: 500 };

export function copyState(from: MetadataState, endOffset: number, to = new MetadataState()): MetadataState {
  const frozen = from.freeze();
  for (const slice of snapshotContent(frozen))
    for (const record of slice) to.applySnapshotRecord(record, offset(endOffset));
  frozen.release();
  to.advanceTo(offset(endOffset));
  return to;
}

/** A new active controller, without the soft state of the one before. */
export function startController(state: MetadataState, endOffset: number, nowMs: number): World {
  const world = new World(OPTIONS);
  world.state.disableUndo();
  copyState(state, endOffset, world.state);
  world.state.enableUndo();
  // The checks of epochs start from the loaded partitions.
  world.watch.afterBatch(partitionsOf(world), world.state);
  world.endOffset = endOffset;
  world.nowMs = nowMs;
  world.activate();
  return world;
}

/** `missedElections`: how far the epoch of a surviving voter is ahead of its log; 0 for a backup. */
export function restoreController(saved: MetadataState, missedElections: number, trustIsr: boolean): World {
  const from = { offset: offset(saved.appliedEndOffset), epoch: epoch(1) };
  const id = baseSnapshotId(from, { ...from, epoch: epoch(from.epoch + missedElections) });
  return startController(stateAfterRestore(saved, id, { from, trustIsr }), id.offset, 0);
}

export function partitionsOf({ state }: World): readonly PartitionRecord[] {
  const topic = state.topics.byName(TOPIC);
  return topic === undefined ? [] : PARTITIONS.map((index) => partitionAt(state, topic, rowOf(topic, index)));
}
