/**
 * Keeps the files of deleted topics on a node, as the active controller orders, and removes them again.
 *
 * Invariants:
 * 1. The node frees space by itself, without a controller and without waiting for any other work on kept files.
 * 2. A file that no manifest names is removed, also if it was made while its topic was being released.
 * 3. The node reports and removes nothing before it has read its manifests.
 */
import { readdir, statfs } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { type DiskSize, reservePercentOf } from '../../../base/disk-reserve.ts';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { MAX_KEPT_TOPICS } from '../../../base/settings/kept-topics.ts';
import { firstNames } from '../../../base/text/sentences.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { DeletedTopic, KeptOrders, KeptReport } from '../../../schema/commands/reports/kept-reports.ts';
import { CoordinatorReading } from './coordinator-reading.ts';
import { KeptCopies } from './kept-copies.ts';
import { type KeptFile, keptFilesAmong, type Manifest, sweep } from './kept-files.ts';
import type { JobRunner } from './kept-jobs.ts';
import { topicsToRelease } from './kept-space.ts';
import { KeptThread } from './kept-thread.ts';
import { RestoreTasks } from './restore-tasks.ts';

const INTERVAL_MS = 500;
/** The broker needs some milliseconds to give up each folder, and links and flushes beside that would slow it down. */
const HEAD_START_MS = { perPartition: 5, max: 10_000 };
const MAX_LOGGED_NAMES = 10;

export interface KeeperOptions {
  readonly dirs: readonly string[];
  readonly log: Log;
  reportNow(): void;
  /** The rest is for tests. */
  wallMs?(): number;
  diskSize?(dir: string): Promise<DiskSize>;
}

interface Directory {
  readonly path: string;
  isBusy: boolean;
  needsSweep: boolean;
}

export class TopicKeeper {
  readonly #options: Required<KeeperOptions>;
  readonly #copies = new KeptCopies();
  readonly #dirs: readonly Directory[];
  /** Three, because the links must be made before Kafka removes its folders, however long the other work takes. */
  readonly #jobs: Readonly<Record<'keeping' | 'reading' | 'restoring', JobRunner>>;
  readonly #reading: CoordinatorReading;
  readonly #restores: RestoreTasks;
  /** Until a controller names it, nothing expires. */
  #keepMs = Number.POSITIVE_INFINITY;
  #displacedUntilMs = 0;
  #reservePercent = reservePercentOf(null) ?? 0;
  #onlineIds: readonly Uuid[] = [];
  #isLoaded = false;
  #isLinking = false;
  /** Since when topics have waited for their links; null: none does. */
  #waitingSinceMs: number | null = null;
  #isClosed = false;
  #dueMs = 0;
  #lastError: string | null = null;
  /** Resolves when the manifests have been read. */
  readonly loaded: Promise<void>;

  constructor(options: KeeperOptions) {
    this.#options = { wallMs: Date.now, diskSize, ...options };
    const { dirs, wallMs, reportNow } = this.#options;
    this.#dirs = dirs.map((path) => ({ path, isBusy: false, needsSweep: false }));
    this.#jobs = { keeping: new KeptThread(), reading: new KeptThread(), restoring: new KeptThread() };
    const logError = (during: string, thrown: unknown): void => this.#logError(during, thrown);
    const parts = { dirs, copies: this.#copies, logError };
    this.#reading = new CoordinatorReading({
      ...parts,
      jobs: this.#jobs.reading,
      wallMs,
      save: (ids) => this.#save(ids),
    });
    this.#restores = new RestoreTasks({
      ...{ ...parts, jobs: this.#jobs.restoring, reportNow },
      save: (topicId) => this.#save([topicId]),
      refreshFacts: (topicId) => this.#reading.refresh(topicId),
      sweep: () => this.#sweepSoon(),
    });
    this.loaded = this.#load();
  }

  /** undefined: invariant 3. */
  compose(): KeptReport | undefined {
    return this.#isLoaded ? this.#copies.compose() : undefined;
  }

  follow(report: KeptReport, orders: KeptOrders): void {
    if (!this.#copies.acknowledge(report, orders)) return;
    this.#keepMs = orders.keepMs;
    this.#displacedUntilMs = orders.displacedUntilMs;
    this.#onlineIds = orders.directoryIds;
    this.#reservePercent = orders.reservePercent;
    for (const topic of orders.keep) if (this.#copies.get(topic.topicId) === undefined) this.#copies.set(begun(topic));
    const purged = orders.purge.flatMap((topicId) => this.#copies.get(topicId) ?? []);
    this.#release(purged, 'PURGED', 'they were purged');
    this.#restores.follow(orders);
    if (this.#copies.hasNews || orders.sessionId !== report.sessionId) this.#options.reportNow();
  }

  /** `isWithKafka`: Kafka's controllers run the cluster, so nobody could restore a topic or would remove its files. */
  tick(nowMs: number, isWithKafka: boolean): void {
    if (!this.#isLoaded || nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + INTERVAL_MS;
    if (this.#copies.size > 0) {
      this.#expire(isWithKafka);
      void this.#link(nowMs);
      this.#reading.tick(nowMs);
    }
    for (const dir of this.#dirs) void this.#lookAfter(dir);
  }

  close(): void {
    this.#isClosed = true;
    for (const jobs of Object.values(this.#jobs)) jobs.close();
  }

  async #load(): Promise<void> {
    const { dirs } = this.#options;
    // The broker reports a directory that cannot be listed.
    const listings = await Promise.allSettled(dirs.map((dir) => readdir(dir)));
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
      for (const error of errors) this.#logError('the start', error);
      return true;
    } catch (thrown) {
      this.#logError('the start', thrown);
      return false;
    }
  }

  #expire(isWithKafka: boolean): void {
    const earliestMs = isWithKafka ? Number.POSITIVE_INFINITY : this.#options.wallMs() - this.#keepMs;
    const expired = this.#copies.all().filter(({ topic }) => topic.deletedMs <= earliestMs);
    this.#release(expired, 'NO_SPACE', isWithKafka ? 'Kafka runs the cluster' : 'their time has run out');
    const displaced = this.#copies.all().filter(({ topic }) => topic.deletedMs <= this.#displacedUntilMs);
    this.#release(displaced, 'NO_SPACE', `too many topics were deleted after them; see ${MAX_KEPT_TOPICS}`);
    for (const { topic, staged } of [...expired, ...displaced]) {
      if (isWithKafka && staged?.isPending) this.#restores.settle(staged.topicId, false);
      const manifest = this.#copies.get(topic.topicId);
      if (manifest !== undefined && !staged?.isPending) this.#copies.forget(manifest);
    }
  }

  #release(manifests: readonly Manifest[], state: 'NO_SPACE' | 'PURGED', reason: string): void {
    const kept = manifests.filter(isKept);
    if (kept.length === 0) return;
    for (const { topic } of kept) this.#copies.update(topic.topicId, { state, logs: [], coordinators: null });
    const withFiles = kept.filter(({ logs }) => logs.length > 0);
    if (withFiles.length > 0) this.#options.log('info', 'topics-released', { ...summaryOf(withFiles), reason });
    this.#sweepSoon();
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
      const kept = linked.flatMap(({ topicId, logs, error }) => {
        if (error !== null) this.#logError('the keeping of a topic', error);
        if (this.#copies.get(topicId)?.state === 'KEEPING')
          return this.#copies.update(topicId, { state: 'KEPT', logs, error }) ?? [];
        this.#sweepSoon(); // invariant 2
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

  async #save(topicIds: readonly Uuid[]): Promise<void> {
    const wanted = (): readonly Manifest[] =>
      topicIds.flatMap((id) => this.#copies.get(id) ?? []).filter(needsManifest);
    const manifests = wanted();
    try {
      if (manifests.length > 0) await this.#jobs.keeping.run('saveManifests', this.#options.dirs, manifests);
    } finally {
      if (wanted().length < manifests.length) this.#sweepSoon(); // invariant 2
    }
  }

  #sweepSoon(): void {
    for (const dir of this.#dirs) dir.needsSweep = true;
    for (const dir of this.#dirs) void this.#lookAfter(dir);
  }

  /** Invariant 1. */
  async #lookAfter(dir: Directory): Promise<void> {
    if (dir.isBusy || this.#isClosed || (this.#copies.size === 0 && !dir.needsSweep)) return;
    dir.isBusy = true;
    try {
      if (this.#copies.all().some(({ logs }) => logs.some((log) => log.dir === dir.path))) {
        const disk = await this.#options.diskSize(dir.path);
        const released = topicsToRelease(this.#copies.all(), dir.path, disk, this.#reservePercent);
        this.#release(released, 'NO_SPACE', `${dir.path} needs the space`);
      }
      while (dir.needsSweep) {
        dir.needsSweep = false;
        await sweep(dir.path, (file) => this.#isWanted(dir.path, file));
      }
    } catch (thrown) {
      dir.needsSweep = true;
      this.#logError('the removal of kept files', thrown);
    }
    dir.isBusy = false;
  }

  #isWanted(dir: string, { topicId, isManifest }: KeptFile): boolean {
    const manifest = this.#copies.get(topicId);
    if (manifest === undefined) return false;
    const hasLinks = manifest.state === 'KEEPING' || manifest.logs.some((log) => log.dir === dir);
    return hasLinks || (isManifest && dir === this.#options.dirs[0] && needsManifest(manifest));
  }

  #logError(during: string, thrown: unknown): void {
    const error = messageOf(thrown);
    if (error !== this.#lastError && !this.#isClosed) this.#options.log('warn', 'topic-not-kept', { during, error });
    this.#lastError = error;
  }
}

function begun(topic: DeletedTopic): Manifest {
  const nothing = { logs: [], error: null, coordinators: null, hasFinalFacts: false, staged: null, stagedLogs: [] };
  return { topic, state: 'KEEPING', ...nothing };
}

function isKept({ state }: Manifest): boolean {
  return state === 'KEEPING' || state === 'KEPT';
}

function needsManifest(manifest: Manifest): boolean {
  return isKept(manifest) || manifest.staged?.isPending === true;
}

function summaryOf(manifests: readonly Manifest[]): { count: number; topics: string; bytes: number } {
  const bytes = manifests.flatMap(({ logs }) => logs).reduce((sum, log) => sum + log.bytes, 0);
  const names = manifests.map(({ topic }) => topic.name);
  return { count: manifests.length, topics: firstNames(names, MAX_LOGGED_NAMES), bytes };
}

/** A disk that runs out of inodes counts as that full. Some file systems have no limit for them. */
async function diskSize(dir: string): Promise<DiskSize> {
  const { bavail, blocks, bsize, ffree, files } = await statfs(dir);
  const freeBlocks = files > 0 ? Math.min(bavail, (blocks * ffree) / files) : bavail;
  return { totalBytes: blocks * bsize, freeBytes: freeBlocks * bsize };
}
