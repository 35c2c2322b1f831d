import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkHistoryFile, writeHistory } from '../../src/checker/history/history-file.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { goodHistory } from './history-arbitrary.ts';

const dir = scratchForEachTest();
const file = join(dir, 'history.json');
const PUT = {
  client: 'c',
  partition: 't/0',
  key: 'k',
  op: 'put',
  value: '1',
  calledMs: 0,
  endedMs: 1,
  outcome: 'acked',
};

function invariantsIn(text: string): readonly string[] {
  writeFileSync(file, text);
  return checkHistoryFile(file).map(({ invariant }) => invariant);
}

test('reads the history that a run writes', async () => {
  for (const history of await fc.sample(goodHistory, { numRuns: 5, seed: 1 })) {
    writeHistory(file, history);
    expect(checkHistoryFile(file)).toEqual([]);
  }
});

test('checks a file that has only operations, and rejects an empty one as void', () => {
  const lost = { ...PUT, op: 'get', value: null, calledMs: 2, endedMs: 3 };
  expect(invariantsIn(JSON.stringify({ operations: [PUT] }))).toEqual([]);
  expect(invariantsIn(JSON.stringify({ operations: [PUT, lost] }))).toEqual(['linearizable keys']);
  expect(invariantsIn('{}')).toEqual(['run not void']);
});

test('reads a file with a byte order mark', () => {
  expect(invariantsIn(`\uFEFF${JSON.stringify({ operations: [PUT] })}`)).toEqual([]);
});

test.each([
  ['{', /is not a history: .*JSON/],
  [JSON.stringify({ operation: [] }), /Unrecognized key: "operation"/],
  [JSON.stringify({ operations: [{ ...PUT, value: 1 }] }), /operations\.0\.value: /],
  [JSON.stringify({ operations: [{ ...PUT, calledMs: 1000, endedMs: 4 }] }), /operations\.0: endedMs is a time/],
  [JSON.stringify({ operations: [PUT, PUT] }), /needs a new value/],
])('says what is wrong with the file %s', (text, message) => {
  expect(() => invariantsIn(text)).toThrow(message);
});
