/** Reads and signals processes that may end at any moment. */
import { readFileSync } from 'node:fs';

export function signalAll(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) unlessEnded(() => process.kill(pid, signal));
}

export function isJvm(pid: number): boolean {
  return unlessEnded(() => readFileSync(`/proc/${pid}/comm`, 'utf8')) === 'java\n';
}

/** When the process started, in clock ticks; null: it has ended. This distinguishes two processes with one id. */
export function startTimeOf(pid: number): string | null {
  const stat = unlessEnded(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  // The name before these fields may contain spaces and parentheses.
  const fields = stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? [];
  return fields[0] === 'Z' ? null : (fields[19] ?? null);
}

/** null: the process has ended. */
export function unlessEnded<T>(action: () => T): T | null {
  try {
    return action();
  } catch (thrown) {
    const { code } = thrown as NodeJS.ErrnoException;
    if (code === 'ESRCH' || code === 'ENOENT') return null;
    throw thrown;
  }
}
