import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, type Mock, onTestFinished, test, vi } from 'vitest';
import { LogReader } from '../../../../src/node/broker-data/logs/log-reader.ts';
import { type KnownLogs, queryDirectory } from '../../../../src/node/broker-data/logs/query-directory.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { NO_PRODUCER, writeSegment } from './written-segments.ts';

const dir = scratchForEachTest();
const folder = join(dir, 'a-0');
const idempotent = (count: number): number[] => new Array<number>(count).fill(7);

/** `stepMs`: how far the clock advances whenever the search looks at it. */
function hasPlainBatch(known: KnownLogs = new Map(), stepMs = 0): boolean {
  let nowMs = 1;
  using _clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += stepMs));
  const kinds = Array.from(queryDirectory(dir, ['a'], known), ({ kind }) => kind);
  expect(kinds).not.toContain('failed');
  return kinds.includes('plain');
}

function reading(...dirs: readonly string[]): { readonly log: Mock; readonly reader: LogReader } {
  const log = vi.fn();
  const reader = new LogReader(dirs, log);
  onTestFinished(() => reader.close());
  return { log, reader };
}

/** Opening a pipe blocks until it has a writer. Returns the pipe. */
function hang(hung: string): string {
  const pipe = `${writeSegment(join(hung, 'b-0'), [])}.log`;
  rmSync(pipe);
  execFileSync('mkfifo', [pipe]);
  return pipe;
}

test('finds a complete batch without a producer id, also before a roll', async () => {
  const cases = fc.record({
    ...{ older: fc.integer({ min: 1, max: 60 }), newer: fc.nat(60), plainAt: fc.nat(130) },
    ...{ bytes: fc.integer({ min: 100, max: 6_000 }), written: fc.nat(99), zeros: fc.constantFrom(0, 20_000) },
    index: fc.constantFrom('right', 'missing', 'stale'),
  });
  await fc.assert(
    fc.property(cases, ({ older, newer, plainAt, bytes, written, zeros, index }) => {
      rmSync(folder, { recursive: true, force: true });
      const ids = idempotent(older + newer).map((id, at) => (at === plainAt ? NO_PRODUCER : id));
      const second = { baseOffset: 2 * older, epoch: 5 };
      writeSegment(folder, ids.slice(0, older), { bytes });
      const stale = readFileSync(`${writeSegment(folder, idempotent(90), { ...second, bytes: 1_111 })}.index`);
      const path = writeSegment(folder, [...ids.slice(older), NO_PRODUCER], { ...second, bytes });
      writeFileSync(
        `${path}.log`,
        Buffer.concat([readFileSync(`${path}.log`).subarray(0, newer * bytes + written), Buffer.alloc(zeros)]),
      );
      if (index === 'missing') rmSync(`${path}.index`);
      if (index === 'stale') writeFileSync(`${path}.index`, stale);
      expect(hasPlainBatch()).toBe(plainAt < ids.length);
    }),
    { numRuns: 100 },
  );
});

test('an empty log has no such batch', () => {
  writeSegment(folder, [], { baseOffset: 2 ** 40, zeros: 10_000 });
  expect(hasPlainBatch()).toBe(false);
});

test.each([
  ['among the last batches, however old they are', 15, 3_600_000, false, true],
  ['in the last minute of a log in use', 1_000, 50, true, true],
  ['not before that minute', 1_000, 100, true, false],
  ['not that far back in a log that is no longer written to', 1_000, 50, false, false],
])('searches %s', (_, later, gapMs, isInUse, isFound) => {
  const path = `${writeSegment(folder, [NO_PRODUCER, ...idempotent(later)], { gapMs })}.log`;
  if (!isInUse) utimesSync(path, 1, 1);
  expect(hasPlainBatch()).toBe(isFound);
});

test('gives up the search in the last minute when its time is over', () => {
  writeSegment(folder, [NO_PRODUCER, ...idempotent(1_000)]);
  expect([1, 10].map((stepMs) => hasPlainBatch(new Map(), stepMs))).toEqual([true, false]);
});

test('reads a log again only if it has changed, or has such a batch', () => {
  const known: KnownLogs = new Map();
  const plainAfter = (...producerIds: readonly number[]): boolean => {
    utimesSync(`${writeSegment(folder, producerIds)}.log`, 1, 1);
    return hasPlainBatch(known);
  };
  // Kafka never changes a batch in place. Here that shows that it is not read.
  expect([plainAfter(1), plainAfter(NO_PRODUCER)]).toEqual([false, false]);
  expect([plainAfter(1, NO_PRODUCER), plainAfter(1, NO_PRODUCER)]).toEqual([true, true]);
});

test.skipIf(process.platform !== 'linux')('leaves the access time of a segment alone', () => {
  const path = `${writeSegment(folder, [NO_PRODUCER])}.log`;
  utimesSync(path, 1, new Date());
  expect([hasPlainBatch(), statSync(path).atimeMs]).toEqual([true, 1_000]);
});

test('reads the current replicas of the topics that it is asked for, or of all', async () => {
  const names = ['a-0', 'a-1', 'c-1-0', 'b-0.5f-future', 'b-0.5f-delete', 'b-0.5f-stray', '__cluster_metadata-0'];
  for (const name of names) writeSegment(join(dir, name), [NO_PRODUCER]);
  writeSegment(join(dir, 'b-0'), [1]);
  mkdirSync(join(dir, 'd-0'));
  writeFileSync(join(dir, 'file-1'), '');
  const { reader } = reading(dir);
  expect(await reader.read(['b', 'a', './c-1'])).toEqual({ plainTopics: ['a'], isComplete: true });
  expect(await reader.read(null)).toEqual({ plainTopics: ['a', 'c-1'], isComplete: true });
});

test('is incomplete if a log is damaged, or a directory is missing', async () => {
  writeSegment(folder, [NO_PRODUCER]);
  appendFileSync(`${writeSegment(join(dir, 'c-0'), [1])}.log`, Buffer.alloc(200, 7));
  expect(await reading(dir).reader.read(null)).toEqual({ plainTopics: ['a'], isComplete: false });
  const { reader, log } = reading(join(dir, 'missing'), dir);
  expect(await reader.read(['a'])).toEqual({ plainTopics: ['a'], isComplete: false });
  expect(log).toHaveBeenCalledWith('warn', 'logs-not-read', {
    dir: join(dir, 'missing'),
    error: expect.stringContaining('ENOENT'),
  });
});

test('reads the other directories while one hangs, and that one again when it responds', async () => {
  writeSegment(folder, [NO_PRODUCER]);
  const pipe = hang(join(dir, 'hung'));
  const { reader } = reading(join(dir, 'hung'), dir);
  for (let count = 0; count < 100; count++)
    expect(await reader.read(null)).toEqual({ plainTopics: ['a'], isComplete: false });
  execFileSync('sh', ['-c', 'exec 3>"$0"; rm "$0"', pipe]);
  await until(async () => (await reader.read(null)).isComplete, 'the directory');
});

test('a read that hangs does not keep the node from ending', async () => {
  hang(dir);
  const script = `
    import { LogReader } from './dist/node/broker-data/logs/log-reader.js';
    const reader = new LogReader([process.argv[1]], () => {});
    await reader.read(['b']);
    reader.close();`;
  const node = spawn(process.execPath, ['--input-type=module', '-e', script, dir]);
  onTestFinished(() => void node.kill('SIGKILL'));
  expect(await once(node, 'exit')).toEqual([0, null]);
});
