/** Estimates the rate of a move job and the time that it has left, from what it has done lately. */
import { bytesText, durationText } from '../../base/amount-text.ts';
import { counted } from '../../base/sentences.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';

/** Kafka's throttles let bursts through, and even them out over about ten seconds. */
const WINDOW_MS = 60_000;

export interface Progress {
  readonly jobId: number;
  readonly completedMoves: number;
  readonly plannedMoves: number;
  readonly copiedBytes: number;
  /** 0: not known. */
  readonly plannedBytes: number;
  /** null: not known yet. */
  readonly bytesPerSecond: number | null;
  readonly secondsLeft: number | null;
}

export class ProgressMeter {
  readonly #samples: { readonly atMs: number; readonly bytes: number; readonly moves: number }[] = [];

  /** `partialBytes`: what the moves in progress have copied so far. */
  measure(job: MoveJobDescription, partialBytes: number, atMs: number): Progress {
    const { jobId, completedMoves, plannedMoves, plannedBytes } = job;
    // A broker that does not answer for once must not turn the progress back.
    const bytes = Math.max(job.completedBytes + partialBytes, this.#samples.at(-1)?.bytes ?? 0);
    const now = { atMs, bytes, moves: completedMoves };
    this.#samples.push(now);
    while ((this.#samples[1]?.atMs ?? atMs) <= atMs - WINDOW_MS) this.#samples.shift();
    const [then = now] = this.#samples;
    const seconds = (atMs - then.atMs) / 1_000;
    const [done, left] =
      plannedBytes === 0
        ? [now.moves - then.moves, plannedMoves - job.skippedMoves - completedMoves]
        : [bytes - then.bytes, Math.max(0, plannedBytes - job.skippedBytes - bytes)];
    return {
      jobId,
      completedMoves,
      plannedMoves,
      copiedBytes: bytes,
      plannedBytes,
      bytesPerSecond: seconds === 0 || plannedBytes === 0 ? null : Math.round(done / seconds),
      secondsLeft: done === 0 ? null : Math.ceil((left * seconds) / done),
    };
  }
}

export function progressText(progress: Progress): string {
  const { jobId, completedMoves, plannedMoves, copiedBytes, plannedBytes, bytesPerSecond, secondsLeft } = progress;
  const parts = [
    `${completedMoves} of ${counted(plannedMoves, 'move')}`,
    ...(plannedBytes === 0 ? [] : [`${bytesText(copiedBytes)} of ${bytesText(plannedBytes)}`]),
    ...(bytesPerSecond === null ? [] : [`${bytesText(bytesPerSecond)}/s`]),
    ...(secondsLeft === null ? [] : [`about ${durationText(1_000 * secondsLeft)} left`]),
  ];
  return `Job ${jobId}: ${parts.join(', ')}`;
}
