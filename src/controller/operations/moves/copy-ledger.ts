/**
 * The copies that a broker's last disk report may not contain in full: those of the job, those of other reassignments,
 * and those that have ended since the report was requested. This is soft state. A new active controller finds the
 * running copies in the metadata, and its reports contain the ended ones.
 */
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { partitionOf } from '../../../metadata/topics.ts';

/** No copy starts on an older report. */
export const MAX_REPORT_AGE_MS = 10_000;
/** The time between two searches for other reassignments. */
const SCAN_MS = 1000;

export interface Copy {
  readonly brokerId: number;
  /** `topic-partition`. */
  readonly name: string;
  /** A broker that has the whole log from before the copy, if possible its leader. */
  readonly source: number;
  /** The size that counts until the source reports one; 0: not known. */
  readonly plannedBytes: number;
}

export interface NotedCopy extends Copy {
  readonly isOfJob: boolean;
  /** It may run until this time, even if it is not seen again. */
  readonly untilMs: number;
  /** The size that the source has reported last. It deletes its replica when the move ends. */
  reportedBytes?: number | undefined;
}

export class CopyLedger {
  /** By broker and name. */
  readonly #copies = new Map<number, Map<string, NotedCopy>>();
  #scanDueMs = Number.NEGATIVE_INFINITY;

  /** Notes a copy of the job. Call this in each round that sees it. */
  note(copy: Copy, nowMs: number): void {
    this.#put({ ...copy, isOfJob: true, untilMs: nowMs + SCAN_MS });
  }

  /**
   * Notes the other reassignments, and forgets old copies, if that is due. Returns whether it was. Call it after
   * {@link note}.
   */
  refresh({ partitions, topics }: ReadonlyState, nowMs: number): boolean {
    if (nowMs < this.#scanDueMs) return false;
    this.#scanDueMs = nowMs + SCAN_MS;
    for (const copies of this.#copies.values())
      for (const [name, { untilMs }] of copies) if (untilMs < nowMs - MAX_REPORT_AGE_MS) copies.delete(name);
    for (const row of partitions.rowsWithExtras()) {
      const topic = topics.byNumber(partitions.topicNumberOf(row));
      if (topic === undefined || !partitions.isLive(row)) continue;
      for (const brokerId of partitions.addingOf(row)) {
        const name = `${topic.name}-${partitionOf(topic, row)}`;
        const untilMs = nowMs + SCAN_MS;
        if (this.#copies.get(brokerId)?.get(name)?.untilMs === untilMs) continue;
        this.#put({ brokerId, name, source: partitions.leaderOf(row), plannedBytes: 0, isOfJob: false, untilMs });
      }
    }
    return true;
  }

  *all(): Generator<Copy> {
    for (const copies of this.#copies.values()) yield* copies.values();
  }

  /** The copies to this broker that may have run at this time or later. */
  since(brokerId: number, sinceMs: number): NotedCopy[] {
    return [...(this.#copies.get(brokerId)?.values() ?? [])].filter(({ untilMs }) => untilMs >= sinceMs);
  }

  /** The size of a copy's partition. `reportedBytes`: what its source says now. */
  updateSize({ brokerId, name, plannedBytes }: Copy, reportedBytes: number | undefined): number {
    const noted = this.#copies.get(brokerId)?.get(name);
    if (noted !== undefined && reportedBytes !== undefined) noted.reportedBytes = reportedBytes;
    return reportedBytes ?? noted?.reportedBytes ?? plannedBytes;
  }

  #put(copy: NotedCopy): void {
    const copies = this.#copies.get(copy.brokerId) ?? new Map<string, NotedCopy>();
    copy.reportedBytes = copies.get(copy.name)?.reportedBytes;
    this.#copies.set(copy.brokerId, copies.set(copy.name, copy));
  }
}
