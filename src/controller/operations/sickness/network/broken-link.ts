/**
 * Decides what becomes of each partition of a broker at a broken link. Both ends work, so neither is fenced, and no
 * client is locked out.
 *
 * Invariants:
 * 1. A partition changes only if it takes no write with acks=all now, and takes them afterwards.
 * 2. A leadership goes only to a follower that still copies from the leader. Any other would lack messages that
 *    the leader has acknowledged.
 * 3. A partition stays as it is, as on Kafka, if the probes do not show all links between its replicas in sync.
 * 4. Each change passes the gate.
 */
import type { Closer } from '../../../../base/brokers/early-gate.ts';
import { TRANSACTIONS_TOPIC } from '../../../../metadata/partitions/transaction-log.ts';
import type { PartitionChangeRecord } from '../../../../metadata/records.ts';
import type { Decision } from '../../context.ts';
import type { PartitionGates } from '../gate/partition-gates.ts';
import type { SickReplicas } from '../sick-replicas.ts';
import { CutLinks } from './cut-links.ts';

/** A leader and an ISR with which a partition takes writes again. `closer` null: the gate is open for it. */
interface Cure {
  readonly leader: number;
  readonly isr: readonly number[];
  readonly closer: Closer | null;
}

/** Valid for one unit. */
export class BrokenLink {
  readonly #decision: Decision;
  readonly #brokerId: number;
  readonly #replicas: SickReplicas;
  readonly #gates: PartitionGates;
  readonly #links: CutLinks;

  constructor(decision: Decision, brokerId: number, replicas: SickReplicas, gates: PartitionGates) {
    const { state, sickness, now } = decision;
    this.#decision = decision;
    this.#brokerId = brokerId;
    this.#replicas = replicas;
    this.#gates = gates;
    this.#links = new CutLinks(sickness.reports.current(now.monotonicMs), state.brokers);
  }

  /** null: the partition works, or no change would help it, or the gate is closed. */
  cureAt(row: number): PartitionChangeRecord | null {
    const cure = this.#bestCureAt(row);
    return cure?.closer === null ? this.#replicas.changeInNewEpoch(row, cure.leader, cure.isr) : null; // invariant 4
  }

  /** Why the partition must go on waiting, although a change would help it; null: it need not. */
  closerAt(row: number): Closer | null {
    return this.#bestCureAt(row)?.closer ?? null;
  }

  #bestCureAt(row: number): Cure | null {
    const { partitions } = this.#decision.state;
    const leader = partitions.leaderOf(row);
    const isr = partitions.isrOf(row);
    const reaching = (id: number): readonly number[] => isr.filter((other) => !this.#links.isCut(other, id));
    const kept = reaching(leader);
    const isAtThisLink = leader === this.#brokerId || (isr.includes(this.#brokerId) && !kept.includes(this.#brokerId));
    if (kept.length === isr.length || !isAtThisLink) return null; // invariant 1
    if (!isr.every((from) => isr.every((to) => this.#links.isKnown(from, to)))) return null; // invariant 3
    const connected = this.#replicas.successorsAt(row).filter((id) => id !== leader && kept.includes(id)); // invariant 2
    // A coordinator of transactions must reach the leaders at both ends. Any other move would only disturb clients.
    const isCoordinator = this.#gates.topicAt(row) === TRANSACTIONS_TOPIC;
    const bridges = isCoordinator ? connected.filter((id) => reaching(id).length === isr.length) : [];
    const needed = this.#replicas.neededAt(row);
    const cures = [...bridges, leader, ...connected].flatMap((id): Cure[] => {
      const inSync = reaching(id);
      if (inSync.length < needed) return []; // invariant 1
      return [
        { leader: id, isr: inSync, closer: this.#gates.closerOfChange(row, inSync, id === leader ? null : leader) },
      ];
    });
    return cures.find(({ closer }) => closer === null) ?? cures[0] ?? null;
  }
}
