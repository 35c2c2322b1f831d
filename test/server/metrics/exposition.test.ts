import { expect, test } from 'vitest';
import { expose, type MetricTable } from '../../../src/server/metrics/exposition.ts';

test('escapes user text in labels and writes every number in a parsable form', () => {
  const values = [Number.POSITIVE_INFINITY, Number.NaN, 1e21, 0.5];
  const table: MetricTable<null> = {
    some_info: {
      type: 'gauge',
      help: 'With a \\ and\na new line.',
      read: () => [[{ name: 'a"} 1\nfake_metric 2\\', other: 'é' }, 1]],
    },
    some_values: { type: 'gauge', help: 'Numbers.', read: () => values.map((value, i) => [{ i: String(i) }, value]) },
    some_absent: { type: 'gauge', help: 'Nothing now.', read: () => null },
  };
  const text = expose(table, null);
  expect(text.split('\n')).toEqual([
    '# HELP some_info With a \\\\ and\\na new line.',
    '# TYPE some_info gauge',
    'some_info{name="a\\"} 1\\nfake_metric 2\\\\",other="é"} 1',
    '# HELP some_values Numbers.',
    '# TYPE some_values gauge',
    'some_values{i="0"} +Inf',
    'some_values{i="1"} NaN',
    'some_values{i="2"} 1e+21',
    'some_values{i="3"} 0.5',
    '# HELP some_absent Nothing now.',
    '# TYPE some_absent gauge',
    '',
  ]);
});
