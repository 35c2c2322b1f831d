/**
 * What the reports of one broker show over time: the writes to its replicas, the fall of its free space, and the
 * progress of the copies between its directories. This soft state begins again with each registration of the broker.
 */
import type { DiskReport } from '../../../planner/broker-space.ts';
import { runningCopies } from '../../../planner/copy-pace.ts';
import { ReplicaWrites } from '../../../planner/replica-writes.ts';
import { GROWTH_WINDOW_MS } from './log-growth.ts';

/** After a longer time without a report, the measurements begin again. */
const MAX_GAP_MS = 30_000;
/** The most that one report adds to the time for which a copy has stood still. The whole broker may have. */
const MAX_STILL_STEP_MS = 5_000;
const MIN_GAIN_SPAN_MS = 5_000;
/** After a burst of writes, a copy need only gain on what it lacked at most this long ago. */
const GAIN_PERIOD_MS = 120_000;

interface Sample {
  readonly atMs: number;
  /** By path. */
  readonly freeBytes: ReadonlyMap<string, number>;
  /** Of the running copies, by `topic-partition`. */
  readonly restBytes: ReadonlyMap<string, number>;
}

interface Progress {
  readonly bytes: number;
  /** For how long it has not changed its size. */
  readonly stillMs: number;
  /** For how long it has not gained on its replica, and its rest when the current {@link GAIN_PERIOD_MS} began. */
  readonly behindMs: number;
  readonly markedRestBytes: number;
}

export class DiskWatch {
  writes = new ReplicaWrites();
  /** When a report last showed a copy, or a replica that had moved. */
  lastCopyMs = Number.NEGATIVE_INFINITY;
  /** By `topic-partition`: the gain to which the job has raised the broker's rate for a copy, and when. */
  readonly raises = new Map<string, { readonly bytesPerSecond: number; readonly atMs: number }>();
  /** The last job that has stopped a copy because it was too slow; 0: none has. */
  tooSlowJobId = 0;
  #last: DiskReport | null = null;
  #firstMs = 0;
  /** When a copy last began or ended. That changes the share of the others. */
  #changedMs = 0;
  #samples: Sample[] = [];
  #progress = new Map<string, Progress>();

  /** For how long the writes have been measured. */
  get measuredMs(): number {
    return (this.#samples.at(-1)?.atMs ?? this.#firstMs) - this.#firstMs;
  }

  /** For how long no copy has changed its size, begun or ended. A broker copies one replica after the other. */
  get stillMs(): number {
    const sinceChangeMs = (this.#samples.at(-1)?.atMs ?? 0) - this.#changedMs;
    return Math.min(sinceChangeMs, ...this.#progress.values().map(({ stillMs }) => stillMs));
  }

  /** For how long no copy has gained on its replica, begun or ended. */
  get behindMs(): number {
    const sinceChangeMs = (this.#samples.at(-1)?.atMs ?? 0) - this.#changedMs;
    return Math.min(sinceChangeMs, ...this.#progress.values().map(({ behindMs }) => behindMs));
  }

  behindMsOf(name: string): number {
    return this.#progress.get(name)?.behindMs ?? 0;
  }

  note(report: DiskReport, atMs: number): void {
    if (report.directories.length === 1) return;
    const elapsedMs = atMs - (this.#samples.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY);
    if (elapsedMs > MAX_GAP_MS) {
      this.writes = new ReplicaWrites();
      this.#samples = [];
      this.#firstMs = atMs;
    }
    this.writes.note(report, elapsedMs);
    const restBytes = new Map(
      runningCopies(report)
        .values()
        .map((copy) => [copy.name, copy.restBytes]),
    );
    if (restBytes.size > 0 || this.#hasMoved(report)) this.lastCopyMs = atMs;
    if (restBytes.size !== this.#progress.size || restBytes.keys().some((name) => !this.#progress.has(name)))
      this.#changedMs = atMs;
    this.#noteProgress(report, restBytes, Math.min(elapsedMs, MAX_STILL_STEP_MS));
    const freeBytes = new Map(report.directories.map(({ path, freeBytes: bytes }) => [path, bytes]));
    this.#samples = this.#samples.filter((sample) => sample.atMs > atMs - GROWTH_WINDOW_MS);
    this.#samples.push({ atMs, freeBytes, restBytes });
    this.#last = report;
  }

  /**
   * The bytes per second by which these copies have lately gained on their replicas, at best. A throttle lets them go
   * in bursts. null: they have not been watched for `minSpanMs`.
   */
  gainOf(names: readonly string[], minSpanMs: number): number | null {
    const last = this.#samples.at(-1);
    if (last === undefined || last.atMs - Math.max(this.#changedMs, this.#firstMs) < minSpanMs) return null;
    const restIn = ({ restBytes }: Sample): number => names.reduce((sum, name) => sum + (restBytes.get(name) ?? 0), 0);
    const gains = this.#samples
      .filter(({ atMs }) => atMs >= this.#changedMs && last.atMs - atMs >= MIN_GAIN_SPAN_MS)
      .map((sample) => (1_000 * (restIn(sample) - restIn(last))) / (last.atMs - sample.atMs));
    return gains.length === 0 ? null : Math.max(...gains);
  }

  /** The bytes per second by which the free space falls. Retention frees it in jumps, so its lowest points count. */
  fallOf(path: string): number {
    if (this.measuredMs < GROWTH_WINDOW_MS) return 0;
    const middleMs = (this.#samples.at(-1)?.atMs ?? 0) - GROWTH_WINDOW_MS / 2;
    const lowest = (isLater: boolean): number =>
      Math.min(
        ...this.#samples
          .filter(({ atMs }) => atMs > middleMs === isLater)
          .flatMap(({ freeBytes }) => freeBytes.get(path) ?? []),
      );
    const fall = (1_000 * (lowest(false) - lowest(true))) / (GROWTH_WINDOW_MS / 2);
    return Number.isFinite(fall) ? Math.max(0, fall) : 0;
  }

  #hasMoved({ replicas }: DiskReport): boolean {
    const before = this.#last?.replicas;
    return replicas
      .entries()
      .some(([name, { directory }]) => (before?.get(name)?.directory ?? directory) !== directory);
  }

  #noteProgress({ futures }: DiskReport, rests: ReadonlyMap<string, number>, elapsedMs: number): void {
    const progress = new Map<string, Progress>();
    for (const [name, restBytes] of rests) {
      const [before, bytes] = [this.#progress.get(name), futures?.get(name)?.bytes ?? 0];
      // A copy that the broker has truncated begins again from there.
      const hasGained = before === undefined || restBytes < before.markedRestBytes || bytes < before.bytes;
      const behindMs = hasGained ? 0 : before.behindMs + elapsedMs;
      const isNewPeriod = hasGained || behindMs % GAIN_PERIOD_MS < elapsedMs;
      progress.set(name, {
        bytes,
        stillMs: before?.bytes === bytes ? before.stillMs + elapsedMs : 0,
        behindMs,
        markedRestBytes: isNewPeriod ? restBytes : before.markedRestBytes,
      });
    }
    this.#progress = progress;
  }
}
