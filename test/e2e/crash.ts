import { type ChildProcess, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { signalAll } from '../machines/processes.ts';

/** Kills a running node and its children. SIGKILL for the node alone would let its broker stop in order. */
export function crash(pid: number | undefined): void {
  if (pid === undefined) return;
  // It must neither reap its children nor start new ones.
  process.kill(pid, 'SIGSTOP');
  // The stop takes effect a moment later, so a listed child may be gone.
  signalAll([...childrenOf(pid), pid], 'SIGKILL');
}

export function childrenOf(pid: number): readonly number[] {
  const list = `/proc/${pid}/task/${pid}/children`;
  const text = existsSync(list) ? readFileSync(list) : spawnSync('pgrep', ['-P', `${pid}`]).stdout;
  return (text.toString().match(/\d+/g) ?? []).map(Number);
}

/** Sends a signal to a running node. SIGKILL stands for a crash of all its processes. Returns whether it was sent. */
export function signalNode(node: ChildProcess, signal: NodeJS.Signals): boolean {
  if (signal !== 'SIGKILL') return node.kill(signal);
  crash(node.pid);
  return node.pid !== undefined;
}
