import { expect, test } from 'vitest';
import { textTable } from '../../../src/base/text/text-table.ts';

test('pads more rows than a call can have arguments', () => {
  const rows = Array.from({ length: 500_000 }, (_, n) => n);
  const lines = textTable(rows, { N: (n) => n, NOTE: () => null });
  expect([lines[0], lines[1], lines.at(-1)]).toEqual(['N       NOTE', '0       -', '499999  -']);
});
