/** Measures the threads and the memory of a process's cgroup, in version 1 or 2. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LimitUse } from '../../../schema/machine-limits.ts';
import { ifReadable, knownUse, readNumber } from './kernel-files.ts';

/** The page cache does not count as used. A broker fills it, and the kernel takes it back. */
const RESOURCES = [
  { name: 'threads', v1: 'pids', limits: ['pids.max', 'pids.max'], file: 'pids.current', pattern: /^(\d+)/ },
  {
    name: 'memory',
    v1: 'memory',
    limits: ['memory.limit_in_bytes', 'memory.max'],
    file: 'memory.stat',
    pattern: /^(?:anon|total_rss) (\d+)/m,
  },
] as const;

/** A group above may have a limit too, so this returns the fullest for each resource. */
export async function measureCgroup(root: string, pid: number): Promise<readonly LimitUse[]> {
  const uses = (await measureEachCgroup(root, pid)).toSorted((a, b) => b.used / b.limit - a.used / a.limit);
  return RESOURCES.flatMap(({ name }) => uses.find((use) => use.name === name) ?? []);
}

/** The limits of the process's own group, and of all groups above it. */
export async function measureEachCgroup(root: string, pid: number): Promise<readonly LimitUse[]> {
  const membership = (await ifReadable(readFile(join(root, `proc/${pid}/cgroup`), 'utf8'))) ?? '';
  const uses: LimitUse[] = [];
  for (const { name, v1, limits, file, pattern } of RESOURCES) {
    const inV1 = new RegExp(`^\\d+:${v1}:(.*)$`, 'm').exec(membership)?.[1];
    const parts = (inV1 ?? /^0::(.*)$/m.exec(membership)?.[1])?.split('/').filter((part) => part !== '');
    // A group outside of this namespace cannot be seen.
    if (parts === undefined || parts.includes('..')) continue;
    const [mount, limitFile] = inV1 === undefined ? ['', limits[1]] : [v1, limits[0]];
    for (let depth = parts.length; depth >= 0; depth--) {
      const dir = join(root, 'sys/fs/cgroup', mount, ...parts.slice(0, depth));
      const limit = await readNumber(join(dir, limitFile));
      if (Number.isSafeInteger(limit)) uses.push(...knownUse(name, await readNumber(join(dir, file), pattern), limit));
    }
  }
  return uses;
}
