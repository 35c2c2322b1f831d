import { execFile } from 'node:child_process';
import type { Shell } from './examples.ts';

const TIMEOUT_MS = 300_000;

/** Each command runs in a new shell. A command that fails is no error, because examples show such commands too. */
export function shellIn(cwd: string, env: NodeJS.ProcessEnv = process.env): Shell {
  return (command) =>
    new Promise((resolve, reject) => {
      const options = { cwd, env, timeout: TIMEOUT_MS };
      const child = execFile('bash', ['--norc', '-c', withErrors(command)], options, (error, stdout) =>
        child.exitCode === null ? reject(error) : resolve(stdout),
      );
      child.stdin?.end();
    });
}

/** Makes a command write its errors among its other output, as at a terminal. */
export function withErrors(command: string): string {
  return `exec 2>&1; ${command}`;
}
