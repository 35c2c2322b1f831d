/**
 * Gives brokers that have returned their leaderships back, without waiting for the regular balancing.
 *
 * Invariants:
 * 1. A restarted broker that still copies logs gets none, unless it is promoted.
 * 2. The partitions of each kind of coordinator return in a round of their own, after the others. A new JVM is slow at
 *    whatever it does for the first time, and a transaction would wait for all of that at once.
 * 3. A new active controller finishes the rounds that its predecessor has begun. If automatic balancing is off, it may
 *    not return a leadership by itself. So there is only one round then.
 */

import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '../../metadata/partitions/transaction-log.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { CopyingBrokers } from '../brokers/copying-brokers.ts';
import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { SWEEP_PAUSE_MS, Sweep } from './sweep.ts';
import { preferredRule } from './sweep-rules.ts';
import { NEVER, type Task } from './task.ts';

/** Invariant 2. */
const LATER_TOPICS = [TRANSACTIONS_TOPIC, OFFSETS_TOPIC];
/** After a round that has moved a leadership. */
const ROUND_GAP_MS = 3_000;

export class LeaderReturn implements Task {
  readonly #context: ControllerContext;
  readonly #sweep: Sweep;
  #copying = new CopyingBrokers();
  /** When the search that has begun goes on; NEVER: there is none. */
  #stepMs = NEVER;
  /** The numbers of the topics that wait for a later round of this search. */
  #later: readonly number[] = [];
  #hasRoundMoved = false;

  constructor(context: ControllerContext, nowMs: number) {
    const rule = preferredRule(context, (brokerId, atMs, row) => this.#mayLead(brokerId, atMs, row));
    this.#context = context;
    this.#sweep = new Sweep(rule, NEVER, NEVER);
    // The previous controller may have been waiting for these.
    const { brokers, partitions } = context.state;
    const betweenRounds = awaitingLaterRounds(context.state);
    for (const { brokerId } of brokers.active()) {
      const leadsNothing = partitions.leadsOf(brokerId) === 0 && partitions.inIsrOf(brokerId) > 0;
      if (leadsNothing || betweenRounds.has(brokerId)) context.returns.noteArrival(brokerId, nowMs);
    }
  }

  get dueMs(): number {
    return this.#stepMs === NEVER ? this.#context.returns.dueMs : this.#stepMs;
  }

  tick(decision: Decision): TickOutcome | null {
    const nowMs = decision.now.monotonicMs;
    if (this.#stepMs === NEVER) {
      decision.returns.beginSearch(nowMs);
      this.#copying = new CopyingBrokers();
      const laterTopics = decision.options.autoLeaderRebalance ? LATER_TOPICS : []; // invariant 3
      this.#later = laterTopics.flatMap((name) => decision.state.topics.byName(name)?.number ?? []);
    }
    if (!this.#copying.tryFinish(decision)) {
      this.#stepMs = nowMs + SWEEP_PAUSE_MS;
      return null;
    }
    const outcome = this.#sweep.tick(decision);
    this.#hasRoundMoved ||= outcome !== null;
    this.#stepMs = this.#sweep.dueMs === NEVER ? this.#endRound(nowMs) : this.#sweep.dueMs;
    return outcome;
  }

  /** Returns when the next round begins. */
  #endRound(nowMs: number): number {
    const gapMs = this.#hasRoundMoved ? ROUND_GAP_MS : SWEEP_PAUSE_MS;
    this.#hasRoundMoved = false;
    if (this.#later.length === 0) return NEVER;
    this.#later = this.#later.slice(1);
    return nowMs + gapMs;
  }

  #mayLead(brokerId: number, nowMs: number, row: number): boolean {
    const { returns, sessions, state } = this.#context;
    if (this.#later.includes(state.partitions.topicNumberOf(row))) return false; // invariant 2
    if (this.#copying.has(brokerId) && !returns.isPromoted(brokerId)) return false; // invariant 1
    return returns.isReady(brokerId, nowMs) && sessions.get(brokerId)?.heard === true;
  }
}

/** Invariant 3: the brokers that are preferred and in sync for a partition of coordinators, but do not lead it. */
function awaitingLaterRounds({ partitions, topics }: ReadonlyState): ReadonlySet<number> {
  const brokerIds = new Set<number>();
  for (const topic of LATER_TOPICS.flatMap((name) => topics.byName(name) ?? [])) {
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const row = topic.rowOf(partition);
      const preferred = partitions.replicaAt(row, 0);
      if (partitions.leaderOf(row) !== preferred && partitions.isrOf(row).includes(preferred)) brokerIds.add(preferred);
    }
  }
  return brokerIds;
}
