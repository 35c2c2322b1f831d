/**
 * Carries out a node's orders for restores, one after the other.
 *
 * Invariants:
 * 1. A staged topic is on the disk as pending before its first folder is, and stays pending until it is settled.
 * 2. The kept files stay until the controller says that a client has checked the restored topic.
 */
import { messageOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type {
  KeptOrders,
  KeptTaskResult,
  StagedTopic,
  StageOrder,
} from '../../../schema/commands/reports/kept-reports.ts';
import type { StagedUse } from './discard-folders.ts';
import type { KeptCopies } from './kept-copies.ts';
import type { Manifest } from './kept-files.ts';
import type { JobRunner } from './kept-jobs.ts';

type TaskResult = Omit<KeptTaskResult, 'taskId'>;

const NO_RESULT: TaskResult = { error: null, logs: [], coordinators: null, staged: [] };
const LOOK_INTERVAL_MS = 1_000;

export interface RestoreParts {
  readonly dirs: readonly string[];
  readonly copies: KeptCopies;
  readonly jobs: JobRunner;
  /** Makes the present manifest of the topic durable. */
  save(topicId: Uuid): Promise<void>;
  /** Reads the coordinators' logs again, if they may say more about the topic. */
  refreshFacts(topicId: Uuid): Promise<void>;
  /** Removes the files that no manifest names any more. */
  sweep(): void;
  reportNow(): void;
  logError(during: string, thrown: unknown): void;
}

const GONE = 'it no longer keeps the topic';

export class RestoreTasks {
  readonly #parts: RestoreParts;
  /** The new topics whose settlement is queued. */
  readonly #settling = new Set<Uuid>();
  /** What the broker has done with the folders of each staged topic, as far as this process has seen. */
  readonly #uses = new WeakMap<StagedTopic, StagedUse>();
  #lookDueMs = 0;
  #queue: Promise<void> = Promise.resolve();

  constructor(parts: RestoreParts) {
    this.#parts = parts;
  }

  follow({ inspect, stage, settle, release, reservePercent }: KeptOrders): void {
    for (const { newTopicId, isCreated } of settle) this.settle(newTopicId, isCreated);
    for (const newTopicId of release) this.#release(newTopicId);
    for (const { taskId, topicId } of inspect) this.#begin(taskId, () => () => this.#inspect(topicId));
    for (const order of stage) {
      // The controller repeats the order.
      if (this.#parts.copies.get(order.topicId)?.staged?.isPending) continue;
      this.#begin(order.taskId, () => {
        const staged = { topicId: order.newTopicId, name: order.newName, isPending: true };
        this.#parts.copies.update(order.topicId, { staged, stagedLogs: order.logs });
        return () => this.#stage(order, reservePercent);
      });
    }
  }

  settle(newTopicId: Uuid, isCreated: boolean): void {
    const { copies, dirs, jobs, save, sweep, logError } = this.#parts;
    if (this.#settling.has(newTopicId)) return;
    this.#settling.add(newTopicId);
    const work = async (): Promise<void> => {
      const { topic, staged } = copies.all().find((each) => each.staged?.topicId === newTopicId) ?? {};
      if (topic === undefined || !staged?.isPending) return;
      if (!isCreated) await jobs.run('discardFolders', dirs, staged);
      const created = { staged: { ...staged, isPending: false } };
      copies.update(topic.topicId, isCreated ? created : { staged: null, stagedLogs: [] });
      await save(topic.topicId).finally(sweep);
    };
    this.#enqueue(() =>
      work()
        .catch((thrown: unknown) => logError('the end of a restore', thrown))
        .finally(() => this.#settling.delete(newTopicId)),
    );
  }

  /** Removes the staged folders that the broker has passed over for another directory. */
  tick(nowMs: number): void {
    const { copies, dirs, logError } = this.#parts;
    if (dirs.length < 2 || nowMs < this.#lookDueMs) return;
    const open = copies
      .all()
      .filter(({ staged, logs }) => staged !== null && logs.length > 0 && !this.#uses.get(staged)?.isSettled);
    if (open.length === 0) return;
    this.#lookDueMs = Number.POSITIVE_INFINITY;
    const work = async (): Promise<void> => {
      for (const { topic } of open) await this.#discardBypassed(topic.topicId);
    };
    this.#queue = this.#queue
      .then(work)
      .catch((thrown: unknown) => logError('the end of a restore', thrown))
      .finally(() => {
        this.#lookDueMs = nowMs + LOOK_INTERVAL_MS;
      });
  }

  async #discardBypassed(topicId: Uuid): Promise<void> {
    const { copies, dirs, jobs } = this.#parts;
    const manifest = copies.get(topicId);
    if (!manifest?.staged) return;
    const use = await jobs.run('discardBypassed', dirs, manifest, this.#uses.get(manifest.staged)?.bypassed ?? []);
    this.#uses.set(manifest.staged, use);
  }

  /** Invariant 2. The controller repeats the order. A follower may have passed over its folder, and copied the log. */
  #release(newTopicId: Uuid): void {
    const { copies, dirs, save, sweep, logError } = this.#parts;
    const { topic, staged, logs } = copies.all().find((each) => each.staged?.topicId === newTopicId) ?? {};
    if (topic === undefined || staged?.isPending !== false || logs?.length === 0) return;
    if (dirs.length > 1 && this.#uses.get(staged)?.isSettled !== true) return;
    copies.update(topic.topicId, { logs: [] });
    this.#enqueue(() =>
      save(topic.topicId)
        .catch((thrown: unknown) => logError('the end of a restore', thrown))
        .finally(sweep),
    );
  }

  /** `prepare` runs at once, and returns the work that waits for its turn. */
  #begin(taskId: number, prepare: () => () => Promise<TaskResult>): void {
    const finish = this.#parts.copies.beginTask(taskId);
    if (finish === null) return;
    const work = prepare();
    const asResult = (thrown: unknown): TaskResult => {
      this.#parts.logError('a restore', thrown);
      return { ...NO_RESULT, error: messageOf(thrown) };
    };
    this.#enqueue(() => work().catch(asResult).then(finish));
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).then(this.#parts.reportNow);
  }

  async #inspect(topicId: Uuid): Promise<TaskResult> {
    const { copies, jobs, refreshFacts } = this.#parts;
    await refreshFacts(topicId);
    const manifest = copies.get(topicId);
    if (manifest === undefined) throw new Error(GONE);
    const { stagedLogs } = manifest;
    const coordinators = await this.#withUndeletedOffsets(manifest);
    const { logs, error } = await jobs.run('inspectLogs', manifest);
    return { error: error ?? manifest.error, logs, coordinators, staged: stagedLogs };
  }

  async #withUndeletedOffsets({ topic, marks, coordinators }: Manifest): Promise<Manifest['coordinators']> {
    if (marks === null || coordinators === null) return coordinators;
    const { dirs, jobs, logError } = this.#parts;
    const { offsets, isInDoubt } = await jobs
      .run('findUndeletedOffsets', dirs, topic, marks)
      .catch((thrown: unknown) => {
        logError("the reading of groups' offsets", thrown);
        return { offsets: [], isInDoubt: true };
      });
    const all = [...coordinators.offsets, ...offsets];
    return { ...coordinators, offsets: all, ...(isInDoubt && { areOffsetsInDoubt: true }) };
  }

  async #stage(order: StageOrder, reservePercent: number): Promise<TaskResult> {
    const { copies, dirs, jobs, save } = this.#parts;
    await save(order.topicId); // invariant 1
    const manifest = copies.get(order.topicId);
    if (manifest === undefined) throw new Error(GONE);
    await jobs.run('stageFolders', { dirs, reservePercent }, manifest, order);
    return NO_RESULT;
  }
}
