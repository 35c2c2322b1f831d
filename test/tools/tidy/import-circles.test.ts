import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { importCircles } from '../../../tools/tidy/import-circles.mjs';
import { parseSource, type Source } from '../../../tools/tidy/source.mjs';

/** Files that each import the next one with `statement`. The last one imports the first. */
function ring(size: number, statement: (path: string) => string): Source[] {
  return Array.from({ length: size }, (_, n) => parseSource(`src/${n}.ts`, statement(`./${(n + 1) % size}.ts`)));
}

const typeImport = (path: string): string => `import type { A } from '${path}';`;

test('accepts a circle of type imports with three files', () => {
  expect(importCircles(ring(3, typeImport))).toEqual([]);
});

test.each([
  ['a type import', typeImport],
  ['a type import over several lines', (path: string) => `import type {\n  A,\n  B,\n} from '${path}';`],
  ['a type re-export', (path: string) => `export type { A } from '${path}';`],
  ['an inline import type', (path: string) => `type B = import('${path}').A;`],
])('rejects a circle of four files that each have %s', (_, statement) => {
  expect(importCircles(ring(4, statement))).toEqual([
    expect.stringMatching(/^src\/0.ts:1: import circle of 4 files.*: src\/0.ts, src\/1.ts, src\/2.ts, src\/3.ts$/),
  ]);
});

test.each([
  "import { a } from 'PATH';",
  "import { type A } from 'PATH';",
  "import 'PATH';",
  "export * from 'PATH';",
  "await import('PATH');",
])('rejects a circle of four files that each have the statement %s', (statement) => {
  expect(importCircles(ring(4, (path) => statement.replace('PATH', path)))).toEqual([
    expect.stringContaining('import circle of 4 files'),
  ]);
});

test('limits circles of type imports in the console too, but not in tests', () => {
  const inFolder = (folder: string): Source[] =>
    ring(4, typeImport).map(({ file, text }) => parseSource(file.replace('src', folder), text));
  expect(importCircles(inFolder('console'))).toHaveLength(1);
  expect(importCircles(inFolder('test'))).toEqual([]);
});

test('ignores imports in comments and strings', () => {
  expect(importCircles(ring(4, (path) => `// import '${path}';\nconst text = "import '${path}'";`))).toEqual([]);
});

test('fails on a file that cannot be parsed', () => {
  expect(() => parseSource('src/a.ts', 'import {')).toThrow('cannot parse src/a.ts');
});

test('finds the same circles as a search for files that reach each other', async () => {
  const graphs = fc.array(fc.array(fc.nat(7), { maxLength: 3 }), { minLength: 8, maxLength: 8 });
  await fc.assert(
    fc.property(graphs, (graph) => {
      const reachable = graph.map((targets) => {
        const seen = new Set(targets);
        for (const file of seen) for (const next of graph[file] ?? []) seen.add(next);
        return seen;
      });
      const circles = reachable.map((seen, file) => [...seen].filter((other) => reachable[other]?.has(file)).sort());
      const expected = circles
        .filter((files) => files.length > 3)
        .map((files) => files.map((n) => `src/${n}.ts`).join(', '));
      const sources = graph.map((targets, n) =>
        parseSource(`src/${n}.ts`, targets.map((to) => `import './${to}.ts';`).join('')),
      );
      const found = importCircles(sources).flatMap((line) => line.split('interface: ').slice(1));
      expect(found.sort()).toEqual([...new Set(expected)].sort());
    }),
  );
});
