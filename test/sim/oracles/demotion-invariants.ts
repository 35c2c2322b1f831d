/** Invariants on demoted brokers. */
import { isDemoted } from '../../../src/metadata/demotions.ts';
import { type PartitionView, partitionView } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { allPartitions, type PlacedRecord, RecordOracle } from './oracle.ts';
import { isOnline } from './placement-invariants.ts';

type Replicas = Pick<PartitionView, 'replicas' | 'isr' | 'directories'>;

export class Demotions extends RecordOracle {
  readonly id = 'M36';
  readonly invariant = 'a demoted broker is registered, and is elected only if no undemoted member of the ISR can lead';

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (state.demotedBrokers.size === 0) return;
    if (record.kind === 'Partition') this.#checkLeader(record.leader, record, state);
    if (record.kind !== 'PartitionChange' || record.leader === null) return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const before = partitionView(state.partitions, topic.rowOf(record.partition), record.partition);
    if (record.leader === before.leader) return;
    const after = {
      replicas: record.replicas ?? before.replicas,
      isr: record.isr ?? before.isr,
      directories: record.directories ?? before.directories,
    };
    this.#checkLeader(record.leader, after, state);
    if (isDemoted(state, before.leader) && record.isr === null && record.leader >= 0)
      this.countCheck('M36: a demoted broker hands over');
  }

  override unit(_records: readonly MetadataRecord[], state: MetadataState): void {
    for (const { brokerId } of state.demotedBrokers.values())
      if (state.brokers.get(brokerId) === undefined) this.fail(`${brokerId} is demoted, and is not registered`);
  }

  #checkLeader(leader: number, partition: Replicas, state: MetadataState): void {
    if (!isDemoted(state, leader)) return;
    this.countCheck('M36: a demoted broker is elected');
    const other = undemotedCandidate(partition, state);
    if (other !== undefined) this.fail(`${leader} is demoted and is elected, though ${other} can lead`);
  }
}

/** A partition that a demoted broker leads and could hand over, as text; null: there is none. */
export function needlessDemotedLeader(state: MetadataState): string | null {
  for (const { topic, partition, row } of allPartitions(state)) {
    const view = partitionView(state.partitions, row, partition);
    const other = isDemoted(state, view.leader) ? undemotedCandidate(view, state) : undefined;
    if (other !== undefined)
      return `${view.leader} is demoted and leads ${topic.name}-${partition}, and ${other} could`;
  }
  return null;
}

function undemotedCandidate({ replicas, isr, directories }: Replicas, state: MetadataState): number | undefined {
  return replicas.find((id, at) => {
    if (!isr.includes(id) || isDemoted(state, id) || !state.brokers.isActive(id)) return false;
    return isOnline(directories[at] ?? '', state.brokers.get(id)?.logDirs ?? []);
  });
}
