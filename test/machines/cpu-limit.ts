/** Limits the processor time of one machine's processes, as a container's limit does. */
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unlessEnded } from './processes.ts';

const HIERARCHY = '/sys/fs/cgroup/cpu';
const PERIOD_MICROSECONDS = 100_000;

/** Why this host cannot limit processor time; null: it can. */
export function cpuLimitProblem(): string | null {
  return existsSync(join(HIERARCHY, 'cpu.cfs_quota_us')) ? null : 'a CPU limit needs the controller cpu of cgroup v1';
}

export class CpuLimit {
  readonly #group: string;

  /** `name`: that of the control group. */
  constructor(name: string) {
    this.#group = join(HIERARCHY, name);
  }

  impose(pids: readonly number[], processors: number): void {
    mkdirSync(this.#group);
    writeFileSync(join(this.#group, 'cpu.cfs_period_us'), `${PERIOD_MICROSECONDS}`);
    writeFileSync(join(this.#group, 'cpu.cfs_quota_us'), `${Math.round(processors * PERIOD_MICROSECONDS)}`);
    move(pids, this.#group);
  }

  /** Returns false while the group has a process that has just started or is just ending. */
  tryRemove(): boolean {
    if (!existsSync(this.#group)) return true;
    move(readFileSync(join(this.#group, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean).map(Number), HIERARCHY);
    try {
      rmdirSync(this.#group);
      return true;
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code !== 'EBUSY') throw thrown;
      return false;
    }
  }
}

function move(pids: readonly number[], group: string): void {
  for (const pid of pids) unlessEnded(() => writeFileSync(join(group, 'cgroup.procs'), `${pid}`));
}
