/**
 * Translates Kafka's records of partitions. It keeps Kafka's value of each partition that a row cannot hold, because
 * Kafka's later changes continue that value.
 *
 * Invariants:
 * 1. Each row is Kafka's partition, or the nearest to the one that is kept here.
 * 2. A partition is unusable exactly while its record is missing, or while its row is no substitute for it.
 */
import type { Uuid } from '../../base/uuid.ts';
import { MAX_PARTITION_GAP } from '../../metadata/apply/apply-partition.ts';
import { partitionView } from '../../metadata/image-readers.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { changedPartition } from '../../metadata/partitions/changed-partition.ts';
import type { PartitionChangeRecord, PartitionRecord } from '../../metadata/records.ts';
import { rowOf, type Topic } from '../../metadata/topics.ts';
import { isRegular, nearestPartition, whyUnusable, withoutElr } from './nearest-partition.ts';
import type { RecordPlace, UnusableRecords } from './unusable-records.ts';

/** `missing`: a later partition of the topic has come first. */
type Irregular = PartitionRecord | 'missing';

export class IrregularPartitions {
  readonly #state: MetadataState;
  readonly #unusable: UnusableRecords;
  readonly #byTopic = new Map<Uuid, Map<number, Irregular>>();

  constructor(state: MetadataState, unusable: UnusableRecords) {
    this.#state = state;
    this.#unusable = unusable;
  }

  /** Returns the record to apply. One that names no partition is returned as it is, and the state rejects it. */
  put(exact: PartitionRecord, place: RecordPlace): PartitionRecord {
    const topic = this.#state.topics.byId(exact.topicId);
    if (topic === undefined || exact.partition < 0 || exact.partition > topic.partitionCount + MAX_PARTITION_GAP)
      return exact;
    for (let skipped = topic.partitionCount; skipped < exact.partition; skipped++)
      this.#keep(topic, skipped, 'missing', place);
    const irregular = isRegular(exact) ? null : exact;
    this.#keep(topic, exact.partition, irregular, place);
    return irregular === null ? exact : nearestPartition(exact);
  }

  /** Like {@link put}. */
  change(change: PartitionChangeRecord, place: RecordPlace): PartitionChangeRecord | PartitionRecord {
    const { topicId, partition } = change;
    const topic = this.#state.topics.byId(topicId);
    const row = topic === undefined ? -1 : rowOf(topic, partition);
    const kept = this.#byTopic.get(topicId)?.get(partition);
    if (row < 0 || kept === 'missing') return change;
    const before = kept ?? { kind: 'Partition', topicId, ...partitionView(this.#state.partitions, row, partition) };
    const after = changedPartition(before, change);
    if (kept !== undefined || !isRegular(after)) return this.put(after, place);
    // Without directories, Kafka keeps them by position, and Quorate by broker.
    return (change.replicas ?? change.directories) === null ? change : { ...change, directories: after.directories };
  }

  /** `topicName` '': every topic. The state clears the rows itself. */
  clearElr(topicName: string, place: RecordPlace): void {
    for (const [topicId, partitions] of [...this.#byTopic]) {
      const topic = this.#state.topics.byId(topicId);
      if (topic === undefined || (topicName !== '' && topic.name !== topicName)) continue;
      for (const kept of [...partitions.values()]) if (kept !== 'missing') this.put(withoutElr(kept), place);
    }
  }

  removeTopic(topicId: Uuid, place: RecordPlace): void {
    const topic = this.#state.topics.byId(topicId);
    if (topic === undefined) return;
    for (const partition of [...(this.#byTopic.get(topicId)?.keys() ?? [])]) this.#keep(topic, partition, null, place);
  }

  /** `value` null: the row is Kafka's partition. */
  #keep({ id, name }: Topic, partition: number, value: Irregular | null, place: RecordPlace): void {
    const previous = this.#byTopic.get(id)?.get(partition) ?? null;
    if (previous === value) return;
    this.#state.onUndo(place.offset, () => this.#store(id, partition, previous));
    this.#store(id, partition, value);
    const subject = `partition ${id} ${partition}`;
    const which = `partition ${partition} of topic ${name}`;
    const why = value === null || value === 'missing' ? null : whyUnusable(value);
    if (previous === 'missing' || why === null) this.#unusable.remove(subject, place);
    if (value === 'missing')
      this.#unusable.add(subject, place, `it leaves out ${which}`, 'copy the messages elsewhere, and delete the topic');
    else if (why !== null)
      this.#unusable.add(subject, place, `${which} ${why}`, 'reassign the partition, or delete the topic');
  }

  #store(topicId: Uuid, partition: number, value: Irregular | null): void {
    const partitions = this.#byTopic.get(topicId) ?? new Map<number, Irregular>();
    if (value === null) partitions.delete(partition);
    else partitions.set(partition, value);
    if (partitions.size === 0) this.#byTopic.delete(topicId);
    else this.#byTopic.set(topicId, partitions);
  }
}
