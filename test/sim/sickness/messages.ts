/** The producers with acks=1. A leader acknowledges each message at once, and its followers copy it a moment later. */
import type { PartitionView } from './committed.ts';
import type { SicknessWorld } from './sickness-world.ts';

export class Messages {
  readonly #world: SicknessWorld;
  /** By partition and follower: how many acknowledged messages it lacks. */
  readonly #lags = new Map<string, number>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  /** Sends one message to each partition. A paused leader acknowledges it when it wakes up, even if it is too late. */
  produce(): void {
    const { committed, brokers } = this.#world;
    for (const partition of committed.view.partitions.values()) {
      const leader = brokers.get(partition.leader);
      if (partition.producers === 'idempotent' || leader === undefined) continue;
      for (const id of partition.replicas) {
        const key = `${partition.name} ${id}`;
        const lag = leader.isCopiedBy(id, partition) ? 0 : (this.#lags.get(key) ?? 0);
        this.#lags.set(key, id === leader.id ? 0 : lag + 1);
      }
    }
  }

  /** Drops the messages that a new leader lacks, and returns their number. */
  truncate(old: PartitionView, next: PartitionView): number {
    if (old.leader === next.leader || old.leader < 0) return 0;
    const lost = this.#lags.get(`${next.name} ${next.leader}`) ?? 0;
    for (const id of next.replicas) this.#lags.delete(`${next.name} ${id}`);
    return lost;
  }
}
