/** Runs unit tests on sources with mutants. The working tree stays as it is: the tests' loader takes the texts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { must } from '../../src/base/assert.ts';
import type { Journal } from './journal.ts';

/** If no test begins or ends for this long, a worker is in a loop that `runner.ts` cannot end. */
const STALL_MS = 300_000;

export interface Round {
  /** For vitest. They choose the tests. */
  readonly args: readonly string[];
  /** Slower tests try no mutants. */
  readonly maxTestMs: number;
}

/** The results are in `journal`, which belongs to `dir`. */
export async function runTests(dir: string, journal: Journal, { args, maxTestMs }: Round): Promise<void> {
  const env = { ...process.env, TEST_MUTATION_DIR: dir, TEST_MUTATION_MAX_MS: String(maxTestMs) };
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'unit', '--silent=true', ...args];
  const child = spawn(process.execPath, command, { env, stdio: 'ignore', detached: true });
  // A worker in an endless loop outlives vitest.
  const kill = (): void => void process.kill(-must(child.pid, 'vitest has started'), 'SIGKILL');
  const watch = setInterval(() => journal.refresh() || kill(), STALL_MS);
  process.once('exit', kill);
  await once(child, 'exit');
  clearInterval(watch);
  process.off('exit', kill);
  journal.refresh();
  if (journal.states.size === 0) throw new Error(`no test has run. To see why: npm test -- unit ${args.join(' ')}`);
}
