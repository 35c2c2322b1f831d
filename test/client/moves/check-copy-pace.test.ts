import { expect, test } from 'vitest';
import { checkCopyPace, type PaceSources } from '../../../src/client/moves/check-copy-pace.ts';
import { runningCopyText } from '../../../src/client/moves/even-disks.ts';
import { diskMove } from '../../../src/metadata/moves/move-tables.ts';
import { BrokerDisks } from '../../fixtures/broker-disks.ts';

const MIB = 1024 * 1024;
const MOVES = [0, 1].map((partition) => diskMove({ topic: 't', partition }, { brokerId: 1, path: '/b' }, 0));

/** `/a` has 100 GiB, and two replicas to which this much is written. */
function sourcesOf(sizesGib: readonly number[], other: number, mibPerSecond: number): PaceSources {
  const replicas = Object.fromEntries(sizesGib.map((gib, at) => [`t-${at}`, gib]));
  const broker = new BrokerDisks(1, [
    { path: '/a', replicas, other },
    { path: '/b', size: 400 },
  ]);
  let nowMs = 0;
  const pause = async (ms: number): Promise<void> => {
    nowMs += ms;
    for (const log of broker.logs.values()) log.gib += (mibPerSecond * ms) / 1_000 / 1024;
  };
  return {
    admin: { execute: async () => ({ resources: [] }) as never },
    disksOf: async () => [broker.report()],
    meter: { windowMs: 5_000, monotonicMs: () => nowMs, pause },
  };
}

test('refuses a throttle at which the writes would fill the source, and names one that it accepts', async () => {
  await expect(checkCopyPace(sourcesOf([40, 40], 13, 2), MOVES, 5 * MIB)).rejects.toThrow(
    /too low for partition t-0: .* space in \/a of broker 1 .* use a throttle of at least 23MiB$/,
  );
  expect(await checkCopyPace(sourcesOf([40, 40], 13, 2), MOVES, 23 * MIB)).toEqual([]);
  expect(await checkCopyPace(sourcesOf([40, 40], 13, 2), MOVES, 0)).toEqual([]);
});

test('counts the space that a small replica leaves for a large one', async () => {
  expect(await checkCopyPace(sourcesOf([70, 20], 3, 2), MOVES, 10 * MIB)).toEqual([]);
});

test('says so if no throttle works', async () => {
  expect(await checkCopyPace(sourcesOf([40, 40], 13, 100), MOVES, 0)).toEqual([
    expect.stringMatching(/the job will skip 2 moves, .* even without a throttle/),
  ]);
});

test('does not wait for a measurement if the disks have ample space', async () => {
  const sources = sourcesOf([10, 10], 0, 2);
  expect(await checkCopyPace(sources, MOVES, 1)).toEqual([]);
  expect(sources.meter.monotonicMs()).toBe(0);
});

test('only a copy that has a replica in another directory holds a plan up', () => {
  const broker = new BrokerDisks(1, [{ path: '/a', replicas: { 't-0': 1 } }, { path: '/b' }]);
  broker.futures.set('t-0', { path: '/a', gib: 0.5 }).set('t-1', { path: '/b', gib: 0.5 });
  expect(runningCopyText(broker.report())).toBeNull();
  broker.futures.set('t-0', { path: '/b', gib: 0.5 });
  expect(runningCopyText(broker.report())).toContain('is already moving replicas');
});
