/**
 * The topics that get the most messages, as this controller's own node sees them. When a broker with many partitions
 * crashes or stops, theirs change first. This is soft state, which standby controllers keep too.
 *
 * Invariants:
 * 1. It permits no change. With a wrong or old list, a partition changes later, but no later than on Kafka.
 * 2. A topic goes first as a whole or not at all, because its producers wait for its slowest partition.
 */
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Topic } from '../../metadata/topics.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { leaderAndIsrBytes } from '../kafka-size.ts';
import type { ControllerOptions } from '../options.ts';

/** The other changes wait this long, so that followers and clients have turned to the new leaders by then. */
export const HEAD_START_MS = 500;
/** These two are multiples of `maxChangesPerBroker`. Brokers apply fewer than `MANY` about as soon in one batch. */
const FIRST = 2;
const MANY = 5;
/** How many rows to read for each one that may go first. */
const SCAN_FACTOR = 100;

export class BusyTopics {
  readonly #state: ReadonlyState;
  readonly #options: ControllerOptions;
  #names: ReadonlySet<string> = new Set();

  constructor(state: ReadonlyState, options: ControllerOptions) {
    this.#state = state;
    this.#options = options;
  }

  /** `names`: the busiest first. */
  note(names: readonly string[]): void {
    this.#names = new Set(names);
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** Whether Kafka's brokers would need seconds to apply a change of all the broker's partitions. */
  hasManyPartitions(brokerId: number): boolean {
    return this.#state.partitions.inIsrOf(brokerId) >= MANY * this.#options.maxChangesPerBroker;
  }

  /** The rows to change first among those that have the broker in their ISR. They fit into one batch. */
  firstRowsOf(brokerId: number): readonly number[] {
    if (!this.hasManyPartitions(brokerId)) return [];
    return this.#busyRows(FIRST * this.#options.maxChangesPerBroker, (row) =>
      this.#state.partitions.isInIsr(row, brokerId),
    );
  }

  /** The same among the rows that should get another leader, if the present one has many partitions. */
  firstToElect(isWanted: (row: number) => boolean): readonly number[] {
    const { partitions } = this.#state;
    const isOneOfMany = (row: number): boolean =>
      partitions.leaderOf(row) >= 0 && this.hasManyPartitions(partitions.leaderOf(row));
    return this.#busyRows(this.#options.maxChangesPerBroker, (row) => isWanted(row) && isOneOfMany(row));
  }

  #busyRows(limit: number, isWanted: (row: number) => boolean): readonly number[] {
    const { topics } = this.#state;
    // The batch also has the broker's own record.
    const maxRows = Math.min(limit, new BatchBuilder(this.#options).capacityFor(leaderAndIsrBytes(MAX_REPLICAS)) - 1);
    const first: number[] = [];
    let unread = SCAN_FACTOR * maxRows;
    for (const name of this.#names) {
      const topic = topics.byName(name);
      if (topic === undefined || topic.partitionCount > unread) continue;
      unread -= topic.partitionCount;
      const rows = rowsOf(topic).filter(isWanted);
      if (first.length + rows.length <= maxRows) first.push(...rows); // invariant 2
    }
    return first;
  }
}

function rowsOf(topic: Topic): readonly number[] {
  return Array.from({ length: topic.partitionCount }, (_, partition) => topic.rowOf(partition));
}
