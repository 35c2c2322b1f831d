import { expect, test } from 'vitest';
import type { RequestHead } from '../../../src/raft/messages.ts';
import { FetchSize, MIN_FETCH_BYTES } from '../../../src/raft/replication/fetch-size.ts';
import { follower, stored } from '../one-raft.ts';
import { fetchOf, headOf, processOf } from '../peer-messages.ts';
import { following, leading } from '../replica.ts';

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

test('bytes from another node say nothing about the leader', () => {
  expect(following().runTo(200).step({ kind: 'responseArriving', from: 3 }).timeOfRole('prospective')).toBe(400);
});

test('fetches less after records that arrived slowly, and more after a quick response', () => {
  const records = (base: number) =>
    ({
      content: { kind: 'batches', batches: [{ ...stored(base, base + 1, 3), bytes: new Uint8Array(40_000) }] },
    }) as const;
  const node = following()
    .step({ kind: 'responseArriving', from: 2 })
    .runTo(200)
    .respond(2, 'Fetch', records(5))
    .flush();
  expect(node.emitted('fetchSizeReduced')).toMatchObject([{ cause: 'slow-link', maxBytes: 20_000 }]);
  expect(node.respond(2, 'Fetch', records(6)).flush().lastSent('Fetch').request).toMatchObject({ maxBytes: 40_000 });
});

test.each<[string, number, RequestHead]>([
  ['a voter', 700, { ...headOf(2, 4), ...processOf('first') }],
  ['a voter without an incarnation id', 700, headOf(3, 4)],
  ['a second process', 600, { ...headOf(2, 4), ...processOf('second') }],
  ['an older epoch', 600, headOf(3, 3)],
  ['another cluster', 600, { ...headOf(3, 4), clusterId: 'other' }],
  ['an observer', 600, headOf(4, 4)],
  ['an unknown node', 600, headOf(5, 4)],
])('with a response in transit to %s at 100 ms, a leader resigns at %i ms', (_name, atMs, fetch) => {
  const node = leading().receive(fetchOf(2, 6, processOf('first')), fetchOf(4, 6));
  expect(node.runTo(100).step({ kind: 'responseInTransit', fetch }).timeOfRole('resigned')).toBe(atMs);
});

test('a process that is still receiving keeps its place against a second one', () => {
  const fetch = fetchOf(2, 6, processOf('first'));
  const node = leading().receive(fetch).runTo(200).step({ kind: 'responseInTransit', fetch }).runTo(500);
  expect(node.call(fetchOf(2, 6, processOf('second')))?.error).toBe('DUPLICATE_INCARNATION');
});

test('a node that does not lead ignores a response in transit', () => {
  expect(
    following()
      .runTo(100)
      .step({ kind: 'responseInTransit', fetch: headOf(3, 3) })
      .timeOfRole('prospective'),
  ).toBe(400);
});
