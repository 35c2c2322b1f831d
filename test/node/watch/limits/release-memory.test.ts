import { expect, onTestFinished, test, vi } from 'vitest';
import { keepReleasingMemory } from '../../../../src/node/watch/limits/release-memory.ts';
import { loadKoffi } from '../../../../src/server/runtime/native/koffi.ts';

const BLOCK = 'x'.repeat(64 * 1024);
const BLOCKS = 1_000;

test.runIf(process.platform === 'linux')('returns freed memory that lies between blocks in use', () => {
  vi.useFakeTimers();
  const stop = keepReleasingMemory();
  const libc = loadKoffi().load(null);
  const [copy, free] = [libc.func('void *strdup(const char *)'), libc.func('void free(void *)')];
  const pairs = Array.from({ length: BLOCKS }, () => ({ freed: copy(BLOCK), kept: copy(BLOCK) }));
  onTestFinished(() => {
    for (const { kept } of pairs) free(kept);
    stop();
    vi.useRealTimers();
  });
  for (const { freed } of pairs) free(freed);
  const before = process.memoryUsage.rss();
  vi.advanceTimersByTime(10_000);
  expect(before - process.memoryUsage.rss()).toBeGreaterThan((BLOCKS * BLOCK.length) / 2);
});
