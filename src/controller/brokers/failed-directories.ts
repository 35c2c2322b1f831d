/**
 * Counts the replicas in failed log directories, by broker. A broker's registration lists only its online directories,
 * so a directory has failed if a replica is assigned to one that is not listed. Fenced brokers are left out: one that
 * starts with a new disk assigns its replicas again.
 */

import { isDirectoryOnline } from '../../metadata/partitions/directory-table.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { FailedDirectory } from '../../schema/commands/brokers.ts';

type State = Pick<ReadonlyState, 'partitions' | 'brokers'>;

export class FailedDirectories {
  readonly #replicas = new Map<number, number>();

  /** Counts the rows [from, to) of the partition table. */
  addRows({ partitions, brokers }: State, from: number, to: number): void {
    for (let row = from; row < to; row++) {
      if (!partitions.isLive(row)) continue;
      const count = partitions.replicaCountOf(row);
      // Such a replica leaves the ISR, unless it is the last one. Then the partition has no leader.
      const serving = partitions.leaderOf(row) === NO_LEADER ? 0 : partitions.isrMaskOf(row);
      if (maskSize(serving) === count) continue;
      for (let at = 0; at < count; at++) {
        if (((serving >>> at) & 1) === 1) continue;
        const broker = brokers.get(partitions.replicaAt(row, at));
        if (broker === undefined || broker.fenced) continue;
        if (isDirectoryOnline(broker.logDirs, partitions.directoryAt(row, at))) continue;
        this.#replicas.set(broker.brokerId, this.replicasOf(broker.brokerId) + 1);
      }
    }
  }

  replicasOf(brokerId: number): number {
    return this.#replicas.get(brokerId) ?? 0;
  }

  /** In ascending order of broker id. */
  list(): readonly FailedDirectory[] {
    const all = [...this.#replicas].map(([brokerId, replicas]) => ({ brokerId, replicas }));
    return all.sort((a, b) => a.brokerId - b.brokerId);
  }
}
