/** The edges of the files. In the twin runs and in `test/kafka/real/sick-broker.test.ts`, real brokers write them. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findRecentProducers } from '../../../../src/node/broker-data/logs/recent-producers.ts';
import { NO_PRODUCER, type SegmentOptions, writeSegment } from './written-segments.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

const segment = (folder: string, producerIds: readonly number[], options: SegmentOptions = {}): string =>
  writeSegment(join(dir, folder), producerIds, options);

const found = (laterMs = 0): readonly string[] | undefined =>
  [...findRecentProducers([dir], [], Date.now() + laterMs, vi.fn())].at(-1)?.idempotentTopics.toSorted();

test('one batch without a producer id excludes a topic, wherever it is among the newest', () => {
  segment('a-1-0', [7]);
  fc.assert(
    fc.property(fc.integer({ min: 61, max: 9_000 }), fc.nat(100), (bytes, plainAt) => {
      const ids = Array.from({ length: 70 }, (_, at) => (at === plainAt ? NO_PRODUCER : at));
      segment('a-1-1', ids, { bytes });
      expect(found()).toEqual(ids.includes(NO_PRODUCER) ? [] : ['a-1']);
    }),
    { numRuns: 30 },
  );
});

test('reads only the end of a long log, but also the segment before one that has just begun', () => {
  const after = (count: number): number[] => [1, NO_PRODUCER, ...new Array<number>(count).fill(1)];
  segment('long-0', after(1_024), { bytes: 4_100 });
  segment('shorter-0', after(1_023), { bytes: 4_100 });
  segment('rolled-0', [NO_PRODUCER]);
  segment('rolled-0', [1], { baseOffset: 1 });
  expect(found()).toEqual(['long']);
});

test('takes no empty, idle, deleted or damaged log for evidence', () => {
  segment('empty-0', []);
  segment('deleted-0.5f3a-delete', [1]);
  appendFileSync(`${segment('damaged-0', [1])}.log`, Buffer.alloc(200, 7));
  appendFileSync(`${segment('growing-0', [1])}.log`, Buffer.alloc(20));
  expect([found(), found(700_000)]).toEqual([['growing'], []]);
});

test('reads preallocated segments, also beside a directory and a log that cannot be read', () => {
  segment('written-0', [1, 2], { zeros: 100_000 });
  segment('written-1', [], { zeros: 100_000 });
  segment('empty-0', [], { zeros: 100_000 });
  appendFileSync(`${segment('damaged-0', [1])}.log`, Buffer.alloc(200, 7));
  const onError = vi.fn();
  expect([...findRecentProducers([join(dir, 'missing'), dir], [], Date.now(), onError)]).toEqual([
    { idempotentTopics: ['written'], transactionalTopics: ['damaged'] },
  ]);
  expect(onError).toHaveBeenCalledTimes(2);
});

test('gives up a log whose index is far behind', () => {
  for (let partition = 0; partition < 256; partition++) segment(`small-${partition}`, [1]);
  const path = segment('large-0', new Array<number>(1_500).fill(1), { bytes: 4_200 });
  const log = readFileSync(`${path}.log`);
  appendFileSync(`${path}.log`, Buffer.concat([log, log, log]));
  expect(found()).toEqual(['small']);
});

test('among many logs, names the busy topics before it looks at the others', () => {
  for (let partition = 0; partition < 200; partition++) segment(`wide-${partition}`, [1]);
  for (const folder of ['busy-0', 'mixed-0', 'quiet-0']) segment(folder, [1]);
  segment('mixed-1', [NO_PRODUCER]);
  const rounds = findRecentProducers([dir], ['mixed', 'wide', 'deleted', 'busy'], Date.now(), vi.fn());
  expect(rounds.next().value).toEqual({ idempotentTopics: ['busy'] });
  segment('quiet-0', [NO_PRODUCER]);
  expect([...rounds]).toEqual([{ idempotentTopics: ['busy', 'wide'], transactionalTopics: [] }]);
});

test('finds a transaction in any partition, also behind batches without a producer id', () => {
  segment('pure-0', [7], { transactional: 7 });
  segment('mixed-0', [NO_PRODUCER]);
  segment('mixed-1', [7, ...new Array<number>(100).fill(NO_PRODUCER)], { transactional: 7 });
  segment('without-0', [1, NO_PRODUCER]);
  expect([...findRecentProducers([dir], [], Date.now(), vi.fn())]).toEqual([
    { idempotentTopics: ['pure'], transactionalTopics: ['mixed', 'pure'] },
  ]);
});
