/** The position of each Kafka broker in the log. As in Kafka, brokers appear as observers of the quorum. */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Turns } from './turns.ts';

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
/** A broker that follows the log sends a request at least twice a second. */
const FOLLOWS_WITHIN_MS = 1_000;
/** A sound broker needs a few milliseconds. One that is slower must not hold up the client. */
export const MAX_FETCH_WAIT_MS = 10;

interface Waiter {
  readonly endOffset: number;
  readonly brokerIds: Set<number>;
  end(): void;
}

export class BrokerPositions {
  readonly #wallMs: () => number;
  readonly #positions = new BoundedMap<number, BrokerPosition>(MAX_BROKERS);
  readonly #waiters = new Set<Waiter>();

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
    for (const waiter of this.#waiters) {
      if (logEndOffset >= waiter.endOffset) waiter.brokerIds.delete(replicaId);
      if (waiter.brokerIds.size === 0) waiter.end();
    }
  }

  /** Calls back once: when the brokers that follow the log have it up to `endOffset`, or after a short time. */
  afterFetches(endOffset: number, turns: Turns, done: () => void): void {
    const since = this.#wallMs() - FOLLOWS_WITHIN_MS;
    const awaited = this.all().filter((each) => each.lastFetchTimestamp >= since && each.logEndOffset < endOffset);
    if (awaited.length === 0) {
      done();
      return;
    }
    const end = (): void => {
      stopTimer();
      this.#waiters.delete(waiter);
      turns.defer(done);
    };
    const waiter = { endOffset, brokerIds: new Set(awaited.map(({ replicaId }) => replicaId)), end };
    const stopTimer = turns.after(MAX_FETCH_WAIT_MS, end);
    this.#waiters.add(waiter);
  }

  /** In ascending order of id. */
  all(): readonly BrokerPosition[] {
    const since = this.#wallMs() - FORGOTTEN_AFTER_MS;
    return [...this.#positions.values()]
      .filter(({ lastFetchTimestamp }) => lastFetchTimestamp >= since)
      .sort((a, b) => a.replicaId - b.replicaId);
  }
}
