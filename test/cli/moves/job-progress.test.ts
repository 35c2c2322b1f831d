import { expect, test } from 'vitest';
import { ProgressMeter, progressText } from '../../../src/cli/moves/job-progress.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';

const MIB = 1024 * 1024;

function job(fields: Partial<MoveJobDescription>): MoveJobDescription {
  const counts = { plannedMoves: 10, completedMoves: 0, skippedMoves: 0, completedBytes: 0, skippedBytes: 0 };
  return { jobId: 3, plannedBytes: 2048 * MIB, ...counts, ...fields } as MoveJobDescription;
}

test('takes the rate and the time left from the last minute, with what unfinished moves have copied', () => {
  const meter = new ProgressMeter();
  const text = (completedMib: number, partialMib: number, seconds: number): string =>
    progressText(meter.measure(job({ completedBytes: completedMib * MIB }), partialMib * MIB, 1_000 * seconds));
  expect(text(0, 0, 0)).toBe('Job 3: 0 of 10 moves, 0 B of 2.0 GiB');
  expect(text(0, 600, 60)).toBe('Job 3: 0 of 10 moves, 600.0 MiB of 2.0 GiB, 10.0 MiB/s, about 2 min left');
  expect(text(500, 106, 120)).toBe('Job 3: 0 of 10 moves, 606.0 MiB of 2.0 GiB, 102.4 KiB/s, about 4 h 0 min left');
  expect(text(500, 0, 180)).toBe('Job 3: 0 of 10 moves, 606.0 MiB of 2.0 GiB, 0 B/s');
});

test('counts moves if sizes are not known', () => {
  const meter = new ProgressMeter();
  meter.measure(job({ plannedBytes: 0 }), 0, 0);
  const progress = meter.measure(job({ plannedBytes: 0, completedMoves: 2 }), 0, 10_000);
  expect(progressText(progress)).toBe('Job 3: 2 of 10 moves, about 40 s left');
});
