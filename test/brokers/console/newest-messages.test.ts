/** Reads pages of messages from logs that are mocks. */
import type { RecordsBatch } from '@platformatic/kafka';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FETCH_BYTES, type Fetch, readNewestMessages } from '../../../src/brokers/console/newest-messages.ts';

const CONTROL = 0x20;

function batch(offset: number, count: number, fields: Partial<RecordsBatch> = {}): RecordsBatch {
  const records = Array.from({ length: count }, (_, offsetDelta) => {
    return { offsetDelta, timestampDelta: BigInt(offsetDelta), key: null, value: Buffer.from('v'), headers: [] };
  });
  const header = {
    firstOffset: BigInt(offset),
    lastOffsetDelta: count - 1,
    length: 100,
    attributes: 0,
    producerId: -1n,
  };
  return { ...header, firstTimestamp: 1_000n, maxTimestamp: 5_000n, records, ...fields } as unknown as RecordsBatch;
}

/**
 * Like a broker, returns whole batches up to the limit of bytes. `aborted`: first and last offset of producer 7's
 * transactions.
 */
function fetchFrom(log: readonly RecordsBatch[], aborted: readonly (readonly [number, number])[] = []): Fetch {
  return async (offset, isStable) => {
    let bytes = 0;
    const batches = log
      .filter(({ firstOffset, lastOffsetDelta }) => Number(firstOffset) + lastOffsetDelta >= offset)
      .filter(({ length }, index) => {
        bytes += length;
        return index === 0 || bytes <= FETCH_BYTES;
      });
    const listed = isStable ? aborted.filter(([, last]) => last >= offset) : [];
    return { batches, aborted: listed.map(([first]) => ({ producerId: 7n, firstOffset: BigInt(first) })) };
  };
}

async function offsetsOf(fetch: Fetch, end: number, limit: number, stableEnd = end): Promise<number[]> {
  return (await readNewestMessages(fetch, { start: 0, stableEnd }, end, limit)).items.map(({ offset }) => offset);
}

test('finds the messages before a long aborted transaction', async () => {
  const own = { producerId: 7n };
  const log = [batch(0, 2, own), batch(2, 1, { ...own, attributes: CONTROL }), batch(3, 500, own)];
  log.push(batch(503, 1, { ...own, attributes: CONTROL }));
  expect(await offsetsOf(fetchFrom(log, [[3, 503]]), 504, 20)).toEqual([1, 0]);
});

test('fills the page across the gaps of a compacted topic', async () => {
  const log = [batch(3, 1), batch(90_000, 1), batch(5_000_000, 2)];
  expect(await offsetsOf(fetchFrom(log), 5_000_002, 20)).toEqual([5_000_001, 5_000_000, 90_000, 3]);
});

test('includes the messages of an open transaction', async () => {
  expect(await offsetsOf(fetchFrom([batch(0, 1), batch(1, 2, { producerId: 7n })]), 3, 20, 1)).toEqual([2, 1, 0]);
});

test("takes the broker's time from a batch with LogAppendTime", async () => {
  const log = [batch(0, 2), batch(2, 2, { attributes: 0x08 })];
  const { items } = await readNewestMessages(fetchFrom(log), { start: 0, stableEnd: 4 }, 4, 20);
  expect(items.map(({ wallMs }) => wallMs)).toEqual([5_000, 5_000, 1_001, 1_000]);
});

test('shows every committed message once across all pages', async () => {
  const entry = fc.record({
    gap: fc.constantFrom(0, 0, 3, 1_000, 10_000_000),
    count: fc.integer({ min: 1, max: 30 }),
    length: fc.constantFrom(100, 400_000, 2_000_000),
    end: fc.constantFrom('none', 'commit', 'abort'),
  });
  const pagesAreComplete = fc.asyncProperty(fc.array(entry, { maxLength: 25 }), async (entries) => {
    const log: RecordsBatch[] = [];
    const aborted: [number, number][] = [];
    const expected: number[] = [];
    let next = 0;
    for (const { gap, count, length, end } of entries) {
      const first = next + gap;
      next = first + count;
      log.push(batch(first, count, { length, producerId: end === 'none' ? -1n : 7n }));
      if (end === 'abort') aborted.push([first, next]);
      else expected.push(...Array.from({ length: count }, (_, index) => first + index));
      if (end !== 'none') log.push(batch(next++, 1, { attributes: CONTROL, producerId: 7n }));
    }
    const shown: number[] = [];
    for (let before = next; before > 0;) {
      const { items, from } = await readNewestMessages(
        fetchFrom(log, aborted),
        { start: 0, stableEnd: next },
        before,
        20,
      );
      expect(from).toBeLessThan(before);
      shown.push(...items.map(({ offset }) => offset));
      before = from;
    }
    expect(shown).toEqual(expected.toReversed());
  });
  await fc.assert(pagesAreComplete);
});
