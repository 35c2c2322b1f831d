import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ONE_UUID, TWO_UUID } from '../../../../src/base/uuid.ts';
import { LogEndReader } from '../../../../src/node/broker-data/logs/log-ends.ts';
import type { LogEnd, LogName } from '../../../../src/node/broker-data/logs/log-queries.ts';
import { queryDirectory } from '../../../../src/node/broker-data/logs/query-directory.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { NO_PRODUCER, writeSegment } from './written-segments.ts';

const dir = scratchForEachTest();
const folder = join(dir, 'a-0');
const logsOf = (...topics: readonly string[]): readonly LogName[] => topics.map((topic) => ({ topic, partition: 0 }));
const idempotent = (count: number): number[] => new Array<number>(count).fill(7);

function endOfLog(): LogEnd | null {
  const [result] = queryDirectory(dir, { kind: 'ends', logs: logsOf('a') });
  return result?.kind === 'end' ? result.end : null;
}

function reading(...dirs: readonly string[]) {
  const log = vi.fn();
  const reader = new LogEndReader(dirs, log);
  onTestFinished(() => reader.close());
  return {
    log,
    found: async (...topics: readonly string[]) => (await reader.read(logsOf(...topics))).map(({ topic }) => topic),
  };
}

/** Opening a pipe blocks until it has a writer. Returns the pipe. */
function hang(hung: string): string {
  const pipe = join(hung, 'replication-offset-checkpoint');
  writeSegment(join(hung, 'b-0'), [1]);
  execFileSync('mkfifo', [pipe]);
  return pipe;
}

test('finds the last complete batch, and the last one without a producer id, across a roll', async () => {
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
      const epochAt = (at: number): number => (at < older ? 3 : 5);
      const [plainEndOffset, plainEpoch] = plainAt < ids.length ? [2 * plainAt + 2, epochAt(plainAt)] : [0, 0];
      expect(endOfLog()).toMatchObject({
        endOffset: 2 * ids.length,
        endEpoch: epochAt(ids.length - 1),
        plainEndOffset,
        plainEpoch,
      });
    }),
    { numRuns: 100 },
  );
});

test('an empty log ends at its base offset', () => {
  writeSegment(folder, [], { baseOffset: 2 ** 40, zeros: 10_000 });
  expect(endOfLog()).toMatchObject({ endOffset: 2 ** 40, endEpoch: 0, plainEndOffset: 0, plainEpoch: 0 });
});

test('vouches only for the batches that it has read, down to a limit or the high watermark', () => {
  writeSegment(folder, idempotent(5_000));
  expect(endOfLog()).toMatchObject({ plainEndOffset: 10_000 - 2 * 4_095, plainEpoch: 3 });
  writeFileSync(join(dir, 'replication-offset-checkpoint'), '0\n2\na 0 9001\na 1 5\n');
  expect(endOfLog()).toMatchObject({ endOffset: 10_000, plainEndOffset: 9_000 });
});

test.skipIf(process.platform !== 'linux')('leaves the access time of a segment alone', () => {
  const path = `${writeSegment(folder, [1])}.log`;
  utimesSync(path, 1, new Date());
  expect([endOfLog()?.endOffset, statSync(path).atimeMs]).toEqual([2, 1_000]);
});

test('leaves out missing directories, damaged logs, and future, deleted and stray replicas', async () => {
  for (const name of ['a-0', 'b-0.5f-future', 'b-0.5f-delete', 'b-0.5f-stray']) writeSegment(join(dir, name), [1]);
  appendFileSync(`${writeSegment(join(dir, 'c-0'), [1])}.log`, Buffer.alloc(200, 7));
  mkdirSync(join(dir, 'd-0'));
  const { found, log } = reading(join(dir, 'missing'), dir);
  expect(await found('d', 'c', 'b', 'a', './a')).toEqual(['a']);
  expect(log).toHaveBeenCalledWith('warn', 'logs-not-read', {
    dir: join(dir, 'missing'),
    error: expect.stringContaining('ENOENT'),
  });
});

test('reads the other directories while one hangs, and that one again when it responds', async () => {
  writeSegment(folder, [1]);
  const pipe = hang(join(dir, 'hung'));
  const { found, log } = reading(join(dir, 'hung'), dir);
  expect([await found('a'), log.mock.calls.length]).toEqual([['a'], 0]);
  for (let count = 0; count < 100; count++) expect(await found('a', 'b')).toEqual(['a']);
  execFileSync('sh', ['-c', 'exec 3>"$0"; rm "$0"', pipe]);
  await until(async () => (await found('a', 'b')).length === 2, 'the directory');
});

test('a read that hangs does not keep the node from ending', async () => {
  hang(dir);
  const script = `
    import { LogEndReader } from './dist/node/broker-data/logs/log-ends.js';
    const reader = new LogEndReader([process.argv[1]], () => {});
    await reader.read([{ topic: 'b', partition: 0 }]);
    reader.close();`;
  const node = spawn(process.execPath, ['--input-type=module', '-e', script, dir]);
  onTestFinished(() => void node.kill('SIGKILL'));
  expect(await once(node, 'exit')).toEqual([0, null]);
});

test('ignores the folder of a deleted topic with the same name, and one without an id', () => {
  writeSegment(folder, [1]);
  const logs = [{ topic: 'a', topicId: ONE_UUID, partition: 0, fromOffset: 0 }];
  const found = (): readonly string[] =>
    (['ends', 'tails'] as const).flatMap((kind) => [...queryDirectory(dir, { kind, logs })].map((one) => one.kind));
  expect(found()).toEqual([]);
  writeFileSync(join(folder, 'partition.metadata'), `version: 0\ntopic_id: ${TWO_UUID}`);
  expect(found()).toEqual([]);
  writeFileSync(join(folder, 'partition.metadata'), `version: 0\ntopic_id: ${ONE_UUID}`);
  expect(found()).toEqual(['end', 'tail']);
});
