/** With a request timeout of 300 ms, a response should take at most 100 ms to arrive. */
import { expect, test } from 'vitest';
import { FetchSize, MIN_FETCH_BYTES } from '../../../src/raft/replication/fetch-size.ts';

const KIB = 1024;

function sizeOf(maxKib: number): FetchSize {
  return new FetchSize({ maxFetchBytes: maxKib * KIB, requestTimeoutMs: 300 });
}

test.each([
  ['doubles after a quick response that is half full', 128, 100, 49, 512],
  ['stays after a smaller response', 127, 0, 0, 256],
  ['stays if twice the bytes would take too long', 256, 0, 50, 256],
  ['stays if the response began late', 256, 150, 0, 256],
  ['stays after a response that is just in time', 128, 0, 100, 256],
  ['halves after a response that took twice the time', 256, 0, 200, 128],
  ['does not grow after a slow batch that is larger than requested', 1024, 0, 200, 256],
])('a size of 256 KiB %s', (_name, kib, waitMs, transferMs, expectedKib) => {
  const size = sizeOf(1024);
  size.noteArriving(0);
  size.noteTimeout();
  size.noteSent(1000);
  size.noteArriving(1000 + waitMs);
  size.noteResponse(kib * KIB, 1000 + waitMs + transferMs);
  expect(size.bytes / KIB).toBe(expectedKib);
});

test('reports no further reduction at the minimum', () => {
  const size = sizeOf(32);
  expect([size.noteTimeout(), size.noteTimeout(), size.bytes]).toEqual([true, false, MIN_FETCH_BYTES]);
});
