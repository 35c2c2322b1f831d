/**
 * Finds the brokers that still copy a log from its leader, in steps. Their disks and fetchers are busy, so they lag in
 * their other replicas too. A leadership that went to them now would cost more messages with acks=1.
 */
import { servingLeader } from '../../metadata/partitions/offline-partitions.ts';
import { whyOffline } from '../../metadata/partitions/replica-availability.ts';
import type { ControllerContext } from '../context.ts';
import { LED_BY_OTHERS_COST } from '../partitions/row-scan.ts';

/** Valid for one search. */
export class CopyingBrokers {
  readonly #ids = new Set<number>();
  #nextRow = 0;

  has(brokerId: number): boolean {
    return this.#ids.has(brokerId);
  }

  /** Looks at the next rows. Returns whether it has seen all. A reassignment does not count, as it has a throttle. */
  tryFinish({ state: { brokers, partitions }, options }: ControllerContext): boolean {
    const end = Math.min(partitions.rowEnd, this.#nextRow + Math.ceil(options.maxScanRowsPerStep / LED_BY_OTHERS_COST));
    for (let row = this.#nextRow; row < end; row++) {
      if (!partitions.isLive(row) || servingLeader(brokers, partitions.leaderOf(row)) < 0) continue;
      for (let at = partitions.replicaCountOf(row) - 1; at >= 0; at--) {
        if (((partitions.isrMaskOf(row) >>> at) & 1) === 1) continue;
        const brokerId = partitions.replicaAt(row, at);
        if (this.#ids.has(brokerId) || partitions.addingOf(row).includes(brokerId)) continue;
        if (whyOffline(brokers.get(brokerId), partitions.directoryAt(row, at)) === null) this.#ids.add(brokerId);
      }
    }
    this.#nextRow = end;
    return end === partitions.rowEnd;
  }
}
