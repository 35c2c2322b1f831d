/** The position of each Kafka broker in the log. As in Kafka, brokers appear as observers of the quorum. */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import type { Uuid } from '../../base/uuid.ts';

export interface BrokerPosition {
  readonly replicaId: number;
  readonly replicaDirectoryId: Uuid;
  readonly logEndOffset: number;
  /** Wall clock, milliseconds. */
  readonly lastFetchTimestamp: number;
  /** When it had all stable records; -1: never. */
  readonly lastCaughtUpTimestamp: number;
}

/** A broker without a request for this long is no longer an observer. */
const FORGOTTEN_AFTER_MS = 300_000;
const MAX_BROKERS = 10_000;

export class BrokerPositions {
  readonly #wallMs: () => number;
  readonly #positions = new BoundedMap<number, BrokerPosition>(MAX_BROKERS);

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs;
  }

  /** Notes that a broker has requested the records after `logEndOffset`. */
  note(replicaId: number, directoryId: Uuid, logEndOffset: number, stableOffset: number): void {
    const now = this.#wallMs();
    const before = this.#positions.get(replicaId);
    this.#positions.set(replicaId, {
      replicaId,
      replicaDirectoryId: directoryId,
      logEndOffset,
      lastFetchTimestamp: now,
      lastCaughtUpTimestamp: logEndOffset >= stableOffset ? now : (before?.lastCaughtUpTimestamp ?? -1),
    });
  }

  /** In ascending order of id. */
  all(): readonly BrokerPosition[] {
    const since = this.#wallMs() - FORGOTTEN_AFTER_MS;
    return [...this.#positions.values()]
      .filter(({ lastFetchTimestamp }) => lastFetchTimestamp >= since)
      .sort((a, b) => a.replicaId - b.replicaId);
  }
}
