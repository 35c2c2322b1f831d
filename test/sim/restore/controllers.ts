/** The controllers of a cluster with messages, as its brokers and its operator see them. */
import { epoch, offset } from '../../../src/base/ids.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { snapshotContent } from '../../../src/metadata/snapshot-content.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { Violation } from '../oracles/oracle.ts';
import type { Broker } from './broker.ts';

export const TOPIC = 'messages';
export const PARTITIONS = [0, 1, 2];
/** The epoch of the quorum before it is lost. */
export const SAVED_EPOCH = epoch(1);

export interface Controllers {
  /** The state of the active controller, and the end of its log. */
  readonly state: MetadataState;
  readonly endOffset: number;
  /** The first invariant that the controllers have broken; null: none. */
  readonly violation: Violation | null;
  run(command: Command): void;
  passTime(ms: number): void;
  /** Finishes the controller's own work, and gives these brokers the metadata. `mayReport`: it tells its log ends. */
  serve(brokers: readonly Broker[], mayReport: (broker: Broker) => boolean): void;
  /** Replaces the active controller by a new one, which has none of its soft state. */
  failOver(): void;
}

export function copyState(from: MetadataState, endOffset: number, to = new MetadataState()): MetadataState {
  const frozen = from.freeze();
  for (const slice of snapshotContent(frozen))
    for (const record of slice) to.applySnapshotRecord(record, offset(endOffset));
  frozen.release();
  to.advanceTo(offset(endOffset));
  return to;
}

export function partitionsOf({ state }: Pick<Controllers, 'state'>): readonly PartitionRecord[] {
  const topic = state.topics.byName(TOPIC);
  return topic === undefined ? [] : PARTITIONS.map((index) => partitionAt(state, topic, rowOf(topic, index)));
}
