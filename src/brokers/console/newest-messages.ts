/**
 * Finds the newest messages of a partition. Kafka reads only forwards, and offsets say little about messages:
 * compaction leaves gaps, and transactions leave markers and aborted messages. So this reads ranges of offsets from the
 * end towards the start. The ranges grow until one has too many bytes, which is then halved.
 */

import type { RecordsBatch } from '@platformatic/kafka';
import type { Message, MessageRange } from '../readings.ts';
import { contentOf } from './message-bytes.ts';

/** Maximum size of a fetch. Only a single batch may be larger. */
export const FETCH_BYTES: number = 1024 * 1024;
/** Limits of the fetches for one page: with messages, and while none has been found. */
const MAX_FETCHES = 12;
const MAX_FETCHES_WITHOUT_MESSAGES = 48;
const RANGE_GROWTH = 8;
/** Maximum number of headers that are shown for a message. */
const MAX_HEADERS = 20;
/** Attributes of a batch: its time is the broker's; it marks the end of a transaction. */
const HAS_LOG_APPEND_TIME = 0x08;
const IS_CONTROL = 0x20;

export interface Fetched {
  readonly batches: readonly RecordsBatch[];
  readonly aborted: readonly { readonly producerId: bigint; readonly firstOffset: bigint }[];
}

/** `isStable`: `offset` is before the first open transaction. Only there does a broker list the aborted ones. */
export type Fetch = (offset: number, isStable: boolean) => Promise<Fetched>;

/** Up to `limit` messages below the offset `before`, the newest first. */
export async function readNewestMessages(
  fetch: Fetch,
  { start, stableEnd }: Pick<MessageRange, 'start' | 'stableEnd'>,
  before: number,
  limit: number,
): Promise<Pick<MessageRange, 'items' | 'from'>> {
  const items: Message[] = [];
  let fetches = 0;
  const mayFetch = (): boolean => fetches < (items.length === 0 ? MAX_FETCHES_WITHOUT_MESSAGES : MAX_FETCHES);
  let to = Math.max(start, before);
  let span = limit;
  let growth = RANGE_GROWTH;
  while (to > start && items.length < limit && mayFetch()) {
    const isStable = to <= stableEnd;
    const from = Math.max(start, to - span, isStable ? start : stableEnd);
    let found: readonly Message[] = [];
    let reached = from;
    // A fetch ends with its segment, so a range may need several.
    for (let bytes = 0; reached < to && bytes < FETCH_BYTES / 2 && mayFetch(); fetches++) {
      const fetched = await fetch(reached, isStable);
      found = [...found, ...messagesIn(fetched, reached, to, limit)].slice(-limit);
      const last = fetched.batches.at(-1);
      reached = last === undefined ? to : Number(last.firstOffset) + last.lastOffsetDelta + 1;
      for (const { length } of fetched.batches) bytes += length;
    }
    if (reached < to) {
      span = Math.ceil((to - reached) / 2);
      growth = 1;
    } else {
      items.push(...found.toReversed());
      to = from;
      span *= growth;
    }
  }
  return { items: items.slice(0, limit), from: items[limit - 1]?.offset ?? to };
}

/** The last `limit` messages with offsets in [from, to). */
function messagesIn(fetched: Fetched, from: number, to: number, limit: number): readonly Message[] {
  return withoutAborted(fetched)
    .filter(({ attributes }) => (attributes & IS_CONTROL) === 0)
    .flatMap((batch) =>
      batch.records.map((record) => ({ batch, record, offset: Number(batch.firstOffset) + record.offsetDelta })),
    )
    .filter(({ offset }) => offset >= from && offset < to)
    .slice(-limit)
    .map(({ batch, record: { timestampDelta, key, value, headers }, offset }) => ({
      offset,
      wallMs: Number(
        (batch.attributes & HAS_LOG_APPEND_TIME) === 0 ? batch.firstTimestamp + timestampDelta : batch.maxTimestamp,
      ),
      key: contentOf(key),
      value: contentOf(value),
      headers: headers
        .slice(0, MAX_HEADERS)
        .map(([name, content]) => ({ name: contentOf(name), value: contentOf(content) })),
    }));
}

/** Removes the batches of aborted transactions. These end with the next control batch of their producer. */
function withoutAborted({ batches, aborted }: Fetched): readonly RecordsBatch[] {
  const waiting = aborted.toSorted((a, b) => Number(b.firstOffset - a.firstOffset));
  const aborting = new Set<bigint>();
  return batches.filter(({ attributes, producerId, firstOffset, lastOffsetDelta }) => {
    const lastOffset = firstOffset + BigInt(lastOffsetDelta);
    for (let next = waiting.at(-1); next !== undefined && next.firstOffset <= lastOffset; next = waiting.at(-1)) {
      aborting.add(next.producerId);
      waiting.pop();
    }
    if ((attributes & IS_CONTROL) !== 0) aborting.delete(producerId);
    return !aborting.has(producerId);
  });
}
