import { expect, test } from 'vitest';
import { DeviceActivity, sectorCounterOf } from '../../../src/node/watch/device-activity.ts';

/** One sample a second. The probe waits from the second one on. */
function busyAt(sectors: readonly (number | null)[]): readonly boolean[] {
  const left = [...sectors];
  const activity = new DeviceActivity(() => left[0] ?? null);
  return sectors.map((_, second) => {
    activity.sample({ waitingMs: 1_000 * second, slowForMs: 0 }, 1_000 * second);
    left.shift();
    return activity.isBusy;
  });
}

test('a device is busy while it moves data during the wait, and no longer once it stands still', () => {
  expect(busyAt([0, 9_000, 18_000, 18_000, 18_000])).toEqual([false, false, true, true, false]);
});

test('a trickle does not make a device busy', () => {
  expect(busyAt([0, 8, 16, 24])).not.toContain(true);
});

test('a file system without a device is never busy', async () => {
  expect((await sectorCounterOf('/dev'))()).toBeNull();
  expect(busyAt([null, null, null])).not.toContain(true);
});
