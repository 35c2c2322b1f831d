/**
 * A node's manifests in memory, and which of them the active controller has yet to hear of.
 *
 * Invariants:
 * 1. A change stays in the reports until the controller has replied to one that has it.
 * 2. Only the reply to the newest report is followed. So no report is overtaken by an order that it does not show.
 */
import { type Uuid, ZERO_UUID } from '../../../base/uuid.ts';
import {
  firstPage,
  type KeptCopy,
  type KeptOrders,
  type KeptReport,
  type KeptTaskResult,
} from '../../../schema/commands/reports/kept-reports.ts';
import type { StoredAges } from '../stored-ages.ts';
import type { Manifest } from './kept-files.ts';

/** How far the removal of a purged topic's files has got; null: it is complete. */
export type Removal = { readonly error: string | null } | null;

interface Sent {
  readonly manifests: readonly Manifest[];
  readonly results: readonly KeptTaskResult[];
  readonly forgotten: readonly Uuid[];
}

export class KeptCopies {
  readonly #ages: StoredAges;
  readonly #manifests = new Map<Uuid, Manifest>();
  readonly #unsent = new Set<Manifest>();
  readonly #forgotten = new Set<Uuid>();
  readonly #removals = new Map<Uuid, NonNullable<Removal>>();
  /** The tasks of this session, by id. null: it is running, or its result has arrived. */
  #tasks = new Map<number, KeptTaskResult | null>();
  #sessionId = ZERO_UUID;
  #sequence = 0;
  #sent: Sent | null = null;

  constructor(ages: StoredAges) {
    this.#ages = ages;
  }

  get size(): number {
    return this.#manifests.size;
  }

  get hasNews(): boolean {
    return this.#unsent.size > 0;
  }

  all(): readonly Manifest[] {
    return [...this.#manifests.values()];
  }

  get(topicId: Uuid): Manifest | undefined {
    return this.#manifests.get(topicId);
  }

  ageMsOf({ topic }: Manifest): number {
    return this.#ages.ageMsOf(topic.topicId);
  }

  /** The purged topics whose files may still be there. */
  get removing(): readonly Uuid[] {
    return [...this.#removals.keys()];
  }

  setRemoval(topicId: Uuid, removal: Removal): void {
    const manifest = this.#manifests.get(topicId);
    if (manifest === undefined || this.#removals.get(topicId)?.error === removal?.error) return;
    if (removal === null) this.#removals.delete(topicId);
    else this.#removals.set(topicId, removal);
    // Only a new object stays unsent when the report with the old one gets its reply.
    const changed = { ...manifest };
    this.#unsent.delete(manifest);
    this.#unsent.add(changed);
    this.#manifests.set(topicId, changed);
  }

  set(manifest: Manifest): void {
    this.ageMsOf(manifest);
    this.#forgotten.delete(manifest.topic.topicId);
    const before = this.#manifests.get(manifest.topic.topicId);
    const isUnsent = before !== undefined && this.#unsent.delete(before);
    this.#manifests.set(manifest.topic.topicId, manifest);
    const isSame =
      before?.state === manifest.state && before.logs === manifest.logs && before.staged === manifest.staged;
    if (isUnsent || !isSame) this.#unsent.add(manifest);
  }

  /** Changes the manifest as it is now, and returns it; null: the topic is forgotten. */
  update(topicId: Uuid, change: Partial<Manifest>): Manifest | null {
    const before = this.#manifests.get(topicId);
    if (before === undefined) return null;
    const manifest = { ...before, ...change };
    this.set(manifest);
    return manifest;
  }

  forget(topicId: Uuid): void {
    const manifest = this.#manifests.get(topicId);
    if (manifest !== undefined) this.#unsent.delete(manifest);
    this.#manifests.delete(topicId);
    this.#removals.delete(topicId);
    this.#forgotten.add(topicId);
  }

  /** Returns the function that takes the task's result; null: the task has begun before. */
  beginTask(taskId: number): ((result: Omit<KeptTaskResult, 'taskId'>) => void) | null {
    const tasks = this.#tasks;
    if (tasks.has(taskId)) return null;
    tasks.set(taskId, null);
    return (result) => void tasks.set(taskId, { taskId, ...result });
  }

  compose(): KeptReport {
    const manifests = firstPage(this.#unsent, ({ topic }) => topic);
    const isComplete = manifests.length === this.#unsent.size;
    // The controller must know what is staged before it hears that the task is done.
    const results = isComplete ? [...this.#tasks.values()].flatMap((result) => result ?? []) : [];
    const forgotten = [...this.#forgotten];
    this.#sent = { manifests, results, forgotten };
    const copies = manifests.map((manifest) => this.#copyOf(manifest));
    return { sessionId: this.#sessionId, sequence: ++this.#sequence, copies, isComplete, results, forgotten };
  }

  /** Takes the reply to a report. Returns whether its orders are to be followed (invariant 2). */
  acknowledge(report: KeptReport, { sessionId }: KeptOrders): boolean {
    if (report.sequence !== this.#sequence) return false;
    if (sessionId !== this.#sessionId) {
      this.#sessionId = sessionId;
      this.#tasks = new Map();
      for (const manifest of this.#manifests.values()) this.#unsent.add(manifest);
      return true;
    }
    for (const manifest of this.#sent?.manifests ?? []) this.#unsent.delete(manifest); // invariant 1
    for (const topicId of this.#sent?.forgotten ?? []) this.#forgotten.delete(topicId);
    for (const { taskId } of this.#sent?.results ?? []) this.#tasks.set(taskId, null);
    return true;
  }

  #copyOf(manifest: Manifest): KeptCopy {
    const { topic, state, logs, staged } = manifest;
    const removal = this.#removals.get(topic.topicId);
    return {
      topic,
      state,
      partitions: [...new Set(logs.map(({ partition }) => partition))],
      directories: [...new Set(logs.map(({ dir }) => dir))],
      bytes: logs.reduce((sum, { bytes }) => sum + bytes, 0),
      staged,
      ageMs: this.ageMsOf(manifest),
      ...(removal && { isRemoving: true }),
      ...(removal?.error && { removalError: removal.error }),
    };
  }
}
