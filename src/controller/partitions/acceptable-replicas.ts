/**
 * Applies `whyCannotLead` to many replicas. If a unit makes a broker leave or arrive, this uses the broker's future
 * state, because the records of the unit are not applied yet.
 */

import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { whyCannotLead } from '../../metadata/partitions/replica-availability.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

/** A broker after this unit; null: it can no longer lead. */
export interface ChangedBroker {
  readonly brokerId: number;
  readonly registration: BrokerRegistration | null;
}

/** Valid for one unit. Caches its results. */
export class AcceptableReplicas {
  readonly #state: ReadonlyState;
  readonly #changed: ChangedBroker | null;
  /** By broker: whether replicas are acceptable, by the number of their directory. */
  readonly #known = new Map<number, Map<number, boolean>>();

  constructor(state: ReadonlyState, changed: ChangedBroker | null) {
    this.#state = state;
    this.#changed = changed;
  }

  /** Whether a replica could lead, by directory id. */
  readonly accepts = (brokerId: number, directory: Uuid): boolean =>
    whyCannotLead(this.#registrationOf(brokerId), directory) === null;

  /** Whether a replica could lead, by the directory's number in the partition table. */
  acceptsAt(brokerId: number, directoryIndex: number): boolean {
    let directories = this.#known.get(brokerId);
    if (directories === undefined) {
      directories = new Map();
      this.#known.set(brokerId, directories);
    }
    let acceptable = directories.get(directoryIndex);
    if (acceptable === undefined) {
      acceptable = this.accepts(brokerId, this.#state.partitions.directories.idOf(directoryIndex));
      directories.set(directoryIndex, acceptable);
    }
    return acceptable;
  }

  /** Whether the preferred replica of a row is in sync and could lead. */
  acceptsPreferred(row: number): boolean {
    const { partitions } = this.#state;
    const isInSync = (partitions.isrMaskOf(row) & 1) === 1;
    return isInSync && this.acceptsAt(partitions.replicaAt(row, 0), partitions.directoryIndexAt(row, 0));
  }

  #registrationOf(brokerId: number): BrokerRegistration | undefined {
    if (this.#changed?.brokerId === brokerId) return this.#changed.registration ?? undefined;
    return this.#state.brokers.get(brokerId);
  }
}
