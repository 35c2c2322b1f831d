import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { checkMemoryForJava, measureFreeMemory } from '../../../src/node/checks/check-memory.ts';
import { PURPOSES } from '../../../src/node/checks/purposes.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const root = scratchForEachTest();
const MIB = 2 ** 20;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

test('the free memory is the least that the machine or any cgroup above the process has left', async () => {
  expect(await measureFreeMemory(root, 7)).toBeNull();
  write('proc/meminfo', 'MemFree: 1 kB\nMemAvailable:   4 kB\n');
  expect(await measureFreeMemory(root, 7)).toBe(4096);
  write('proc/7/cgroup', '0::/pod/node\n');
  write('sys/fs/cgroup/pod/memory.max', '10000\n');
  write('sys/fs/cgroup/pod/memory.stat', 'anon 9000\nfile 1000\n');
  expect(await measureFreeMemory(root, 7)).toBe(1000);
  write('sys/fs/cgroup/pod/node/memory.max', '500\n');
  write('sys/fs/cgroup/pod/node/memory.stat', 'anon 100\n');
  expect(await measureFreeMemory(root, 7)).toBe(400);
});

test.each([
  ['doctor', 'warning'],
  ['validate', 'warning'],
  ['adopt', 'problem'],
  ['restart', 'problem'],
  ['start', undefined],
] as const)('without memory for Java, the checks for %s give the result %s', async (purpose, status) => {
  expect((await checkMemoryForJava(PURPOSES[purpose], async () => 127 * MIB))?.status).toBe(status);
  expect(await checkMemoryForJava(PURPOSES[purpose], async () => 128 * MIB)).toBeNull();
});
