/**
 * Fences the brokers whose processes are gone. One with many partitions first leaves those of the busy topics, in a
 * small batch that the other brokers apply at once.
 *
 * Invariants:
 * 1. That batch changes only partitions that another in-sync replica can lead. The fencing decides all others.
 * 2. It increases their leader epochs. Otherwise Kafka's leaders would wait for the broker until it is fenced.
 * 3. The fencing follows after one head start, unless the registration has been replaced or fenced by then.
 */
import { must } from '../../base/assert.ts';
import { type MetadataRecord, NO_LEADER } from '../../metadata/records.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { rulesFor } from '../configs/replication-rules.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import type { TickOutcome } from '../outcome.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';
import { buildPartitionChange, goalOf } from '../partitions/partition-change.ts';
import { fenceCrashed } from './broker-fencing.ts';
import type { Crash } from './crash-detector.ts';

export class CrashFencing {
  readonly #context: ControllerContext;
  /** The fencings that wait for a head start, the next one first. */
  readonly #waiting: { readonly crash: Crash; readonly dueMs: number }[] = [];

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  get dueMs(): number {
    return Math.min(this.#context.crashes.dueMs, this.#waiting[0]?.dueMs ?? Number.POSITIVE_INFINITY);
  }

  /** After null, `dueMs` is in the future. */
  tick(decision: Decision): TickOutcome | null {
    const { crashes } = decision;
    const nowMs = decision.now.monotonicMs;
    for (let [next] = this.#waiting; next !== undefined && next.dueMs <= nowMs; [next] = this.#waiting) {
      this.#waiting.shift();
      const outcome = fenceCrashed(decision, next.crash);
      if (outcome !== null) return outcome;
    }
    const crash = crashes.dueMs <= nowMs ? crashes.takeCrash(nowMs) : null;
    if (crash === null) return null;
    const records = leaveBusyTopics(decision, crash.brokerId);
    if (records.length === 0) return fenceCrashed(decision, crash);
    this.#waiting.push({ crash, dueMs: nowMs + HEAD_START_MS });
    return { kind: 'records', records, reply: null };
  }
}

function leaveBusyTopics(context: ControllerContext, brokerId: number): readonly MetadataRecord[] {
  const { state, options, sickness, busyTopics } = context;
  const acceptable = new AcceptableReplicas(state, { brokerId, registration: null }, sickness.sidelinedIds);
  const builder = new BatchBuilder(options);
  for (const row of busyTopics.firstRowsOf(brokerId)) {
    if (acceptable.successorOf(row, () => false) === NO_LEADER) continue; // invariant 1
    const topic = must(state.topics.byNumber(state.partitions.topicNumberOf(row)), 'a live row has no topic');
    const partition = partitionAt(state, topic, row);
    const goal = { ...goalOf(partition, 'ONLINE'), isr: partition.isr.filter((id) => id !== brokerId) };
    const rules = { ...rulesFor(context, topic.name, acceptable.accepts), isDemoted: acceptable.isDemoted };
    const change = buildPartitionChange(partition, goal, rules);
    if (change !== null) builder.addChange({ ...change, leader: change.leader ?? partition.leader }); // invariant 2
  }
  return builder.take();
}
