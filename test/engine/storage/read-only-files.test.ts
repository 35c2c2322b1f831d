import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const NOBODY = 65_534;

/** Root may write to any file. */
function withoutRoot(work: () => void): void {
  const isRoot = process.geteuid?.() === 0;
  if (isRoot) process.seteuid?.(NOBODY);
  try {
    work();
  } finally {
    if (isRoot) process.seteuid?.(0);
  }
}

test("a user other than root flushes a read-only file, such as Kafka's snapshots, but cannot write to it", () => {
  chmodSync(dir, 0o755);
  writeFileSync(join(dir, 'snapshot'), 'x', { mode: 0o444 });
  const disk = new NodeDisk(dir);
  withoutRoot(() => {
    disk.runSync([{ kind: 'flush', path: 'snapshot' }]);
    expect(() => disk.runSync([{ kind: 'truncate', path: 'snapshot', size: 0 }])).toThrow('EACCES');
  });
});
