import { expect, test } from 'vitest';
import { FetchSize, MIN_FETCH_BYTES } from '../../../src/raft/replication/fetch-size.ts';
import { follower } from '../one-raft.ts';

test('keeps following and sends no second fetch while a response is arriving', () => {
  const { raft } = follower();
  for (let nowMs = 20; nowMs <= 5000; nowMs += 20) raft.step({ kind: 'responseArriving', from: 2 }, nowMs);
  expect(raft.takeEffects()).toEqual([]);
  raft.step({ kind: 'tick' }, 5500);
  expect(raft.takeEffects()).toContainEqual(expect.objectContaining({ kind: 'roleChanged', to: 'prospective' }));
});

test('fetches less after a timeout and reports the cause', () => {
  const { raft } = follower();
  raft.step({ kind: 'tick' }, 300);
  raft.step({ kind: 'tick' }, 330);
  expect(raft.takeEffects()).toMatchObject([
    { kind: 'fetchSizeReduced', cause: 'timeout', maxBytes: 256 * 1024 },
    { kind: 'request', request: { kind: 'Fetch', maxBytes: 256 * 1024 } },
  ]);
});

test.each([16, 2])('adapts the fetch size to a link of %i Mbit/s, and restores it on a fast link', (mbitPerSecond) => {
  const size = new FetchSize({ maxFetchBytes: 1024 * 1024, requestTimeoutMs: 300 });
  const fetchMs = (bytesPerMs: number): number => {
    const ms = size.bytes / bytesPerMs;
    size.noteSent(0);
    size.noteArriving(0);
    size.noteResponse(size.bytes, ms);
    return ms;
  };
  fetchMs(125 * mbitPerSecond);
  for (let n = 0; n < 10; n++) expect(fetchMs(125 * mbitPerSecond)).toBeLessThanOrEqual(100);
  expect(size.bytes).toBeGreaterThan(MIN_FETCH_BYTES);
  for (let n = 0; n < 10; n++) fetchMs(1e6);
  expect(size.bytes).toBe(1024 * 1024);
});
