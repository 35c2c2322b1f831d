/**
 * Remembers from check to check since when brokers have had a nearly full disk.
 *
 * Invariants:
 * 1. A broker is due only after every check of some minutes has found it nearly full. Retention has had its turn then.
 * 2. No broker is due until the replicas that the last job has moved are deleted. Else healing would move too many.
 */
import { DELETION_MS, isNearlyFull } from '../../../base/disk-reserve.ts';
import { jobsNewestFirst } from '../../../metadata/moves/move-tables.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';

/** Kafka's brokers apply retention every five minutes. A shorter healing.delayMs counts instead. */
const FULL_DELAY_MS = 300_000;

export class FullDisks {
  #sinceMs = new Map<number, number>();
  /** The newest job that has ended, and when its replicas are deleted. */
  #lastJob = { jobId: 0, deletedMs: Number.NEGATIVE_INFINITY };

  note(decision: Decision): void {
    const { state, space, now } = decision;
    const nowMs = now.monotonicMs;
    const reservePercent = reserveOf(decision);
    const before = this.#sinceMs;
    this.#sinceMs = new Map();
    for (const broker of state.brokers.active()) {
      const status = space.statusOf(broker, nowMs);
      if (status.kind === 'known' && status.directories.some((directory) => isNearlyFull(directory, reservePercent)))
        this.#sinceMs.set(broker.brokerId, before.get(broker.brokerId) ?? nowMs);
    }
    const ended = jobsNewestFirst(state).find((job) => job.state !== 'RUNNING' && job.state !== 'CANCELLING');
    if (ended !== undefined && ended.jobId !== this.#lastJob.jobId)
      this.#lastJob = { jobId: ended.jobId, deletedMs: nowMs + DELETION_MS };
  }

  /** The brokers to relieve now, by id. */
  dueIds({ options, now }: Decision): number[] {
    if (now.monotonicMs < this.#lastJob.deletedMs) return [];
    const delayMs = Math.min(options.healing.delayMs, FULL_DELAY_MS);
    return [...this.#sinceMs].flatMap(([brokerId, sinceMs]) => (now.monotonicMs - sinceMs >= delayMs ? brokerId : []));
  }

  /** The brokers that have a nearly full disk, for whatever time. */
  get brokerIds(): number[] {
    return [...this.#sinceMs.keys()];
  }
}
