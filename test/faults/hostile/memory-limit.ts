/** Limits the memory of a process with a cgroup below this process's own. It needs root and cgroup v1. */
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export class MemoryLimit {
  readonly #dir: string;

  constructor(name: string, bytes: number) {
    const own = /^\d+:memory:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
    if (own === undefined) throw new Error('this scenario needs the memory controller of cgroup v1');
    this.#dir = join('/sys/fs/cgroup/memory', own, name);
    mkdirSync(this.#dir);
    writeFileSync(join(this.#dir, 'memory.limit_in_bytes'), String(bytes));
  }

  /** Runs the command that follows it within the limit. Node reads the limit only when it starts. */
  get wrapper(): readonly string[] {
    return ['sh', '-c', 'echo $$ > "$0" && exec "$@"', join(this.#dir, 'cgroup.procs')];
  }

  /** Call this when its processes have ended. */
  remove(): void {
    rmdirSync(this.#dir);
  }
}
