/**
 * Checks the invariants that depend on earlier states: M4 and M5 (epochs), and the part of M14 that a topic id is never
 * reused. It follows the records with its own rules, written independently of the code that applies them, and compares
 * after each batch. For the simulator and tests.
 */
import type { Uuid } from '../../src/base/uuid.ts';
import { expandRecord } from '../../src/metadata/expand-record.ts';
import type { MetadataRecord, PartitionChangeRecord } from '../../src/metadata/records.ts';
import type { StateView } from '../../src/metadata/state-view.ts';
import { rowOf } from '../../src/metadata/topics.ts';

interface Epochs {
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** These decide whether a ClearElr changes the partition. */
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
}

export class HistoryWatch {
  readonly #epochs = new Map<string, Epochs>();
  readonly #everUsedIds = new Set<string>();
  readonly #idsByName = new Map<string, string>();

  /**
   * Checks a batch that `view` has applied, and returns what is wrong. Do not call it for batches that may be rolled
   * back.
   */
  afterBatch(records: readonly MetadataRecord[], view: StateView): string[] {
    const touched = new Set<string>();
    const found = records.flatMap((record) => expandRecord(record)).flatMap((record) => this.#follow(record, touched));
    for (const key of touched) {
      const expected = this.#epochs.get(key);
      const [id, partition] = key.split(' ') as [string, string];
      const topic = view.topics.byId(id as Uuid);
      if (expected === undefined || topic === undefined) continue;
      const row = rowOf(topic, Number(partition));
      const [leaderEpoch, partitionEpoch] = [view.partitions.leaderEpochOf(row), view.partitions.partitionEpochOf(row)];
      const name = `${topic.name}-${partition}`;
      if (leaderEpoch !== expected.leaderEpoch) {
        found.push(`M4: ${name}: the leader epoch is ${leaderEpoch}, not ${expected.leaderEpoch}`);
      }
      if (partitionEpoch !== expected.partitionEpoch) {
        found.push(`M5: ${name}: the partition epoch is ${partitionEpoch}, not ${expected.partitionEpoch}`);
      }
    }
    return found;
  }

  #follow(record: MetadataRecord, touched: Set<string>): string[] {
    switch (record.kind) {
      case 'Topic': {
        if (this.#everUsedIds.has(record.topicId)) return [`M14: the topic id ${record.topicId} is used again`];
        this.#everUsedIds.add(record.topicId);
        this.#idsByName.set(record.name, record.topicId);
        return [];
      }
      case 'Partition': {
        const key = `${record.topicId} ${record.partition}`;
        const { leaderEpoch, partitionEpoch, elr, lastKnownElr } = record;
        this.#epochs.set(key, { leaderEpoch, partitionEpoch, elr, lastKnownElr });
        touched.add(key);
        return [];
      }
      case 'PartitionChange': {
        const key = `${record.topicId} ${record.partition}`;
        const before = this.#epochs.get(key);
        if (before === undefined) return [`M14: ${key} changes but was never created`];
        const leaderEpoch = before.leaderEpoch + (record.leader === null ? 0 : 1);
        const elr = record.elr ?? before.elr.filter((id) => record.replicas?.includes(id) ?? true);
        const lastKnownElr = record.lastKnownElr ?? before.lastKnownElr;
        this.#epochs.set(key, { leaderEpoch, partitionEpoch: before.partitionEpoch + 1, elr, lastKnownElr });
        touched.add(key);
        return changesNothing(record) ? [`M5: a change of ${key} is empty`] : [];
      }
      case 'ClearElr': {
        const prefix = record.topicName === '' ? '' : `${this.#idsByName.get(record.topicName)} `;
        for (const [key, before] of this.#epochs) {
          if (!key.startsWith(prefix) || before.elr.length + before.lastKnownElr.length === 0) continue;
          this.#epochs.set(key, { ...before, partitionEpoch: before.partitionEpoch + 1, elr: [], lastKnownElr: [] });
          touched.add(key);
        }
        return [];
      }
      default:
        return [];
    }
  }
}

function changesNothing(record: PartitionChangeRecord): boolean {
  const { kind: _, topicId: _topic, partition: _partition, ...fields } = record;
  return Object.values(fields).every((value) => value === null);
}
