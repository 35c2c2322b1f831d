/**
 * Decides which replicas could lead: those on active brokers with an online directory. If a unit makes a broker leave
 * or arrive, this uses the broker's future state, because the records of the unit are not applied yet.
 */

import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { isDirectoryOnline } from '../../metadata/partitions/directory-table.ts';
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
  /** By broker: whether replicas are acceptable, by the number of their directory. null: no replica is. */
  readonly #known = new Map<number, Map<number, boolean> | null>();

  constructor(state: ReadonlyState, changed: ChangedBroker | null) {
    this.#state = state;
    this.#changed = changed;
  }

  /** Whether a replica could lead, by directory id. */
  readonly accepts = (brokerId: number, directory: Uuid): boolean => {
    const registration = this.#registrationOf(brokerId);
    return registration !== null && isDirectoryOnline(registration.logDirs, directory);
  };

  /** Whether a replica could lead, by the directory's number in the partition table. */
  acceptsAt(brokerId: number, directoryIndex: number): boolean {
    let directories = this.#known.get(brokerId);
    if (directories === undefined) {
      directories = this.#registrationOf(brokerId) === null ? null : new Map();
      this.#known.set(brokerId, directories);
    }
    if (directories === null) return false;
    let acceptable = directories.get(directoryIndex);
    if (acceptable === undefined) {
      acceptable = this.accepts(brokerId, this.#state.partitions.directories.idOf(directoryIndex));
      directories.set(directoryIndex, acceptable);
    }
    return acceptable;
  }

  /** The registration of an active broker, or null. */
  #registrationOf(brokerId: number): BrokerRegistration | null {
    if (this.#changed?.brokerId === brokerId) return this.#changed.registration;
    return this.#state.brokers.isActive(brokerId) ? (this.#state.brokers.get(brokerId) ?? null) : null;
  }
}
