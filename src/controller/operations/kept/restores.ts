/**
 * The restores in progress, and the nodes' tasks for them. This is soft state: a new active controller has the nodes
 * remove what they have staged, and the client's next command begins again.
 *
 * Invariants:
 * 1. A node is told that a topic will never be created only when no restore with that id is in progress.
 * 2. A name is released only when every node that was ordered to stage it has since reported that it has nothing
 *    staged, or its broker has been fenced for a while. A broker that starts again sets such folders aside by itself,
 *    because their topic id is unknown.
 */
import type { Uuid } from '../../../base/uuid.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { ConfigEntry } from '../../../schema/commands/commands.ts';
import type { GroupOffset } from '../../../schema/commands/kept-topics.ts';
import type { KeptOrders, KeptTaskResult, StageOrder } from '../../../schema/commands/reports/kept-reports.ts';
import type { Now, TickOutcome } from '../../outcome.ts';
import { type Reservation, release, reservations } from '../../topics/reserved-names.ts';
import type { KeptTable } from './kept-table.ts';
import type { PartitionPlan } from './restore-plan.ts';

/** A restore is given up when its client has not asked for this long. */
const IDLE_MS = 20_000;
/** A fenced broker may only be paused or cut off. It would then meet its staged folders without a restart. */
const FENCED_WAIT_MS = 20_000;
const CHECK_INTERVAL_MS = 500;
const NEVER = Number.POSITIVE_INFINITY;

/** The work of several nodes. */
interface NodeTask {
  readonly taskId: number;
  /** By broker id. */
  readonly results: Map<number, KeptTaskResult>;
}

/** The order for one node. It holds only while its broker keeps its registration, and the node its session. */
export interface NodeStaging {
  /** A broker that starts again sets the staged folders aside. */
  readonly brokerEpoch: number;
  /** A node forgets its tasks when a new session begins. */
  readonly sessionId: Uuid | null;
  readonly order: StageOrder;
}

/** What the restored topic will be. */
export interface TopicPlan {
  readonly configs: readonly ConfigEntry[];
  readonly partitions: readonly PartitionPlan[];
  /** The partitions whose first messages are older than the retention. */
  readonly expiring: readonly number[];
  readonly offsets: readonly GroupOffset[];
}

export interface Staging extends NodeTask, TopicPlan {
  readonly newTopicId: Uuid;
  readonly newName: string;
  /** By broker id. */
  readonly orders: ReadonlyMap<number, NodeStaging>;
  /** When a client last asked for this name. One that waits with another name does not keep the staging alive. */
  askedMs: number;
}

export interface Restore {
  readonly inspection: NodeTask;
  /** By broker id: why its node could not stage its logs. */
  readonly failures: Map<number, string>;
  staging: Staging | null;
  askedMs: number;
}

export class Restores {
  readonly #state: ReadonlyState;
  readonly #table: KeptTable;
  /** By the id of the deleted topic. */
  readonly #restores = new Map<Uuid, Restore>();
  /** The reservations without a restore: since when, and when a broker that may have folders was last unfenced. */
  readonly #abandoned = new Map<Uuid, { readonly sinceMs: number; unfencedMs: number }>();
  #lastTaskId = 0;
  #dueMs: number;

  constructor(state: ReadonlyState, table: KeptTable, nowMs: number) {
    this.#state = state;
    this.#table = table;
    this.#dueMs = reservations(state).length > 0 ? nowMs : NEVER;
  }

  get dueMs(): number {
    return this.#dueMs;
  }

  /** The restore of this topic, which begins with an inspection if there is none. */
  ask(topicId: Uuid, nowMs: number): Restore {
    const restore = this.#restores.get(topicId) ?? {
      inspection: this.newTask(),
      failures: new Map<number, string>(),
      staging: null,
      askedMs: nowMs,
    };
    restore.askedMs = nowMs;
    this.#restores.set(topicId, restore);
    this.#dueMs = Math.min(this.#dueMs, nowMs + CHECK_INTERVAL_MS);
    return restore;
  }

  newTask(): NodeTask {
    return { taskId: ++this.#lastTaskId, results: new Map() };
  }

  end(topicId: Uuid): void {
    this.#restores.delete(topicId);
  }

  noteResults(brokerId: number, results: readonly KeptTaskResult[]): void {
    for (const result of results)
      for (const { inspection, staging } of this.#restores.values())
        for (const task of [inspection, staging])
          if (task?.taskId === result.taskId) task.results.set(brokerId, result);
  }

  ordersFor(brokerId: number, now: Now): Pick<KeptOrders, 'inspect' | 'settle' | 'stage'> {
    const entries = this.#restores.size === 0 ? [] : this.#table.entries(now);
    const kept = entries.filter(({ copies }) => copies.get(brokerId)?.state === 'KEPT');
    const inspect = kept.flatMap(({ topic: { topicId } }) => {
      const task = this.#restores.get(topicId)?.inspection;
      return task === undefined || task.results.has(brokerId) ? [] : { taskId: task.taskId, topicId };
    });
    const stage = this.#stagings().flatMap(({ orders, results, newTopicId }) =>
      results.has(brokerId) || !this.isReserved(newTopicId) ? [] : (orders.get(brokerId)?.order ?? []),
    );
    const settle = [...this.#table.pendingOn(brokerId)]
      .filter((newTopicId) => !this.#isStaging(newTopicId)) // invariant 1
      .map((newTopicId) => ({ newTopicId, isCreated: this.#table.wasCreated(newTopicId) }));
    return { inspect, stage, settle };
  }

  /** False also if the record of the reservation could not be written. */
  isReserved(newTopicId: Uuid): boolean {
    return reservations(this.#state).some((each) => each.newTopicId === newTopicId);
  }

  /** Gives up the restores that nobody asks for, and releases their names. */
  tick({ monotonicMs: nowMs }: Now): TickOutcome | null {
    for (const [topicId, { askedMs, staging }] of this.#restores)
      if (nowMs - (staging?.askedMs ?? askedMs) > IDLE_MS) this.end(topicId);
    const reserved = reservations(this.#state);
    this.#dueMs = reserved.length + this.#restores.size > 0 ? nowMs + CHECK_INTERVAL_MS : NEVER;
    const free = reserved.filter((each) => !this.#isStaging(each.newTopicId) && this.#tryClear(each, nowMs));
    for (const { newTopicId } of free) this.#abandoned.delete(newTopicId);
    if (free.length === 0) return null;
    return { kind: 'records', records: free.map(({ newTopicId }) => release(newTopicId)), reply: null };
  }

  /** Notes how far the nodes are. Returns whether the name may be released (invariant 2). */
  #tryClear({ newTopicId, brokerIds }: Reservation, nowMs: number): boolean {
    const abandoned = this.#abandoned.get(newTopicId) ?? { sinceMs: nowMs, unfencedMs: nowMs };
    this.#abandoned.set(newTopicId, abandoned);
    const isClear = (brokerId: number): boolean =>
      this.#table.hasReportedSince(brokerId, abandoned.sinceMs) && !this.#table.pendingOn(brokerId).has(newTopicId);
    const unclear = brokerIds.filter((id) => !isClear(id)).flatMap((id) => this.#state.brokers.get(id) ?? []);
    if (unclear.some(({ fenced }) => !fenced)) abandoned.unfencedMs = nowMs;
    return unclear.length === 0 || nowMs - abandoned.unfencedMs > FENCED_WAIT_MS;
  }

  #stagings(): readonly Staging[] {
    return [...this.#restores.values()].flatMap(({ staging }) => staging ?? []);
  }

  #isStaging(newTopicId: Uuid): boolean {
    return this.#stagings().some((staging) => staging.newTopicId === newTopicId);
  }
}
