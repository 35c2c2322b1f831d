/**
 * Estimates the rate of a move job and the time that it has left, from what it has done lately. Producers go on
 * writing, so the time depends on how fast the copies gain on their leaders.
 */
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import { nameOf, type TopicPartition } from '../partitions/described-partitions.ts';
import type { Copy } from './copy-sizes.ts';

/** Kafka's throttles let bursts through, and even them out over about ten seconds. */
const WINDOW_MS = 60_000;
/** A copy is watched for at least this long before it counts as stalled. */
const MIN_STALL_MS = 30_000;

/** A new replica that lacks at least as much as it did half a minute or more ago. */
export interface StalledCopy extends TopicPartition {
  readonly brokerId: number;
  readonly missingBytes: number;
}

export interface Progress {
  readonly jobId: number;
  readonly completedMoves: number;
  readonly plannedMoves: number;
  readonly copiedBytes: number;
  /** 0: not known. */
  readonly plannedBytes: number;
  /** The planned bytes, corrected by the sizes that the leaders have reported since. 0: not known. */
  readonly totalBytes: number;
  /** null: not known yet. */
  readonly bytesPerSecond: number | null;
  /** The same without what was written meanwhile. A throttle limits this rate for each broker. null: not known yet. */
  readonly gainedBytesPerSecond: number | null;
  /** null: not known, or the job does not end at this rate. */
  readonly secondsLeft: number | null;
  readonly stalledCopies: readonly StalledCopy[];
}

interface Sample {
  readonly atMs: number;
  readonly copiedBytes: number;
  /** What is not copied, in bytes if they are known, and otherwise in moves. It includes what was skipped. */
  readonly undone: number;
  /** By copy, for those whose brokers have answered. */
  readonly missingBytes: ReadonlyMap<string, number>;
}

export class ProgressMeter {
  readonly #samples: Sample[] = [];
  /** The copies in progress, with the last sizes known. A broker that does not answer once turns nothing back. */
  #copies = new Map<string, Copy>();
  /** By how much the copies that have ended were larger than planned. */
  #endedGrowth = 0;

  measure(job: MoveJobDescription, copies: readonly Copy[], atMs: number): Progress {
    const { jobId, completedMoves, plannedMoves, plannedBytes } = job;
    const hasBytes = plannedBytes > 0;
    const { copiedBytes, totalBytes } = this.#countBytes(job, copies);
    const undone = hasBytes ? totalBytes - copiedBytes : plannedMoves - completedMoves;
    const missingBytes = new Map(copies.flatMap((copy) => (copy.sizes === null ? [] : [[keyOf(copy), lagOf(copy)]])));
    const now: Sample = { atMs, copiedBytes, undone, missingBytes };
    this.#samples.push(now);
    while ((this.#samples[1]?.atMs ?? atMs) <= atMs - WINDOW_MS) this.#samples.shift();

    const [then = now] = this.#samples;
    const seconds = (atMs - then.atMs) / 1_000;
    const stalledCopies = copies.flatMap((copy) => this.#stalled(copy, atMs) ?? []);
    const [gained, left] = [then.undone - undone, undone - (hasBytes ? job.skippedBytes : job.skippedMoves)];
    const isPredictable = gained > 0 && left > 0 && stalledCopies.length === 0;
    const rateOf = (bytes: number): number | null =>
      seconds === 0 || !hasBytes ? null : Math.round(Math.max(0, bytes) / seconds);
    return {
      jobId,
      completedMoves,
      plannedMoves,
      copiedBytes,
      plannedBytes,
      totalBytes,
      bytesPerSecond: rateOf(copiedBytes - then.copiedBytes),
      gainedBytesPerSecond: rateOf(gained),
      secondsLeft: isPredictable ? Math.ceil((left * seconds) / gained) : null,
      stalledCopies,
    };
  }

  #countBytes(job: MoveJobDescription, copies: readonly Copy[]): Pick<Progress, 'copiedBytes' | 'totalBytes'> {
    if (job.plannedBytes === 0) return { copiedBytes: 0, totalBytes: 0 };
    const before = this.#copies;
    this.#copies = new Map(
      copies.map((copy) => [keyOf(copy), copy.sizes === null ? (before.get(keyOf(copy)) ?? copy) : copy]),
    );
    for (const [key, copy] of before) if (!this.#copies.has(key)) this.#endedGrowth += growthOf(copy);
    let copied = job.completedBytes + this.#endedGrowth;
    let total = job.plannedBytes + this.#endedGrowth;
    for (const copy of this.#copies.values()) {
      copied += copy.sizes?.copied ?? 0;
      total += growthOf(copy);
    }
    return { copiedBytes: Math.max(0, Math.round(copied)), totalBytes: Math.round(total) };
  }

  #stalled(copy: Copy, atMs: number): StalledCopy | null {
    const { topic, partition, brokerId } = copy;
    const [key, missingBytes] = [keyOf(copy), lagOf(copy)];
    const first = this.#samples.find((sample) => sample.missingBytes.has(key));
    if (missingBytes === 0 || first === undefined || atMs - first.atMs < MIN_STALL_MS) return null;
    return missingBytes < (first.missingBytes.get(key) ?? 0) ? null : { topic, partition, brokerId, missingBytes };
  }
}

function keyOf(copy: Copy): string {
  return `${nameOf(copy)} ${copy.brokerId}`;
}

function lagOf({ sizes }: Copy): number {
  return sizes === null ? 0 : sizes.leader - sizes.copied;
}

function growthOf({ sizes, plannedBytes }: Copy): number {
  return sizes === null ? 0 : sizes.leader - plannedBytes;
}
