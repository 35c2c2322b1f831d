/**
 * A shell that ends a child when this process ends, for whatever reason. The child is then an orphan. It gets SIGTERM,
 * and SIGKILL after its timeout.
 *
 * Invariants:
 * 1. The child's program starts only when its guard runs.
 * 2. The guard is a child of this process too, so this process reaps it. In a container this process has id 1 and
 *    inherits the orphans, but Node does not reap them.
 * 3. The guard ends with the child, because another process may get the child's id.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, systemCodeOf } from '../../base/error.ts';
import { IGNORE_DIAGNOSTIC_SIGNALS } from '../../jvm/diagnostic-signals.ts';

const WAIT = `${IGNORE_DIAGNOSTIC_SIGNALS}; read -r _ && exec "$@" </dev/null`;
/** The first words of the child's command. Its input must be a pipe. The program keeps the process id. */
export const WAITING_FOR_GUARD: readonly string[] = ['sh', '-c', WAIT, 'sh'];

/** The name of a guard whose parent has ended. By it, the next node tells an orphan from a broker that must stay. */
const STOPPING = 'quorate-guard-stopping';
/** Each line of input is a timeout in seconds, and the last one counts. The input ends with this process. */
const GUARD = `${IGNORE_DIAGNOSTIC_SIGNALS}; left=0; while read -r line; do left=$line; done
[ "$left" = 0 ] || exec sh -c "$2" ${STOPPING} "$1" "$left"
kill -9 "$1"`;
const STOP = `kill -TERM "$1"; kill -CONT "$1"; left=$2
while [ "$left" -gt 0 ]; do sleep 1; kill -0 "$1" || exit; left=$((left - 1)); done
kill -9 "$1"`;
const POLL_MS = 100;

export interface Guard {
  /** How long the child may take to stop as an orphan. At first this is 0: it is killed at once. */
  setOrphanTimeout(timeoutMs: number): void;
}

export interface Orphan {
  readonly pid: number;
  readonly guardPid: number;
}

/** If the guard cannot start, `onProblem` is called, and the child ends without running its program. */
export function guardChild(child: ChildProcess, onProblem: (problem: string) => void): Guard | null {
  if (child.pid === undefined) return null;
  const giveUp = (thrown: unknown): void => {
    onProblem(messageOf(thrown));
    child.stdin?.end();
  };
  try {
    const args = ['-c', GUARD, 'quorate-guard', String(child.pid), STOP];
    // `detached`: a signal to the group of this process must not end the guard too.
    const guard = spawn('sh', args, { cwd: '/', detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
    guard.on('error', giveUp);
    if (guard.pid === undefined) return null;
    // A write fails only if the guard has ended. Then it needs no timeout.
    guard.stdin.on('error', () => undefined);
    child.once('exit', () => guard.kill('SIGKILL'));
    child.stdin?.write('\n');
    return { setOrphanTimeout: (timeoutMs) => void guard.stdin.write(`${Math.ceil(timeoutMs / 1000)}\n`) };
  } catch (thrown) {
    giveUp(thrown);
    return null;
  }
}

/** null: no guard is stopping this process. Needs Linux. */
export async function findOrphan(pid: number): Promise<Orphan | null> {
  for (const guardPid of (await readdir('/proc')).map(Number).filter(Number.isInteger))
    if (await isGuardStopping({ pid, guardPid })) return { pid, guardPid };
  return null;
}

/** Resolves when it has ended, or its guard has killed it. */
export async function untilOrphanEnds(orphan: Orphan): Promise<void> {
  while ((await commandLineOf(orphan.pid)) !== '' && (await isGuardStopping(orphan))) await sleep(POLL_MS);
}

export function killOrphan({ pid }: Orphan): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (thrown) {
    if (systemCodeOf(thrown) !== 'ESRCH') throw thrown;
  }
}

async function isGuardStopping({ pid, guardPid }: Orphan): Promise<boolean> {
  return (await commandLineOf(guardPid)).includes(`\0${STOPPING}\0${pid}\0`);
}

/** Empty if the process has ended, or is hidden from this user. */
async function commandLineOf(pid: number): Promise<string> {
  try {
    return await readFile(`/proc/${pid}/cmdline`, 'utf8');
  } catch (thrown) {
    if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes(systemCodeOf(thrown) ?? '')) return '';
    throw thrown;
  }
}
