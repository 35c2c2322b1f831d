import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { ONE_UUID, TWO_UUID, type Uuid } from '../../../../src/base/uuid.ts';
import { DIRECTORY_UNASSIGNED } from '../../../../src/metadata/partitions/directory-table.ts';
import { countKeptTopics, manifestPath, removeKeptFiles } from '../../../../src/node/broker-data/kept/kept-files.ts';
import { KeptThread } from '../../../../src/node/broker-data/kept/kept-thread.ts';
import { loadManifests } from '../../../../src/node/broker-data/kept/manifests.ts';
import { TopicKeeper } from '../../../../src/node/broker-data/kept/topic-keeper.ts';
import type {
  KeptCopy,
  KeptOrders,
  KeptReport,
  KeptTaskResult,
} from '../../../../src/schema/commands/reports/kept-reports.ts';
import { until } from '../../../e2e/until.ts';
import { batchAt, deleted, GIVEN_UP, NEW_ID, newDirectory, OLD_ID, writeFolder } from './broker-folders.ts';

const GIB = 2 ** 30;
const KEEP_MS = 3_600_000;
const NO_ORDERS: KeptOrders = {
  ...{ sessionId: ONE_UUID, keepMs: KEEP_MS, displacedUntilMs: 0, reservePercent: 10, directoryIds: [] },
  ...{ keep: [], purge: [], forget: [], release: [], inspect: [], stage: [], settle: [] },
};
const LOG = { partition: 0, directoryId: DIRECTORY_UNASSIGNED, startOffset: 0, endOffset: 40, isInSync: true };
const STAGE = {
  ...{ taskId: 1, topicId: OLD_ID, newTopicId: NEW_ID, newName: 'back' },
  logs: [{ ...LOG, markerEpoch: 5, committedProducerIds: [] }],
};

/** A keeper with its real threads, and what a controller has heard from it. */
class Node {
  readonly heard = new Map<Uuid, KeptCopy>();
  readonly events: string[] = [];
  readonly keeper: TopicKeeper;
  /** On the monotonic clock for the ages. */
  ageClockMs = 0;
  freeBytes = 50 * GIB;
  fullDir: string | null = null;
  isWithKafka = false;
  readonly results: KeptTaskResult[] = [];
  #nowMs = 0;

  constructor(...dirs: readonly string[]) {
    this.keeper = new TopicKeeper({
      ...{ dirs, reportNow: () => {}, monotonicMs: () => this.ageClockMs },
      log: (_level, event) => void this.events.push(event),
      diskSize: async (dir) => ({ totalBytes: 100 * GIB, freeBytes: dir === this.fullDir ? 0 : this.freeBytes }),
    });
    onTestFinished(() => this.keeper.close());
  }

  report(orders: Partial<KeptOrders> = {}): KeptReport {
    const report = must(this.keeper.compose(), 'it has read its manifests');
    for (const copy of report.copies) this.heard.set(copy.topic.topicId, copy);
    this.results.push(...report.results);
    this.keeper.follow(report, { ...NO_ORDERS, ...orders });
    return report;
  }

  async runUntil(isDone: () => boolean, what: string, orders: Partial<KeptOrders> | null = {}): Promise<void> {
    await this.keeper.loaded;
    const step = (): boolean => {
      if (orders !== null) this.report(orders);
      this.#nowMs += 1_000;
      this.keeper.tick(this.#nowMs, this.isWithKafka);
      return isDone();
    };
    await until(step, what);
  }
}

async function nodeWithOrders(): Promise<{ dir: string; node: Node }> {
  const dir = newDirectory();
  writeFolder(dir, `orders-0${GIVEN_UP}-delete`);
  const node = new Node(dir);
  const isKept = (): boolean =>
    node.heard.get(OLD_ID)?.state === 'KEPT' && existsSync(join(dir, `quorate-kept.${OLD_ID}.info`));
  await node.runUntil(isKept, 'the topic to be kept', { keep: [deleted('orders')] });
  return { dir, node };
}

test('a node that starts again reports what it keeps, and removes links without a manifest', async () => {
  const { dir, node } = await nodeWithOrders();
  node.keeper.close();
  writeFileSync(join(dir, `quorate-kept.${NEW_ID}.0.00000000000000000000.log`), 'half kept');
  const next = new Node(dir);
  expect(next.keeper.compose()).toBeUndefined();
  await next.runUntil(() => countKeptTopics([dir]) === 1, 'the link to be removed');
  expect(next.heard.get(OLD_ID)).toEqual(node.heard.get(OLD_ID));
});

test('a node whose thread fails at the start removes nothing, and tries again', async () => {
  const { dir, node } = await nodeWithOrders();
  node.keeper.close();
  const run = vi.spyOn(KeptThread.prototype, 'run').mockRejectedValueOnce(new Error('no more threads'));
  onTestFinished(() => run.mockRestore());
  const next = new Node(dir);
  await next.keeper.loaded;
  expect(next.events).toEqual(['topic-not-kept']);
  expect(next.report().copies).toMatchObject([{ state: 'KEPT', partitions: [0], directories: [dir] }]);
});

/** The threads that are started from now on. */
function newThreads(): readonly Worker[] {
  const threads: Worker[] = [];
  const note = (thread: Worker): number => threads.push(thread);
  process.on('worker', note);
  onTestFinished(() => void process.off('worker', note));
  return threads;
}

test('the thread that keeps a topic runs before the deletion', async () => {
  const threads = newThreads();
  const dir = newDirectory();
  const node = new Node(dir);
  await node.runUntil(() => threads.length > 0, 'the thread');
  writeFolder(dir, `orders-0${GIVEN_UP}-delete`);
  await node.runUntil(() => node.heard.get(OLD_ID)?.state === 'KEPT', 'the links', { keep: [deleted('orders')] });
  expect(threads).toHaveLength(1);
});

test('a thread that is told to stay does not end when it has no work', async () => {
  const threads = newThreads();
  const jobs = new KeptThread();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers();
    return jobs.close();
  });
  jobs.stay();
  await jobs.run('loadManifests', []);
  vi.advanceTimersByTime(60_000);
  await jobs.run('loadManifests', []);
  expect(threads).toHaveLength(1);
});

test('a node reports that it cannot keep topics until it has a thread again', async () => {
  const threads = newThreads();
  const node = new Node(newDirectory());
  await node.runUntil(() => threads.length > 0, 'the thread');
  threads[0]?.emit('error', new Error('no memory'));
  expect(node.report().cannotKeep).toBe(true);
  await node.runUntil(() => threads.length === 2, 'another thread');
  expect(node.report().cannotKeep).toBeUndefined();
});

test('the broker gets a head start of at most ten seconds when many partitions are deleted', async () => {
  const dir = newDirectory();
  writeFolder(dir, `orders-0${GIVEN_UP}-delete`);
  const node = new Node(dir);
  const { partitions, ...topic } = deleted('orders');
  const keep = [{ ...topic, partitions: Array.from({ length: 5_000 }, () => partitions).flat() }];
  await node.keeper.loaded;
  node.report({ keep });
  const started = vi.spyOn(KeptThread.prototype, 'run');
  onTestFinished(() => started.mockRestore());
  for (const nowMs of [0, 9_000]) node.keeper.tick(nowMs, false);
  expect(started).not.toHaveBeenCalled();
  node.keeper.tick(10_000, false);
  expect(started.mock.calls.map(([name]) => name)).toEqual(['linkFolders']);
});

test('the oldest topic goes first when a disk nears its reserve, also without a controller', async () => {
  const { dir, node } = await nodeWithOrders();
  writeFolder(dir, `newer-0${GIVEN_UP}-delete`, { topicId: NEW_ID });
  const keep = [deleted('newer', NEW_ID, 101)];
  await node.runUntil(() => node.heard.get(NEW_ID)?.state === 'KEPT', 'the second topic', { keep });
  // The disk has the space again as soon as the node has decided.
  Object.defineProperty(node, 'freeBytes', { get: () => 20 * GIB - (node.events.includes('topics-released') ? 0 : 1) });
  await node.runUntil(() => countKeptTopics([dir]) === 1, 'a topic to go', null);
  node.report();
  expect([OLD_ID, NEW_ID].map((topicId) => node.heard.get(topicId)?.state)).toEqual(['NO_SPACE', 'KEPT']);
});

test.for([
  { full: 'target', source: [0, 10, 20], copy: [0], state: 'KEPT' },
  { full: 'source', source: [0, 10, 20], copy: [0], state: 'NO_SPACE' },
  // Records were deleted during the move, so the log has fewer bytes than its copy.
  { full: 'source', source: [20], copy: [0, 10], state: 'NO_SPACE' },
] as const)('a topic that was deleted during a move is $state when the $full fills', async (given) => {
  const dirs = { source: newDirectory(), target: newDirectory() };
  const segmentsOf = (offsets: readonly number[]) => ({ segments: [offsets.map((offset) => batchAt(offset))] });
  writeFolder(dirs.source, `orders-0${GIVEN_UP}-delete`, segmentsOf(given.source));
  writeFolder(dirs.target, `orders-0${GIVEN_UP}-delete`, segmentsOf(given.copy));
  const node = new Node(dirs.source, dirs.target);
  const keep = [deleted('orders')];
  await node.runUntil(() => node.heard.get(OLD_ID)?.directories?.length === 2, 'both logs', { keep });
  node.fullDir = dirs[given.full];
  await node.runUntil(() => countKeptTopics([dirs[given.full]]) === 0, 'the space');
  node.report();
  const directories = given.state === 'KEPT' ? [dirs.source] : [];
  expect(node.heard.get(OLD_ID)).toMatchObject({ state: given.state, directories });
  if (given.state === 'KEPT') expect(loadManifests([dirs.source]).manifests[0]?.logs).toHaveLength(1);
});

test.for(['its time runs out', 'it is purged', 'newer ones displace it', 'Kafka runs the cluster'])(
  'no file of a topic stays when %s',
  async (why) => {
    const { dir, node } = await nodeWithOrders();
    if (why === 'its time runs out') node.ageClockMs = KEEP_MS;
    node.isWithKafka = why === 'Kafka runs the cluster';
    await node.runUntil(() => countKeptTopics([dir]) === 0, 'the files to go', {
      purge: why === 'it is purged' ? [OLD_ID] : [],
      forget: why === 'newer ones displace it' ? [OLD_ID] : [],
    });
    const left = [`orders-0${GIVEN_UP}-delete`, ...(why === 'it is purged' ? [`quorate-kept.${OLD_ID}.info`] : [])];
    await node.runUntil(() => readdirSync(dir).join() === left.join(), 'the other files to go');
  },
);

test.for([true, false])(
  'a staged topic is pending after a crash, until it is settled as created: %s',
  async (isCreated) => {
    const { dir, node } = await nodeWithOrders();
    await node.runUntil(() => node.results.length > 0, 'the folder to be staged', { stage: [STAGE] });
    node.keeper.close();
    const next = new Node(dir);
    await next.runUntil(() => next.heard.has(OLD_ID), 'a report');
    expect(next.heard.get(OLD_ID)?.staged).toEqual({ topicId: NEW_ID, name: 'back', isPending: true });

    const settle = [{ newTopicId: NEW_ID, isCreated }];
    await next.runUntil(() => next.heard.get(OLD_ID)?.staged?.isPending !== true, 'the settlement', { settle });
    expect(existsSync(join(dir, 'back-0'))).toBe(isCreated);
    expect([next.heard.get(OLD_ID)?.partitions, countKeptTopics([dir])]).toEqual([[0], 1]);
    if (isCreated) await next.runUntil(() => countKeptTopics([dir]) === 0, 'the links to go', { release: [NEW_ID] });
  },
);

test('a change is sent until its report has a reply, and an order in an overtaken reply is ignored', async () => {
  const { node } = await nodeWithOrders();
  node.report({ sessionId: TWO_UUID });
  const [lost, newest] = [must(node.keeper.compose(), 'loaded'), must(node.keeper.compose(), 'loaded')];
  node.keeper.follow(lost, { ...NO_ORDERS, sessionId: TWO_UUID, purge: [OLD_ID] });
  expect(newest.copies).toMatchObject([{ state: 'KEPT' }]);
  node.keeper.follow(newest, { ...NO_ORDERS, sessionId: TWO_UUID });
  expect(node.keeper.compose()?.copies).toEqual([]);
});

test('a jump of the wall clock removes nothing, and the age of a topic outlives a restart', async () => {
  const { dir, node } = await nodeWithOrders();
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 8 * KEEP_MS, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  node.ageClockMs = KEEP_MS - 1;
  await node.runUntil(() => existsSync(join(dir, 'quorate-kept.ages')), 'the ages to be saved');
  node.keeper.close();
  const next = new Node(dir);
  await next.runUntil(() => next.heard.has(OLD_ID), 'a report');
  expect(next.heard.get(OLD_ID)).toMatchObject({ state: 'KEPT', ageMs: KEEP_MS - 1 });
});

test('a purge lasts, although the broker still has its folder when the node starts again', async () => {
  const { dir, node } = await nodeWithOrders();
  const isPurged = (copy?: KeptCopy): boolean => copy?.state === 'PURGED' && copy.isRemoving === undefined;
  await node.runUntil(() => isPurged(node.heard.get(OLD_ID)), 'the purge', { purge: [OLD_ID] });
  expect(countKeptTopics([dir])).toBe(0);
  node.keeper.close();
  const next = new Node(dir);
  await next.runUntil(() => isPurged(next.heard.get(OLD_ID)), 'a report', { keep: [deleted('orders')] });
  expect(countKeptTopics([dir])).toBe(0);
});

test('a live topic that is named like a kept file stops neither a purge nor a hand-back', async () => {
  const { dir, node } = await nodeWithOrders();
  const live = writeFolder(dir, `quorate-kept.${NEW_ID}.info-0`);
  await node.runUntil(() => countKeptTopics([dir]) === 0, 'the purge', { purge: [OLD_ID] });
  expect([removeKeptFiles([dir]), existsSync(live), node.events.includes('topic-not-kept')]).toEqual([[], true, false]);
});

test('a purge that cannot be saved is reported with its error, and its files go all the same', async () => {
  const { dir, node } = await nodeWithOrders();
  mkdirSync(`${manifestPath(dir, OLD_ID)}.new`);
  await node.runUntil(() => node.heard.get(OLD_ID)?.removalError !== undefined, 'the error', { purge: [OLD_ID] });
  expect(node.heard.get(OLD_ID)).toMatchObject({ isRemoving: true, removalError: expect.stringContaining('EISDIR') });
  expect(countKeptTopics([dir])).toBe(0);
});

test.for(['damaged', 'foreign'])('a %s manifest is not reported', async (how) => {
  const { dir, node } = await nodeWithOrders();
  await node.runUntil(() => !existsSync(`${manifestPath(dir, OLD_ID)}.new`), 'the manifest');
  node.keeper.close();
  const path = manifestPath(dir, OLD_ID);
  if (how === 'foreign') renameSync(path, manifestPath(dir, NEW_ID));
  else writeFileSync(path, readFileSync(path, 'latin1').replace('orders', 'ordens'), 'latin1');
  const next = new Node(dir);
  await next.keeper.loaded;
  expect([next.report().copies, next.events]).toEqual([[], ['topic-not-kept']]);
});

test.for([
  [OLD_ID, 35],
  [NEW_ID, 0],
] as const)(
  "the start of a log is that of the broker's checkpoint, if that was about the same topic: %j",
  async ([id, start]) => {
    const dir = newDirectory();
    const current = writeFolder(dir, 'orders-0', { topicId: id, startOffset: 35 });
    writeFileSync(join(dir, 'log-start-offset-checkpoint'), '0\n1\norders 0 35\n');
    const node = new Node(dir);
    node.freeBytes = 0;
    await node.runUntil(() => node.keeper.compose()?.cannotKeep === true, 'a look at the directory', null);
    node.freeBytes = 50 * GIB;
    writeFileSync(join(dir, 'log-start-offset-checkpoint'), '0\n0\n');
    renameSync(current, join(dir, 'other-0'));
    writeFolder(dir, `orders-0${GIVEN_UP}-delete`, { startOffset: 35 });
    await node.runUntil(() => node.heard.get(OLD_ID)?.state === 'KEPT', 'the links', { keep: [deleted('orders')] });
    await node.runUntil(() => node.results.length > 0, 'the inspection', { inspect: [{ taskId: 1, topicId: OLD_ID }] });
    expect(node.results).toMatchObject([{ logs: [{ startOffset: start, latestStartOffset: 35 }] }]);
  },
);
