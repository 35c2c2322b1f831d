import { expect, test } from 'vitest';
import { commandLineInSimulator, workInCommandLine } from '../../../tools/tidy/command-line.mjs';
import { parseSource } from '../../../tools/tidy/source.mjs';

test.each([
  "import { NodeDisk } from '../../engine/storage/node-disk.ts';",
  "import { type Plan, repair } from '../../engine/storage/repair.ts';",
  "import { readFileSync, writeFileSync } from 'node:fs';",
  "import { writeFile as readFileSync } from 'node:fs/promises';",
  "import * as net from 'node:net';",
  "await import('node:child_process');",
])('rejects a command that has %j', (text) => {
  expect(workInCommandLine(parseSource('src/cli/storage/a.ts', text))).toEqual([
    expect.stringContaining('src/cli only parses and prints'),
  ]);
});

test.each([
  "import type { Plan } from '../../engine/storage/repair.ts';",
  "import { type Plan } from '../../engine/storage/repair.ts';",
  "import { readFileSync } from 'node:fs';",
  "import { repairNode } from '../../node/storage/repair-node.ts';",
])('accepts a command that has %j', (text) => {
  expect(workInCommandLine(parseSource('src/cli/storage/a.ts', text))).toEqual([]);
});

test('lets the folders below the command line write files', () => {
  expect(workInCommandLine(parseSource('src/node/a.ts', "import { writeFileSync } from 'node:fs';"))).toEqual([]);
});

test.each([
  ['../../../src/cli/a.ts', 1],
  ['../../cli/a.ts', 1],
  ['../cli/a.ts', 0],
  ['../../../src/client/a.ts', 0],
])('finds in an import of %s by the simulator %i faults', (target, count) => {
  const source = parseSource('test/sim/world/b.ts', `import type { A } from '${target}';`);
  expect(commandLineInSimulator(source)).toHaveLength(count);
});
