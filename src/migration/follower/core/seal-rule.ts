/**
 * Decides when a stand-in leaves Kafka's quorum, from probes of the other voters. Kafka leads as long as it can. A
 * wrong moment costs availability and the cheap way back, but never data.
 *
 * It seals if it hears no leader, a majority of the voters are stand-ins or sealed, and one of these holds:
 * - No Kafka voter answers, except one that has resigned.
 * - Another voter is sealed, and there was time to find a leader. Or a majority is sealed, so there can be none.
 * - Kafka's voters had their time for an election, and none of them rejects this node, which would hide their leader.
 *
 * In a rolling hand-back, Kafka's first controller has yet to start. A stand-in then waits for it first.
 */
import type { NodeId } from '../../../base/ids.ts';
import type { FollowerEffect, FollowerLimits, Peer, ProbeResult } from './events.ts';

const INTERVALS_WITH_LEADER = 10;
/** How long the stand-ins of a rolling hand-back wait for Kafka's first leader. */
export const KAFKA_WAIT_MS = 120_000;
/** How long they wait while another voter runs Quorate's controller. It may be about to become a stand-in too. */
export const OTHER_VOTERS_WAIT_MS = 10_000;

interface Probed {
  /** null: none since the leader was lost. */
  result: ProbeResult | null;
  /** It was a stand-in, and has said nothing else since. Silence counts against it only while there is a leader. */
  wasStandIn: boolean;
  pending: { readonly id: number; readonly sentAtMs: number } | null;
  nextAtMs: number;
}

export class SealRule {
  readonly #limits: FollowerLimits;
  readonly #probed = new Map<NodeId, Probed>();
  #lastProbeId = 0;
  #hasLeader = false;
  /**
   * The times of the first and the last fetch that has failed since a leader was heard; null: none has. Only this span
   * counts as waiting: a slow start or a slow disk says nothing about Kafka.
   */
  #failures: { readonly firstAtMs: number; readonly lastAtMs: number } | null = null;
  /** null: no first leader of Kafka is awaited. */
  #awaitedSinceMs: number | null = null;
  /** The leader that has ended its epoch, and has not campaigned since. Its port may stay open for seconds. */
  resignedId: NodeId | null = null;

  constructor(limits: FollowerLimits) {
    this.#limits = limits;
  }

  noteLeaderHeard(): void {
    this.#hasLeader = true;
    this.#awaitedSinceMs = null;
    this.#failures = null;
    this.resignedId = null;
  }

  /** Begins or renews the wait for Kafka's first leader. */
  awaitKafka(nowMs: number): void {
    if (!this.#hasLeader) this.#awaitedSinceMs = nowMs;
  }

  /** What was seen before says nothing about who runs now. */
  noteLeaderLost(nowMs: number): void {
    if (!this.#hasLeader) return;
    this.#hasLeader = false;
    for (const [id, { wasStandIn }] of this.#probed)
      this.#probed.set(id, { result: null, wasStandIn, pending: null, nextAtMs: nowMs });
  }

  noteFetchFailed(nowMs: number): void {
    this.#failures = { firstAtMs: this.#failures?.firstAtMs ?? nowMs, lastAtMs: nowMs };
  }

  noteProbe(id: number, result: ProbeResult, nowMs: number): void {
    const probed = [...this.#probed.values()].find(({ pending }) => pending?.id === id);
    if (probed === undefined) return;
    const hasLeader = this.#hasLeader;
    probed.result = result;
    probed.wasStandIn = result === 'standIn' || (result === 'silent' && probed.wasStandIn && !hasLeader);
    probed.pending = null;
    probed.nextAtMs = nowMs + this.#limits.probeIntervalMs * (hasLeader ? INTERVALS_WITH_LEADER : 1);
  }

  /** Starts the probes that are due. `others`: the voters without this node. */
  startProbes(others: readonly Peer[], nowMs: number): FollowerEffect[] {
    for (const id of this.#probed.keys()) if (!others.some((other) => other.id === id)) this.#probed.delete(id);
    return others.flatMap(({ id, address }) => {
      const probed = this.#probed.get(id) ?? { result: null, wasStandIn: false, pending: null, nextAtMs: nowMs };
      this.#probed.set(id, probed);
      if (probed.pending !== null || probed.nextAtMs > nowMs) return [];
      probed.pending = { id: ++this.#lastProbeId, sentAtMs: nowMs };
      return [{ kind: 'probe', id: probed.pending.id, to: address }];
    });
  }

  /** The next time at which a probe is due or late. */
  wakeAtMs(nowMs: number): number {
    const times = [...this.#probed.values()].map(({ pending, nextAtMs }) =>
      pending === null ? nextAtMs : pending.sentAtMs + this.#limits.probeIntervalMs,
    );
    return Math.min(...times.filter((time) => time > nowMs));
  }

  /** `others`: the ids of the voters without this node. `isRejected`: a controller has rejected its fetch. */
  isDue(others: readonly NodeId[], isRejected: boolean, nowMs: number): boolean {
    if (this.#hasLeader) return false;
    const waitedMs = this.#failures === null ? 0 : this.#failures.lastAtMs - this.#failures.firstAtMs;
    const isMajority = (count: number): boolean => 2 * count > others.length + 1;
    const resultOf = (id: NodeId): ProbeResult | null => this.#probed.get(id)?.result ?? null;
    const sealed = others.filter((id) => resultOf(id) === 'quorate').length;
    const awaitedMs = nowMs - (this.#awaitedSinceMs ?? Number.NEGATIVE_INFINITY);
    if (awaitedMs < (sealed > 0 ? OTHER_VOTERS_WAIT_MS : KAFKA_WAIT_MS)) return false;
    const rest = others.filter((id) => resultOf(id) !== 'quorate' && resultOf(id) !== 'standIn');
    const isStopped = (id: NodeId): boolean => id === this.resignedId || resultOf(id) === 'closed';

    // A stand-in that converts a large log is too busy to answer. To a node that is cut off it looks the same, so it
    // counts only if the stop of Kafka was seen, and not merely its silence.
    const notConverting = rest.filter((id) => !this.#mayBeConverting(id, nowMs));
    const hasSeenStop = notConverting.length > 0 && notConverting.every(isStopped);
    if (hasSeenStop && isMajority(others.length + 1 - notConverting.length)) return true;

    if (!isMajority(others.length + 1 - rest.length)) return false;
    if (isMajority(sealed) || rest.every(isStopped)) return true;
    // Connections that break at once are no proof of silence: a new fetch must have had its chance.
    const isGone = (id: NodeId): boolean => isStopped(id) || resultOf(id) === 'silent';
    if (sealed > 0 || rest.every(isGone)) return waitedMs >= this.#limits.requestTimeoutMs;
    return waitedMs >= this.#limits.electionTimeoutMs && !isRejected && !rest.some((id) => resultOf(id) === 'rejected');
  }

  #mayBeConverting(id: NodeId, nowMs: number): boolean {
    const probed = this.#probed.get(id);
    if (probed?.wasStandIn !== true) return false;
    const { result, pending } = probed;
    return result === 'silent' || (pending !== null && nowMs >= pending.sentAtMs + this.#limits.probeIntervalMs);
  }
}
