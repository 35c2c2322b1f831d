import { expect, test } from 'vitest';
import { impureCode, nodeDependencies } from '../../../tools/tidy/portability.mjs';
import { parseSource } from '../../../tools/tidy/source.mjs';

test.each(['Date.now();', 'Math.random();', 'setTimeout(a);', 'async function a() {}', `let a = \`\${process.pid}\`;`])(
  'rejects %s in a pure folder only',
  (text) => {
    expect(impureCode(parseSource('src/raft/elections/a.ts', text))).toHaveLength(1);
    expect(impureCode(parseSource('src/engine/a.ts', text))).toEqual([]);
  },
);

test('ignores comments and strings in a pure folder', () => {
  const text = "// The process\nlet a = 'a // Date', b = `await\nconsole`; /* async */";
  expect(impureCode(parseSource('src/raft/a.ts', text))).toEqual([]);
});

test('checks code that follows a string which looks like a comment', () => {
  expect(impureCode(parseSource('src/raft/a.ts', "let a = '/*';\nDate.now();"))).toEqual([
    expect.stringMatching(/^src\/raft\/a.ts:2: /),
  ]);
});

test.each(["import 'node:fs';", 'Buffer.alloc(1);'])(
  'rejects %s in a portable folder, except in an adapter',
  (text) => {
    expect(nodeDependencies(parseSource('src/engine/storage/a.ts', text))).toHaveLength(1);
    expect(nodeDependencies(parseSource('src/engine/storage/node-disk.ts', text))).toEqual([]);
    expect(nodeDependencies(parseSource('src/server/grpc/a.ts', text))).toEqual([]);
  },
);
