import { expect, test, vi } from 'vitest';
import { HeapDumpWatch } from '../../../../src/node/supervisor/broker/heap-dump-watch.ts';

const MIB = 2 ** 20;

function watching() {
  const total = { bytes: 0, calls: 0 };
  const onBegin = vi.fn();
  const watch = new HeapDumpWatch(onBegin, async () => ({ ...total }));
  let nowMs = 0;
  /** A second passes, in which the process writes. Returns whether that looks like a dump. */
  const write = async (calls: number, bytesEach: number, silentPid: number | null = 7): Promise<boolean> => {
    total.calls += calls;
    total.bytes += calls * bytesEach;
    nowMs += 1_000;
    await watch.tick(nowMs, silentPid);
    return watch.isDumping(nowMs);
  };
  return { write, onBegin };
}

test('a dump is logged once, and counts until it has written nothing for 30 s', async () => {
  const { write, onBegin } = watching();
  await write(0, 0);
  expect(await write(1, MIB)).toBe(true);
  await write(100, MIB);
  expect(onBegin.mock.calls).toEqual([[7]]);
  for (let second = 1; second < 30; second++) expect(await write(0, 0)).toBe(true);
  expect(await write(0, 0)).toBe(false);
});

test('the log of a JVM that only collects garbage is no dump', async () => {
  const { write } = watching();
  await write(0, 0);
  expect(await write(100_000, 120)).toBe(false);
});

test('what a broker has written while it responded, or what another process has, is no dump', async () => {
  const { write } = watching();
  await write(0, 0);
  expect(await write(100, MIB, null)).toBe(false);
  expect(await write(100, MIB)).toBe(false);
  expect(await write(100, MIB, 8)).toBe(false);
});
