/** Measures what a node uses, mostly from Linux's /proc. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { systemCodeOf } from '../../src/base/error.ts';
import type { ServerProcess } from './server-process.ts';

const MIB = 2 ** 20;

export async function resourcesOf(node: ServerProcess): Promise<Readonly<Record<string, number>>> {
  const heapBytes = await node.request({ kind: 'heapBytes' });
  const children = withoutOneBackup(descendantsOf(node.pid));
  const files = filesIn(node.dir);
  return {
    'heap and buffers, MiB': heapBytes / MIB,
    'resident memory, MiB': statusOf(node.pid, 'VmRSS') / 1024,
    'resident memory of children, MiB': sum(children.map((pid) => statusOf(pid, 'VmRSS'))) / 1024,
    ...handlesOf(node),
    // The number of old snapshots and of kept topics follows the machine's speed. Their space counts.
    'files other than snapshots and kept topics': files.filter(
      ({ path }) => !/\.checkpoint$|\/quorate-kept\./.test(path),
    ).length,
    'disk space, MiB': sum(files.map(({ size }) => size)) / MIB,
  };
}

export function handlesOf(node: ServerProcess): Readonly<Record<string, number>> {
  const children = withoutOneBackup(descendantsOf(node.pid));
  const all = [node.pid, ...children];
  return {
    'open files': sum(all.map((pid) => unlessGone(() => readdirSync(`/proc/${pid}/fd`).length, 0))),
    threads: sum(all.map((pid) => statusOf(pid, 'Threads'))),
    'child processes': children.length,
  };
}

/** On a slow machine a backup runs most of the time. A second one would be a leak. */
function withoutOneBackup(pids: readonly number[]): readonly number[] {
  const backup = pids.find((pid) => procFile(pid, 'cmdline').includes('backup-worker'));
  return pids.filter((pid) => pid !== backup);
}

/** Only the main thread of a node starts processes. */
function descendantsOf(pid: number): readonly number[] {
  const children = procFile(pid, `task/${pid}/children`).match(/\d+/g) ?? [];
  return children.map(Number).flatMap((child) => [child, ...descendantsOf(child)]);
}

function statusOf(pid: number, field: string): number {
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(procFile(pid, 'status'))?.[1] ?? 0);
}

function procFile(pid: number, name: string): string {
  return unlessGone(() => readFileSync(`/proc/${pid}/${name}`, 'utf8'), '');
}

function filesIn(path: string): readonly { readonly path: string; readonly size: number }[] {
  return unlessGone(() => {
    const stats = statSync(path);
    return stats.isDirectory()
      ? readdirSync(path).flatMap((name) => filesIn(join(path, name)))
      : [{ path, size: stats.size }];
  }, []);
}

/** The node goes on while it is measured. Only root may list the files of a process that is ending. */
function unlessGone<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch (thrown) {
    if (['ENOENT', 'ESRCH', 'EACCES'].includes(systemCodeOf(thrown) ?? '')) return otherwise;
    throw thrown;
  }
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
