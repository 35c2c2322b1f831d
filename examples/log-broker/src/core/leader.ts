/**
 * Leads one partition in one leader epoch: accepts messages, tracks the followers, and moves the high watermark and the
 * ISR. It only makes decisions; connections, disk and clock belong to its caller.
 *
 * Owns: the followers' progress, the waiting produce requests, the pending ISR change.
 * Invariants:
 * 1. With acks=all, a message is acknowledged only below the high watermark. That is at or below the end of every
 *    member of both the controller's ISR and the requested one, which may already be in effect.
 * 2. The high watermark never falls.
 * 3. There is one ISR change at a time. A follower is added only if it has everything below the high watermark and
 *    everything from earlier leader epochs, and keeps up. Otherwise the next check would remove it again.
 * 4. Each produce request is answered exactly once. Once its messages are in the log, it never fails as "not appended".
 */
import { FollowerProgress } from './follower-progress.ts';
import { replicatedEnd } from './high-watermark.ts';
import { type LogFailure, logFailure } from './log-error.ts';
import type { ReplicaOptions } from './options.ts';
import type { EpochEnd, NewMessage, ReplicaLog } from './replica-log.ts';
import { type Acks, type Produced, WaitingProduces } from './waiting-produces.ts';

export type { Acks, Produced };

export interface ProduceOrder {
  readonly messages: readonly NewMessage[];
  /** When the messages arrived, in milliseconds since 1970. It is stored with them, and affects no decision. */
  readonly wallMs: number;
  readonly acks: Acks;
  /** min.insync.replicas of the topic. */
  readonly minInsyncReplicas: number;
  readonly deadlineMs: number;
  readonly reply: (result: Produced | LogFailure) => void;
}

/** The partition as the metadata has it. */
export interface LedPartition {
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
  readonly replicas: readonly number[];
  /**
   * RECOVERING after an unclean election. The controller keeps the leader alone in the ISR until it reports its
   * recovery.
   */
  readonly leaderRecoveryState: 'RECOVERING' | 'RECOVERED';
}

/** The epoch −1 means that the follower has not pulled yet, so its epoch in the metadata is used. */
export interface IsrMember {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** What a leader needs of the rest of the broker. */
export interface LeaderPorts {
  readonly brokerId: number;
  /** Name of the partition, for messages. */
  readonly name: string;
  /**
   * Asks the controller for another ISR, and says that the leader has recovered. Answered by `isrAltered` or
   * `isrRefused`.
   */
  alterIsr(members: readonly IsrMember[]): void;
  /** Whether the metadata shows this registration of the broker as unfenced and not shutting down. */
  isAlive(brokerId: number, brokerEpoch: number): boolean;
  /** Called when there are new or newly committed entries, to wake waiting requests. */
  changed(): void;
}

export interface PullFrom {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly offset: number;
  /** null: nothing is before the offset. */
  readonly lastEpoch: number | null;
}

export type PullResult =
  | { readonly kind: 'entries'; readonly entries: Uint8Array; readonly highWatermark: number }
  | { readonly kind: 'diverging'; readonly end: EpochEnd }
  | { readonly kind: 'refused'; readonly failure: LogFailure };

/** The backoff after a rejected ISR change. It leaves time for the metadata that explains the rejection to arrive. */
const AFTER_REFUSAL_MS = 200;

export class Leader {
  readonly leaderEpoch: number;
  readonly #log: ReplicaLog;
  readonly #ports: LeaderPorts;
  readonly #options: ReplicaOptions;
  /** The end of the log when this leader epoch began. */
  readonly #epochStartOffset: number;
  readonly #followers = new Map<number, FollowerProgress>();
  readonly #waiting: WaitingProduces;
  #isr: readonly number[];
  #partitionEpoch: number;
  #isRecovering: boolean;
  /** The requested ISR, until its outcome is known. */
  #wanted: readonly number[] | null = null;
  #nextIsrCheckMs = 0;
  #highWatermark: number;

  constructor(
    log: ReplicaLog,
    partition: LedPartition,
    highWatermark: number,
    ports: LeaderPorts,
    options: ReplicaOptions,
    nowMs: number,
  ) {
    this.#log = log;
    this.#ports = ports;
    this.#options = options;
    this.leaderEpoch = partition.leaderEpoch;
    this.#partitionEpoch = partition.partitionEpoch;
    this.#isr = partition.isr;
    this.#isRecovering = partition.leaderRecoveryState === 'RECOVERING';
    this.#epochStartOffset = log.endOffset;
    this.#waiting = new WaitingProduces(ports.name);
    this.#highWatermark = highWatermark;
    this.#setFollowers(partition.replicas, nowMs);
    this.#advance(nowMs);
  }

  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** The controller's ISR, as far as this broker knows. */
  get isr(): readonly number[] {
    return this.#isr;
  }

  get followers(): ReadonlyMap<number, FollowerProgress> {
    return this.#followers;
  }

  /**
   * Appends messages, or rejects them without appending. `reply` is called at once or when the acknowledgement is due.
   */
  produce(order: ProduceOrder, nowMs: number): void {
    const refusal = this.#refusalOf(order);
    if (refusal !== null) {
      order.reply(refusal);
      return;
    }
    const { acks, minInsyncReplicas, deadlineMs, reply } = order;
    const produced = { baseOffset: this.#log.endOffset, leaderEpoch: this.leaderEpoch };
    this.#log.append(order.messages, this.leaderEpoch, order.wallMs);
    const { endOffset } = this.#log;
    if (acks === 0) reply(produced);
    else this.#waiting.add({ produced, endOffset, acks, minInsyncReplicas, deadlineMs, reply });
    this.#advance(nowMs);
    this.#ports.changed();
  }

  /** Records the follower's position from a pull, whatever the response will be. */
  notePull(from: PullFrom, nowMs: number): LogFailure | null {
    const follower = this.#followers.get(from.brokerId);
    if (follower === undefined) {
      const text = `broker ${from.brokerId} has no replica of ${this.#ports.name}`;
      return logFailure('NOT_LEADER_OR_FOLLOWER', text);
    }
    if (from.brokerEpoch < follower.brokerEpoch) {
      const text = `broker ${from.brokerId} has restarted (its epoch is ${follower.brokerEpoch}, not ${from.brokerEpoch})`;
      return logFailure('STALE_BROKER_EPOCH', text);
    }
    if (this.#divergence(from) !== null) return null;
    follower.pulled(from.brokerEpoch, from.offset, this.#log.endOffset, nowMs);
    this.#advance(nowMs);
    this.#expandIsr(from.brokerId, follower, nowMs);
    return null;
  }

  /** The response for a follower at this position. It may be called repeatedly for one pull. */
  handlePull(from: PullFrom): PullResult {
    const diverging = this.#divergence(from);
    if (diverging !== null) return { kind: 'diverging', end: diverging };
    const entries = this.#log.read(from.offset, this.#log.endOffset, this.#options.maxReadBytes);
    return { kind: 'entries', entries, highWatermark: this.#highWatermark };
  }

  /** Committed entries from an offset on. */
  read(offset: number, maxBytes: number): Uint8Array | LogFailure {
    if (offset > this.#log.endOffset) {
      const text = `offset ${offset} of ${this.#ports.name} is past the end of the log (${this.#log.endOffset})`;
      return logFailure('OFFSET_OUT_OF_RANGE', text);
    }
    // A former leader may already have committed offsets above this high watermark, so they are not out of range.
    return this.#log.read(offset, this.#highWatermark, Math.min(maxBytes, this.#options.maxReadBytes));
  }

  /** Call this when the log has flushed more. */
  flushed(nowMs: number): void {
    this.#advance(nowMs);
  }

  /** Call this when the metadata has another ISR or other replicas in the same leader epoch. */
  updated(partition: LedPartition, nowMs: number): void {
    if (partition.partitionEpoch > this.#partitionEpoch) {
      this.#partitionEpoch = partition.partitionEpoch;
      this.#isr = partition.isr;
    }
    this.#setFollowers(partition.replicas, nowMs);
    this.#advance(nowMs);
  }

  /** The controller has accepted the ISR change. */
  isrAltered(isr: readonly number[], partitionEpoch: number, nowMs: number): void {
    this.#wanted = null;
    this.#isRecovering = false;
    if (partitionEpoch > this.#partitionEpoch) {
      this.#partitionEpoch = partitionEpoch;
      this.#isr = isr;
    }
    this.#advance(nowMs);
  }

  /** The controller has rejected the ISR change, so it is certainly not in effect. */
  isrRefused(nowMs: number): void {
    this.#wanted = null;
    this.#nextIsrCheckMs = nowMs + AFTER_REFUSAL_MS;
    this.#advance(nowMs);
  }

  /** Removes lagging followers from the ISR, and fails produce requests that have timed out. */
  tick(nowMs: number): void {
    this.#shrinkIsr(nowMs);
    // A follower outside the ISR holds back the high watermark only while it keeps up.
    this.#advance(nowMs);
    this.#waiting.expire(this.#isr, nowMs);
  }

  /** Call this when this broker no longer leads the partition. */
  resign(): void {
    this.#waiting.leadershipLost();
  }

  #refusalOf({ messages, acks, minInsyncReplicas }: ProduceOrder): LogFailure | null {
    const { name } = this.#ports;
    if (acks === -1 && this.#isr.length < minInsyncReplicas) {
      const text = `${name} has ${this.#isr.length} in-sync replica(s) (${this.#isr}), acks=all needs ${minInsyncReplicas}`;
      return logFailure('NOT_ENOUGH_REPLICAS', text);
    }
    for (const { key, value } of messages) {
      const bytes = (key?.length ?? 0) + value.length;
      if (bytes <= this.#options.maxMessageBytes) continue;
      const text = `a message of ${bytes} bytes for ${name} is larger than ${this.#options.maxMessageBytes}`;
      return logFailure('MESSAGE_TOO_LARGE', text);
    }
    if (messages.length === 0) return logFailure('INVALID_REQUEST', `no messages for ${name}`);
    if (this.#waiting.count >= this.#options.maxWaitingProduces) {
      const text = `${this.#waiting.count} requests are already waiting for the ISR of ${name}`;
      return logFailure('OVERLOADED', text);
    }
    return null;
  }

  /** Where the follower's log diverges from this one, if it does so before the requested offset. */
  #divergence({ offset, lastEpoch }: PullFrom): EpochEnd | null {
    if (lastEpoch === null) return offset === 0 ? null : { epoch: -1, endOffset: 0 };
    const end = this.#log.epochEnd(lastEpoch);
    return end.epoch === lastEpoch && end.endOffset >= offset ? null : end;
  }

  #setFollowers(replicas: readonly number[], nowMs: number): void {
    for (const id of replicas) {
      if (id === this.#ports.brokerId || this.#followers.has(id)) continue;
      // A member of the ISR has the lag time to send its first pull. Other replicas must catch up first.
      this.#followers.set(id, new FollowerProgress(this.#isr.includes(id) ? nowMs : Number.NEGATIVE_INFINITY));
    }
    for (const id of this.#followers.keys()) if (!replicas.includes(id)) this.#followers.delete(id);
  }

  /** Either the known or the requested ISR may be in effect, so a member of either counts (invariant 1). */
  #mayBeInIsr(brokerId: number): boolean {
    return this.#isr.includes(brokerId) || (this.#wanted?.includes(brokerId) ?? false);
  }

  /**
   * Advances the high watermark, and answers the requests that waited for it. It also waits for a follower outside the
   * ISR that keeps up. Otherwise a busy leader's high watermark would always be ahead, and that follower could never
   * rejoin.
   */
  #advance(nowMs: number): void {
    const counted: (number | null)[] = [];
    for (const [id, follower] of this.#followers) {
      const mayJoin = this.#keepsPace(follower, nowMs) && this.#ports.isAlive(id, follower.brokerEpoch);
      if (this.#mayBeInIsr(id) || mayJoin) counted.push(follower.endOffset);
    }
    const end = replicatedEnd(this.#log.flushedEndOffset, counted);
    if (end !== null && end > this.#highWatermark) {
      this.#highWatermark = end;
      this.#ports.changed();
    }
    const { flushedEndOffset } = this.#log;
    this.#waiting.acknowledge({ flushedEndOffset, highWatermark: this.#highWatermark, isr: this.#isr });
  }

  /** Adds followers that have caught up to the ISR (invariant 3). */
  #expandIsr(brokerId: number, follower: FollowerProgress, nowMs: number): void {
    const { endOffset, brokerEpoch } = follower;
    if (this.#wanted !== null || this.#isr.includes(brokerId) || nowMs < this.#nextIsrCheckMs) return;
    const hasAll = endOffset !== null && endOffset >= this.#highWatermark && endOffset >= this.#epochStartOffset;
    if (hasAll && this.#keepsPace(follower, nowMs) && this.#ports.isAlive(brokerId, brokerEpoch))
      this.#wantIsr([...this.#isr, brokerId]);
  }

  /** Whether the follower was caught up recently. */
  #keepsPace(follower: FollowerProgress, nowMs: number): boolean {
    return follower.behindMs(this.#log.endOffset, nowMs) <= this.#options.replicaLagMs;
  }

  #shrinkIsr(nowMs: number): void {
    if (this.#wanted !== null || nowMs < this.#nextIsrCheckMs) return;
    const stays = this.#isr.filter((id) => {
      const follower = this.#followers.get(id);
      return follower === undefined || this.#keepsPace(follower, nowMs);
    });
    // This log has nothing to repair after an unclean election, so the leader reports its recovery at once.
    if (stays.length < this.#isr.length || this.#isRecovering) this.#wantIsr(stays);
  }

  #wantIsr(isr: readonly number[]): void {
    this.#wanted = isr;
    this.#ports.alterIsr(
      isr.map((brokerId) => ({ brokerId, brokerEpoch: this.#followers.get(brokerId)?.brokerEpoch ?? -1 })),
    );
  }
}
