import { expect, test } from 'vitest';
import { progressText } from '../../../src/cli/moves/progress-text.ts';
import type { Copy } from '../../../src/client/moves/copy-sizes.ts';
import { ProgressMeter } from '../../../src/client/moves/job-progress.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';

const MIB = 1024 * 1024;

function job(fields: Partial<MoveJobDescription>): MoveJobDescription {
  const counts = { plannedMoves: 10, completedMoves: 0, skippedMoves: 0, completedBytes: 0, skippedBytes: 0 };
  return { jobId: 3, plannedBytes: 2048 * MIB, ...counts, ...fields } as MoveJobDescription;
}

/** `copiedMib` null: a broker does not answer. */
function copy(partition: number, plannedMib: number, copiedMib: number | null, leaderMib = plannedMib): Copy {
  const sizes = copiedMib === null ? null : { copied: copiedMib * MIB, leader: leaderMib * MIB };
  return { topic: 't', partition, brokerId: 4, plannedBytes: plannedMib * MIB, sizes };
}

test('takes the rate and the time left from the last minute, with what unfinished moves have copied', () => {
  const meter = new ProgressMeter();
  const text = (completedMib: number, copies: readonly Copy[], seconds: number): string =>
    progressText(meter.measure(job({ completedBytes: completedMib * MIB }), copies, 1_000 * seconds));
  expect(text(0, [], 0)).toBe('Job 3: 0 of 10 moves, 0 B of 2.0 GiB');
  expect(text(0, [copy(0, 500, 500), copy(1, 200, 100)], 60)).toBe(
    'Job 3: 0 of 10 moves, 600.0 MiB of 2.0 GiB, 10.0 MiB/s, about 2 min left',
  );
  expect(text(500, [copy(1, 200, 106)], 120)).toBe(
    'Job 3: 0 of 10 moves, 606.0 MiB of 2.0 GiB, 102.4 KiB/s, about 4 h 0 min left',
  );
  expect(text(500, [copy(1, 200, null)], 180)).toBe('Job 3: 0 of 10 moves, 606.0 MiB of 2.0 GiB, 0 B/s');
});

test('counts moves if sizes are not known', () => {
  const meter = new ProgressMeter();
  meter.measure(job({ plannedBytes: 0 }), [], 0);
  const progress = meter.measure(job({ plannedBytes: 0, completedMoves: 2 }), [], 10_000);
  expect(progressText(progress)).toBe('Job 3: 2 of 10 moves, about 40 s left');
});

test("measures a copy against the leader's present size, and takes the time left from what it gains", () => {
  const meter = new ProgressMeter();
  const one = job({ plannedMoves: 1, plannedBytes: 100 * MIB });
  meter.measure(one, [copy(0, 100, 0)], 0);
  expect(progressText(meter.measure(one, [copy(0, 100, 120, 180)], 20_000))).toBe(
    'Job 3: 0 of 1 move, 120.0 MiB of 180.0 MiB, 6.0 MiB/s, gaining 2.0 MiB/s, about 30 s left',
  );
});

test('keeps the bytes by which a finished move had grown', () => {
  const meter = new ProgressMeter();
  meter.measure(job({}), [copy(0, 100, 290, 300)], 0);
  expect(meter.measure(job({ completedBytes: 100 * MIB }), [], 5_000)).toMatchObject({
    copiedBytes: 300 * MIB,
    totalBytes: 2248 * MIB,
  });
});

test.each([2048 * MIB, 0])('names a copy that has not gained for 30 s while another does (plan: %d bytes)', (bytes) => {
  const meter = new ProgressMeter();
  const at = (seconds: number): ReturnType<ProgressMeter['measure']> =>
    meter.measure(
      job({ plannedBytes: bytes, completedMoves: seconds / 5 }),
      [copy(0, 100, seconds, 100 + seconds), copy(1, 900, 10 * seconds)],
      1_000 * seconds,
    );
  at(0);
  expect(at(25).stalledCopies).toEqual([]);
  const stalled = at(30);
  expect(stalled.secondsLeft).toBeNull();
  expect(progressText(stalled)).toMatch(
    /; the copy of t-0 on broker 4 is 100.0 MiB behind and does not gain on its leader$/,
  );
});

test('gives no time while a move that has copied everything has not ended', () => {
  const meter = new ProgressMeter();
  const one = job({ plannedMoves: 1, plannedBytes: 100 * MIB });
  meter.measure(one, [copy(0, 100, 0)], 0);
  expect(meter.measure(one, [copy(0, 100, 100)], 40_000)).toMatchObject({ secondsLeft: null, stalledCopies: [] });
});
