/** Compares the threads of a process's user with that process's limit (`ulimit -u`). Linux counts all of the user's. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LimitUse } from '../../../schema/machine-limits.ts';
import { ifReadable, knownUse, readNumber } from './kernel-files.ts';

const REAL_USER = /^Uid:\s+(\d+)/m;
const THREADS = /^Threads:\s+(\d+)/m;
const ROOT_USER = 0;

/** The user's threads in other containers cannot be seen, so the use may be higher. */
export async function measureUserThreads(root: string, pid: number): Promise<readonly LimitUse[]> {
  const proc = join(root, 'proc');
  const limit = await readNumber(join(proc, `${pid}/limits`), /^Max processes\s+(\d+)/m);
  const user = await readNumber(join(proc, `${pid}/status`), REAL_USER);
  // The limit does not apply to root.
  if (limit === null || user === null || user === ROOT_USER) return [];
  const names = (await ifReadable(readdir(proc))) ?? [];
  let used = 0;
  for (const name of names.filter((each) => /^\d+$/.test(each))) {
    const status = (await ifReadable(readFile(join(proc, name, 'status'), 'latin1'))) ?? '';
    if (Number(REAL_USER.exec(status)?.[1]) === user) used += Number(THREADS.exec(status)?.[1] ?? 0);
  }
  return knownUse('user-threads', used, limit);
}
