/** A node's part of keeping and restoring: it reports its copies, and follows the reply to its newest report. */
import { type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import { factsAfter } from '../../../src/node/broker-data/kept/coordinator-facts.ts';
import type { Found } from '../../../src/node/broker-data/kept/read-coordinators.ts';
import type {
  CopyState,
  DeletedTopic,
  KeptCopy,
  KeptLog,
  KeptOrders,
  KeptTaskResult,
  SettleOrder,
  StagedLog,
  StagedTopic,
  StageOrder,
} from '../../../src/schema/commands/reports/kept-reports.ts';
import { between, chance } from '../world/random-streams.ts';
import { Broker, type Folder } from './broker.ts';
import type { KeptWorld } from './kept-world.ts';
import type { Log } from './log.ts';
import { COORDINATORS } from './plan.ts';

const REPORT_MS = 700;
/** A node reads the transactions that were not complete this long before the deletion. */
const LOOK_BACK_MS = 1_000;
const NO_RESULT = { error: null, logs: [], coordinators: null, staged: [] } as const;

/** It outlives the node's process, unless the node has needed the space. */
export interface Copy {
  readonly topic: DeletedTopic;
  state: CopyState;
  folders: readonly Folder[];
  staged: StagedTopic | null;
  stagedLogs: readonly StagedLog[];
}

/** What a node forgets when its process ends. */
interface Process {
  sessionId: Uuid;
  sequence: number;
  reportedMs: number;
  /** By topic id: the copy as the controller knows it. */
  readonly sent: Map<Uuid, string>;
  /** The tasks of this session, by id. null: it is running, or the controller has got its result. */
  tasks: Map<number, KeptTaskResult | null>;
}

export class Node {
  readonly broker: Broker;
  readonly copies = new Map<Uuid, Copy>();
  /** Its broker does not fetch from leaders. */
  isSlow = false;
  /** It needed the space, or has forgotten a copy without files. So it may not know of a purge or a restore. */
  hasGivenUpCopy = false;
  readonly #world: KeptWorld;
  #process: Process | null = null;

  constructor(world: KeptWorld, id: number) {
    this.#world = world;
    this.broker = new Broker(world, id);
  }

  start(): void {
    this.#process ??= { sessionId: ZERO_UUID, sequence: 0, reportedMs: 0, sent: new Map(), tasks: new Map() };
    this.broker.start();
  }

  crash(): void {
    this.#process = null;
    this.broker.stop();
    for (const [topicId, { state, staged }] of this.copies) {
      if (state !== 'NO_SPACE' || staged?.isPending) continue;
      this.copies.delete(topicId);
      this.hasGivenUpCopy = true;
    }
  }

  freeSpace(): void {
    for (const copy of this.copies.values()) this.#remove(copy, 'NO_SPACE');
    this.hasGivenUpCopy = true;
  }

  tick(): void {
    const process = this.#process;
    this.broker.tick();
    if (process === null || this.broker.isFrozen) return;
    for (const copy of this.copies.values()) if (copy.state === 'KEEPING') this.#takeFolders(copy);
    if (this.#world.timeline.nowMs - process.reportedMs >= REPORT_MS) this.#report(process);
  }

  #takeFolders(copy: Copy): void {
    const { broker } = this;
    const isOwn = ({ topicId }: Folder): boolean => topicId === copy.topic.topicId;
    if (broker.folders.some(isOwn)) return;
    copy.state = 'KEPT';
    copy.folders = broker.renamed.filter(isOwn);
    const { random } = this.#world;
    for (const { log } of copy.folders) {
      // The broker has removed the oldest segment before the node could link it.
      const lacksSegment = chance(random, 0.05);
      if (lacksSegment) log.firstOffset = Math.min(log.startOffset + 2, log.entries.length);
      log.statedStart = chance(random, 0.3) ? between(random, 0, log.startOffset) : log.startOffset;
      // With both faults, a log looks exactly like one whose retention has ended. The manual names that limit.
      const isLate = chance(random, 0.1) && !lacksSegment;
      log.cachedStart = isLate ? between(random, log.startOffset, log.entries.length) : log.startOffset;
    }
  }

  #report(process: Process): void {
    const { sessionId, sent, tasks } = process;
    const sequence = ++process.sequence;
    process.reportedMs = this.#world.timeline.nowMs;
    const all = Array.from(this.copies.values(), describe);
    const copies = all.filter((copy) => sent.get(copy.topic.topicId) !== JSON.stringify(copy));
    for (const { topic } of copies) sent.delete(topic.topicId);
    const results = [...tasks.values()].flatMap((result) => result ?? []);
    const kept = { sessionId, sequence, copies, isComplete: true, results, forgotten: [] };
    const node = { nodeId: this.broker.id, hasBroker: true, isOverloaded: false, disks: [], brokers: [] };
    this.#world.callUnreliably({ kind: 'ReportNode', ...node, kept }, (reply) => {
      if (reply.kind !== 'ReportNode' || reply.kept === undefined) return;
      this.#whenAwake(process, () => {
        const orders = reply.kept as KeptOrders;
        if (process.sequence !== sequence) return;
        process.sessionId = orders.sessionId;
        if (orders.sessionId !== sessionId) {
          process.tasks = new Map();
          return sent.clear();
        }
        for (const copy of copies) sent.set(copy.topic.topicId, JSON.stringify(copy));
        for (const { taskId } of results) tasks.set(taskId, null);
        this.#follow(process, orders);
      });
    });
  }

  #follow(process: Process, { keep, purge, inspect, stage, settle, release }: KeptOrders): void {
    const world = this.#world;
    for (const topic of keep) {
      world.oracle.orderedToKeep(this.broker.id, topic);
      if (!this.copies.has(topic.topicId))
        this.copies.set(topic.topicId, { topic, state: 'KEEPING', folders: [], staged: null, stagedLogs: [] });
    }
    for (const copy of this.copies.values()) if (purge.includes(copy.topic.topicId)) this.#remove(copy, 'PURGED');
    for (const order of settle) this.#settle(order);
    for (const newTopicId of release) this.#release(newTopicId);
    for (const order of inspect) this.#work(process, order, () => this.#inspect(order.topicId));
    for (const order of stage) this.#stage(process, order);
    for (const [step, orders] of Object.entries({ keep, purge, inspect, stage, settle }))
      if (orders.length > 0) world.reach(step as 'keep', `node ${this.broker.id}: ${JSON.stringify(orders)}`);
  }

  #remove(copy: Copy, state: CopyState): void {
    if (copy.state === 'PURGED') return;
    copy.state = state;
    copy.folders = [];
  }

  #work(process: Process, { taskId }: { readonly taskId: number }, run: () => Partial<KeptTaskResult>): void {
    const { random, timeline } = this.#world;
    const { tasks } = process;
    if (tasks.has(taskId)) return;
    tasks.set(taskId, null);
    const finish = (): void => void tasks.set(taskId, { taskId, ...NO_RESULT, ...run() });
    const takesMs = between(random, 10, chance(random, 0.2) ? 6_000 : 400);
    timeline.after(takesMs, 'task', this.broker.id, () => this.#whenAwake(process, finish));
  }

  #whenAwake(process: Process, run: () => void): void {
    if (this.#process !== process) return;
    if (!this.broker.isFrozen) run();
    else this.#world.timeline.after(300, 'frozen', this.broker.id, () => this.#whenAwake(process, run));
  }

  #inspect(topicId: Uuid): Partial<KeptTaskResult> {
    const { topics } = this.#world.metadata;
    const copy = this.copies.get(topicId);
    if (copy === undefined) return {};
    const result = { logs: copy.folders.map(describeLog), staged: copy.stagedLogs };
    if (chance(this.#world.random, 0.05)) return result;
    const log = this.broker.folders.find(({ name }) => name === COORDINATORS)?.log;
    const found = transactionsIn(log, (topics.get(topicId)?.deletedMs ?? 0) - LOOK_BACK_MS);
    const known = { topic: copy.topic, coordinators: null, hasFinalFacts: false };
    return { ...result, coordinators: factsAfter(known, [], found) };
  }

  #stage(process: Process, order: StageOrder): void {
    const { newTopicId, newName } = order;
    const copy = this.copies.get(order.topicId);
    if (copy === undefined || copy.staged?.isPending || process.tasks.has(order.taskId)) return;
    copy.staged = { topicId: newTopicId, name: newName, isPending: true };
    copy.stagedLogs = order.logs;
    this.#world.oracle.orderedToStage(newTopicId);
    this.#work(process, order, () => {
      if (copy.staged?.topicId !== newTopicId || !copy.staged.isPending) return { error: 'it was given up' };
      const others = this.broker.folders.filter(({ topicId }) => topicId !== newTopicId);
      if (others.some(({ name }) => name === newName)) return { error: 'a folder with the name exists' };
      const made = order.logs.flatMap((log) => stagedFolder(copy, order, log) ?? []);
      if (made.length < order.logs.length) return { error: 'the kept files are gone' };
      this.broker.folders = [...others, ...made];
      this.#world.reach('staged', `node ${this.broker.id}: ${newTopicId}`);
      return {};
    });
  }

  #release(newTopicId: Uuid): void {
    this.#world.oracle.releasesFiles(this.broker.id, newTopicId);
    for (const copy of this.copies.values()) if (copy.staged?.topicId === newTopicId) copy.folders = [];
  }

  #settle({ newTopicId, isCreated }: SettleOrder): void {
    for (const copy of this.copies.values()) {
      if (copy.staged?.topicId !== newTopicId || !copy.staged.isPending) continue;
      copy.staged = isCreated ? { ...copy.staged, isPending: false } : null;
      if (isCreated) continue;
      copy.stagedLogs = [];
      this.#world.oracle.removesStaged(this.broker.id, newTopicId);
      this.broker.folders = this.broker.folders.filter(({ topicId }) => topicId !== newTopicId);
    }
  }
}

/** The records about the deleted topic in a replica of the coordinator's log. */
function transactionsIn(log: Log | undefined, sinceMs: number): Found {
  const transactions: Found['transactions'] = new Map();
  for (const [logOffset, { transaction, end }] of log?.entries.entries() ?? []) {
    if (transaction?.hasTopic !== true || (transaction.completedMs ?? sinceMs) < sinceMs) continue;
    const { producerId, producerEpoch, startedMs } = transaction;
    transactions.set(producerId, [
      { producerEpoch, startedMs, end, logOffset },
      ...(transactions.get(producerId) ?? []),
    ]);
  }
  return { offsets: [], hasUnclearOffsets: false, transactions, ends: [] };
}

function describe({ topic, state, folders, staged }: Copy): KeptCopy {
  return { topic, state, staged, partitions: folders.map(({ partition }) => partition), bytes: folders.length };
}

function describeLog({ partition, directoryId, log }: Folder): KeptLog {
  const { statedStart, cachedStart, firstOffset, endEpoch } = log;
  const openTransactions = log
    .openTransactions()
    .map(({ producerId, producerEpoch }) => ({ producerId, producerEpoch }));
  return {
    partition,
    directoryId,
    startOffset: Math.min(Math.max(statedStart, firstOffset), cachedStart),
    latestStartOffset: cachedStart,
    firstOffset,
    endOffset: log.entries.length,
    endEpoch,
    openTransactions,
  };
}

function stagedFolder({ folders }: Copy, { newName, newTopicId }: StageOrder, order: StagedLog): Folder | null {
  const kept = folders.find(({ partition }) => partition === order.partition);
  if (kept === undefined) return null;
  const log = kept.log.copy();
  log.startOffset = order.startOffset;
  for (const transaction of order.isInSync ? log.openTransactions() : []) {
    const end = order.committedProducerIds.includes(transaction.producerId) ? 'COMMIT' : 'ABORT';
    log.entries.push({ epoch: order.markerEpoch, transaction, end });
  }
  return { ...kept, name: newName, topicId: newTopicId, log };
}
