import { stateError } from '../../base/common-errors.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { firstRestoredPartition } from '../../metadata/partitions/restored-partitions.ts';

/** Throws STORAGE_STATE if Kafka's controllers would get a partition that still waits for its replicas' log ends. */
export function refuseRestoredPartitions(state: MetadataState): void {
  const waiting = firstRestoredPartition(state);
  if (waiting === null) return;
  const what = `partition ${waiting} has had no leader since a restore, and Kafka's controllers cannot compare its replicas`;
  throw stateError(`${what}: run Quorate until all partitions have leaders, then try again`);
}
