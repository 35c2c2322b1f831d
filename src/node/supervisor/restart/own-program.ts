/**
 * The command that started this process. A node restarts by replacing its process with that command, as installed now.
 * The process keeps its id and its output, so systemd, a container and a shell need not start anything.
 */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { must } from '../../../base/assert.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import type { StartCheck } from '../../../schema/commands/node-run.ts';
import { finishStandardStreams } from '../../../server/runtime/standard-stream.ts';
import { hideSecrets } from '../description/hide-secrets.ts';
import type { Comparison } from './comparison/compare-setups.ts';
import { CAN_RESTART, type CheckRequest, COMPARISON, PROTOCOL } from './restart-check.ts';
import { throughDirectory } from './start-directory.ts';

/** The check may have to fetch Kafka. */
const CHECK_TIMEOUT_MS = 300_000;
const CHILDREN = { timeoutMs: 3_000, pollMs: 20 };

export type CheckOutput = Omit<StartCheck, 'checkId' | 'maxMetadataVersion'>;

interface EndedCheck {
  readonly errors: string;
  /** What to say if `errors` names no cause; null: the check has passed. */
  readonly failure: string | null;
}

export class OwnProgram {
  /** As it was named, so a link is followed again each time. */
  readonly path: string;
  readonly directory: string;
  readonly #command: readonly string[];

  /** Takes the program with its arguments, and the directory in which it was started. */
  constructor([program = '', ...args]: readonly string[], directory: string) {
    this.path = throughDirectory(directory, program);
    this.directory = directory;
    const argv = [this.path, ...args];
    // bin/quorate chooses its Node and that one's flags.
    this.#command = /\.[jt]s$/.test(this.path) ? [process.execPath, ...process.execArgv, ...argv] : argv;
  }

  /** Lets the installed release check the node. */
  check(env: Environment, request: CheckRequest): Promise<CheckOutput> {
    if (process.execve === undefined)
      return Promise.resolve({ problem: 'a process cannot replace itself on this system: restart this node by hand' });
    const [file = '', ...args] = this.#command;
    const options = {
      env: { ...env, ...PROTOCOL },
      cwd: this.directory,
      timeout: CHECK_TIMEOUT_MS,
      killSignal: 'SIGKILL',
    } as const;
    return new Promise<EndedCheck>((resolve) => {
      const child = execFile(file, [...args, '--check-restart'], options, (error, _out, errors) => {
        const how = error?.signal ?? error?.code ?? 0;
        const todo = `install it again, and check that ${this.directory} exists`;
        resolve({
          errors,
          failure:
            error === null && errors.includes(CAN_RESTART)
              ? null
              : `${this.path} did not check the node (${how}): ${todo}`,
        });
      });
      // A program that ends before it has read the request says why.
      child.stdin?.on('error', () => undefined).end(JSON.stringify(request));
    }).then(outputOf);
  }

  /** Call this after a check, when the node has stopped. It returns only if `interrupted` was aborted. */
  async replace(env: Environment, interrupted: AbortSignal): Promise<void> {
    await untilChildless();
    await finishStandardStreams();
    if (interrupted.aborted) return;
    // Node has a handler for the signal that nohup ignored, and a new program would get the default action.
    const nohup = env.QUORATE_SIGHUP === 'ignored' ? ['/bin/sh', '-c', 'trap "" HUP; exec "$@"', 'sh'] : [];
    const command = [...nohup, ...this.#command];
    process.chdir(this.directory);
    must(process.execve, 'the check has found execve')(command[0] ?? '', command, env);
  }
}

function outputOf({ errors, failure }: EndedCheck): CheckOutput {
  const [warnings, causes]: [string[], string[]] = [[], []];
  let comparison: Comparison | undefined;
  for (const line of errors.split('\n')) {
    if (line.startsWith(COMPARISON)) comparison = JSON.parse(line.slice(COMPARISON.length));
    else if (line.startsWith('warning: ')) warnings.push(shareable(line.slice('warning: '.length)));
    else if (!/^\s*$|^\s+at /.test(line)) causes.push(shareable(line.trim().replace(/^error: /, '')));
  }
  const found = { differences: comparison?.differences, warnings: [...(comparison?.warnings ?? []), ...warnings] };
  if (comparison?.refusals.length) return { ...found, problem: comparison.refusals.join('; '), isRefused: true };
  return { ...found, problem: failure && (causes.join('; ') || failure) };
}

/** A message may quote a broken line of the file. */
function shareable(message: string): string {
  const shown = hideSecrets(message);
  return shown === message ? message : `${shown} (quorate doctor on the node shows all)`;
}

/** The next program would not know them, so they would stay as zombies. */
async function untilChildless(): Promise<void> {
  const list = `/proc/self/task/${process.pid}/children`;
  for (let waitedMs = 0; waitedMs < CHILDREN.timeoutMs; waitedMs += CHILDREN.pollMs) {
    if (existsSync(list) && readFileSync(list, 'utf8') === '') return;
    await pause(CHILDREN.pollMs);
  }
}
