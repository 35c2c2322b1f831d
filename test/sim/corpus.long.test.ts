import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { readCorpus } from './corpus.ts';
import { formatFailure } from './report.ts';
import { run } from './run.ts';

const SCENARIOS = readCorpus().map(({ path, file }) => [basename(path), file] as const);

test.each(SCENARIOS)('the scenario %s violates no invariant', (_name, file) => {
  expect(file.reason).not.toBe('');
  const outcome = run(file.scenario);
  expect(outcome.violation === null ? null : formatFailure(outcome, 'in the test')).toBeNull();
});
