/**
 * Makes a job's throttle the rate at which its copies gain on their leaders.
 *
 * A Kafka broker counts every byte that it sends or receives for a throttled partition, but holds back only replicas
 * that are not in sync. So each broker's rate is the throttle plus a headroom. A receiver needs what producers write to
 * the partitions that it copies. A leader needs that for each follower of its moving partitions. All of this is soft
 * state, so a new active controller measures again.
 *
 * Invariants:
 * 1. Rates change at most once in five seconds, and only by more than a tenth of the throttle.
 * 2. A rate falls only if two checks in a row ask for it, because the writes to a new move are not known at once.
 * 3. Brokers do not keep a rate exactly, and a leader also counts the headers of its responses. So if the same copies
 *    gain less than the throttle at both ends for a whole window, both ends get more. An end that gains more loses it.
 * 4. That correction at most doubles a rate, because the cause may be a slow disk that recovers.
 * 5. The gain that `copy-guard.ts` demands for a copy between directories replaces a lower throttle at once.
 */
import type { ActiveMove } from '../../../metadata/moves/move-records.ts';
import { rateKey, type Throttles } from '../../../metadata/moves/throttles.ts';
import { canRequestDisks } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';
import { CopyTraffic, type RateLoad } from './copy-traffic.ts';
import { GROWTH_WINDOW_MS } from './log-growth.ts';

const FIRST_CHECK_MS = 3_000;
const CHECK_INTERVAL_MS = 5_000;
/** The part of the throttle by which a rate may be off. */
const TOLERANCE = 0.1;
/** A follower that is held back pauses for a second, which costs it up to a tenth of its rate. */
const RECEIVER_MARGIN = 0.1;
const MAX_CORRECTION = 1;

/** In bytes per second. `slack`: how far the rate may be from it, besides the tolerance. */
interface Headroom {
  readonly bytes: number;
  readonly slack: number;
}

interface Correction {
  /** The copies of the rate, and since when it has had just these. */
  readonly copies: string;
  readonly sinceMs: number;
  /** The part by which the rate is raised, and when that was last decided. */
  part: number;
  decidedMs: number;
}

const NO_HEADROOM: Headroom = { bytes: 0, slack: 0 };

/** For one job and one throttle. Its maps are by {@link rateKey}. */
export class ThrottleHeadroom {
  /** In bytes per second; 0: none. */
  readonly throttle: number;
  readonly #traffic = new CopyTraffic();
  #corrections: ReadonlyMap<string, Correction> = new Map();
  /** What the last check asked for; null: there was none. */
  #wanted: ReadonlyMap<string, Headroom> | null = null;
  #dueMs: number;

  constructor(throttle: number, nowMs: number) {
    this.throttle = throttle;
    this.#dueMs = nowMs + FIRST_CHECK_MS;
  }

  /** Call this in each round, with the moves that stay active. */
  adjust(decision: Decision, active: readonly ActiveMove[], throttles: Throttles): void {
    if (this.throttle === 0 || !canRequestDisks(decision)) return;
    const nowMs = decision.now.monotonicMs;
    const loads = this.#traffic.measure(decision, active);
    this.#noteCopies(loads, nowMs);
    for (const { brokerId, name, bytes } of throttles.headrooms()) {
      const load = loads.get(rateKey(brokerId, name));
      if (load !== undefined && load.minGain > this.throttle + bytes)
        throttles.setHeadroom(brokerId, name, this.#headroomFor(rateKey(brokerId, name), load).bytes);
    }
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + CHECK_INTERVAL_MS;
    this.#correct(loads, nowMs);
    const wanted = new Map([...loads].map(([key, load]) => [key, this.#headroomFor(key, load)]));
    for (const { brokerId, name, bytes: current } of throttles.headrooms()) {
      const key = rateKey(brokerId, name);
      const { bytes, slack } = wanted.get(key) ?? NO_HEADROOM;
      const before = this.#wanted === null ? current : (this.#wanted.get(key)?.bytes ?? 0);
      const next = Math.max(bytes, Math.min(before, current));
      if (Math.abs(next - current) > TOLERANCE * this.throttle + slack) throttles.setHeadroom(brokerId, name, next);
    }
    this.#wanted = wanted;
  }

  #headroomFor(key: string, { isLeader, traffic, peers, minGain }: RateLoad): Headroom {
    const raise = Math.max(0, minGain - this.throttle);
    const bytes = raise + traffic + (this.#corrections.get(key)?.part ?? 0) * (this.throttle + traffic);
    if (!isLeader) return { bytes: bytes + RECEIVER_MARGIN * traffic, slack: 0 };
    // The rate of a sole receiver limits all that the leader copies, so the leader's own can be generous.
    return peers.size === 1 ? { bytes: bytes + traffic, slack: traffic / 4 } : { bytes, slack: 0 };
  }

  /** Other copies may need another correction, so they inherit only half of it. */
  #noteCopies(loads: ReadonlyMap<string, RateLoad>, nowMs: number): void {
    const corrections = new Map<string, Correction>();
    for (const [key, load] of loads) {
      const [before, copies] = [this.#corrections.get(key), load.copies.join()];
      const fresh = { copies, sinceMs: nowMs, part: (before?.part ?? 0) / 2, decidedMs: nowMs };
      corrections.set(key, before?.copies === copies ? before : fresh);
    }
    this.#corrections = corrections;
  }

  /** Keeps invariants 3 and 4. */
  #correct(loads: ReadonlyMap<string, RateLoad>, nowMs: number): void {
    const gains = new Map<string, number>();
    for (const [key, { gain, isSettled }] of loads)
      if (isSettled && nowMs - (this.#corrections.get(key)?.sinceMs ?? nowMs) >= GROWTH_WINDOW_MS) gains.set(key, gain);
    for (const [key, { gain, traffic, peers }] of loads) {
      const correction = this.#corrections.get(key);
      if (correction === undefined || !gains.has(key) || nowMs - correction.decidedMs < GROWTH_WINDOW_MS) continue;
      const atPeers = Math.min(this.throttle, ...[...peers].flatMap((peer) => gains.get(peer) ?? []));
      const missing = this.throttle - Math.max(gain, atPeers);
      if (Math.abs(missing) <= TOLERANCE * this.throttle) continue;
      correction.part = Math.min(Math.max(correction.part + missing / (this.throttle + traffic), 0), MAX_CORRECTION);
      correction.decidedMs = nowMs;
    }
  }
}
