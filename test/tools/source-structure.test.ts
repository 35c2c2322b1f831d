import fc from 'fast-check';
import { expect, test } from 'vitest';
import { crowdedFolders, importCircles } from '../../tools/source-structure.mjs';

/** Files that each import the next one with `statement`. The last one imports the first. */
function ring(size: number, statement: (path: string) => string): Map<string, string> {
  return new Map(Array.from({ length: size }, (_, n) => [`src/${n}.ts`, statement(`./${(n + 1) % size}.ts`)]));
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
])('rejects a circle of two files that each have %s', (statement) => {
  expect(importCircles(ring(2, (path) => statement.replace('PATH', path)))).toEqual([
    'src/0.ts:1: import circle at run time: src/0.ts, src/1.ts',
  ]);
});

test('limits circles of type imports in the console too, but not in tests', () => {
  const inFolder = (folder: string): Map<string, string> =>
    new Map([...ring(4, typeImport)].map(([file, text]) => [file.replace('src', folder), text]));
  expect(importCircles(inFolder('console'))).toHaveLength(1);
  expect(importCircles(inFolder('test'))).toEqual([]);
});

test('ignores imports in comments and strings', () => {
  expect(importCircles(ring(2, (path) => `// import '${path}';\nconst text = "import '${path}'";`))).toEqual([]);
});

test('fails on a file that cannot be parsed', () => {
  expect(() => importCircles(new Map([['src/a.ts', 'import {']]))).toThrow('cannot parse src/a.ts');
});

test('finds the same circles as a search for files that reach each other', () => {
  const graphs = fc.array(fc.array(fc.nat(7), { maxLength: 3 }), { minLength: 8, maxLength: 8 });
  fc.assert(
    fc.property(graphs, (graph) => {
      const reachable = graph.map((targets) => {
        const seen = new Set(targets);
        for (const file of seen) for (const next of graph[file] ?? []) seen.add(next);
        return seen;
      });
      const circles = reachable.map((seen, file) => [...seen].filter((other) => reachable[other]?.has(file)).sort());
      const expected = circles
        .filter((files) => files.length > 0)
        .map((files) => files.map((n) => `${n}.ts`).join(', '));
      const sources = new Map(
        graph.map((targets, n) => [`${n}.ts`, targets.map((to) => `import './${to}.ts';`).join('')]),
      );
      const found = importCircles(sources).flatMap((line) => line.split('at run time: ').slice(1));
      expect(found.sort()).toEqual([...new Set(expected)].sort());
    }),
  );
});

test('allows 30 files in a folder, and does not count those in its subfolders', () => {
  const filesIn = (folder: string, count: number): string[] =>
    Array.from({ length: count }, (_, n) => `${folder}/${n}.ts`);
  expect(crowdedFolders([...filesIn('src/a', 30), ...filesIn('src/a/b', 31)])).toEqual([
    expect.stringMatching(/^src\/a\/b:1: 31 source files/),
  ]);
});
