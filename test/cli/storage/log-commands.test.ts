/** The log commands on real files, as golden transcripts: `{tmp}` stands for the test's directory. */

import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { goldenTranscripts } from '../golden-transcripts.ts';
import { writeClusterFile, writeLogDirectory } from '../log-directory.ts';
import { jsonLines, run } from '../run-in-process.ts';

const dir = scratchForEachTest();

beforeEach(() => {
  writeClusterFile(dir, [1]);
  mkdirSync(join(dir, 'c1'));
  writeLogDirectory(join(dir, 'c1'));
});

const c1 = (): string => join(dir, 'c1');

describe('transcripts of the log commands', () => {
  goldenTranscripts('test/cli/golden/log.txt', () => dir);
});

test('log dump --json prints every batch as one line, with columns as lists', async () => {
  const { out, exitCode } = await run(['log', 'dump', '--dir', c1(), '--json']);
  expect(exitCode).toBe(0);
  const batches = jsonLines(out);
  expect(batches.map(({ baseOffset }) => baseOffset)).toEqual([0, 1, 2, 3, ...batches.slice(4).map((_, i) => 24 + i)]);
  expect(batches[3]).toMatchObject({
    kind: 'batch',
    endOffset: 24,
    records: [
      { offset: 3, type: 'Topic', data: { name: 't' } },
      {
        offset: 4,
        type: 'Partitions',
        data: { count: 20, replicas: Array.from({ length: 40 }, (_, i) => 101 + (i % 3)) },
      },
    ],
  });
});

test('log dump --unfold prints one record for each offset', async () => {
  const { out } = await run(['log', 'dump', '--dir', c1(), '--unfold', '--json']);
  const offsets = jsonLines(out).flatMap(({ records }) =>
    (records as { offset: number }[]).map(({ offset }) => offset),
  );
  expect(offsets).toEqual(Array.from({ length: offsets.length }, (_, index) => index));
});

test('log dump -o yaml prints one document for each batch', async () => {
  const { out } = await run(['log', 'dump', '--dir', c1(), '-o', 'yaml', '--from', '30', '--limit', '2']);
  expect(parseAllDocuments(out).map((document) => document.toJS())).toMatchObject([
    { baseOffset: 30, records: [{ type: 'NoOp' }] },
    { baseOffset: 31 },
  ]);
});

test('log dump --around prints the batch of an offset and up to three on each side', async () => {
  const starts = [0, 1, 2, 3, 24, 25, 26, 27, 28, 29, 30, 31, 32];
  for (let offset = 0; offset < 33; offset++) {
    const { out } = await run(['log', 'dump', '--dir', c1(), '--around', String(offset), '--json']);
    const at = starts.findLastIndex((start) => start <= offset);
    const shown = jsonLines(out).map(({ baseOffset }) => baseOffset);
    expect(shown, `around ${offset}`).toEqual(starts.slice(Math.max(0, at - 3), at + 4));
  }
});

test('log verify prints the same data as YAML and as JSON', async () => {
  const json = await run(['log', 'verify', '--dir', c1(), '--json']);
  const yaml = await run(['log', 'verify', '--dir', c1(), '-o', 'yaml']);
  expect(parse(yaml.out)).toEqual(JSON.parse(json.out));
  expect(JSON.parse(json.out)).toMatchObject({ dir: c1(), sound: true, damage: [], tail: null });
});

test('log verify and log dump change no file and no modification time', async () => {
  const look = () =>
    readdirSync(c1(), { recursive: true, encoding: 'utf8' })
      .sort()
      .map((name) => [name, statSync(join(c1(), name)).mtimeMs, statSync(join(c1(), name)).size]);
  const segment = join(c1(), '__cluster_metadata-0', `${'0'.repeat(20)}.log`);
  const bytes = readFileSync(segment);
  bytes[100] = 0xee;
  writeFileSync(segment, bytes);
  const before = look();
  expect((await run(['log', 'verify', '--dir', c1()])).exitCode).toBe(1);
  expect((await run(['log', 'dump', '--dir', c1()])).exitCode).toBe(1);
  expect(look()).toEqual(before);
});
