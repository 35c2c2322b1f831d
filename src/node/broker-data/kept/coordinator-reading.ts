/**
 * Decides when a node reads the coordinators' logs for a deleted topic: soon after the deletion, because compaction
 * removes the old offsets, later for the ends of long transactions, and once more for each restore.
 */
import type { Uuid } from '../../../base/uuid.ts';
import { MARKS_VALID_MS } from './broker-checkpoints.ts';
import { factsAfter } from './coordinator-facts.ts';
import type { KeptCopies } from './kept-copies.ts';
import type { Manifest, Marks } from './kept-files.ts';
import type { JobRunner } from './kept-jobs.ts';

/**
 * The ages at which a topic is read. The coordinators have written their tombstones by the first, and a transaction
 * with the default timeout has ended by the second. By the last, so has one with the highest timeout that Kafka allows
 * by default.
 */
const READS_MS = { first: 5_000, final: 75_000, last: 16 * 60_000 };
/** The marks of a deletion can be a minute older than the moment at which they were safe. */
const RIVALS_WITHIN_MS = MARKS_VALID_MS + 60_000;
/** The topics that are due within this time are read together. A read that has failed is repeated after it. */
const PAUSE_MS = 3_000;

export interface ReadingParts {
  readonly dirs: readonly string[];
  readonly copies: KeptCopies;
  readonly jobs: JobRunner;
  save(topicIds: readonly Uuid[]): Promise<void>;
  logError(during: string, thrown: unknown): void;
}

type Marked = Manifest & { readonly marks: Marks };

export class CoordinatorReading {
  readonly #parts: ReadingParts;
  /** The topics that this process has read at the last of {@link READS_MS}. */
  readonly #finished = new WeakSet<Manifest['topic']>();
  #notBeforeMs = 0;
  /** Each read begins where the one before has ended. */
  #queue: Promise<void> = Promise.resolve();

  constructor(parts: ReadingParts) {
    this.#parts = parts;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#notBeforeMs) return;
    const due = this.#parts.copies.all().filter((manifest) => this.#isDue(manifest));
    if (due.length === 0) return;
    this.#notBeforeMs = Number.POSITIVE_INFINITY;
    void this.#enqueue(due.map(({ topic }) => topic.topicId)).then(() => {
      this.#notBeforeMs = nowMs + PAUSE_MS;
    });
  }

  /** For a restore. It waits until the coordinators have had the time for their tombstones. Never rejects. */
  async refresh(topicId: Uuid): Promise<void> {
    const manifest = this.#parts.copies.get(topicId);
    if (!canBeRead(manifest)) return;
    const waitMs = manifest.coordinators === null ? READS_MS.first - this.#parts.copies.ageMsOf(manifest) : 0;
    if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs).unref());
    await this.#enqueue([topicId]);
  }

  #isDue(manifest: Manifest): boolean {
    if (!canBeRead(manifest) || this.#finished.has(manifest.topic)) return false;
    const next = manifest.coordinators === null ? 'first' : manifest.hasFinalFacts ? 'last' : 'final';
    const ageMs = this.#parts.copies.ageMsOf(manifest);
    // After a restart, or after failed reads, the way back is long. The next restore takes it, if there is one.
    return ageMs >= READS_MS[next] && ageMs < 2 * READS_MS.last;
  }

  #enqueue(topicIds: readonly Uuid[]): Promise<void> {
    const logError = (thrown: unknown): void =>
      this.#parts.logError("the reading of groups' offsets and transactions", thrown);
    this.#queue = this.#queue.then(() => this.#read(topicIds)).catch(logError);
    return this.#queue;
  }

  async #read(topicIds: readonly Uuid[]): Promise<void> {
    const { copies, dirs, jobs, save } = this.#parts;
    const due = topicIds.map((topicId) => copies.get(topicId)).filter(canBeRead);
    const agesMs = due.map((manifest) => copies.ageMsOf(manifest));
    const searches = due.map(({ topic, marks, hasFinalFacts }) => ({
      name: topic.name,
      marks,
      isForEnds: hasFinalFacts,
    }));
    const results = await jobs.run('readCoordinators', dirs, searches);
    const byName = new Map<string, Uuid[]>(due.map(({ topic }) => [topic.name, []]));
    for (const { topic } of copies.all()) byName.get(topic.name)?.push(topic.topicId);
    for (const [at, manifest] of due.entries()) {
      const [{ topic, marks }, found, ageMs = 0] = [manifest, results[at], agesMs[at]];
      if (found === undefined || !canBeRead(copies.get(topic.topicId))) continue;
      const rivals = (byName.get(topic.name) ?? [])
        .flatMap((topicId) => (topicId === topic.topicId ? [] : (copies.get(topicId) ?? [])))
        .filter((rival) => copies.ageMsOf(rival) < ageMs + RIVALS_WITHIN_MS);
      const hasFinalFacts = manifest.hasFinalFacts || ageMs >= READS_MS.final;
      copies.update(topic.topicId, {
        coordinators: factsAfter(manifest, rivals, found),
        hasFinalFacts,
        marks: hasFinalFacts ? { ...marks, transactions: Array.from(found.ends, (end) => end ?? 0) } : marks,
      });
      if (ageMs >= READS_MS.last) this.#finished.add(topic);
    }
    await save(due.map(({ topic }) => topic.topicId));
  }
}

function canBeRead(manifest: Manifest | undefined): manifest is Marked {
  return manifest?.state === 'KEPT' && manifest.marks !== null;
}
