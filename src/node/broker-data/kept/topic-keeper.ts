/**
 * Keeps the files of deleted topics on a node, as the active controller orders, and removes them again.
 *
 * Invariants:
 * 1. A file that no manifest names is removed, also if it was made while its topic was being released.
 * 2. The node reports and removes nothing before it has read its manifests.
 * 3. A purge is reported as complete only when its manifest is on the disk, and the links are gone. So a node that
 *    starts again does not keep the topic a second time.
 * 4. The thread that makes the links runs before a topic is deleted. Without it, the node reports that it cannot keep
 *    topics, so that no deletion promises an undo.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { must } from '../../../base/assert.ts';
import { type DiskSize, reservePercentOf } from '../../../base/disk-reserve.ts';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { MAX_KEPT_TOPICS } from '../../../base/settings/kept-topics.ts';
import { firstNames } from '../../../base/text/sentences.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { isFullPage, type KeptOrders, type KeptReport } from '../../../schema/commands/reports/kept-reports.ts';
import { StoredAges } from '../stored-ages.ts';
import { BrokerCheckpoints } from './broker-checkpoints.ts';
import { CoordinatorReading } from './coordinator-reading.ts';
import { KeptCopies } from './kept-copies.ts';
import { diskSize, KeptDirectory } from './kept-directory.ts';
import { AGES_FILE, type KeptFile, keptFilesAmong, type LinkedLog, type Manifest } from './kept-files.ts';
import { hasOnlyCopiesIn, missingBytesOf, topicsToRelease } from './kept-space.ts';
import { KeptThread } from './kept-thread.ts';
import { RestoreTasks } from './restore-tasks.ts';

const INTERVAL_MS = 500;
const THREAD_RETRY_MS = 10_000;
/** The broker needs some milliseconds to give up each folder, and links and flushes beside that would slow it down. */
const HEAD_START_MS = { perPartition: 5, max: 10_000 };
const MAX_LOGGED_NAMES = 10;
const NEW_MANIFEST = { logs: [], error: null, coordinators: null, hasFinalFacts: false, staged: null, stagedLogs: [] };

export interface KeeperOptions {
  readonly dirs: readonly string[];
  readonly log: Log;
  reportNow(): void;
  /** The rest is for tests. */
  monotonicMs?(): number;
  diskSize?(dir: string): Promise<DiskSize>;
}

export class TopicKeeper {
  readonly #options: Required<KeeperOptions>;
  readonly #ages: StoredAges;
  readonly #copies: KeptCopies;
  readonly #checkpoints: BrokerCheckpoints;
  readonly #dirs: readonly KeptDirectory[];
  /** Three, because the links must be made before Kafka removes its folders, however long the other work takes. */
  readonly #jobs: Readonly<Record<'keeping' | 'reading' | 'restoring', KeptThread>>;
  readonly #reading: CoordinatorReading;
  readonly #restores: RestoreTasks;
  /** The purged topics whose manifests are not on the disk yet, with the error of the last attempt. */
  readonly #unsavedPurges = new Map<Uuid, string | null>();
  /** Until a controller names it, nothing expires. */
  #keepMs = Number.POSITIVE_INFINITY;
  #reservePercent = reservePercentOf(null) ?? 0;
  #onlineIds: readonly Uuid[] = [];
  #isLoaded = false;
  #isLinking = false;
  #isSaving = false;
  /** Since when topics have waited for their links; null: none does. */
  #waitingSinceMs: number | null = null;
  #isClosed = false;
  readonly #underWay = new Set<Promise<void>>();
  #dueMs = 0;
  #threadDueMs = 0;
  /** By the work during which it came. */
  readonly #lastErrors = new Map<string, string>();
  /** Resolves when the manifests have been read. */
  readonly loaded: Promise<void>;

  constructor(options: KeeperOptions) {
    this.#options = { monotonicMs: () => performance.now(), diskSize, ...options };
    const { dirs, monotonicMs, reportNow } = this.#options;
    const logError = (during: string, thrown: unknown): void => this.#logError(during, thrown);
    this.#ages = new StoredAges(join(must(dirs[0], 'a broker has a directory'), AGES_FILE), monotonicMs);
    this.#copies = new KeptCopies(this.#ages);
    this.#checkpoints = new BrokerCheckpoints(dirs.length);
    this.#dirs = dirs.map(
      (path) =>
        new KeptDirectory(path, {
          checkpoints: this.#checkpoints,
          diskSize: this.#options.diskSize,
          hasLinks: (dir) => this.#copies.all().some(({ logs }) => logs.some((log) => log.dir === dir)),
          onDiskSize: (dir, disk) => this.#freeSpace(dir, disk),
          isWanted: (dir, file) => this.#isClosed || this.#isWanted(dir, file),
          onSwept: () => this.#noteRemovals(),
          logError,
        }),
    );
    this.#jobs = { keeping: new KeptThread(), reading: new KeptThread(), restoring: new KeptThread() };
    const parts = { dirs, copies: this.#copies, logError };
    this.#reading = new CoordinatorReading({ ...parts, jobs: this.#jobs.reading, save: (ids) => this.#save(ids) });
    this.#restores = new RestoreTasks({
      ...parts,
      jobs: this.#jobs.restoring,
      reportNow,
      save: (topicId) => this.#save([topicId]),
      refreshFacts: (topicId) => this.#reading.refresh(topicId),
      sweep: () => this.#sweepSoon(),
    });
    this.loaded = this.#load();
  }

  /** undefined: invariant 2. */
  compose(): KeptReport | undefined {
    if (!this.#isLoaded) return undefined;
    const cannotKeep = this.#jobs.keeping.hasFailed || this.#dirs.some((dir) => dir.cannotKeep);
    return { ...this.#copies.compose(), ...(cannotKeep && { cannotKeep: true }) };
  }

  follow(report: KeptReport, orders: KeptOrders): void {
    if (!this.#copies.acknowledge(report, orders)) return;
    const nowMs = this.#options.monotonicMs();
    this.#keepMs = orders.keepMs;
    this.#onlineIds = orders.directoryIds;
    this.#reservePercent = orders.reservePercent;
    for (const topic of orders.keep.filter(({ topicId }) => this.#copies.get(topicId) === undefined))
      this.#copies.set({ ...NEW_MANIFEST, topic, state: 'KEEPING', marks: this.#checkpoints.marksAt(nowMs) });
    const isInSession = orders.sessionId === report.sessionId;
    if (isInSession && report.isComplete && !isFullPage(orders.keep)) this.#checkpoints.noteUpToDate(nowMs);
    this.#purge(orders.purge.flatMap((topicId) => this.#copies.get(topicId) ?? []));
    this.#forget(orders.forget, `their time has run out, or more than ${MAX_KEPT_TOPICS} were deleted after them`);
    this.#restores.follow(orders);
    if (this.#copies.hasNews || !isInSession) this.#options.reportNow();
  }

  /** `isWithKafka`: Kafka's controllers run the cluster, so nobody could restore a topic or would remove its files. */
  tick(nowMs: number, isWithKafka: boolean): void {
    if (!this.#isLoaded || this.#isClosed || nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + INTERVAL_MS;
    if (this.#keepMs > 0 && !isWithKafka) this.#prepareThread(nowMs);
    if (this.#copies.size > 0) {
      this.#expire(isWithKafka);
      this.#begin(this.#link(nowMs));
      this.#reading.tick(nowMs);
      this.#restores.tick(nowMs);
    }
    this.#begin(this.#saveState());
    for (const dir of this.#dirs) this.#begin(dir.tick(nowMs));
  }

  /** Resolves when nothing writes to the directories any more. That takes long if a disk hangs. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(Object.values(this.#jobs).map((jobs) => jobs.close()));
    while (this.#underWay.size > 0) await Promise.all(this.#underWay);
  }

  /** Whether the topic is known to be deleted. */
  isDeleted(topicId: string): boolean {
    return this.#copies.get(topicId as Uuid) !== undefined;
  }

  #begin(work: Promise<void>): void {
    const tracked: Promise<void> = work.finally(() => this.#underWay.delete(tracked));
    this.#underWay.add(tracked);
  }

  /** Invariant 4. */
  #prepareThread(nowMs: number): void {
    if (nowMs < this.#threadDueMs) return;
    this.#threadDueMs = nowMs + THREAD_RETRY_MS;
    try {
      this.#jobs.keeping.stay();
    } catch (thrown) {
      this.#logError('the start', thrown);
    }
  }

  async #load(): Promise<void> {
    const { dirs } = this.#options;
    // The broker reports a directory that cannot be listed.
    const listings = await Promise.allSettled(dirs.map((dir) => readdir(dir, { withFileTypes: true })));
    await this.#ages.load().catch((thrown: unknown) => this.#logError('the start', thrown));
    if (listings.some((each) => each.status === 'fulfilled' && keptFilesAmong(each.value).length > 0)) {
      while (!this.#isClosed && !(await this.#tryReadManifests())) await pause(INTERVAL_MS, undefined, { ref: false });
      this.#sweepSoon();
    }
    this.#isLoaded = true;
  }

  /** Fails only if the thread does. Without the manifests, every kept file would look unwanted. */
  async #tryReadManifests(): Promise<boolean> {
    try {
      const { manifests, errors } = await this.#jobs.keeping.run('loadManifests', this.#options.dirs);
      for (const manifest of manifests) this.#copies.set(manifest);
      for (const { topic, state } of manifests)
        if (state === 'PURGED') this.#copies.setRemoval(topic.topicId, { error: null });
      for (const error of errors) this.#logError('the start', error);
      return true;
    } catch (thrown) {
      this.#logError('the start', thrown);
      return false;
    }
  }

  /** The controller orders that too. But it may be down, or have forgotten the topic while this node was. */
  #expire(isWithKafka: boolean): void {
    const expired = this.#copies.all().filter((each) => isWithKafka || this.#copies.ageMsOf(each) >= this.#keepMs);
    for (const { staged } of isWithKafka ? expired : [])
      if (staged?.isPending) this.#restores.settle(staged.topicId, false);
    const topicIds = expired.map(({ topic }) => topic.topicId);
    this.#forget(topicIds, isWithKafka ? 'Kafka runs the cluster' : 'their time has run out');
  }

  #forget(topicIds: readonly Uuid[], reason: string): void {
    const manifests = topicIds.flatMap((topicId) => this.#copies.get(topicId) ?? []);
    this.#release(manifests.filter(isKept), 'NO_SPACE', reason);
    const settled = topicIds.filter((topicId) => !this.#copies.get(topicId)?.staged?.isPending);
    for (const topicId of settled) this.#copies.forget(topicId);
    if (settled.length > 0) this.#sweepSoon();
  }

  #purge(manifests: readonly Manifest[]): void {
    const fresh = manifests.filter(({ state }) => state !== 'PURGED');
    for (const { topic } of fresh) {
      this.#unsavedPurges.set(topic.topicId, null);
      this.#copies.setRemoval(topic.topicId, { error: null });
    }
    this.#release(fresh, 'PURGED', 'they were purged');
    if (fresh.length > 0) this.#begin(this.#saveState());
  }

  #freeSpace(dir: string, disk: DiskSize): boolean {
    const released = topicsToRelease(this.#copies.all(), dir, disk, this.#reservePercent);
    const { copies = [], logs = [] } = Object.groupBy(released, (one) =>
      hasOnlyCopiesIn(one, dir) ? 'copies' : 'logs',
    );
    if (copies.length > 0) this.#begin(this.#dropCopies(copies, dir));
    this.#release(logs, 'NO_SPACE', `${dir} needs the space`);
    return missingBytesOf(disk, this.#reservePercent) <= 0;
  }

  /** These topics were deleted during a move to `dir`. */
  async #dropCopies(manifests: readonly Manifest[], dir: string): Promise<void> {
    for (const { topic, logs } of manifests)
      this.#copies.update(topic.topicId, { logs: logs.filter((log) => log.dir !== dir) });
    const topicIds = manifests.map(({ topic }) => topic.topicId);
    await this.#save(topicIds).catch((thrown: unknown) => this.#logError('the dropping of unfinished copies', thrown));
    this.#sweepSoon();
  }

  #release(manifests: readonly Manifest[], state: 'NO_SPACE' | 'PURGED', reason: string): void {
    if (manifests.length === 0) return;
    const released = { state, logs: [], marks: null, coordinators: null };
    for (const { topic } of manifests) this.#copies.update(topic.topicId, released);
    const withFiles = manifests.filter(({ logs }) => logs.length > 0);
    if (withFiles.length > 0) this.#options.log('info', 'topics-released', { ...summaryOf(withFiles), reason });
    this.#sweepSoon();
  }

  /** Invariant 3. */
  #noteRemovals(): void {
    if (this.#isLinking || !this.#dirs.every(({ isSwept }) => isSwept)) return;
    for (const topicId of this.#copies.removing) {
      const errors = [this.#unsavedPurges.get(topicId), ...this.#dirs.map((dir) => dir.errorOf(topicId))];
      const error = errors.find((each) => typeof each === 'string') ?? null;
      this.#copies.setRemoval(topicId, error === null && !this.#unsavedPurges.has(topicId) ? null : { error });
    }
    if (this.#copies.hasNews) this.#options.reportNow();
  }

  /** Saves the new purges, and the ages. */
  async #saveState(): Promise<void> {
    if (this.#isSaving) return;
    this.#isSaving = true;
    const topicIds = [...this.#unsavedPurges.keys()];
    try {
      await this.#save(topicIds);
      for (const topicId of topicIds) this.#unsavedPurges.delete(topicId);
      await this.#ages.save((topicId) => this.#copies.get(topicId as Uuid) !== undefined);
    } catch (thrown) {
      for (const id of topicIds) if (this.#unsavedPurges.has(id)) this.#unsavedPurges.set(id, messageOf(thrown));
      this.#logError('the saving of purges and ages', thrown);
    }
    this.#isSaving = false;
    if (this.#copies.removing.length > 0) this.#noteRemovals();
  }

  async #link(nowMs: number): Promise<void> {
    const topics = this.#copies.all().flatMap(({ state, topic }) => (state === 'KEEPING' ? topic : []));
    this.#waitingSinceMs = topics.length === 0 ? null : (this.#waitingSinceMs ?? nowMs);
    const partitions = topics.reduce((sum, topic) => sum + topic.partitions.length, 0);
    const headStartMs = Math.min(HEAD_START_MS.max, partitions * HEAD_START_MS.perPartition);
    // A head start of less than one interval is not worth the wait.
    if (this.#isLinking || this.#waitingSinceMs === null || nowMs + INTERVAL_MS - this.#waitingSinceMs < headStartMs)
      return;
    this.#isLinking = true;
    try {
      const linked = await this.#jobs.keeping.run('linkFolders', this.#options.dirs, topics, this.#onlineIds);
      const kept = linked.flatMap(({ topicId, logs: links, error }) => {
        if (error !== null) this.#logError('the keeping of a topic', error);
        const logs = links.map((log) => this.#withStatedStart(topicId, log));
        if (this.#copies.get(topicId)?.state === 'KEEPING')
          return this.#copies.update(topicId, { state: 'KEPT', logs, error }) ?? [];
        this.#sweepSoon(); // invariant 1
        return [];
      });
      const withFiles = kept.filter(({ logs }) => logs.length > 0);
      if (withFiles.length > 0) this.#options.log('info', 'topics-kept', summaryOf(withFiles));
      await this.#save(kept.map(({ topic }) => topic.topicId));
      if (kept.length > 0) this.#options.reportNow();
    } catch (thrown) {
      this.#logError('the keeping of a topic', thrown);
    }
    this.#isLinking = false;
  }

  #withStatedStart(topicId: Uuid, log: LinkedLog): LinkedLog {
    const statedStart = this.#checkpoints.startOf(topicId, log.partition);
    return statedStart === undefined ? log : { ...log, statedStart };
  }

  async #save(topicIds: readonly Uuid[]): Promise<void> {
    const wanted = (): readonly Manifest[] =>
      topicIds.flatMap((id) => this.#copies.get(id) ?? []).filter(needsManifest);
    const manifests = wanted();
    try {
      if (manifests.length > 0) await this.#jobs.keeping.run('saveManifests', this.#options.dirs, manifests);
    } finally {
      const isOutdated = ({ topic, logs }: Manifest): boolean => this.#copies.get(topic.topicId)?.logs !== logs;
      if (wanted().length < manifests.length || manifests.some(isOutdated)) this.#sweepSoon(); // invariant 1
    }
  }

  #sweepSoon(): void {
    for (const dir of this.#dirs) this.#begin(dir.sweepSoon());
  }

  #isWanted(dir: string, { topicId, isManifest }: KeptFile): boolean {
    const manifest = this.#copies.get(topicId);
    if (manifest === undefined) return false;
    const hasLinks = manifest.state === 'KEEPING' || manifest.logs.some((log) => log.dir === dir);
    return hasLinks || (isManifest && dir === this.#options.dirs[0] && needsManifest(manifest));
  }

  #logError(during: string, thrown: unknown): void {
    const error = messageOf(thrown);
    const isNew = error !== this.#lastErrors.get(during);
    if (isNew && !this.#isClosed) this.#options.log('warn', 'topic-not-kept', { during, error });
    this.#lastErrors.set(during, error);
  }
}

function isKept({ state }: Manifest): boolean {
  return state === 'KEEPING' || state === 'KEPT';
}

function needsManifest({ state, staged }: Manifest): boolean {
  return state !== 'NO_SPACE' || staged?.isPending === true;
}

function summaryOf(manifests: readonly Manifest[]): { count: number; topics: string; bytes: number } {
  const bytes = manifests.flatMap(({ logs }) => logs).reduce((sum, log) => sum + log.bytes, 0);
  const names = manifests.map(({ topic }) => topic.name);
  return { count: manifests.length, topics: firstNames(names, MAX_LOGGED_NAMES), bytes };
}
