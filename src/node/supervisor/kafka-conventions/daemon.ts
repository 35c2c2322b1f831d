/** Starts the node in the background, as `kafka-server-start.sh -daemon` does. But it reports a failed start. */
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { must } from '../../../base/assert.ts';
import { usageError } from '../../../base/common-errors.ts';
import { messageOf } from '../../../base/error.ts';
import type { NodeHost } from '../../node-host.ts';
import { kafkaLogDirectory } from './log-files.ts';

/** Returns the exit code: 0, or that of a node that has ended before it started its controller or its broker. */
export async function startDaemon(io: Pick<NodeHost, 'argv' | 'err'>): Promise<number> {
  const argv = must(io.argv, 'a daemon needs a program').filter((arg) => !/^--?daemon$/.test(arg));
  const dir = kafkaLogDirectory(process.env);
  const file = join(dir, 'kafkaServer.out');
  // A second start by mistake must not replace the output of the running node.
  const pending = `${file}.${process.pid}`;
  const output = openOutput(pending);
  const node = spawn(process.execPath, [...process.execArgv, ...argv], {
    stdio: ['ignore', output, output, 'ipc'],
    env: { ...process.env, LOG_DIR: process.env.LOG_DIR || dir, QUORATE_SIGHUP: 'ignored' },
    detached: true,
  });
  closeSync(output);
  const exitCode = await new Promise<number | null>((resolve, reject) => {
    node.once('error', reject);
    node.once('message', () => resolve(null));
    node.once('exit', (code) => resolve(code ?? 1));
  });
  if (exitCode !== null) {
    for (const line of readFileSync(pending, 'utf8').match(/[^\n]+/g) ?? []) io.err(`${line}\n`);
    rmSync(pending);
    return exitCode;
  }
  renameSync(pending, file);
  io.err(`The node starts as process ${node.pid}. Its output is in ${file}.\n`);
  return 0;
}

function openOutput(file: string): number {
  try {
    mkdirSync(dirname(file), { recursive: true });
    return openSync(file, 'a');
  } catch (thrown) {
    const todo = 'set LOG_DIR to a directory that this user can write to';
    throw usageError(`the node's output cannot be written (${messageOf(thrown)}): ${todo}`);
  }
}
