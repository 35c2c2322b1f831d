/**
 * Decides when a Kafka broker may get the metadata of a restored quorum. A running broker deletes the logs that new
 * metadata does not list. A broker that starts only renames them, to `…-stray`.
 *
 * Invariants:
 * 1. A running broker whose metadata is newer than the restored one gets none, unless all its replicas are listed.
 * 2. While partitions have no leader, a broker that starts gets no metadata from before its registration, which lists
 *    it as a replica of the restored partitions.
 */

import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import type { HostedReplica } from '../../brokers/replica-reader.ts';
import { requestFailure } from '../../brokers/request-log-ends.ts';
import type { RestorePoint } from '../../engine/storage/restore-point.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { rowOf } from '../../metadata/topics.ts';
import type { FetchAdmission } from '../kafka/serving.ts';

const RETRY_MS = 1_000;
/** How many partitions a message names. */
const MAX_NAMED = 5;
const SERVE: FetchAdmission = { kind: 'serve' };
const HOLD: FetchAdmission = { kind: 'hold' };

export interface RestoreGuardOptions {
  readonly point: RestorePoint;
  readonly state: () => ReadonlyState;
  readonly hostedReplicas: (broker: BrokerRegistration) => Promise<readonly HostedReplica[]>;
  readonly nowMs: () => number;
  readonly log: Log;
}

/** The comparison of a running broker's replicas with the metadata. */
interface Check {
  readonly brokerEpoch: number;
  /** Why the broker gets no metadata; null: it may have it. */
  reason: string | null;
  retryAtMs: number;
}

export class RestoreGuard {
  readonly #options: RestoreGuardOptions;
  readonly #checks = new Map<number, Check>();
  /** The brokers whose newer metadata was logged. */
  readonly #logged = new Set<number>();

  /** The brokers that came with a copy of the metadata that was not newer than the restored one. */
  readonly #notNewer = new Set<number>();

  constructor(options: RestoreGuardOptions) {
    this.#options = options;
  }

  /** Decides about a Fetch of a broker from `position`, and starts a check of its replicas if one is needed. */
  admit(brokerId: number, position: OffsetAndEpoch, quorumEpoch: number): FetchAdmission {
    const { point, state } = this.#options;
    // A recovery that was interrupted has left its restore point, but the old log continues.
    if (quorumEpoch < point.base.epoch) return SERVE;
    if (brokerId < 0 || position.epoch >= point.base.epoch) return SERVE;
    const { brokers, partitions } = state();
    const broker = brokers.get(brokerId);
    const isNewer = position.offset > point.from.offset;
    if (broker === undefined) return isNewer || partitions.leaderless > 0 ? HOLD : SERVE;
    if (isNewer) this.#logNewer(brokerId, position);
    // A copy that lacks the broker's own registration was lost, and proves nothing.
    else if (position.offset > broker.brokerEpoch) this.#notNewer.add(brokerId);
    if (broker.brokerEpoch >= point.base.offset)
      return partitions.leaderless > 0 ? { kind: 'snapshot', minOffset: broker.brokerEpoch + 1 } : SERVE;
    return !isNewer || this.#check(broker, position).reason === null ? SERVE : HOLD;
  }

  /** Whether this broker is known to have seen no metadata after the restored one. */
  knowsNothingNewer(brokerId: number): boolean {
    return this.#notNewer.has(brokerId) && !this.#logged.has(brokerId);
  }

  /** The brokers that came with metadata that is newer than the restored one. */
  brokersWithNewerMetadata(): readonly number[] {
    return [...this.#logged].sort((a, b) => a - b);
  }

  /** Why this broker gets no metadata; null: it is not held back. */
  reasonFor({ brokerId, brokerEpoch }: BrokerRegistration): string | null {
    const check = this.#checks.get(brokerId);
    return check?.brokerEpoch === brokerEpoch ? check.reason : null;
  }

  #logNewer(brokerId: number, { offset, epoch }: OffsetAndEpoch): void {
    if (this.#logged.has(brokerId)) return;
    this.#logged.add(brokerId);
    const { point, log } = this.#options;
    log('warn', 'broker-has-newer-metadata', { brokerId, offset, epoch, restoredOffset: point.from.offset });
  }

  #check(broker: BrokerRegistration, position: OffsetAndEpoch): Check {
    const { brokerId, brokerEpoch } = broker;
    let check = this.#checks.get(brokerId);
    if (check?.brokerEpoch !== brokerEpoch) {
      check = { brokerEpoch, reason: 'its replicas are being compared with the restored metadata', retryAtMs: 0 };
      this.#checks.set(brokerId, check);
    }
    if (check.retryAtMs <= this.#options.nowMs()) void this.#compare(broker, position, check);
    return check;
  }

  async #compare(broker: BrokerRegistration, position: OffsetAndEpoch, check: Check): Promise<void> {
    const { point, hostedReplicas, nowMs, log } = this.#options;
    check.retryAtMs = Number.POSITIVE_INFINITY;
    let reason: string | null;
    try {
      // A running broker cannot go back to a lower offset.
      if (position.offset >= point.base.offset) reason = 'its metadata is far ahead of the restored one: restart it';
      else reason = this.#unlisted(broker.brokerId, await hostedReplicas(broker));
    } catch (thrown) {
      const why = requestFailure(thrown).reason;
      reason = `it has newer metadata, and cannot be asked for its replicas (${why}): if it is not starting, restart it`;
      check.retryAtMs = nowMs() + RETRY_MS;
    }
    if (reason !== null && reason !== check.reason)
      log('warn', 'broker-held-back', { brokerId: broker.brokerId, reason });
    check.reason = reason;
  }

  /** Says which of these replicas the broker would delete; null: none. */
  #unlisted(brokerId: number, hosted: readonly HostedReplica[]): string | null {
    const { topics, partitions } = this.#options.state();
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
}
