/**
 * A shell that kills a child when this process ends, for whatever reason.
 *
 * Invariants:
 * 1. The child's program starts only when its guard runs.
 * 2. The guard is a child of this process too, so it never becomes an orphan. In a container this process has id 1 and
 *    inherits the orphans, but Node does not reap them.
 * 3. The guard ends with the child, because another process may get the child's id.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { messageOf } from '../base/error.ts';

/** The first words of the child's command. Its input must be a pipe. The program keeps the process id. */
export const WAITING_FOR_GUARD: readonly string[] = ['sh', '-c', 'read -r _ && exec "$@" </dev/null', 'sh'];

/** Nothing is written to its input, which ends with this process. */
const GUARD = 'read -r _; kill -9 "$1"';

/** If the guard cannot start, `onProblem` is called, and the child ends without running its program. */
export function guardChild(child: ChildProcess, onProblem: (problem: string) => void): void {
  if (child.pid === undefined) return;
  const giveUp = (thrown: unknown): void => {
    onProblem(messageOf(thrown));
    child.stdin?.end();
  };
  try {
    const args = ['-c', GUARD, 'quorate-guard', String(child.pid)];
    // `detached`: a signal to the group of this process must not end the guard too.
    const guard = spawn('sh', args, { cwd: '/', detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
    guard.on('error', giveUp);
    if (guard.pid === undefined) return;
    child.once('exit', () => guard.kill('SIGKILL'));
    child.stdin?.write('\n');
  } catch (thrown) {
    giveUp(thrown);
  }
}
