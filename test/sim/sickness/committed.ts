/** The committed metadata, replayed from what any controller knows to be committed. */
import { must } from '../../../src/base/assert.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { offsetSpan } from '../../../src/metadata/records.ts';
import { decodeBatch, readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { allPartitions } from '../oracles/oracle.ts';
import type { PlannedTopic } from './topics.ts';

export interface PartitionView {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  /** −1: none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly topic: PlannedTopic;
}

/** The metadata at one offset. It never changes. */
export interface View {
  /** By name. */
  readonly partitions: ReadonlyMap<string, PartitionView>;
  readonly brokers: ReadonlyMap<number, { readonly brokerEpoch: number; readonly fenced: boolean }>;
}

export const EMPTY_VIEW: View = { partitions: new Map(), brokers: new Map() };

export class Committed {
  readonly state: MetadataState = new MetadataState();
  view: View = EMPTY_VIEW;
  readonly #topics: readonly PlannedTopic[];
  readonly #onChange: (before: View, after: View) => void;

  /** `onChange` is called for each batch with more than no-op records. */
  constructor(topics: readonly PlannedTopic[], onChange: (before: View, after: View) => void) {
    this.#topics = topics;
    this.#onChange = onChange;
  }

  /** Every controller may send its whole log here. The logs are too short for snapshots. */
  readonly sink: FollowSink = {
    snapshotBegin: unexpectedSnapshot,
    snapshotChunk: unexpectedSnapshot,
    snapshotEnd: unexpectedSnapshot,
    batches: (batches) => {
      for (const bytes of batches) this.#take(bytes);
      return true;
    },
    // The controller stops. The others go on.
    failed: () => {},
  };

  #take(bytes: Uint8Array): void {
    const { baseOffset, endOffset } = readBatchHeader(bytes);
    if (endOffset <= this.state.appliedEndOffset) return;
    const decoded = decodeBatch(bytes);
    const records = decoded.kind === 'records' ? decoded.batch.records : [];
    let offset: number = baseOffset;
    for (const record of records) {
      this.state.apply(record, offset);
      offset += offsetSpan(record);
    }
    this.state.advanceTo(endOffset);
    if (records.every(({ kind }) => kind === 'NoOp')) return;
    const before = this.view;
    this.view = this.#viewNow();
    this.#onChange(before, this.view);
  }

  #viewNow(): View {
    const rows = this.state.partitions;
    const partitions = allPartitions(this.state).map(({ topic, partition, row }): PartitionView => {
      const planned = must(
        this.#topics.find(({ name }) => name === topic.name),
        'only planned topics are created',
      );
      return {
        ...{ name: `${topic.name}-${partition}`, topicId: topic.id, partition, topic: planned },
        ...{ replicas: rows.replicasOf(row), isr: rows.isrOf(row), elr: rows.elrOf(row), leader: rows.leaderOf(row) },
        ...{ leaderEpoch: rows.leaderEpochOf(row), partitionEpoch: rows.partitionEpochOf(row) },
      };
    });
    const brokers = this.state.brokers.all();
    return {
      partitions: new Map(partitions.map((partition) => [partition.name, partition])),
      brokers: new Map(brokers.map(({ brokerId, brokerEpoch, fenced }) => [brokerId, { brokerEpoch, fenced }])),
    };
  }
}

export function describePartition({ name, replicas, leader, isr, elr }: PartitionView): string {
  return `${name} (replicas ${replicas}, leader ${leader}, ISR ${isr}${elr.length === 0 ? '' : `, ELR ${elr}`})`;
}

function unexpectedSnapshot(): never {
  throw new Error('a controller has sent a snapshot');
}
