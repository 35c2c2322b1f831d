/**
 * Transactions, and their markers as Kafka 4.3 sends them (KAFKA-20734). Each time that a coordinator sends or retries
 * a marker, it looks the leader up in its own copy of the metadata. If there is none, it drops the marker, and the
 * producer gets no error. A leader that is fenced, or does not respond, is tried again.
 */
import { between } from '../world/random-streams.ts';
import type { PartitionView } from './committed.ts';
import { serviceOf } from './service.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { TRANSACTION_STATE } from './topics.ts';

/** The range of times from a transaction's first message to its commit. */
const OPEN_MS = [100, 3_000] as const;

/** Each partition has one producer. It begins its next transaction when the marker of the last one is done with. */
interface Transaction {
  readonly commitAtMs: number;
  /** Its coordinator has logged the commit, so only the marker is missing. */
  isCommitted: boolean;
}

export class Transactions {
  /** By partition: how many committed transactions have got no marker. */
  readonly torn = new Map<string, number>();
  readonly #world: SicknessWorld;
  readonly #open = new Map<string, Transaction>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  /** Call this ten times a second. */
  step(): void {
    const { committed, timeline, streams, plan } = this.#world;
    const { partitions } = committed.view;
    for (const partition of partitions.values()) {
      if (partition.topic.hasTransactions !== true) continue;
      const { name } = partition;
      // Most coordinators are on another broker than the partition's leader.
      const log = partitions.get(`${TRANSACTION_STATE}-${(partition.partition + 1) % plan.nodes.length}`);
      if (log === undefined) continue;
      const transaction = this.#open.get(name);
      if (transaction?.isCommitted === true) this.#sendMarker(partition, log.leader);
      else if (serviceOf(this.#world, log) === 'none') continue;
      else if (transaction !== undefined) transaction.isCommitted = timeline.nowMs >= transaction.commitAtMs;
      else if (serviceOf(this.#world, partition) !== 'none') {
        const openMs = between(streams.stream(`transactions of ${name}`), ...OPEN_MS);
        this.#open.set(name, { commitAtMs: timeline.nowMs + openMs, isCommitted: false });
      }
    }
  }

  /** A new coordinator finds the commit in its log, and sends the marker again. */
  #sendMarker(partition: PartitionView, coordinatorId: number): void {
    const { brokers, truth, counters, invariants } = this.#world;
    const { name } = partition;
    const coordinator = brokers.get(coordinatorId);
    const known = coordinator?.view.partitions.get(name);
    if (coordinator?.responds !== true || known === undefined) return;
    if (known.leader < 0) {
      this.#open.delete(name);
      this.torn.set(name, (this.torn.get(name) ?? 0) + 1);
      counters.add('marker.dropped');
      invariants.checkDroppedMarker(coordinatorId, known);
    } else if (truth.reachesPort(coordinatorId, known.leader) && serviceOf(this.#world, known) !== 'none') {
      this.#open.delete(name);
      counters.add('marker.written');
    } else if (coordinator.view.brokers.get(known.leader)?.fenced === true)
      counters.add('marker.retriedAtFencedLeader');
  }
}
