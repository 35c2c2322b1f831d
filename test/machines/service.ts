/** The program of one machine. It can be started again, and its output is collected in one file. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import type { Command } from './command.ts';

export class Service {
  readonly #command: Command;
  readonly #env: NodeJS.ProcessEnv;
  readonly #logFile: string;
  #child: ChildProcess;

  /** Starts the program. */
  constructor(command: Command, env: NodeJS.ProcessEnv, logFile: string) {
    this.#command = command;
    this.#env = env;
    this.#logFile = logFile;
    this.#child = this.#spawn();
  }

  /** null: the program has ended. */
  get pid(): number | null {
    const { pid = null, exitCode, signalCode } = this.#child;
    return exitCode === null && signalCode === null ? pid : null;
  }

  get log(): string {
    return readFileSync(this.#logFile, 'utf8');
  }

  startIfEnded(): void {
    if (this.pid === null) this.#child = this.#spawn();
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }

  #spawn(): ChildProcess {
    const [program = '', ...args] = this.#command;
    const log = openSync(this.#logFile, 'a');
    // Linux may share the processors among sessions. A machine must not share its part with the clients.
    const child = spawn(program, args, { stdio: ['ignore', log, log], env: this.#env, detached: true });
    closeSync(log);
    return child;
  }
}
