import { expect, test } from 'vitest';
import { textTable } from '../../../src/base/text/text-table.ts';

test('pads more rows than a call can have arguments', () => {
  const rows = Array.from({ length: 500_000 }, (_, n) => n);
  const lines = textTable(rows, { N: (n) => n, NOTE: () => null });
  expect([lines[0], lines[1], lines.at(-1)]).toEqual(['N       NOTE', '0       -', '499999  -']);
});

test('pads no row for one very wide cell, and measures a cell as it is printed', () => {
  const wide = 'x'.repeat(10_000);
  const lines = textTable([wide, 'a\tb', 'c'], { NAME: (name) => name, NEXT: () => 1 });
  expect(lines).toEqual(['NAME      NEXT', `${wide}  1`, 'a\\u0009b  1', 'c         1']);
});
