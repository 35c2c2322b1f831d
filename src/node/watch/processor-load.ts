/** Reads from Linux how much work waits for the processors. These files are on no disk. Other systems show no load. */
import { closeSync, openSync, readSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { systemCodeOf } from '../../base/error.ts';
import type { LoadSample } from './overload-meter.ts';

const MAX_FILE_BYTES = 4096;

export class ProcessorLoad {
  /** All of the machine, also in a container, because Linux counts the tasks of the whole machine. */
  readonly #cores: number;
  readonly #load: KernelFile;
  /** null: the process has no limit on its processor time. */
  readonly #throttling: KernelFile | null;
  #throttled: { readonly periods: number; readonly throttled: number } | null = null;

  /** `root`: the directory that has `proc` and `sys`. */
  constructor(root = '/', cores: number = Math.max(1, cpus().length)) {
    this.#cores = cores;
    this.#load = new KernelFile(join(root, 'proc/loadavg'));
    this.#throttling = openThrottling(root);
  }

  sample(): Omit<LoadSample, 'lateMs'> {
    // The averages in that file also count threads that are stuck on a disk.
    const runnable = Number(/ (\d+)\//.exec(this.#load.read())?.[1] ?? 1);
    // One of the tasks is this reader.
    return { runnablePerCore: (runnable - 1) / this.#cores, throttledShare: this.#throttledShare() };
  }

  close(): void {
    this.#load.close();
    this.#throttling?.close();
  }

  #throttledShare(): number {
    if (this.#throttling === null) return 0;
    const text = this.#throttling.read();
    const before = this.#throttled;
    const now = { periods: counter(text, 'nr_periods'), throttled: counter(text, 'nr_throttled') };
    this.#throttled = now;
    if (before === null || now.periods <= before.periods) return 0;
    return (now.throttled - before.throttled) / (now.periods - before.periods);
  }
}

/** Tries the process's own cgroup in version 2, and then that of a container in version 1. */
function openThrottling(root: string): KernelFile | null {
  const membership = new KernelFile(join(root, 'proc/self/cgroup'));
  const own = /^0::(.*)$/m.exec(membership.read())?.[1] ?? '/';
  membership.close();
  for (const group of [own, 'cpu']) {
    const file = new KernelFile(join(root, 'sys/fs/cgroup', group, 'cpu.stat'));
    if (counter(file.read(), 'nr_periods') > 0) return file;
    file.close();
  }
  return null;
}

function counter(text: string, name: string): number {
  return Number(new RegExp(`^${name} (\\d+)`, 'm').exec(text)?.[1] ?? 0);
}

/** A file that is kept open and read again and again. It is empty if the system does not have it, or hides it. */
class KernelFile {
  readonly #buffer = Buffer.alloc(MAX_FILE_BYTES);
  #fd: number | null;

  constructor(path: string) {
    this.#fd = unlessSystemError(() => openSync(path, 'r'));
  }

  read(): string {
    const fd = this.#fd;
    const length = fd === null ? null : unlessSystemError(() => readSync(fd, this.#buffer, 0, MAX_FILE_BYTES, 0));
    return this.#buffer.toString('latin1', 0, length ?? 0);
  }

  close(): void {
    if (this.#fd !== null) closeSync(this.#fd);
    this.#fd = null;
  }
}

function unlessSystemError(call: () => number): number | null {
  try {
    return call();
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
