/** Runs the relay as a process, because a thread would be paused together with the controller. */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../../../base/package-files.ts';
import { type Address, addressText } from '../../../config/address.ts';
import { settlesWithin } from '../../child-process.ts';
import { HEARTBEAT_INTERVAL_MS, type Heartbeat } from './bootstrap-relay.ts';
import type { RelayOutput } from './relay-worker.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/relay-worker.js'));
const START_TIMEOUT_MS = 10_000;

export interface RelayOptions {
  /** Where it listens. */
  readonly host: string;
  /** The node's controller. */
  readonly own: Address;
}

export class RelayProcess {
  readonly #child: ChildProcess;
  #addresses: readonly Address[] = [];
  /** The problem from before `serve`; null: there was none. */
  #problem: string | null = null;
  #onProblem = (problem: string): void => {
    this.#problem ??= problem;
  };
  #heartbeat: (() => Heartbeat) | null = null;
  #timer: NodeJS.Timeout | undefined;
  #unsent = 0;

  /** A relay that cannot start has no addresses, and `serve` reports why. The node works without it. */
  static async start(options: RelayOptions): Promise<RelayProcess> {
    const relay = new RelayProcess(options);
    const started = new Promise((resolve) => {
      for (const event of ['message', 'error', 'exit']) relay.#child.once(event, resolve);
    });
    if (!(await settlesWithin(started, START_TIMEOUT_MS)))
      relay.#onProblem(`it has not started within ${START_TIMEOUT_MS} ms`);
    if (relay.addresses.length === 0) relay.stop();
    return relay;
  }

  private constructor({ host, own }: RelayOptions) {
    // `detached`: Ctrl-Z in a terminal must not pause it too.
    this.#child = fork(PROGRAM, [host, addressText(own)], {
      cwd: '/',
      detached: true,
      execArgv: ['--max-semi-space-size=1', '--v8-pool-size=1'],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    this.#child.on('error', (error) => this.#onProblem(`it cannot run: ${error.message}`));
    this.#child.on('exit', (code, signal) => {
      if (!this.#child.killed) this.#onProblem(`it has ended with ${signal ?? `exit code ${code}`}; restart the node`);
    });
    this.#child.on('message', (output: RelayOutput) => {
      if (output.kind === 'problem') this.#onProblem(output.problem);
      else this.#addresses = output.ports.map((port) => ({ host, port }));
    });
  }

  get addresses(): readonly Address[] {
    return this.#addresses;
  }

  /** Begins the heartbeats. */
  serve(heartbeat: () => Heartbeat, onProblem: (problem: string) => void): void {
    if (this.#problem !== null) onProblem(this.#problem);
    this.#onProblem = onProblem;
    this.#heartbeat = heartbeat;
    this.#timer = setInterval(() => {
      if (this.#unsent === 0) this.sendHeartbeat();
    }, HEARTBEAT_INTERVAL_MS);
  }

  sendHeartbeat(): void {
    if (this.#heartbeat === null || !this.#child.connected) return;
    this.#unsent++;
    // This fails only if the process has ended, which is reported.
    this.#child.send(this.#heartbeat(), () => this.#unsent--);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#child.kill('SIGKILL');
  }
}
