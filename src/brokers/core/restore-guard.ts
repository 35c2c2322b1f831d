/**
 * Decides when a Kafka broker may get the metadata of a restored quorum. A running broker deletes the logs that new
 * metadata does not list. A broker that starts only renames them, to `…-stray`.
 *
 * Invariants:
 * 1. A running broker whose metadata is newer than the restored one gets none, unless all its replicas are listed.
 * 2. While partitions have no leader, a broker that starts gets no metadata from before its registration, which lists
 *    it as a replica of the restored partitions.
 * 3. A list of replicas counts only for the registration for which it was requested, and a registration has at most
 *    one request in flight.
 * 4. A broker is said to know nothing newer only if it came with its own registration, and never with newer metadata.
 */
import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { LogEndFailure, LogEndResult } from '../../metadata/partitions/log-end.ts';
import type { RestorePoint } from '../../metadata/partitions/restored-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { rowOf } from '../../metadata/topics.ts';

const RETRY_MS = 1_000;
/** How many partitions a message names. */
const MAX_NAMED = 5;

/**
 * What a broker's Fetch may get: what follows its position, nothing for now, or a snapshot that ends at `minOffset` or
 * later.
 */
export type FetchAdmission =
  { readonly kind: 'serve' } | { readonly kind: 'hold' } | { readonly kind: 'snapshot'; readonly minOffset: number };

const SERVE: FetchAdmission = { kind: 'serve' };
const HOLD: FetchAdmission = { kind: 'hold' };

export interface BrokerFetch {
  /** Negative: the client is not a broker. */
  readonly brokerId: number;
  /** The end of the broker's copy of the metadata. */
  readonly position: OffsetAndEpoch;
  readonly quorumEpoch: number;
}

/** A replica on a broker's disks. */
export interface HostedReplica {
  readonly topic: string;
  /** null: the broker does not report it. */
  readonly topicId: Uuid | null;
  readonly partition: number;
}

export type GuardEffect =
  /** Ask the broker for its replicas, and pass the result to `noteReplicas`. */
  | { readonly kind: 'request-replicas'; readonly broker: BrokerRegistration }
  | { readonly kind: 'log-newer-metadata'; readonly brokerId: number; readonly position: OffsetAndEpoch }
  | { readonly kind: 'log-held-back'; readonly brokerId: number; readonly reason: string };

type Registration = Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch'>;

/** The comparison of a running broker's replicas with the metadata. */
interface Check {
  readonly brokerEpoch: number;
  /** Why the broker gets no metadata; null: it may have it. */
  reason: string | null;
  /** When to request its replicas; Infinity: they are requested, or known. */
  requestAtMs: number;
}

export class RestoreGuard {
  readonly point: RestorePoint;
  readonly #checks = new Map<number, Check>();
  /** The brokers that came with a copy of the metadata that was newer than the restored one. */
  readonly #newer = new Set<number>();
  /** The brokers that came with a copy that was not. */
  readonly #notNewer = new Set<number>();
  readonly #effects: GuardEffect[] = [];

  constructor(point: RestorePoint) {
    this.point = point;
  }

  /** Decides about a Fetch of a broker, and requests its replicas if the decision depends on them. */
  admit(state: ReadonlyState, { brokerId, position, quorumEpoch }: BrokerFetch, nowMs: number): FetchAdmission {
    const { from, base } = this.point;
    // A recovery that was interrupted has left its restore point, but the old log continues.
    if (quorumEpoch < base.epoch) return SERVE;
    if (brokerId < 0 || position.epoch >= base.epoch) return SERVE;
    const broker = state.brokers.get(brokerId);
    const isNewer = position.offset > from.offset;
    const hasLeaderless = state.partitions.leaderless > 0;
    if (broker === undefined) return isNewer || hasLeaderless ? HOLD : SERVE;
    if (isNewer) this.#noteNewer(brokerId, position);
    // A copy that lacks the broker's own registration was lost, and proves nothing (invariant 4).
    else if (position.offset > broker.brokerEpoch) this.#notNewer.add(brokerId);
    const hasRestarted = broker.brokerEpoch >= base.offset;
    if (hasRestarted) return hasLeaderless ? { kind: 'snapshot', minOffset: broker.brokerEpoch + 1 } : SERVE;
    return !isNewer || this.#startCheck(broker, position, nowMs).reason === null ? SERVE : HOLD;
  }

  /** Takes the result of `request-replicas`. */
  noteReplicas(
    state: ReadonlyState,
    { brokerId, brokerEpoch }: Registration,
    result: readonly HostedReplica[] | LogEndFailure,
    nowMs: number,
  ): void {
    const check = this.#checks.get(brokerId);
    if (check?.brokerEpoch !== brokerEpoch) return;
    if ('reason' in result) {
      const why = `it has newer metadata, and cannot be asked for its replicas (${result.reason})`;
      this.#conclude(brokerId, check, `${why}: if it is not starting, restart it`);
      check.requestAtMs = nowMs + RETRY_MS;
    } else this.#conclude(brokerId, check, describeUnlisted(state, brokerId, result));
  }

  /** What the caller must do since the last call. */
  takeEffects(): readonly GuardEffect[] {
    return this.#effects.splice(0);
  }

  /** Why this broker cannot report log ends, for which it needs the metadata; null: it is not held back. */
  logEndFailureOf({ brokerId, brokerEpoch }: Registration): LogEndFailure | null {
    const check = this.#checks.get(brokerId);
    if (check?.brokerEpoch !== brokerEpoch || check.reason === null) return null;
    return { reason: `it gets no metadata, because ${check.reason}`, isPermanent: false };
  }

  /** Marks the permanent failures of a broker that is known to have seen no metadata after the restored one. */
  markNothingNewer(brokerId: number, results: readonly LogEndResult[]): readonly LogEndResult[] {
    if (!this.#notNewer.has(brokerId) || this.#newer.has(brokerId)) return results;
    return results.map((one) => ('reason' in one && one.isPermanent ? { ...one, knowsNothingNewer: true } : one));
  }

  /** The brokers that came with metadata that is newer than the restored one. */
  brokersWithNewerMetadata(): readonly number[] {
    return [...this.#newer].sort((a, b) => a - b);
  }

  #noteNewer(brokerId: number, position: OffsetAndEpoch): void {
    if (!this.#newer.has(brokerId)) this.#effects.push({ kind: 'log-newer-metadata', brokerId, position });
    this.#newer.add(brokerId);
  }

  /** Returns the check of this registration, and takes its next step if that is due. */
  #startCheck(broker: BrokerRegistration, position: OffsetAndEpoch, nowMs: number): Check {
    const { brokerId, brokerEpoch } = broker;
    let check = this.#checks.get(brokerId);
    if (check?.brokerEpoch !== brokerEpoch) {
      check = { brokerEpoch, reason: 'its replicas are being compared with the restored metadata', requestAtMs: nowMs };
      this.#checks.set(brokerId, check);
    }
    if (nowMs < check.requestAtMs) return check;
    check.requestAtMs = Number.POSITIVE_INFINITY;
    // A running broker cannot go back to a lower offset.
    if (position.offset >= this.point.base.offset)
      this.#conclude(brokerId, check, 'its metadata is far ahead of the restored one: restart it');
    else this.#effects.push({ kind: 'request-replicas', broker });
    return check;
  }

  #conclude(brokerId: number, check: Check, reason: string | null): void {
    if (reason !== null && reason !== check.reason) this.#effects.push({ kind: 'log-held-back', brokerId, reason });
    check.reason = reason;
  }
}

/** Says which of these replicas the broker would delete; null: none. */
function describeUnlisted(
  { topics, partitions }: ReadonlyState,
  brokerId: number,
  hosted: readonly HostedReplica[],
): string | null {
  const unlisted = hosted.filter(({ topicId, partition }) => {
    const topic = topicId === null ? undefined : topics.byId(topicId);
    const row = topic === undefined ? -1 : rowOf(topic, partition);
    return row < 0 || partitions.replicaBitOf(row, brokerId) === 0;
  });
  if (unlisted.length === 0) return null;
  const names = unlisted.slice(0, MAX_NAMED).map(({ topic, partition }) => `${topic}-${partition}`);
  const more = unlisted.length > MAX_NAMED ? ` and ${unlisted.length - MAX_NAMED} more` : '';
  return (
    `it would delete ${names.join(', ')}${more}, which the restored metadata lacks: restore from this broker's copy ` +
    'of the metadata (docs/disaster.md), or restart the broker, which then sets these logs aside'
  );
}
