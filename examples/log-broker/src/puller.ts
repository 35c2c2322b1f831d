/**
 * Follows all partitions of one leader. It pulls new entries, writes and flushes them, and pulls again, which
 * acknowledges them. One pull is in flight at a time.
 */
import type { BrokerLink } from './broker-link.ts';
import type { Follower } from './core/follower.ts';
import { LogError } from './core/log-error.ts';
import type { HostedReplica } from './replica-set.ts';
import { LOG_BROKER_SERVICE, type PulledPartition, type PullPosition } from './service-definition.ts';
import { waitForChange } from './wait-for-change.ts';
import { Watchers } from './watchers.ts';
import { fromLong, toLong } from './wire-fields.ts';

/** A partition that is followed, in one leader epoch. */
export interface Followed {
  readonly hosted: HostedReplica;
  readonly follower: Follower;
}

export interface PullerOptions {
  readonly leader: number;
  readonly brokerId: number;
  /** The epoch of this broker's current registration. */
  readonly brokerEpoch: () => number;
  /** The connection to the leader's address in the metadata; null: the metadata has none. */
  readonly link: () => BrokerLink | null;
  /** The partitions that this broker now follows from the leader. */
  readonly followed: () => readonly Followed[];
  /** How long the leader may hold a pull while it has nothing new, in milliseconds. */
  readonly maxWaitMs: number;
  readonly report: (text: string) => void;
}

/** The backoff after a rejected or failed pull, while newer metadata arrives or the leader starts. */
const PAUSE_MS = 50;
/** How much longer than `maxWaitMs` a pull may take. */
const TIMEOUT_MS = 2_000;
/** Effectively no timeout. */
const NO_LIMIT_MS = 2 ** 31 - 1;

export class Puller {
  readonly #options: PullerOptions;
  readonly #woken = new Watchers();
  /** Partitions whose pull was rejected, and until when they are skipped. */
  readonly #pausedUntilMs = new Map<HostedReplica, number>();
  /** The followed partitions at the time of the last pull. */
  #requested: readonly Followed[] = [];
  #wakes = 0;
  #call: AbortController | null = null;
  #stopped = false;
  #lastError = '';

  constructor(options: PullerOptions) {
    this.#options = options;
  }

  /** Cancels the waiting pull, because the followed partitions or the leader's address have changed. */
  wake(): void {
    this.#wakes++;
    this.#call?.abort();
    this.#woken.notify();
  }

  /** Call this when the metadata has changed. Cancels the waiting pull if it is for other partitions. */
  recheck(): void {
    const followed = this.#options.followed();
    const isSame =
      followed.length === this.#requested.length &&
      followed.every(({ follower }, i) => follower === this.#requested[i]?.follower);
    if (!isSame) this.wake();
  }

  stop(): void {
    this.#stopped = true;
    this.wake();
  }

  /** Runs until it is stopped. Rejects when the data cannot be written any more. */
  async run(): Promise<void> {
    while (!this.#stopped) {
      const wakes = this.#wakes;
      const due = this.#due();
      const link = this.#options.link();
      if (due.length === 0 || link === null) await this.#rest(wakes, link === null ? PAUSE_MS : this.#nextDueMs());
      else await this.#pull(link, due);
    }
  }

  async #pull(link: BrokerLink, due: readonly Followed[]): Promise<void> {
    const { brokerId, brokerEpoch, leader, maxWaitMs } = this.#options;
    const waitMs = Math.floor(Math.min(maxWaitMs, this.#nextDueMs()));
    const request = {
      brokerId,
      brokerEpoch: toLong(brokerEpoch()),
      maxWaitMs: waitMs,
      positions: due.flatMap(positionOf),
    };
    const call = new AbortController();
    this.#call = call;
    const wakes = this.#wakes;
    try {
      const options = { timeoutMs: waitMs + TIMEOUT_MS, signal: call.signal };
      const { partitions } = await link.call(LOG_BROKER_SERVICE.Pull, request, options);
      this.#reportError('');
      const taken = (partitions ?? []).flatMap((pulled) => this.#take(pulled, due));
      // Everything must be on disk before the next pull acknowledges it.
      const watchers = taken.map(({ hosted }) => hosted.watchers);
      await waitForChange(watchers, NO_LIMIT_MS, () => this.#stopped || taken.every(isFlushedOrOver));
    } catch (thrown) {
      if (!(thrown instanceof LogError)) throw thrown;
      if (call.signal.aborted) return;
      this.#reportError(`cannot pull from broker ${leader}: ${thrown.message}`);
      await this.#rest(wakes, PAUSE_MS);
    } finally {
      this.#call = null;
    }
  }

  /** The partitions that can be pulled now. */
  #due(): readonly Followed[] {
    const nowMs = performance.now();
    for (const [hosted, untilMs] of this.#pausedUntilMs) if (untilMs <= nowMs) this.#pausedUntilMs.delete(hosted);
    this.#requested = this.#options.followed();
    return this.#requested.filter(({ hosted }) => !this.#pausedUntilMs.has(hosted));
  }

  #nextDueMs(): number {
    return Math.max(1, Math.min(NO_LIMIT_MS, ...this.#pausedUntilMs.values()) - performance.now());
  }

  #rest(wakes: number, ms: number): Promise<void> {
    return waitForChange([this.#woken], ms, () => this.#wakes !== wakes);
  }

  /** Handles the leader's response for one partition. Returns the partition if it has something to flush. */
  #take(pulled: PulledPartition, due: readonly Followed[]): readonly Followed[] {
    const one = due.find(
      ({ hosted }) => hosted.topicId === pulled.topicId && hosted.partition === (pulled.partition ?? 0),
    );
    // The role may have changed while the pull was under way.
    if (one === undefined || isOver(one) || pulled.leaderEpoch !== one.follower.leaderEpoch) return [];
    const { hosted, follower } = one;
    const { name } = hosted.replica;
    if (pulled.error !== null && pulled.error !== undefined) {
      this.#pause(
        hosted,
        `broker ${this.#options.leader} refused a pull of ${name}: ${pulled.error.code}: ${pulled.error.message}`,
      );
      return [];
    }
    if (pulled.diverging !== null && pulled.diverging !== undefined) {
      const { epoch, endOffset } = pulled.diverging;
      const cut = follower.cut({ epoch: epoch ?? 0, endOffset: fromLong(endOffset) });
      const loss = cut.lostCommitted ? ', including committed messages, because the leader was elected uncleanly' : '';
      this.#options.report(
        `cuts ${name} to offset ${cut.endOffset}: the leader of epoch ${follower.leaderEpoch} has other entries${loss}`,
      );
      return [];
    }
    try {
      follower.takeEntries(pulled.entries ?? new Uint8Array(0), fromLong(pulled.highWatermark));
    } catch (thrown) {
      if (!(thrown instanceof LogError)) throw thrown;
      this.#pause(hosted, thrown.message);
    }
    return [one];
  }

  #pause(hosted: HostedReplica, why: string): void {
    this.#pausedUntilMs.set(hosted, performance.now() + PAUSE_MS);
    this.#reportError(why);
  }

  /** Logs a problem once, however often it recurs. */
  #reportError(text: string): void {
    if (text !== '' && text !== this.#lastError) this.#options.report(text);
    this.#lastError = text;
  }
}

function isOver({ hosted, follower }: Followed): boolean {
  const { role } = hosted.replica;
  return role.kind !== 'follower' || role.follower !== follower;
}

function isFlushedOrOver(one: Followed): boolean {
  return isOver(one) || one.follower.position !== null;
}

function positionOf({ hosted, follower }: Followed): PullPosition[] {
  const { position, leaderEpoch, highWatermark } = follower;
  if (position === null) return [];
  const { topicId, partition } = hosted;
  const { offset, lastEpoch } = position;
  const at = { topicId, partition, leaderEpoch, offset: toLong(offset), highWatermark: toLong(highWatermark) };
  return [lastEpoch === null ? at : { ...at, lastEpoch }];
}
