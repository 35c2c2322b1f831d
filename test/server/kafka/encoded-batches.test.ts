import { expect, test } from 'vitest';
import { EncodedBatches } from '../../../src/server/kafka/encoded-batches.ts';
import { PROCESS_TURNS } from '../../../src/server/kafka/turns.ts';
import { LogHarness, newDisk } from '../../engine/storage/log-harness.ts';

test('forgets old batches when there are many small ones, far below the limit of bytes', async () => {
  const log = new LogHarness(newDisk());
  const cache = new EncodedBatches(2 ** 30, PROCESS_TURNS, () => {});
  const get = (bytes: Uint8Array): Promise<unknown> =>
    new Promise((resolve) => cache.get({ bytes, asNoOps: false }, 1, resolve));
  const stored = Array.from({ length: 3_000 }, () => log.append());
  const first = await Promise.all(stored.map(get));
  const second = await Promise.all(stored.map(get));
  expect(second.findIndex((batch, index) => batch === first[index])).toBe(3_000 - 2_048);
});
