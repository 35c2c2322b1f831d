import { join } from 'node:path';

/** Variables with which Quorate is killed right after an operation on a file (`kill-after.cjs`). */
export function killedAfter(operation: string): NodeJS.ProcessEnv {
  const hook = join(process.cwd(), 'test', 'kafka', 'real', 'kill-after.cjs');
  return { NODE_OPTIONS: `--require ${JSON.stringify(hook)}`, KILL_AFTER: operation };
}
