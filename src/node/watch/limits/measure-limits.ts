/**
 * Measures what a node's processes use of the machine's limits. The node's own user may read all of it.
 *
 * Invariants:
 * 1. One call to the system is in flight at a time, and long lists are read in pieces. A controller shares this thread.
 * 2. What cannot be read is left out.
 */
import { createReadStream } from 'node:fs';
import { opendir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import type { LimitName, LimitUse } from '../../../schema/machine-limits.ts';
import { measureCgroup } from './cgroup-limits.ts';
import { jvmHeapOf } from './jvm-heap.ts';
import { ifReadable, knownUse, readNumber } from './kernel-files.ts';
import { measureUserThreads } from './user-threads.ts';

/** Linux returns at most a page of maps for each read. */
const MAP_BYTES_AT_ONCE = 4096;
const FILES_AT_ONCE = 1024;

/** null: the node does not run it. */
export interface NodePids {
  readonly controller: number | null;
  readonly broker: number | null;
}

/** `root`: the directory that has `proc` and `sys`. */
export async function measureLimits({ controller, broker }: NodePids, root = '/'): Promise<readonly LimitUse[]> {
  const either = broker ?? controller;
  return [
    ...(broker === null ? [] : await measureBroker(root, broker)),
    ...(controller === null ? [] : await measureFiles('controller-files', join(root, `proc/${controller}`))),
    ...(either === null ? [] : await measureCgroup(root, either)),
    ...(either === null ? [] : await measureUserThreads(root, either)),
  ];
}

/** Only the controller's own process can know this. */
export function measureOwnHeap(): readonly LimitUse[] {
  const old = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
  const used = old.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
  // V8's figure includes the young generation, which is much of a heap that a flag has made small.
  const flags = [process.env.NODE_OPTIONS, ...process.execArgv].join(' ');
  const givenMib = Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]);
  return knownUse('controller-heap', used, givenMib * 2 ** 20 || getHeapStatistics().heap_size_limit);
}

export function readMapLimit(root = '/'): Promise<number | null> {
  return readNumber(join(root, 'proc/sys/vm/max_map_count'));
}

async function measureBroker(root: string, pid: number): Promise<readonly LimitUse[]> {
  const dir = join(root, `proc/${pid}`);
  const maps = await ifReadable(scanMaps(join(dir, 'maps')));
  // A service may have a /tmp of its own.
  const counters = maps?.countersFile ? await ifReadable(readFile(join(dir, 'root', maps.countersFile))) : null;
  return [
    ...(await measureFiles('broker-files', dir)),
    ...knownUse('broker-maps', maps?.count ?? null, await readMapLimit(root)),
    ...(counters === null ? [] : jvmHeapOf(counters)),
  ];
}

async function measureFiles(name: LimitName, dir: string): Promise<readonly LimitUse[]> {
  const limit = await readNumber(join(dir, 'limits'), /^Max open files\s+(\d+)/m);
  return knownUse(name, await ifReadable(countFiles(join(dir, 'fd'))), limit);
}

async function countFiles(dir: string): Promise<number> {
  // Since Linux 6.2, the size of this directory is the count.
  const { size } = await stat(dir);
  if (size > 0) return size;
  let count = 0;
  for await (const _ of await opendir(dir, { bufferSize: FILES_AT_ONCE })) count++;
  return count;
}

/** One of a JVM's maps is its file of counters, unless that is turned off. */
async function scanMaps(file: string): Promise<{ readonly count: number; readonly countersFile: string | null }> {
  let [count, rest] = [0, ''];
  let countersFile: string | null = null;
  for await (const piece of createReadStream(file, { encoding: 'utf8', highWaterMark: MAP_BYTES_AT_ONCE })) {
    const text = `${rest}${piece}`;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
    countersFile ??= / (\/tmp\/hsperfdata_[^/\n]+\/\d+)\n/.exec(text)?.[1] ?? null;
    rest = text.slice(text.lastIndexOf('\n') + 1);
  }
  return { count, countersFile };
}
