import { expect, test } from 'vitest';
import { forbiddenImports } from '../../../tools/tidy/layers.mjs';
import { parseSource } from '../../../tools/tidy/source.mjs';

test.each([
  "import { a } from '../engine/a.ts';",
  "import type {\n  A,\n} from '../engine/a.ts';",
  "export * from '../engine/a.ts';",
  "await import('../engine/a.ts');",
])('rejects an import from a higher layer that is written as %j', (text) => {
  expect(forbiddenImports(parseSource('src/raft/b.ts', text))).toEqual([
    expect.stringContaining('raft must not import engine/a.ts'),
  ]);
});

test('rejects an import from outside of src', () => {
  expect(forbiddenImports(parseSource('src/index.ts', "import '../test/a.ts';"))).toEqual([
    'src/index.ts:1: src must not import test/a.ts',
  ]);
});

test('rejects imports of a new folder until it has a row in the table', () => {
  expect(forbiddenImports(parseSource('src/new/b.ts', "import '../base/a.ts';"))).toHaveLength(1);
});

test.each([
  ['src/raft/elections/b.ts', '../a.ts'],
  ['src/raft/b.ts', '../base/a.ts'],
  ['src/index.ts', './server/a.ts'],
  ['src/net/b.ts', 'node:net'],
  ['test/raft/b.ts', '../../src/cli/a.ts'],
])('lets %s import %s', (file, target) => {
  expect(forbiddenImports(parseSource(file, `import '${target}';`))).toEqual([]);
});
