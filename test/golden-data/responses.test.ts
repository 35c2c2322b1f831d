import { expect, test } from 'vitest';
import { hasField } from './responses.ts';

test.each([
  ['the same field', '.job.id', ['.job.id'], true],
  ['a field below what is null now', '.job.id', ['.job?'], true],
  ['a field in a list that is empty now', '.jobs[].id', ['.jobs?'], true],
  ['what was null and has fields now', '.job?', ['.job.id'], true],
  ['a renamed field', '.job.id', ['.job.jobId'], false],
  ['a null that was renamed to a longer name', '.job?', ['.jobs?'], false],
  ['a value that has become an object', '.job', ['.job.id'], false],
])('compares %s', (_what, recorded, fields, isFound) => {
  expect(hasField(fields, recorded)).toBe(isFound);
});
