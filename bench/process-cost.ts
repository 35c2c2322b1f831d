/** Reads from Linux what a process and its descendants use. */
import { readdirSync, readFileSync } from 'node:fs';
import { unlessEnded } from '../test/machines/processes.ts';
import { processorMs } from './fixture.ts';

export interface ProcessCost {
  readonly commandLine: string;
  /** Since its start, like `wakeUps` and `writtenBytes`. */
  readonly processorMs: number;
  /** How often one of its threads has gone to sleep. Threads that have ended are missing. */
  readonly wakeUps: number;
  /** The pages that it has made dirty. The file system's journal is not included. */
  readonly writtenBytes: number;
  /** PSS: a page that several processes share is divided among them. */
  readonly memoryBytes: number;
}

/** By process id. */
export function costsOfTrees(roots: readonly number[]): ReadonlyMap<number, ProcessCost> {
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger);
  const parents = new Map(all.map((pid) => [pid, unlessEnded(() => field(pid, 'status', 'PPid'))]));
  const treeOf = (root: number): number[] => [root, ...all.filter((pid) => parents.get(pid) === root).flatMap(treeOf)];
  return new Map(roots.flatMap(treeOf).map((pid) => [pid, costOf(pid)]));
}

function costOf(pid: number): ProcessCost {
  return {
    commandLine: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' '),
    processorMs: processorMs([pid]),
    wakeUps: readdirSync(`/proc/${pid}/task`)
      .map((thread) => unlessEnded(() => field(pid, `task/${thread}/status`, 'voluntary_ctxt_switches')) ?? 0)
      .reduce((sum, count) => sum + count),
    writtenBytes: field(pid, 'io', 'write_bytes'),
    memoryBytes: 1024 * field(pid, 'smaps_rollup', 'Pss'),
  };
}

function field(pid: number, file: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(readFileSync(`/proc/${pid}/${file}`, 'utf8'))?.[1]);
}
