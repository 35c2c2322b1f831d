/** The edges of the files. In the twin runs and in `test/kafka/real/sick-broker.test.ts`, real brokers write them. */
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findIdempotentTopics } from '../../../src/node/watch/idempotent-topics.ts';

const NO_PRODUCER = -1;
let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-logs-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

/** A segment with one batch for each producer id, and its index. Returns the path without an ending. */
function segment(folder: string, producerIds: readonly number[], { bytes = 100, baseOffset = 0 } = {}): string {
  const [log, index] = [Buffer.alloc(producerIds.length * bytes), Buffer.alloc(16_384)];
  let [entries, indexedAt] = [0, 0];
  for (const [at, id] of producerIds.entries()) {
    const position = at * bytes;
    log.writeInt32BE(bytes - 12, position + 8);
    log.writeInt8(2, position + 16);
    log.writeBigInt64BE(BigInt(id), position + 43);
    if (position - indexedAt <= 4_096) continue;
    index.writeInt32BE(position, 8 * entries++ + 4);
    indexedAt = position;
  }
  const path = join(dir, folder, `${baseOffset}`.padStart(20, '0'));
  mkdirSync(join(dir, folder), { recursive: true });
  writeFileSync(`${path}.log`, log);
  writeFileSync(`${path}.index`, index);
  return path;
}

const found = (laterMs = 0): readonly string[] | undefined =>
  [...findIdempotentTopics([dir], [], Date.now() + laterMs)].at(-1)?.toSorted();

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
  rmSync(`${segment('unindexed-0', [1])}.index`);
  appendFileSync(`${segment('damaged-0', [1])}.log`, Buffer.alloc(200));
  appendFileSync(`${segment('growing-0', [1])}.log`, Buffer.alloc(20));
  expect([found(), found(700_000)]).toEqual([['growing'], []]);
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
  const rounds = findIdempotentTopics([dir], ['mixed', 'wide', 'deleted', 'busy'], Date.now());
  expect(rounds.next().value).toEqual(['busy']);
  segment('quiet-0', [NO_PRODUCER]);
  expect([...rounds]).toEqual([['busy', 'wide']]);
});
