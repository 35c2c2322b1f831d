/** Which part of the log stays in memory. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { TailCache } from '../../../../src/engine/storage/log/tail-cache.ts';
import { at } from '../log-harness.ts';

const BATCHES = 100;
const BATCH_BYTES = 1024;

function fill(cache: TailCache): WeakRef<Uint8Array>[] {
  const seen: WeakRef<Uint8Array>[] = [];
  for (let base = 0; base < BATCHES; base++) {
    const bytes = new Uint8Array(BATCH_BYTES);
    seen.push(new WeakRef(bytes));
    cache.add({ baseOffset: at(base), endOffset: at(base + 1), bodyCrc: 1, bytes });
    cache.trim(at(base + 1));
  }
  return seen;
}

test('the tail cache drops data beyond its size limit, even if it holds few batches', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const cache = new TailCache(4 * BATCH_BYTES);
  const seen = fill(cache);
  await setImmediate();
  collect();
  expect(seen.filter((bytes) => bytes.deref() !== undefined)).toHaveLength(4);
  expect(cache.startOffset).toBe(BATCHES - 4);
});

test.each([
  [32, 40_000, 16_384],
  [64, 40_000, 32_768],
  [32, 100, 39_900],
])('of 40,000 no-ops, a tail cache of %i MiB with %i durable ones keeps %i', (mib, durable, kept) => {
  const cache = new TailCache(mib * 2 ** 20);
  const bytes = new Uint8Array(60);
  for (let base = 0; base < 40_000; base++)
    cache.add({ baseOffset: at(base), endOffset: at(base + 1), bodyCrc: 1, bytes });
  cache.trim(at(durable));
  expect(cache.startOffset).toBe(40_000 - kept);
});
