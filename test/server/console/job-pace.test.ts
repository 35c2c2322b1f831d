import { expect, test } from 'vitest';
import type { SizesOf } from '../../../src/client/moves/cluster-layout.ts';
import { JobPaceMeter } from '../../../src/server/console/maintenance/job-pace.ts';
import { createTopic, WorldAdmin, worldWith } from '../../cli/world-admin.ts';

test('estimates the time left while the only move is copied, and forgets old measurements', async () => {
  const world = worldWith([null, null]);
  createTopic(world, 'orders', [[1]]);
  const admin = new WorldAdmin(world);
  const move = { topic: 'orders', partition: 0, from: [1], to: [2], bytes: 1_000 };
  const job = { jobId: 1, state: 'RUNNING', movesInProgress: [move], plannedMoves: 1, plannedBytes: 1_000 };
  const done = { completedMoves: 0, completedBytes: 0, skippedMoves: 0, skippedBytes: 0 };
  let nowMs = 0;
  const meter = new JobPaceMeter(
    {
      execute: async (command) =>
        command.kind === 'DescribeMoveJobs' ? ({ jobs: [{ ...job, ...done }] } as never) : admin.execute(command),
    },
    () => nowMs,
  );
  const secondsLeftAt = async (atMs: number, copied: number): Promise<number | null> => {
    nowMs = atMs;
    const sizesOf: SizesOf = async (places) => places.map(({ brokerId }) => (brokerId === 2 ? copied : 1_000));
    return (await meter.measure(sizesOf)).secondsLeft;
  };
  expect(await secondsLeftAt(0, 0)).toBeNull();
  expect(await secondsLeftAt(10_000, 100)).toBe(90);
  expect(await secondsLeftAt(3_600_000, 200)).toBeNull();
});
