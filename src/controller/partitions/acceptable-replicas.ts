/**
 * Applies `whyOffline` to many replicas. If a unit makes a broker leave or arrive, this uses the broker's future
 * state, because the records of the unit are not applied yet.
 */

import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { demotedBrokerIds } from '../../metadata/demotions.ts';
import { whyOffline } from '../../metadata/partitions/replica-availability.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { StateView } from '../../metadata/state-view.ts';

/** A broker after this unit; null: it can no longer lead. */
export interface ChangedBroker {
  readonly brokerId: number;
  readonly registration: BrokerRegistration | null;
}

/** Valid for one unit. Caches its results. */
export class AcceptableReplicas {
  readonly #state: StateView;
  readonly #demoted: ReadonlySet<number>;
  readonly #changed: ChangedBroker | null;
  /** By broker: whether replicas are acceptable, by the number of their directory. */
  readonly #known = new Map<number, Map<number, boolean>>();

  /** Elections treat the `sidelined` brokers as demoted. */
  constructor(state: StateView, changed: ChangedBroker | null, sidelined: readonly number[] = []) {
    this.#state = state;
    this.#changed = changed;
    this.#demoted = new Set([...demotedBrokerIds(state), ...sidelined]);
  }

  /** Whether a replica could lead, by directory id. */
  readonly accepts = (brokerId: number, directory: Uuid): boolean =>
    whyOffline(this.#registrationOf(brokerId), directory) === null;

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

  readonly isDemoted = (brokerId: number): boolean => this.#demoted.has(brokerId);

  readonly isFenced = (brokerId: number): boolean => this.#registrationOf(brokerId)?.fenced === true;

  /** The replicas of a row that are on demoted brokers, as a mask. */
  demotedMask(row: number): number {
    let mask = 0;
    if (this.#demoted.size === 0) return mask;
    const { partitions } = this.#state;
    for (let at = partitions.replicaCountOf(row) - 1; at >= 0; at--)
      if (this.isDemoted(partitions.replicaAt(row, at))) mask |= 1 << at;
    return mask;
  }

  /** Whether the replica at this position of a row is in sync and could lead. */
  canLead(row: number, at: number): boolean {
    const { partitions } = this.#state;
    const isInSync = ((partitions.isrMaskOf(row) >>> at) & 1) === 1;
    return isInSync && this.acceptsAt(partitions.replicaAt(row, at), partitions.directoryIndexAt(row, at));
  }

  /** Whether a preferred election would choose the first replica of a row. */
  acceptsPreferred(row: number): boolean {
    return this.canLead(row, 0) && !this.isDemoted(this.#state.partitions.replicaAt(row, 0));
  }

  /** The first broker of a row that can lead and is not excluded; NO_LEADER: there is none. */
  successorOf(row: number, isExcluded: (brokerId: number) => boolean): number {
    const { partitions } = this.#state;
    for (let at = 0; at < partitions.replicaCountOf(row); at++) {
      const brokerId = partitions.replicaAt(row, at);
      if (!isExcluded(brokerId) && this.canLead(row, at)) return brokerId;
    }
    return NO_LEADER;
  }

  #registrationOf(brokerId: number): BrokerRegistration | undefined {
    if (this.#changed?.brokerId === brokerId) return this.#changed.registration ?? undefined;
    return this.#state.brokers.get(brokerId);
  }
}
