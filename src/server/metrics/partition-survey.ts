/**
 * Keeps counts of partitions with problems, for frequent requests: walks this node's state in short slices between
 * other work.
 *
 * Invariants:
 * 1. A slice works for at most about SLICE_MS, and walks take at most one part in REST of the time.
 * 2. A walk begins only if the metadata or a broker's minimum has changed since the last one began, and there was a
 *    request within the last minute.
 */

import type { Clock } from '../../base/clock.ts';
import { FailedDirectories } from '../../controller/brokers/failed-directories.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import { knownDefaults, type MinimumContext } from '../../controller/configs/known-minimums.ts';
import { RackRisks } from '../../controller/partitions/rack-risks.ts';
import type { DefaultMinimums } from '../../metadata/min-isr.ts';
import { offlineCount } from '../../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { FailedDirectory } from '../../schema/commands/brokers.ts';
import type { CheckHealthReply } from '../../schema/commands/commands.ts';
import type { PartitionCounts } from '../console/api.ts';
import { countRows, noCounts, type PartitionProblem, PROBLEMS, type RowCounts } from './row-counts.ts';

const SLICE_MS = 2;
/** Number of rows between two checks of the clock. */
const ROWS_AT_ONCE = 4096;
const REST = 50;
const INTEREST_MS = 60_000;

export interface PartitionSurveyParts {
  /** The state of this node; a new object when a snapshot has replaced it. */
  readonly state: () => ReadonlyState;
  readonly defaults: MinimumContext['options'];
  readonly fileMinimums: Pick<FileMinimums, 'get' | 'changes'> | null;
  readonly clock: Clock;
  /** Calls back soon, after the events that are already queued. */
  readonly defer: (callback: () => void) => void;
}

interface Walk {
  readonly state: ReadonlyState;
  /** The sum of the change counters of the state and of the brokers' minimums when the walk began. */
  readonly changes: number;
  readonly minimums: DefaultMinimums;
  readonly counts: RowCounts;
  readonly failed: FailedDirectories;
  readonly racks: RackRisks;
  /** By topic number: the problems of any of its partitions. */
  problems: Uint8Array;
  row: number;
  workedMs: number;
}

type Counted = Omit<Walk, 'row' | 'workedMs'> & { readonly wallMs: number };

export class PartitionSurvey {
  readonly #parts: PartitionSurveyParts;
  #walk: Walk | null = null;
  #last: Counted | null = null;
  #askedMs = Number.NEGATIVE_INFINITY;
  #restUntilMs = Number.NEGATIVE_INFINITY;
  #waiting: (() => void)[] = [];

  constructor(parts: PartitionSurveyParts) {
    this.#parts = parts;
  }

  /** The last counts. They are zero until the first walk has ended, which `countedMs` shows. */
  counts(): PartitionCounts {
    this.#ask();
    const state = this.#parts.state();
    const counts = this.#last?.counts ?? noCounts();
    return {
      ...counts,
      total: state.partitions.liveRows,
      offline: offlineCount(state),
      countedMs: this.#last?.wallMs ?? null,
    };
  }

  /** The present minimums of topics without their own, for `countRows`. */
  minimums(): DefaultMinimums {
    const { state, defaults, fileMinimums } = this.#parts;
    return knownDefaults({ state: state(), options: defaults, fileMinimums });
  }

  /** The brokers with replicas in failed log directories, at the last walk. Does not begin a walk. */
  failedDirectories(): readonly FailedDirectory[] {
    return this.#last?.failed.list() ?? [];
  }

  /**
   * Resolves when the counts are up to date: if the metadata has changed there is a walk first, unless walks must
   * pause.
   */
  counted(): Promise<void> {
    this.#ask();
    return this.#walk === null ? Promise.resolve() : new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** The counts of a health check, once they are up to date. */
  async health(): Promise<CheckHealthReply> {
    await this.counted();
    const { total, offline, underReplicated, underMinIsr } = this.counts();
    return {
      kind: 'CheckHealth',
      partitions: total,
      offlinePartitions: offline,
      underReplicatedPartitions: underReplicated,
      underMinIsrPartitions: underMinIsr,
      failedDirectories: this.failedDirectories(),
      ...this.#last?.racks.result(),
    };
  }

  /**
   * Whether any partition of the topic had the problem at the last walk. For the exact present state of one topic, use
   * `countRows`.
   */
  hasProblem(topic: Topic, problem: PartitionProblem): boolean {
    this.#ask();
    return ((this.#last?.problems[topic.number] ?? 0) & PROBLEMS[problem]) !== 0;
  }

  /** Begins a walk if one is due. Call this every few seconds. */
  look(): void {
    const nowMs = this.#parts.clock.monotonicMs();
    if (this.#walk !== null || nowMs - this.#askedMs > INTEREST_MS || nowMs < this.#restUntilMs) return;
    const state = this.#parts.state();
    const changes = state.changes + (this.#parts.fileMinimums?.changes ?? 0);
    if (this.#last?.state === state && this.#last.changes === changes) return;
    const minimums = this.minimums();
    this.#walk = {
      state,
      changes,
      minimums,
      counts: noCounts(),
      failed: new FailedDirectories(),
      racks: new RackRisks(state, minimums),
      problems: new Uint8Array(64),
      row: 0,
      workedMs: 0,
    };
    this.#parts.defer(() => this.#step());
  }

  #ask(): void {
    this.#askedMs = this.#parts.clock.monotonicMs();
    this.look();
  }

  #step(): void {
    const { state, clock, defer } = this.#parts;
    const walk = this.#walk;
    if (walk === null) return;
    if (walk.state !== state()) {
      this.#walk = null;
      this.look();
      if (this.#walk === null) this.#settle();
      return;
    }
    const startedMs = clock.monotonicMs();
    const note = (topicNumber: number, problems: number): void => noteProblems(walk, topicNumber, problems);
    const { partitions } = walk.state;
    let nowMs = startedMs;
    while (walk.row < partitions.rowEnd && nowMs < startedMs + SLICE_MS) {
      const to = Math.min(partitions.rowEnd, walk.row + ROWS_AT_ONCE);
      countRows(walk.state, walk.minimums, walk.row, to, walk.counts, note);
      walk.failed.addRows(walk.state, walk.row, to);
      walk.racks.addRows(walk.row, to);
      walk.row = to;
      nowMs = clock.monotonicMs();
    }
    walk.workedMs += nowMs - startedMs;
    if (walk.row < partitions.rowEnd) defer(() => this.#step());
    else this.#finish(walk, nowMs);
  }

  #finish(walk: Walk, nowMs: number): void {
    this.#walk = null;
    this.#last = { ...walk, wallMs: Math.floor(this.#parts.clock.wallMs()) };
    this.#restUntilMs = nowMs + REST * walk.workedMs;
    this.#settle();
  }

  #settle(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}

function noteProblems(walk: Walk, topicNumber: number, problems: number): void {
  if (topicNumber >= walk.problems.length) {
    const larger = new Uint8Array(Math.max(2 * walk.problems.length, topicNumber + 1));
    larger.set(walk.problems);
    walk.problems = larger;
  }
  walk.problems[topicNumber] = (walk.problems[topicNumber] as number) | problems;
}
