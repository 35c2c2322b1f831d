import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { deadLinks } from '../../../tools/tidy/dead-links.mjs';
import { scratchForAllTests } from '../../fixtures/scratch.ts';

const dir = scratchForAllTests();

test('finds links to missing pages and to missing headings', () => {
  const page = join(dir, 'a.md');
  writeFileSync(page, '# First, step\n[a](a.md#first-step) [b](#first-step)\n[c](b.md)\n[d](a.md#second)\n');
  expect(deadLinks([page], [])).toEqual([`${page}:3: dead link: b.md`, `${page}:4: dead link: a.md#second`]);
});

test('finds a comment that names a missing page of the docs, or a missing heading', () => {
  const source = join(dir, 'a.ts');
  // Put together here, so that tidy does not find dead links in this file.
  const [missing, present] = ['missing', 'simulator'].map((name) => `docs/${name}.md`);
  writeFileSync(source, `// ${missing}\n// ${present}, "The deterministic"\n// ${present}, "Missing"\n`);
  expect(deadLinks([], [source])).toEqual([
    `${source}:1: there is no ${missing}`,
    `${source}:1: ${present} has no heading "Missing"`,
  ]);
});
