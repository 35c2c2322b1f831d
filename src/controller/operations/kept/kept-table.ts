/**
 * Which node keeps what of which deleted topic. This is soft state: the nodes send it to each new active controller.
 *
 * Invariants:
 * 1. No node is asked to keep a topic that exists.
 * 2. A topic that one node has purged is purged by all, also by one that was down.
 * 3. A report never replaces what a later report of the same node has said.
 * 4. If more topics are deleted than may be kept, the first ones in the log go, from this table and from all nodes.
 * 5. No wall clock decides. This controller and each node count the age of a deletion on their monotonic clocks, from
 *    when they learned of it. None of these ages is too high, so the highest one counts.
 */

import type { Random } from '../../../base/random.ts';
import { randomUuid, type Uuid } from '../../../base/uuid.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { Topic } from '../../../metadata/topics.ts';
import type { KeptTopic } from '../../../schema/commands/kept-topics.ts';
import {
  compareDeletions,
  type DeletedTopic,
  firstPage,
  type KeptCopy,
  type KeptOrders,
  type KeptReport,
  type StagedTopic,
} from '../../../schema/commands/reports/kept-reports.ts';
import { restoreLimits } from '../../losses/restore-limits.ts';
import type { Now } from '../../outcome.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';
import { areTooMany, canAllBeKept, keepMs } from './kept-limits.ts';
import { type RecentDeletions, wasTiered } from './recent-deletions.ts';

/** A node that has not reported for this many intervals is not waited for. */
const AWAITED_INTERVALS = 6;

export interface KeptEntry {
  readonly topic: DeletedTopic;
  /** By broker id. */
  readonly copies: Map<number, Omit<KeptCopy, 'topic'>>;
  /** The topic was deleted no later than this, on this controller's monotonic clock (invariant 5). */
  deletedByMs: number;
  isPurged: boolean;
  /** Its time has run out, or it has had to make room. The entry stays until the nodes have forgotten it. */
  isOver: boolean;
  /** The restored topic that a client has found complete, and the brokers whose nodes ran at that time. */
  checked: { readonly topicId: Uuid; readonly brokerIds: readonly number[] } | null;
}

type TableOrders = Pick<KeptOrders, 'keep' | 'purge' | 'forget' | 'release'>;

interface Session {
  readonly id: Uuid;
  sequence: number;
  isComplete: boolean;
  reportedMs: number;
  cannotKeep: boolean;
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

  constructor(state: ReadonlyState, deletions: RecentDeletions, nowMs: number) {
    this.#state = state;
    this.#deletions = deletions;
    this.#startedMs = nowMs;
  }

  /** Each partition needs a replica in sync whose node runs, and has not said that it can keep nothing. */
  keptForMs(topics: readonly Topic[], nowMs: number): number {
    const { brokers, partitions } = this.#state;
    const sizes = topics.map(({ partitionCount }) => partitionCount);
    if (this.#sessions.size === 0 || !canAllBeKept(this.#state, sizes)) return 0;
    const canKeep = (brokerId: number): boolean =>
      this.standingOf(brokerId, nowMs) !== 'SILENT' && this.#sessions.get(brokerId)?.cannotKeep !== true;
    const able = new Set(brokers.all().flatMap(({ brokerId }) => (canKeep(brokerId) ? brokerId : [])));
    if (able.size === brokers.all().length) return keepMs(this.#state);
    for (const topic of topics)
      for (let at = 0; at < topic.partitionCount; at++)
        if (!partitions.isrOf(topic.rowOf(at)).some((brokerId) => able.has(brokerId))) return 0;
    return keepMs(this.#state);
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
    session.cannotKeep = report.cannotKeep === true;
    for (const topicId of report.forgotten) this.#entries.get(topicId)?.copies.delete(brokerId);
    if (report.forgotten.length > 0) this.#version++;
    for (const copy of report.copies) this.#noteCopy(brokerId, copy, now.monotonicMs);
    return { sessionId: session.id, isCurrent: true };
  }

  ordersFor(brokerId: number, now: Now): TableOrders {
    const session = this.#sessions.get(brokerId);
    if (session?.isComplete !== true || session.doneVersion === this.#version)
      return { keep: [], purge: [], forget: [], release: [] };
    const entries = this.entries(now);
    const idsOf = (some: readonly KeptEntry[]): readonly Uuid[] => some.map(({ topic }) => topic.topicId);
    // A node also learns of a purged topic, so that it can pass the purge on to the next active controller.
    const unknown = entries.filter(({ copies }) => !copies.has(brokerId));
    const keep = firstPage(unknown, ({ topic }) => topic).map(({ topic }) => topic);
    const purge = idsOf(
      entries.filter(({ isPurged, copies }) => isPurged && (copies.get(brokerId)?.state ?? 'PURGED') !== 'PURGED'),
    );
    const forget = idsOf([...this.#entries.values()].filter(({ isOver, copies }) => isOver && copies.has(brokerId)));
    const release = entries.flatMap(({ checked, copies }) =>
      checked?.brokerIds.includes(brokerId) && sharesFilesWith(copies.get(brokerId), checked.topicId)
        ? checked.topicId
        : [],
    );
    if (keep.length + purge.length + forget.length + release.length === 0) session.doneVersion = this.#version;
    return { keep, purge, forget, release };
  }

  /** The deleted topics whose time has not run out. */
  entries(now: Now): readonly KeptEntry[] {
    this.#refresh(now);
    const earliestMs = now.monotonicMs - keepMs(this.#state);
    const isGone = ({ topic }: KeptEntry): boolean => this.#state.topics.byId(topic.topicId) === undefined; // invariant 1
    return [...this.#entries.values()].filter((each) => !each.isOver && each.deletedByMs > earliestMs && isGone(each));
  }

  /** Those of {@link entries} and of the topics restored from them, as far as a node has reported them. */
  names(): readonly string[] {
    return [...this.#entries.values()]
      .flatMap((entry) => [entry.topic, ...this.restoredFrom(entry)])
      .map(({ name }) => name);
  }

  purge(entry: KeptEntry): void {
    entry.isPurged = true;
    this.#version++;
  }

  /** Lets the running nodes give up the files from which this topic was restored. Returns those that have them. */
  noteChecked(entry: KeptEntry, topicId: Uuid, nowMs: number): readonly number[] {
    const brokerIds = this.brokersWith('CURRENT', nowMs);
    entry.checked = { topicId, brokerIds };
    this.#version++;
    return brokerIds.filter((brokerId) => sharesFilesWith(entry.copies.get(brokerId), topicId));
  }

  /** Whether another topic has had the name of this one since its deletion. */
  isNameReused({ topic }: KeptEntry): boolean {
    const isLater = (other: DeletedTopic): boolean =>
      other !== topic && other.name === topic.name && compareDeletions(other, topic) >= 0;
    const exists = this.#state.topics.byName(topic.name) !== undefined;
    return exists || [...this.#entries.values()].some((other) => isLater(other.topic));
  }

  bytesByBroker(): ReadonlyMap<number, number> {
    const sums = new Map(Array.from(this.#sessions.keys(), (brokerId) => [brokerId, 0]));
    for (const { copies } of this.#entries.values())
      for (const [brokerId, { bytes }] of copies) sums.set(brokerId, (sums.get(brokerId) ?? 0) + bytes);
    return sums;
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

  /** Whether a topic was restored from this one, even if that has been deleted too. */
  wasRestored({ copies }: KeptEntry): boolean {
    return [...copies.values()].some(({ staged }) => staged && (!staged.isPending || this.wasCreated(staged.topicId)));
  }

  uncheckedRestores(now: Now): number {
    return this.entries(now).filter((entry) => this.#uncheckedFrom(entry) !== undefined).length;
  }

  keptSizes(now: Now): readonly number[] {
    return this.entries(now).flatMap(({ copies }) => {
      const withFiles = [...copies.values()].filter(({ partitions }) => partitions.length > 0);
      return withFiles.length === 0 ? [] : withFiles.reduce((sum, { bytes }) => sum + bytes, 0);
    });
  }

  describe(entry: KeptEntry, { monotonicMs, wallMs }: Now): KeptTopic {
    const { name, topicId, deletedMs, partitions } = entry.topic;
    const copies = [...entry.copies].filter(([, copy]) => copy.partitions.length > 0);
    const directories = copies.flatMap(([brokerId, copy]) =>
      (copy.directories ?? []).map((path) => ({ brokerId, path })),
    );
    const leftMs = entry.deletedByMs + keepMs(this.#state) - monotonicMs;
    const unchecked = this.#uncheckedFrom(entry);
    const notKept = restoreLimits(this.#state, wasTiered(entry.topic) ? [name] : []);
    return {
      name,
      topicId,
      deletedMs,
      expiresMs: Math.min(Math.max(0, Math.round(wallMs + leftMs)), Number.MAX_SAFE_INTEGER),
      partitions: partitions.length,
      keptPartitions: new Set(copies.flatMap(([, copy]) => copy.partitions)).size,
      bytes: copies.reduce((sum, [, { bytes }]) => sum + bytes, 0),
      brokerIds: copies.map(([brokerId]) => brokerId).sort((a, b) => a - b),
      ...(directories.length > 0 && { directories }),
      isRestored: this.restoredFrom(entry).length > 0,
      ...(unchecked !== undefined && { uncheckedAs: unchecked.name }),
      ...(notKept.length > 0 && { notKept }),
    };
  }

  /** A node that was down during the check still has its files. So one node that has given them up proves the check. */
  #uncheckedFrom(entry: KeptEntry): StagedTopic | undefined {
    if (entry.isPurged) return undefined;
    return this.restoredFrom(entry).find(({ topicId }) => {
      const sources = [...entry.copies.values()].filter((copy) => hasFiles(copy) && copy.staged?.topicId === topicId);
      return sources.length > 0 && sources.every((copy) => sharesFilesWith(copy, topicId));
    });
  }

  #begin(brokerId: number, { monotonicMs }: Now, random: Random): Uuid {
    const id = randomUuid(random);
    const unheard = { sequence: -1, isComplete: false, cannotKeep: false, doneVersion: -1 };
    this.#sessions.set(brokerId, { id, reportedMs: monotonicMs, ...unheard });
    this.#pending.delete(brokerId);
    for (const { copies } of this.#entries.values()) copies.delete(brokerId);
    return id;
  }

  #noteCopy(brokerId: number, { topic, ...copy }: KeptCopy, nowMs: number): void {
    const entry = this.#entries.get(topic.topicId) ?? this.#add(topic, nowMs);
    entry.deletedByMs = Math.min(entry.deletedByMs, nowMs - (copy.ageMs ?? 0)); // invariant 5
    entry.copies.set(brokerId, copy);
    if (copy.state === 'PURGED') entry.isPurged = true; // invariant 2
    this.#version++;
    const pending = this.#pending.get(brokerId) ?? new Map<Uuid, Uuid>();
    if (copy.staged?.isPending) this.#pending.set(brokerId, pending.set(topic.topicId, copy.staged.topicId));
    else pending.delete(topic.topicId);
  }

  #add(topic: DeletedTopic, deletedByMs: number): KeptEntry {
    const entry = { topic, copies: new Map(), deletedByMs, isPurged: false, isOver: false, checked: null };
    this.#entries.set(topic.topicId, entry);
    return entry;
  }

  /** Takes in the latest deletions, and ends the entries whose time has run out. */
  #refresh({ monotonicMs: nowMs }: Now): void {
    if (this.#deletionsVersion !== this.#deletions.version) {
      // An entry without copies may be of a deletion that was rolled back.
      for (const { topic, appliedMs } of this.#deletions.since(this.#deletionsVersion)) {
        const known = this.#entries.get(topic.topicId);
        if (known === undefined || (known.copies.size === 0 && !known.isPurged)) this.#add(topic, appliedMs);
      }
      this.#deletionsVersion = this.#deletions.version;
      this.#version++;
    }
    if (nowMs - this.#prunedMs < reportIntervalMs(this.#state.brokers)) return;
    this.#prunedMs = nowMs;
    const earliestMs = nowMs - keepMs(this.#state);
    for (const entry of this.#entries.values()) if (entry.deletedByMs <= earliestMs) this.#end(entry);
    this.#displaceOldest();
    // A node that is down, or of release 0.6.0, forgets the topic by itself.
    const mustHear = ([brokerId, { ageMs }]: [number, Pick<KeptCopy, 'ageMs'>]): boolean =>
      ageMs !== undefined && this.standingOf(brokerId, nowMs) !== 'SILENT';
    for (const [topicId, { isOver, copies }] of this.#entries)
      if (isOver && ![...copies].some(mustHear)) this.#entries.delete(topicId);
  }

  /** Invariant 4. */
  #displaceOldest(): void {
    const entries = [...this.#entries.values()].filter(({ isOver }) => !isOver);
    let partitions = entries.reduce((sum, { topic }) => sum + topic.partitions.length, 0);
    if (!areTooMany(this.#state, entries.length, partitions)) return;
    for (const [gone, entry] of entries.sort((a, b) => compareDeletions(a.topic, b.topic)).entries()) {
      if (!areTooMany(this.#state, entries.length - gone, partitions)) return;
      this.#end(entry);
      partitions -= entry.topic.partitions.length;
    }
  }

  #end(entry: KeptEntry): void {
    if (!entry.isOver) this.#version++;
    entry.isOver = true;
  }
}

/** Whether the node still keeps the files from which it has made the folders of this topic. */
export function sharesFilesWith(copy: Omit<KeptCopy, 'topic'> | undefined, topicId: Uuid): boolean {
  return copy?.staged?.topicId === topicId && copy.partitions.length > 0;
}

/** Whether the node has files of the topic, or is about to. */
export function hasFiles(copy: Pick<KeptCopy, 'state'> | undefined): boolean {
  return copy?.state === 'KEEPING' || copy?.state === 'KEPT';
}
