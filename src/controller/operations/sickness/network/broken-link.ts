/**
 * Decides what becomes of each partition of a broker at a broken link. Both ends work, so neither is fenced, and no
 * client is locked out.
 *
 * Invariants:
 * 1. A partition changes only if it takes no write with acks=all now, and takes them afterwards.
 * 2. A leadership goes only to a follower that still copies from the leader. Any other would lack messages that
 *    the leader has acknowledged.
 * 3. A partition stays as it is, as on Kafka, if the probes do not show all links between its replicas in sync.
 */
import { TRANSACTIONS_TOPIC } from '../../../../metadata/partitions/transaction-log.ts';
import type { PartitionChangeRecord } from '../../../../metadata/records.ts';
import type { Decision } from '../../context.ts';
import type { SickReplicas } from '../sick-replicas.ts';
import { CutLinks } from './cut-links.ts';

/** Valid for one unit. */
export class BrokenLink {
  readonly #decision: Decision;
  readonly #brokerId: number;
  readonly #replicas: SickReplicas;
  readonly #links: CutLinks;

  constructor(decision: Decision, brokerId: number, replicas: SickReplicas) {
    const { state, sickness, now } = decision;
    this.#decision = decision;
    this.#brokerId = brokerId;
    this.#replicas = replicas;
    this.#links = new CutLinks(sickness.reports.current(now.monotonicMs), state.brokers);
  }

  /** null: the partition works, or no change would help it. */
  cureAt(row: number): PartitionChangeRecord | null {
    const { partitions } = this.#decision.state;
    const leader = partitions.leaderOf(row);
    const isr = partitions.isrOf(row);
    const reaching = (id: number): readonly number[] => isr.filter((other) => !this.#links.isCut(other, id));
    const kept = reaching(leader);
    const isAtThisLink = leader === this.#brokerId || (isr.includes(this.#brokerId) && !kept.includes(this.#brokerId));
    if (kept.length === isr.length || !isAtThisLink) return null; // invariant 1
    if (!isr.every((from) => isr.every((to) => this.#links.isKnown(from, to)))) return null; // invariant 3
    const successors = this.#replicas.mayMove(row) ? this.#replicas.successorsAt(row) : [];
    const connected = successors.filter((id) => id !== leader && kept.includes(id)); // invariant 2
    // A coordinator of transactions must reach the leaders at both ends. Any other move would only disturb clients.
    const isCoordinator = this.#replicas.topicNameAt(row) === TRANSACTIONS_TOPIC;
    const bridges = isCoordinator ? connected.filter((id) => reaching(id).length === isr.length) : [];
    const needed = this.#replicas.neededAt(row);
    const next = [...bridges, leader, ...connected].find((id) => reaching(id).length >= needed); // invariant 1
    return next === undefined ? null : this.#replicas.changeInNewEpoch(row, next, reaching(next));
  }
}
