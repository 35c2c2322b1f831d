/**
 * Which node keeps what of which deleted topic. This is soft state: the nodes send it to each new active controller.
 *
 * Invariants:
 * 1. No node is asked to keep a topic that exists.
 * 2. A topic that one node has purged is purged by all, also by one that was down.
 * 3. A report never replaces what a later report of the same node has said.
 * 4. If more topics are deleted than may be kept, the oldest go, from this table and from all nodes.
 */
import type { Random } from '../../../base/random.ts';
import { randomUuid, type Uuid } from '../../../base/uuid.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { KeptTopic } from '../../../schema/commands/kept-topics.ts';
import {
  type DeletedTopic,
  firstPage,
  type KeptCopy,
  type KeptOrders,
  type KeptReport,
  type StagedTopic,
} from '../../../schema/commands/reports/kept-reports.ts';
import type { Now } from '../../outcome.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';
import { areTooMany, canAllBeKept, keepMs } from './kept-limits.ts';
import type { RecentDeletions } from './recent-deletions.ts';

/** A node that has not reported for this many intervals is not waited for. */
const AWAITED_INTERVALS = 6;

export interface KeptEntry {
  readonly topic: DeletedTopic;
  /** By broker id. */
  readonly copies: Map<number, Omit<KeptCopy, 'topic'>>;
  isPurged: boolean;
}

interface Session {
  readonly id: Uuid;
  sequence: number;
  isComplete: boolean;
  reportedMs: number;
  /** The version of the table for which the node needed no order. */
  doneVersion: number;
}

/** CURRENT: the table has all that its node keeps. AWAITED: it soon will. SILENT: it is down, or has no such node. */
export type Standing = 'CURRENT' | 'AWAITED' | 'SILENT';

export class KeptTable {
  readonly #state: ReadonlyState;
  readonly #deletions: RecentDeletions;
  readonly #startedMs: number;
  readonly #entries = new Map<Uuid, KeptEntry>();
  readonly #sessions = new Map<number, Session>();
  /** The ids of staged topics, by broker id and by the id of the deleted topic. They outlive the entries. */
  readonly #pending = new Map<number, Map<Uuid, Uuid>>();
  #deletionsVersion = 0;
  #version = 0;
  #prunedMs = Number.NEGATIVE_INFINITY;
  #displacedUntilMs = 0;

  constructor(state: ReadonlyState, deletions: RecentDeletions, nowMs: number) {
    this.#state = state;
    this.#deletions = deletions;
    this.#startedMs = nowMs;
  }

  keptForMs(partitionCounts: readonly number[]): number {
    return this.hasNodes && canAllBeKept(this.#state, partitionCounts) ? keepMs(this.#state) : 0;
  }

  /** The topics that were deleted until then have had to make room for newer ones (invariant 4). */
  get displacedUntilMs(): number {
    return this.#displacedUntilMs;
  }

  /** Whether any node keeps deleted topics. */
  get hasNodes(): boolean {
    return this.#sessions.size > 0;
  }

  /** Returns the id of the node's session, and whether the report belongs to it and is its newest (invariant 3). */
  note(brokerId: number, report: KeptReport, now: Now, random: Random): { sessionId: Uuid; isCurrent: boolean } {
    this.#refresh(now);
    const session = this.#sessions.get(brokerId);
    if (session?.id !== report.sessionId) return { sessionId: this.#begin(brokerId, now, random), isCurrent: false };
    if (report.sequence <= session.sequence) return { sessionId: session.id, isCurrent: false };
    session.sequence = report.sequence;
    session.isComplete = report.isComplete;
    session.reportedMs = now.monotonicMs;
    for (const copy of report.copies) this.#noteCopy(brokerId, copy);
    return { sessionId: session.id, isCurrent: true };
  }

  ordersFor(brokerId: number, now: Now): Pick<KeptOrders, 'keep' | 'purge'> {
    const session = this.#sessions.get(brokerId);
    if (session?.isComplete !== true || session.doneVersion === this.#version) return { keep: [], purge: [] };
    const entries = this.entries(now);
    // A node also learns of a purged topic, so that it can pass the purge on to the next active controller.
    const unknown = entries.filter(({ copies }) => !copies.has(brokerId));
    const purged = entries.filter((entry) => entry.isPurged && hasFiles(entry.copies.get(brokerId)));
    if (unknown.length + purged.length === 0) session.doneVersion = this.#version;
    const keep = firstPage(unknown, ({ topic }) => topic).map(({ topic }) => topic);
    return { keep, purge: purged.map(({ topic }) => topic.topicId) };
  }

  /** The deleted topics whose time has not run out. */
  entries(now: Now): readonly KeptEntry[] {
    this.#refresh(now);
    const earliestMs = this.#earliestMs(now.wallMs);
    return [...this.#entries.values()].filter(
      ({ topic }) => topic.deletedMs > earliestMs && this.#state.topics.byId(topic.topicId) === undefined, // invariant 1
    );
  }

  /** Those of {@link entries} are among them, as far as a node has reported them. */
  names(): readonly string[] {
    return Array.from(this.#entries.values(), ({ topic }) => topic.name);
  }

  purge(entry: KeptEntry): void {
    entry.isPurged = true;
    this.#version++;
  }

  /** Whether a topic with this id exists, or is known to have existed. */
  wasCreated(topicId: Uuid): boolean {
    return this.#state.topics.byId(topicId) !== undefined || this.#deletions.has(topicId) || this.#entries.has(topicId);
  }

  /** The new topics whose folders this node has made, without knowing whether they were created. */
  pendingOn(brokerId: number): ReadonlySet<Uuid> {
    return new Set(this.#pending.get(brokerId)?.values());
  }

  sessionOf(brokerId: number): Uuid | null {
    return this.#sessions.get(brokerId)?.id ?? null;
  }

  /** Whether the node has sent all its news after that time. */
  hasReportedSince(brokerId: number, sinceMs: number): boolean {
    const session = this.#sessions.get(brokerId);
    return session?.isComplete === true && session.reportedMs > sinceMs;
  }

  standingOf(brokerId: number, nowMs: number): Standing {
    const session = this.#sessions.get(brokerId);
    const silentMs = nowMs - (session?.reportedMs ?? this.#startedMs);
    const isRecent = silentMs < AWAITED_INTERVALS * reportIntervalMs(this.#state.brokers);
    if (!this.#state.brokers.isActive(brokerId) || !isRecent) return 'SILENT';
    return session?.isComplete === true ? 'CURRENT' : 'AWAITED';
  }

  brokersWith(standing: Standing, nowMs: number): readonly number[] {
    const ids = this.#state.brokers.all().map(({ brokerId }) => brokerId);
    return ids.filter((brokerId) => this.standingOf(brokerId, nowMs) === standing).sort((a, b) => a - b);
  }

  /** The running brokers whose nodes may soon report files of this topic. */
  unfinished({ copies }: KeptEntry, nowMs: number): readonly number[] {
    const keeping = (brokerId: number): boolean => (copies.get(brokerId)?.state ?? 'KEEPING') === 'KEEPING';
    return [...this.brokersWith('AWAITED', nowMs), ...this.brokersWith('CURRENT', nowMs).filter(keeping)];
  }

  /** The existing topics that were restored from this one. */
  restoredFrom({ copies }: KeptEntry): readonly StagedTopic[] {
    const staged = [...copies.values()].flatMap((copy) => copy.staged ?? []);
    return staged.filter(({ topicId }) => this.#state.topics.byId(topicId) !== undefined);
  }

  describe(entry: KeptEntry): KeptTopic {
    const { name, topicId, deletedMs, partitions } = entry.topic;
    const copies = [...entry.copies].filter(([, copy]) => copy.partitions.length > 0);
    return {
      name,
      topicId,
      deletedMs,
      expiresMs: Math.min(deletedMs + keepMs(this.#state), Number.MAX_SAFE_INTEGER),
      partitions: partitions.length,
      keptPartitions: new Set(copies.flatMap(([, copy]) => copy.partitions)).size,
      bytes: copies.reduce((sum, [, { bytes }]) => sum + bytes, 0),
      brokerIds: copies.map(([brokerId]) => brokerId).sort((a, b) => a - b),
      isRestored: this.restoredFrom(entry).length > 0,
    };
  }

  #begin(brokerId: number, { monotonicMs }: Now, random: Random): Uuid {
    const id = randomUuid(random);
    this.#sessions.set(brokerId, { id, sequence: -1, isComplete: false, reportedMs: monotonicMs, doneVersion: -1 });
    this.#pending.delete(brokerId);
    for (const { copies } of this.#entries.values()) copies.delete(brokerId);
    return id;
  }

  #noteCopy(brokerId: number, { topic, ...copy }: KeptCopy): void {
    const entry = this.#entries.get(topic.topicId) ?? this.#add(topic);
    entry.copies.set(brokerId, copy);
    if (copy.state === 'PURGED') entry.isPurged = true; // invariant 2
    this.#version++;
    const pending = this.#pending.get(brokerId) ?? new Map<Uuid, Uuid>();
    if (copy.staged?.isPending) this.#pending.set(brokerId, pending.set(topic.topicId, copy.staged.topicId));
    else pending.delete(topic.topicId);
  }

  #add(topic: DeletedTopic): KeptEntry {
    const entry = { topic, copies: new Map(), isPurged: false };
    this.#entries.set(topic.topicId, entry);
    return entry;
  }

  /** Takes in the latest deletions, and forgets the entries whose time has run out. */
  #refresh({ monotonicMs, wallMs }: Now): void {
    if (this.#deletionsVersion !== this.#deletions.version) {
      this.#deletionsVersion = this.#deletions.version;
      this.#version++;
      // An entry without copies may be of a deletion that was rolled back.
      for (const topic of this.#deletions.all()) {
        const known = this.#entries.get(topic.topicId);
        if (known === undefined || (known.copies.size === 0 && !known.isPurged)) this.#add(topic);
      }
    }
    if (monotonicMs - this.#prunedMs < reportIntervalMs(this.#state.brokers)) return;
    this.#prunedMs = monotonicMs;
    this.#displaceOldest();
    const earliestMs = this.#earliestMs(wallMs);
    for (const [topicId, { topic }] of this.#entries) if (topic.deletedMs <= earliestMs) this.#entries.delete(topicId);
  }

  /** Invariant 4. Topics that were deleted at the same moment stay together. */
  #displaceOldest(): void {
    const topics = Array.from(this.#entries.values(), ({ topic }) => topic);
    let partitions = topics.reduce((sum, topic) => sum + topic.partitions.length, 0);
    if (!areTooMany(this.#state, topics.length, partitions)) return;
    for (const [gone, topic] of topics.sort((a, b) => a.deletedMs - b.deletedMs).entries()) {
      this.#displacedUntilMs = Math.max(this.#displacedUntilMs, topic.deletedMs - 1);
      if (!areTooMany(this.#state, topics.length - gone, partitions)) return;
      partitions -= topic.partitions.length;
    }
  }

  /** Only the topics that were deleted later are kept. */
  #earliestMs(wallMs: number): number {
    return Math.max(wallMs - keepMs(this.#state), this.#displacedUntilMs);
  }
}

/** Whether the node has files of the topic, or is about to. */
export function hasFiles(copy: Pick<KeptCopy, 'state'> | undefined): boolean {
  return copy?.state === 'KEEPING' || copy?.state === 'KEPT';
}
